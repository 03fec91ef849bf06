# yaml-language-server: $schema=../study.schema.json
# FedSWE: federated learning under intermittent availability, which depends on each client's data.
# These are the numbers of the full study. A smaller scale replaces some of them. "Our choice" marks values on which the
# paper is silent.
title: "FedSWE: federated learning under non-stationary client availability"
paper:
  title: "Resilience Beyond Stationary Client Unavailability: Unlocking Efficient and Unbiased Federated Learning"
  authors: [Ming Xiang, Stratis Ioannidis, Edmund Yeh, Carlee Joe-Wong, Lili Su]
  url: https://arxiv.org/abs/2609.04763
idea: Clients scale their updates by the rounds they missed, so the server does not favour those often online.
engine: server
# Table 7 fits the released code and not the text, so only runs that follow the code decide claims (docs/results/fedswe.md).
protocols: [released]

setting:
  task: cifar10
  protocol: released
  clients: 100
  rounds: 2000
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  availability: sine
  # inverse_sqrt: the rate is learning_rate / sqrt(t / 10 + 1) in round t, from 0.
  training: {steps: 10, batch_size: 128, learning_rate: 0.05, schedule: inverse_sqrt, clip_norm: null, order: persistent, augmentation: batch, flip: true}
  server_learning_rate: 1.0
  head_init: pytorch          # the last layer starts with PyTorch's default; or kaiming
  evaluated: client_mean      # the mean of the models that clients keep is measured, if they keep any; or global
  # Evaluate every 20 rounds, and every 2 rounds among the last 50. train_images: the number of training images to evaluate
  # (null: all, as in the paper).
  evaluation: {every: 20, last: 50, last_every: 2, train_images: null}

# A preset is a key that stands for several fields. Dots lead to keys within others. Options that a run lacks, such as those
# of another rule, are ignored. Later presets replace the values of earlier ones.
presets:
  protocol:
    released: {}              # the released code of FedAWE: the values of this file
    # A literal reading of the paper's text, which clips the gradient of every local step. It misses Table 7 by far.
    paper: &paper
      training.clip_norm: 0.5
      rule.innovation_clip: null
      evaluated: global
      availability.probability.base.labels: drawn
      head_init: kaiming
      training.augmentation: image
      training.order: fresh
      dataset.normalisation: null     # by the images' own mean and standard deviation
    # The paper's text, with one point as in the released code.
    only_clipping: {<<: *paper, training.clip_norm: null, rule.innovation_clip: 0.5}
    only_evaluated_model: {<<: *paper, evaluated: client_mean}
    only_probabilities: {<<: *paper, availability.probability.base.labels: realised}
    only_initialisation: {<<: *paper, head_init: pytorch}
    only_augmentation: {<<: *paper, training.augmentation: batch}
    only_batches: {<<: *paper, training.order: persistent}
  # The constants are the released code's. Those of CIFAR-10 make the inputs 22 to 30 % larger than its own statistics would.
  task:
    svhn:
      dataset: &svhn {kind: svhn, normalisation: {mean: [0.4376821, 0.4437697, 0.47280442], std: [0.19803012, 0.20101562, 0.19703614]}}
      model: cnn_svhn
      training.flip: false
    cifar10:
      dataset: &cifar10 {kind: cifar10, normalisation: {mean: [0.4914, 0.4822, 0.4465], std: [0.2023, 0.1994, 0.2010]}}
      model: cnn_cifar10
      evaluation.every: 10
    cinic10:
      dataset: {kind: cinic10, normalisation: {mean: [0.47889522, 0.47227842, 0.43047404], std: [0.24205776, 0.23828046, 0.25874835]}}
      model: cnn_cinic10
    # With the horizons of section 7.1.
    svhn_long: {dataset: *svhn, model: cnn_svhn, training.flip: false, rounds: 10000}
    cifar10_long: {dataset: *cifar10, model: cnn_cifar10, rounds: 20000}
    cifar10_start: {dataset: *cifar10, model: cnn_cifar10, rounds: 1000}

# Short names for components, to be used above and in factors and methods.
named:
  # Every client is available by an independent draw with probability p_i · f(t).
  availability:
    stationary: {kind: independent, probability: stationary}
    staircase: {kind: independent, probability: staircase}
    sine: {kind: independent, probability: sine}
    interleaved: {kind: independent, probability: interleaved}          # released code only
    common_sine: {kind: independent, probability: common_sine}
    # Cyclic participation of two groups (section 7.1); their classes are disjoint with class_groups: 2.
    periodic: {kind: independent, probability: periodic}
    periodic_staircase: {kind: independent, probability: periodic_staircase}
  probability:
    stationary: {kind: stationary, base: by_label}
    staircase: {kind: staircase, period: 20, base: by_label}
    sine: {kind: sine, gamma: 0.3, period: 20, base: by_label}
    interleaved: {kind: interleaved, gamma: 0.3, period: 20, threshold: 0.1, base: by_label}
    common_sine: {kind: sine, gamma: 0.3, period: 20, base: {kind: common, probability: 0.5}}
    periodic: {kind: periodic, groups: 2, window: 50, within: stationary, base: by_label}
    periodic_staircase: {kind: periodic, groups: 2, window: 50, within: staircase, base: by_label}
  base:
    # p_i follows from the client's label distribution: that of its images (released code), or the one that was drawn (paper).
    by_label: {kind: label_mix, labels: realised}
  model:
    # Table 5: 273,706, 551,786 and 1,193,130 parameters.
    cnn_svhn: {kind: cnn, channels: [32, 32], hidden: [128]}
    cnn_cifar10: {kind: cnn, channels: [32, 32], hidden: [256, 64]}
    cnn_cinic10: {kind: cnn, channels: [32, 32], hidden: [512, 256], dropout: 0.2}
    # Small ones, for 8×8 digits and for 28×28 letters and digits (our choice).
    cnn_emnist: {kind: cnn, channels: [16, 32], hidden: [128]}

# Initial learning rates are from Table 6, and that of fedvarp from Table 7 of the NeurIPS version. Neither has gfedavg or names
# the k of FedSWE. These two rates are chosen as in Appendix H.1: from its grids, after 500 rounds. docs/results/fedswe.md
# gives the reasons for the candidates.
# The released code clips the averaged update for k = 0, and has no other k. Clipping it for every k is our choice.
use_choices: false            # scale paper turns this on; the other scales keep the rates of the setting
methods:
  fedswe_k0: {rule: {kind: fedswe, k: 0, innovation_clip: 0.5}, training: {learning_rate: 0.1}}
  fedswe_km:
    rule: {kind: fedswe, k: 100, innovation_clip: 0.5}
    training: {learning_rate: 0.1}
    choose:
      key: server_learning_rate
      candidates: [1.0, 1.5]
      chosen: 1.5
      grid: [0.5, 1.0, 1.5, 5.0, 10.0, 50.0]
      <<: &after_500_rounds {setting: {task: cifar10, availability: sine, rounds: 500}, seeds: [1000], tail: 50}
  fedswe: {rule: {kind: fedswe, k: 0, innovation_clip: 0.5}, training: {learning_rate: 0.1}}     # with k as a factor; Table 6's rates for every k
  fedavg_active: {rule: {kind: fedavg_active}}
  fedavg_all: {rule: {kind: fedavg_all}}
  gfedavg:
    rule: {kind: gfedavg, period: 100, amplification: 10}
    choose:
      key: training.learning_rate
      candidates: [0.001, 0.005, 0.01]
      chosen: 0.001           # the best of three rates at which it collapses
      grid: [0.0005, 0.001, 0.005, 0.01, 0.05, 0.1]
      <<: *after_500_rounds
  fedau: {rule: {kind: fedau, longest_interval: 50}}
  f3ast: {rule: {kind: f3ast, beta: 0.001, initial: first_round}}
  fedavg_known: {rule: {kind: fedavg_known}, training: {learning_rate: 0.1}}
  mifa: {rule: {kind: mifa}}
  fedvarp: {rule: {kind: fedvarp}}
  # Not in the paper: they also change local training. An override can add them to an experiment: methods+: [scaffold]
  fedprox: {rule: {kind: fedprox, mu: 0.1}}
  scaffold: {rule: {kind: scaffold}}

# Names in tables and figures. Colours: Paul Tol's vibrant scheme. Colours that look alike in grey have different
# dashes. k = 0 is pale red, since the marks of published values have a colour but no dash.
styles:
  fedswe: {label: FedSWE, colour: "#cc3311", dash: [8, 1.5]}
  fedswe_k0: {label: FedSWE (k = 0), colour: "#ee99aa", dash: "--"}
  fedswe_km: {label: FedSWE (k = m), colour: "#cc3311", dash: "-"}
  fedavg_active: {label: FedAvg (active), colour: "#000000", dash: "-"}
  fedavg_all: {label: FedAvg (all), colour: "#000000", dash: ":"}
  gfedavg: {label: gFedAvg, colour: "#999999", dash: [7, 1, 2.5, 1]}
  fedau: {label: FedAU, colour: "#0077bb", dash: "--"}
  f3ast: {label: F3AST, colour: "#33bbee", dash: ":"}
  fedavg_known: {label: FedAvg (known p), colour: "#ee7733", dash: "-."}
  mifa: {label: MIFA, colour: "#009988", dash: [3, 1, 1, 1, 1, 1]}
  fedvarp: {label: FedVARP, colour: "#ee3377", dash: [2.5, 3]}
  fedprox: {label: FedProx, colour: "#000000", dash: "--"}
  scaffold: {label: SCAFFOLD, colour: "#000000", dash: "-."}
  svhn_long: {label: SVHN}
  cifar10_long: {label: CIFAR-10}
  cifar10_start: {label: CIFAR-10}
  sine: {label: "sine availability"}
  staircase: {label: "staircase availability"}
  stationary: {label: "stationary availability"}
  periodic: {label: "cyclic participation"}
  periodic_staircase: {label: "cyclic participation, staircase"}
  released: {label: "released code"}
  only_clipping: {label: "paper, but clipping as released"}
  only_evaluated_model: {label: "paper, but evaluated model as released"}
  only_probabilities: {label: "paper, but probabilities as released"}
  only_initialisation: {label: "paper, but initialisation as released"}
  only_augmentation: {label: "paper, but augmentation as released"}
  only_batches: {label: "paper, but batches as released"}

seeds: 3
looks: [5, 10, 20, 40]        # numbers of seeds at the interim analyses of headline claims

# A score is the mean accuracy on the common test set over the last `tail` rounds. Up to 1, `tail` is a share of all rounds.
analysis:
  score: test accuracy
  baseline: [fedswe_km, fedswe_k0]
  tail: 50
  equivalence_margin: 0.5     # points; smaller differences count as none (our choice)
  figures: [accuracy_over_time, paired_differences]
  tables: [accuracy_table]
  aided: [fedavg_known, mifa, fedvarp]      # they use memory or known statistics, and are not ranked with the others
  published: config/published/fedswe.csv

# Claims get a verdict only where these methods reach Tables 2, 7, 8 and 9. Four points are about twice the standard deviation
# between the paper's own seeds, and a factor of two is one evaluation at Table 7's earliest marks.
calibration:
  baselines: [fedavg_active, fedavg_all, gfedavg, fedau, f3ast, fedavg_known, mifa, fedvarp]
  points: 4
  round_factor: 2

experiments:
  dynamics:
    title: The methods under changing availability
    factors:
      task: [svhn, cifar10, cinic10]
      availability: [stationary, staircase, sine]
    methods: [fedswe_k0, fedswe_km, fedavg_active, fedavg_all, gfedavg, fedau, f3ast, fedavg_known, mifa, fedvarp]
    analysis:
      tables: [accuracy_table, rounds_to_target]
      # Table 7: quarters of the best accuracy, evaluated every so many rounds. Other data sets have 20, 40, 60, 80.
      targets:
        svhn: {every: 20, accuracy: [20, 40, 60, 80]}
        cifar10: {every: 10, accuracy: [15, 30, 45, 60]}
        cinic10: {every: 20, accuracy: [10, 20, 30, 40]}
      chance: 10              # chance level, in %. Targets up to this count as met at the start
  # Three cells of Table 2, with partitions and availabilities that are not the authors' (docs/results/fedswe.md).
  own_seeds:
    title: Staircase availability with our own seeds
    audit: true
    setting: {partition: {draws: null}}
    factors: {task: [cifar10], availability: [staircase]}
    methods: [fedau, fedswe_km, fedswe_k0]
    # By naming the study's table, this audit enters the report's comparison with published accuracies.
    analysis: {baseline: [fedau], published: config/published/fedswe.csv}
    skip: true                # but for the scales that ask for it
  nonstationarity:
    title: Degree of non-stationarity
    setting: {task: svhn}
    factors: {availability.probability.gamma: [0.3, 0.2, 0.1]}
    methods: [fedswe_k0, fedavg_active, fedavg_all, fedau, f3ast, fedavg_known, mifa]
    analysis: {baseline: fedswe_k0, level: availability.probability.gamma, figures: [accuracy_over_time, accuracy_by_level]}
  heterogeneity:
    title: Heterogeneity of the clients' data
    setting: {task: svhn}
    factors: {partition.alpha: [0.05, 0.1, 1.0]}
    methods: [fedswe_k0, fedavg_active, fedavg_all, fedau, f3ast, fedavg_known, mifa]
    analysis: {baseline: fedswe_k0, level: partition.alpha, figures: [accuracy_over_time, accuracy_by_level]}
  bias:
    title: FedAvg as availability varies more over time
    setting: {task: svhn, availability: common_sine, rounds: 1000}
    factors:
      availability.probability.base.probability: [0.1, 0.5, 0.9]
      availability.probability.gamma: [0.1, 0.2, 0.3, 0.4, 0.5]
    methods: [fedavg_active, fedswe_k0]
    analysis: {baseline: fedavg_active, level: availability.probability.gamma, figures: [accuracy_by_level]}
  periodic:
    title: Cyclic participation of two groups
    setting: &periodic
      partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 2}
      availability: periodic
      training: {schedule: constant}
      evaluation: {every: 50, last: 0}   # after each group's window
    factors:
      task: [svhn_long, cifar10_long]
      availability: [periodic, periodic_staircase]
    methods: [fedswe_k0, fedswe_km, fedavg_active, gfedavg, fedau, fedavg_known, mifa, fedvarp]
    analysis: {tail: 500, figures: [window_ends, consensus_over_time, paired_differences]}
  interpolation:
    title: Interpolation with the previous global model
    setting: *periodic
    factors:
      task: [svhn_long, cifar10_long]
      availability: [periodic, periodic_staircase]
      rule.k: [0, 1, 10, 50, 100, 200, 500, 1000]             # our choice
    methods: [fedswe, fedavg_active]
    analysis:
      tail: 500
      baseline: fedavg_active
      level: rule.k
      target: 40              # %, of Figures 9 and 12
      figures: [accuracy_by_level, rounds_by_level, consensus_over_time]
  # The learning rate is constant, so these runs are exactly the beginning of those of interpolation. They are also evaluated
  # in the middle of each window, and with both models that the paper may have measured (docs/results/fedswe.md).
  cyclic_start:
    title: The first 1,000 rounds of cyclic participation
    audit: true
    setting: &cyclic_start {<<: *periodic, task: cifar10_start, evaluation: {every: 25, last: 0, global_model: true}}
    factors: {rule.k: [0, 10, 100, 1000]}
    methods: [fedswe, fedavg_active]
    seeds: 1
    analysis: {tail: 100, baseline: fedavg_active, figures: [], published: null}
    skip: true                # but for the scales that ask for it
  cyclic_start_seeds:
    title: The first 1,000 rounds of cyclic participation, with more seeds
    audit: true
    setting: *cyclic_start
    factors: {rule.k: [0, 100]}
    methods: [fedswe]
    analysis: {tail: 100, baseline: fedswe, figures: [], published: null}
    skip: true                # but for the scales that ask for it
  # gFedAvg collapses (docs/results/fedswe.md). Scale paper trains one cell that shows it, and the others on request.
  gfedavg:
    title: gFedAvg in one setting of Table 2
    shows_collapse_in: [dynamics, periodic]
    factors: {task: [cifar10], availability: [sine]}
    methods: [gfedavg]
    analysis: &alone {baseline: gfedavg, figures: [accuracy_over_time]}
    skip: true                # but for the scales that ask for it
  gfedavg_dynamics:
    title: gFedAvg in all settings of Table 2
    audit: true
    factors: {task: [svhn, cifar10, cinic10], availability: [stationary, staircase, sine]}
    methods: [gfedavg]
    analysis: *alone
    skip: true                # but for the scales that ask for it
  gfedavg_periodic:
    title: gFedAvg under cyclic participation
    audit: true
    setting: *periodic
    factors: {task: [svhn_long, cifar10_long], availability: [periodic, periodic_staircase]}
    methods: [gfedavg]
    analysis: {<<: *alone, tail: 500}
    skip: true                # but for the scales that ask for it
  protocols:
    title: The paper's protocol and the released code's
    audit: true
    setting: {task: svhn}
    factors:
      protocol: [paper, released, only_clipping, only_evaluated_model, only_probabilities, only_initialisation, only_augmentation, only_batches]
      availability: [sine, interleaved]
    methods: [fedswe_k0, fedavg_active, fedau, mifa]
    analysis: {baseline: fedswe_k0, figures: [paired_differences], published: null}   # published values are of one protocol
  tuning:
    title: Learning rates after 500 rounds
    setting: {rounds: 500}
    factors:
      task: [svhn, cifar10, cinic10]
      training.learning_rate: &local_rates [0.1, 0.05, 0.01, 0.005, 0.001, 0.0005]
      server_learning_rate: &server_rates [0.5, 1.0, 1.5, 5.0, 10.0, 50.0]
    methods: [fedswe_k0, fedswe_km, fedavg_active, fedavg_all, gfedavg, fedau, f3ast, fedavg_known, mifa, fedvarp]
    analysis: &search {baseline: fedavg_active, figures: [], published: null}
  # The parts of that grid which claims compare, so that only these need several seeds.
  local_rates:
    title: Local learning rates after 500 rounds
    setting: {rounds: 500}
    factors: {task: [svhn, cifar10, cinic10], training.learning_rate: *local_rates, server_learning_rate: [1.0]}
    methods: [fedswe_k0, fedavg_active]
    analysis: *search
    skip: true                # but for the scales that ask for it
  server_rates:
    title: Global learning rates after 500 rounds
    setting: {rounds: 500}
    factors: {task: [svhn, cifar10, cinic10], training.learning_rate: [0.1, 0.05], server_learning_rate: *server_rates}
    methods: [fedswe_k0, fedavg_active]
    analysis: *search
    skip: true                # but for the scales that ask for it

# The paper's theory, checked by computation. Values that the paper does not state are our choice.
theory:
  # Example 2, Fig. 2. Learning rate and steps are those of the experiments. They do not influence the mean.
  fedavg_bias: {kind: fedavg_bias, probabilities: [0.1, 0.3, 0.5, 0.7, 0.9], rounds: 200, repetitions: 1000, learning_rate: 0.05, steps: 10}
  # Example 16, Fig. 4, Lemmas 5 and 11: two groups with windows of 10 rounds make P = 20. The example shows that (20) as
  # printed is false.
  mixing: {kind: mixing, clients: 10, virtual_clients: [0, 1, 2, 5, 10, 20, 50, 100], probabilities: [0.1, 0.3, 0.5, 0.7, 0.9, 1], group_probabilities: [[0.1, 0.1], [0.1, 0.9], [0.5, 0.5], [0.9, 0.9]], group_rounds: 10, example_probability: 0.5, example_virtual_clients: 5}
  # Proposition 17, Fig. 5: one local step with the learning rate 0.1 / √(t/10 + 1).
  interpolation: {kind: interpolation, clients: 10, problems: 20, rounds: 5000, learning_rate: 0.1}
  # Proposition 4 and Lemma 7 under the dynamics of Section 7.
  echoing: {kind: echoing, rounds: 400, repetitions: 2000, probability: 0.15, gamma: 0.3, period: 20, window: 100}
  # Remark 15: all clients available, k = m.
  speed_up: {kind: speed_up, clients: [4, 16, 64], steps: [1, 4, 16], rounds: 1000, parameters: 20}
  # Section 7.1, with the parameters of the paper's smallest network.
  memory: {kind: memory, methods: [fedavg_active, fedswe_km, mifa, fedvarp], heavy: [mifa, fedvarp], clients: [10, 100], parameters: 273706}
  # (6), (31) and (32), and the text before Table 9.
  slips: {kind: fedswe_errata, available: 10, virtual_clients: 10, window: 100, alphas: [0.05, 0.1, 1], classes: 10, clients: 1000}

# The paper's tables and figures, under its own numbers.
results:
  figure_2:
    title: The expected output of FedAvg for two clients that are not equally available
    theory: fedavg_bias
    note: This follows the paper's Example 2, and the arrangement is ours.
  figure_3:
    title: Final accuracy of FedAvg on SVHN by the degree of non-stationarity γ
    experiment: bias
    methods: [fedavg_active]
    figure:
      columns: [metric]
      metrics: [train_accuracy, accuracy]
      x: availability.probability.gamma
      lines: availability.probability.base.probability
    note: The text of the paper names only p = 0.1, and not the variant of FedAvg. We average over the active clients.
  figure_4:
    title: The spectral norm ρ_k by the number k of virtual clients
    theory: mixing
    note: The paper averages over 1,000 repetitions. We compute the expectation exactly.
  figure_5:
    title: Two clients that are available alternately, without and with interpolation
    theory: interpolation
  figure_6:
    title: Consensus error of FedSWE under cyclic participation, by k
    experiment: interpolation
    methods: [fedswe]
    figure:
      rows: [task]
      columns: [availability]
      metrics: [consensus_error]
      log: [consensus_error]
      lines: rule.k
      every: 100
      labels: &within_windows {periodic: "stationary windows", periodic_staircase: "staircase windows"}
    note: >-
      The values of k are ours. The panels (e) and (f) of this figure and of Figures 7 and 10 only illustrate the two dynamics,
      and are left out.
  figure_7:
    title: Test accuracy on SVHN under cyclic participation, without and with interpolation
    experiment: periodic
    where: {task: svhn_long}
    figure: &over_rounds
      rows: [method]
      columns: [availability]
      in_every_panel: [fedavg_active, gfedavg, fedau, fedavg_known, mifa, fedvarp]
      every: 100
      labels: *within_windows
    note: &one_phase >-
      As in the paper, the curves are sampled every 100 rounds, and so always after the second group's window. The figure
      window_ends of the experiment periodic shows both groups' windows.
  figure_8:
    title: Final test accuracy of FedSWE on SVHN by k
    experiment: interpolation
    where: {task: svhn_long}
    methods: [fedswe]
    figure: {columns: [availability], x: rule.k, labels: *within_windows}
    note: &our_k The text of the paper does not list its values of k, so these are ours.
  figure_9:
    title: Rounds until FedSWE reaches a test accuracy of 40 % on SVHN, by k
    experiment: interpolation
    where: {task: svhn_long}
    methods: [fedswe]
    figure: {columns: [availability], x: rule.k, target: 40, labels: *within_windows}
    note: *our_k
  figure_10:
    title: Test accuracy on CIFAR-10 under cyclic participation, without and with interpolation
    experiment: periodic
    where: {task: cifar10_long}
    figure: *over_rounds
    note: *one_phase
  figure_11:
    title: Final test accuracy of FedSWE on CIFAR-10 by k
    experiment: interpolation
    where: {task: cifar10_long}
    methods: [fedswe]
    figure: {columns: [availability], x: rule.k, labels: *within_windows}
    note: *our_k
  figure_12:
    title: Rounds until FedSWE reaches a test accuracy of 40 % on CIFAR-10, by k
    experiment: interpolation
    where: {task: cifar10_long}
    methods: [fedswe]
    figure: {columns: [availability], x: rule.k, target: 40, labels: *within_windows}
    note: *our_k
  table_2:
    title: Accuracy under stationary and non-stationary availability
    experiment: dynamics
    table: {rows: [availability, method], columns: [task], metrics: [train, test]}
    note: >-
      The staircase and the sine both keep 70 % of the availability, yet most published staircase values are close to the
      stationary ones. If they fit the stated dynamics, our FedAvg (all) should also score alike under stationary and
      staircase availability (claim F2-all-staircase).
  figure_14:
    title: The classes of 20 clients under Dirichlet(α = 0.1)
    figure:
      inputs: {show: classes, setting: {clients: 20}, class_sizes: &cifar10_sizes [5000, 5000, 5000, 5000, 5000, 5000, 5000, 5000, 5000, 5000]}
    note: &one_draw >-
      This is a random sample, as in the paper. The study's own code draws it with the first seed from the sizes of CIFAR-10's
      classes, which is all that the partition uses of a data set.
  table_6:
    title: Initial and global learning rates that are best after 500 rounds
    experiment: tuning
    methods: [fedavg_active, fedavg_known, fedavg_all, fedau, f3ast, fedswe_k0, mifa]
    table: {rows: [task], columns: [method], best_of: [training.learning_rate, server_learning_rate]}
    note: The paper names neither the availability nor the k of this search. Ours has sine availability and k = 0.
  f3ast_search:
    label: Appendix H.1, β of F3AST
    title: The search for the β of F3AST
    omitted: >-
      The paper gives the grid and the chosen β = 0.001, but neither the setting of the search nor any accuracy from it.
      Our runs of F3AST use that β.
  run_times:
    label: Appendix H.1, run times
    title: The hours that a set of experiments takes
    omitted: >-
      These times describe the authors' code and hardware, not the methods. `outagefl estimate` gives the times of our runs.
  figure_15:
    title: The base probabilities of 100 clients
    figure:
      inputs: {show: probabilities, class_sizes: *cifar10_sizes}
    note: *one_draw
  figure_16:
    title: Probabilities and sampled availability under the three dynamics
    figure:
      inputs: {show: availability, setting: {rounds: 60}, dynamics: [stationary, staircase, sine], probabilities: [0.1, 0.5, 0.9]}
    note: The study's own code draws this sample with the first seed.
  table_7:
    title: First round to reach a test accuracy under sine availability
    experiment: dynamics
    where: {availability: sine}
    methods: [fedswe_k0, fedavg_active, fedavg_all, fedau, f3ast, fedavg_known, mifa]
    table: {rows: [method], columns: [task], metrics: [rounds]}
  table_8:
    title: Accuracy on SVHN by the degree of non-stationarity γ
    experiment: nonstationarity
    table: {rows: [method], columns: [availability.probability.gamma], metrics: [train, test]}
  table_9:
    title: Accuracy on SVHN by the heterogeneity α of the clients' data
    experiment: heterogeneity
    table: {rows: [method], columns: [partition.alpha], metrics: [train, test]}
  table_2_own_seeds:
    label: Part of Table 2
    title: Accuracy on CIFAR-10 under staircase availability, with our own seeds
    experiment: own_seeds
    table: {rows: [method], columns: [task], metrics: [train, test]}
    note: These runs have other partitions and availabilities than our runs with the authors' seeds, so the two are never paired.
  # The beginning of three figures, for a CPU. A figure uses only the seeds that all its lines have, so FedAvg, with its
  # single seed, gets a version of Figure 10 of its own.
  figure_6_start:
    label: Figure 6, first 1,000 rounds
    title: Consensus error of FedSWE on CIFAR-10 under cyclic participation, by k
    experiment: cyclic_start
    methods: [fedswe]
    figure: {metrics: [consensus_error], log: [consensus_error], lines: rule.k, every: 100}
    note: *our_k
  figure_10_start:
    label: Figure 10, first 1,000 rounds
    title: Test accuracy on CIFAR-10 under cyclic participation, every 100 rounds as in the paper
    experiment: cyclic_start_seeds
    figure:
      <<: &both_models
        rows: [metric]
        columns: [rule.k]
        metrics: [accuracy, global_model_accuracy]
        labels: {accuracy: "accuracy of the mean model (%)", global_model_accuracy: "accuracy of the global model (%)"}
      every: 100
    note: &not_final >-
      The mean model is the mean of the clients' models. The paper trains for 20,000 rounds, so these runs say nothing about
      final accuracy.
  figure_10_windows:
    label: Figure 10, within the first windows
    title: Test accuracy on CIFAR-10 under cyclic participation, every 25 rounds
    experiment: cyclic_start_seeds
    figure: *both_models
    note: *not_final
  figure_10_fedavg:
    label: Figure 10, first 1,000 rounds with FedAvg
    title: Test accuracy of FedSWE and FedAvg on CIFAR-10 under cyclic participation, every 25 rounds
    experiment: cyclic_start
    where: {rule.k: [0, 100]}
    figure: *both_models
    note: >-
      The mean model is the mean of the clients' models. FedAvg has only a global model and no k, so its curve is the same in
      every panel. The paper trains for 20,000 rounds, so these runs say nothing about final accuracy.
  figure_12_start:
    label: Figure 12, first 1,000 rounds
    title: Rounds until FedSWE reaches a test accuracy of 40 % on CIFAR-10, by k
    experiment: cyclic_start
    methods: [fedswe]
    figure: {x: rule.k, target: 40}
    note: *our_k
