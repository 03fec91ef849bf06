# yaml-language-server: $schema=../study.schema.json
# DFL-AA: asynchronous decentralised learning over lossy links.
# These are the numbers of the full study. A smaller scale replaces some of them. "Our choice" marks values on which the
# paper is silent.
title: "DFL-AA: asynchronous decentralised learning over lossy links"
paper:
  title: Asynchronous Decentralized Federated Learning over Lossy Wireless Links via Reception- and Age-Aware Aggregation
  authors: [Chanuka A. S. Hewa Kaluannakkage, Rajkumar Buyya]
  url: https://arxiv.org/abs/2606.10774v2
idea: Nodes exchange models without rounds, giving less weight to old models and more to those from lossy links.
caveats: >-
  The released Soft-DSGD discards most messages, because it accepts them only from nodes to which it also sends. The paper
  describes a rule that averages all of them. The paper's tables use the released rule.
engine: events
# The published numbers come from the released code, so the paper's experiments follow it and only they decide claims.
protocols: [released]

setting:
  task: emnist
  protocol: paper             # as the text describes it. Our audits start from there
  clients: 20
  horizon: 1000               # simulated seconds, as in the released code. The text does not say
  partition: {kind: dirichlet_over_clients, alpha: 0.1}
  topology: random
  links: {kind: homogeneous, loss: 0.1}
  channel: bernoulli
  speeds: low                 # nodes are active every 0.5, 1 or 2 simulated seconds, a third of them each
  # Training of a node each time it is active: three batches, as in the released code. The published curves fit that. The text
  # says three epochs (`protocol: epochs`).
  training: {steps: 3, unit: batches, batch_size: 64, order: whole_epochs, optimiser: adam, learning_rate: 0.001}
  init: pytorch
  chunk: 350                  # numbers in a packet of 1400 bytes
  fill_at: aggregation        # when missing chunks are filled from the receiver's model. Released code: reception
  exchange: all               # parameters and BatchNorm statistics, or parameters alone
  evaluation: {every: 50, clock: seconds}

presets:
  task:
    emnist: &emnist {dataset: emnist, model: mlp}
    emnist_40: {<<: *emnist, clients: 40}
    emnist_80: {<<: *emnist, clients: 80}
    cifar10: &cifar10
      # The released code's constants, which make the inputs 22 to 30 % larger than the images' own statistics would.
      dataset: {kind: cifar10, normalisation: {mean: [0.4914, 0.4822, 0.4465], std: [0.2023, 0.1994, 0.2010]}}
      model: cnn
      horizon: 4000
      evaluation.every: 80
      training: {steps: 3, unit: batches, batch_size: 64, order: whole_epochs, optimiser: sgd, momentum: 0.9, learning_rate: 0.01, weight_decay: 0.0005, nesterov: false, clip_norm: null}
    cifar10_40: {<<: *cifar10, clients: 40}
    cifar10_80: {<<: *cifar10, clients: 80}
    cifar10_resnet: {<<: *cifar10, model: resnet18}
  # Differences between the released code and the paper: all together (released), and each alone (only_…).
  protocol:
    paper: &paper {dataset.normalisation: null}     # by the images' own mean and standard deviation
    released: &released
      rule.over: out_neighbours
      rule.if_lossy: none
      rule.update_on: aggregation
      topology.cycle: true
      topology.both_ways: false
      fill_at: reception
      training.nesterov: true
      training.clip_norm: 1
      evaluation.clock: events
    released_but_in_neighbours: {<<: *released, rule.over: in_neighbours}   # Soft-DSGD as the text defines it
    only_out_neighbours: {<<: *paper, rule.over: out_neighbours}
    only_local_if_lossy: {<<: *paper, rule.if_lossy: none}
    only_rates: {<<: *paper, rule.update_on: aggregation}
    only_cycle: {<<: *paper, topology.cycle: true, topology.both_ways: false}
    only_fill: {<<: *paper, fill_at: reception}
    only_optimiser: {<<: *paper, training.nesterov: true, training.clip_norm: 1}
    only_evaluation: {<<: *paper, evaluation.clock: events}
    only_normalisation: {}
    # Here the default is the released code's: messages also hold BatchNorm statistics. The paper counts parameters alone.
    only_parameters: {<<: *paper, exchange: parameters}
    epochs: {<<: *paper, training.unit: epochs}     # what the text says. It takes up to 90 times as long

named:
  links:
    alike: {kind: homogeneous, loss: 0.1}
    unlike: {kind: uniform, low: 0.05, high: 0.5}
  speeds:                       # Table VI. All other experiments use low
    low: {kind: classes, intervals: [0.5, 1.0, 2.0]}
    medium: {kind: classes, intervals: [0.5, 1.0, 3.5]}
    high: {kind: classes, intervals: [0.2, 1.0, 5.0]}
  topology:
    random: {kind: directed_erdos_renyi, degree: 4, cycle: false}
    ring: {kind: directed_ring, both_ways: true}
    complete: {kind: directed_complete}
  channel:
    bursty: {kind: gilbert_elliott, mean_burst: 20}         # losses in bursts, beyond the paper (our choice)
  model:
    mlp: {kind: mlp, hidden: [256, 256], dropout: 0.1}
    cnn: {kind: residual_cnn, channels: [64, 128, 128], hidden: [256], dropout: 0.2}

methods:
  dflaa: {rule: {kind: dflaa, tau: 5, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}}
  swift: {rule: {kind: swift, own_weight: 0.5}}
  # Controls: uniform averaging, DFL-AA with one factor alone, and with the sum of both in place of the product.
  swift_adaptive: {rule: {kind: swift_adaptive}}
  ipw_only: {rule: {kind: ipw_only, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}}
  aoi_only: {rule: {kind: aoi_only, tau: 5, c_min: 0.1}}
  dflaa_additive: {rule: {kind: dflaa_additive, tau: 5, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}}
  ad_psgd: {rule: {kind: ad_psgd}}
  soft_dsgd: {rule: {kind: soft_dsgd, over: in_neighbours}}
  fedavg_drop: {rule: {kind: fedavg_drop, over: in_neighbours, if_lossy: complete}}

# Names in tables and figures. Colours: Paul Tol's bright scheme. A control has the colour of its method.
# Colours that look alike in grey have different dashes.
styles:
  dflaa: {label: DFL-AA, colour: "#aa3377", dash: "-"}
  ipw_only: {label: IPW only, colour: "#aa3377", dash: "--"}
  aoi_only: {label: AoI only, colour: "#aa3377", dash: ":"}
  dflaa_additive: {label: DFL-AA (additive), colour: "#aa3377", dash: "-."}
  swift: {label: SWIFT, colour: "#4477aa", dash: [8, 1.5]}
  swift_adaptive: {label: SWIFT (adaptive), colour: "#4477aa", dash: [7, 1, 2.5, 1]}
  ad_psgd: {label: AD-PSGD, colour: "#228833", dash: [3, 1, 1, 1, 1, 1]}
  soft_dsgd: {label: Soft-DSGD, colour: "#ccbb44", dash: "--"}
  fedavg_drop: {label: FedAvg (drop), colour: "#bbbbbb", dash: "-"}
  emnist_40: {label: "EMNIST, 40 nodes"}
  emnist_80: {label: "EMNIST, 80 nodes"}
  cifar10_40: {label: "CIFAR-10, 40 nodes"}
  cifar10_80: {label: "CIFAR-10, 80 nodes"}
  cifar10_resnet: {label: "CIFAR-10, ResNet-18"}
  alike: {label: "equal links"}
  unlike: {label: "unequal links"}
  released: {label: "released code"}
  released_but_in_neighbours: {label: "released code, but Soft-DSGD as in the text"}
  only_out_neighbours: {label: "paper, but out neighbours as released"}
  only_local_if_lossy: {label: "paper, but local if lossy as released"}
  only_rates: {label: "paper, but rates as released"}
  only_cycle: {label: "paper, but cycle as released"}
  only_fill: {label: "paper, but fill as released"}
  only_optimiser: {label: "paper, but optimiser as released"}
  only_normalisation: {label: "paper, but normalisation as released"}
  only_evaluation: {label: "paper, but evaluation as released"}
  only_parameters: {label: "paper, but parameters as released"}

seeds: 5                      # the paper has one, 52
looks: [5, 10, 20, 40]        # numbers of seeds at the interim analyses of headline claims

# A score is the mean accuracy on the common test set over the last `tail` of the evaluations.
analysis:
  score: test accuracy
  baseline: dflaa
  tail: 0.1                   # our choice
  equivalence_margin: 0.5     # points; smaller differences count as none (our choice)
  figures: [accuracy_over_time, consensus_over_time, paired_differences]
  tables: [accuracy_table]
  metrics: [test, loss, AUC]  # of the table
  published: config/published/dflaa.csv
  curves: config/published/dflaa_curves.csv

# Claims get a verdict only where these methods reach their published accuracies. The paper has one seed and no spread, so the
# tolerance is the default.
calibration:
  baselines: [swift, ad_psgd, soft_dsgd, fedavg_drop]
  points: 2

experiments:
  loss:
    title: Every method by loss
    factors:
      task: [emnist, cifar10]
      protocol: [released]
      links.loss: [0.1, 0.2, 0.3, 0.5]
    methods: &published [dflaa, swift, ad_psgd, soft_dsgd, fedavg_drop]
    analysis: &by_loss {level: links.loss, figures: [accuracy_over_time, consensus_over_time, accuracy_by_level, paired_differences]}
  protocols:                  # only the authors' repository has zero loss
    title: Every method by loss, as the text describes it and as released
    audit: true
    factors:
      task: [emnist, cifar10]
      protocol: [paper, released]
      links.loss: [0, 0.1, 0.2, 0.3, 0.5]
    methods: *published
    analysis: *by_loss
    skip: true                # but for the scales that ask for it
  ablation:                   # not in the paper. Soft-DSGD, as the text defines it, is DFL-AA without both factors
    title: What each factor of DFL-AA adds
    audit: true
    factors:
      task: [emnist, cifar10]
      links.loss: [0.1, 0.2, 0.3, 0.5]
    methods: &factors [dflaa, ipw_only, aoi_only, dflaa_additive, soft_dsgd]
    analysis: {level: links.loss, figures: [accuracy_by_level, paired_differences]}
  # On equal links inverse weighting scales all neighbours alike. Only on unequal links can it change their relative weights.
  ablation_unequal:
    title: What each factor of DFL-AA adds on unequal links
    audit: true
    setting: {links: unlike}
    factors: {task: [emnist, cifar10]}
    methods: *factors
    analysis: {figures: [accuracy_over_time, paired_differences]}
    skip: true                # but for the scales that ask for it
  # The released Soft-DSGD ignores a message unless its sender is also an out-neighbour. All other runs are those of `loss`.
  soft_dsgd:
    title: Soft-DSGD as the text defines it, all else as released
    audit: true
    setting: {protocol: released_but_in_neighbours}
    factors: {links.loss: [0.1, 0.5]}
    methods: [dflaa, swift, ad_psgd, soft_dsgd]
    skip: true                # but for the scales that ask for it
  epochs:
    title: Three batches or three epochs at a time
    audit: true
    factors: {protocol: [paper, epochs]}
    methods: *published
  topology:
    title: Every method by topology
    setting: {protocol: released}
    factors:
      task: [emnist, cifar10]
      topology: [random, ring, complete]
    methods: *published
  tau:
    title: Time constant of the age-of-information decay
    setting: {protocol: released}
    factors: {rule.tau: [1, 2, 3, 5, 10, 15, 20]}
    methods: [dflaa, aoi_only, swift]
    analysis: {level: rule.tau, figures: [accuracy_over_time, accuracy_by_level]}
  staleness:
    title: Heterogeneity of the nodes' speeds
    setting: {protocol: released}
    factors: {speeds: [low, medium, high]}
    methods: [dflaa, swift, swift_adaptive, ipw_only, ad_psgd]
  nodes:
    title: Number of nodes
    setting: {protocol: released}
    factors: {task: [emnist, emnist_40, emnist_80, cifar10, cifar10_40, cifar10_80]}
    methods: *published
  heterogeneity:
    title: Heterogeneity of the nodes' data
    setting: {task: cifar10, protocol: released}
    factors: {partition.alpha: [0.1, 0.5, 1.0]}
    methods: *published
    analysis: {level: partition.alpha, figures: [accuracy_over_time, consensus_over_time, accuracy_by_level, paired_differences]}
  links:
    title: Homogeneous and heterogeneous packet loss
    setting: {task: cifar10, protocol: released}
    factors: {links: [alike, unlike]}
    methods: *published
  resnet:
    title: A deeper network
    setting: {task: cifar10_resnet, protocol: released}
    methods: *published
  audit:
    title: How much of DFL-AA's lead is the rule, the self weight, or an implementation difference
    audit: true
    factors:
      protocol: [paper, only_out_neighbours, only_local_if_lossy, only_rates, only_fill, only_cycle, only_evaluation, released]
      topology: [random, ring, complete]
      links.loss: [0.1, 0.5]
    methods: &all [dflaa, swift, swift_adaptive, ipw_only, aoi_only, ad_psgd, soft_dsgd, fedavg_drop]
    analysis: &audit {control: soft_dsgd, figures: [], tables: [audit]}
  audit_cifar10:              # adds differences that EMNIST's network and optimiser do not have
    title: The audit on CIFAR-10
    audit: true
    setting: {task: cifar10}
    factors:
      protocol: [paper, only_out_neighbours, only_local_if_lossy, only_rates, only_fill, only_cycle, only_evaluation, only_optimiser, only_normalisation, only_parameters, released]
      links.loss: [0.1, 0.5]
    methods: *all
    analysis: *audit
  bursty:                     # the paper's first point of future work
    title: Losses in bursts
    audit: true
    factors:
      channel: [bernoulli, bursty]
      links.loss: [0.1, 0.5]
    methods: *all

# The paper's theory, checked by computation. Values that the paper does not state are our choice.
theory:
  # Proposition 1. moved: how far the receiver has moved towards the sender since the message came.
  local_fill: {kind: local_fill, rates: [0.5, 0.7, 0.8, 0.9, 1], chunks: 800, chunk: 5, mean_burst: 20, moved: 0.2, repetitions: 4000}
  # Proposition 2.
  push_sum_drain: {kind: push_sum_drain, nodes: 20, degree: 4, rates: [0.5, 0.7, 0.9, 1], rounds: 20, chunks: 800, repetitions: 200}
  # Theorem 1: neighbours of these ages, on equal links and on unequal ones. τ and β are those of the experiments.
  inverse_weighting: {kind: inverse_weighting, ages: [0, 0.5, 1, 2], rates: [0.3, 0.5, 0.7, 0.9, 1], tau: 5, beta: 0.05, chunks: 800, repetitions: 2000}
  # Figure 9: the estimate q̂ of a link that carries 1,000 messages of EMNIST's network, 799 chunks each.
  reception_rate: {kind: reception_rate, rate: 0.8, betas: [0.01, 0.02, 0.05, 0.1, 0.2, 0.3], chunks: 799, messages: 1000, repetitions: 200, wider: 5}
  # Tables V and VI: the mean age of messages at the end of a run, on random graphs as in the released code.
  message_age: {kind: message_age, nodes: 20, degree: 4, cycle: true, levels: [[0.5, 1.0, 2.0], [0.5, 1.0, 3.5], [0.2, 1.0, 5.0]], published: &mean_ages [&lowest_mean_age 1.09, 1.38, 1.96], time: 1000, graphs: 100}

# The paper's tables and figures, under its own numbers.
results:
  table_3:
    label: Table III
    title: Accuracy, loss and AUC of 20 nodes by packet loss
    experiment: loss
    table: {rows: [task, method], columns: [links.loss], metrics: [test, loss, AUC], digits: 2}
    note: &only_captions >-
      The arrangement is ours. The published values come from the paper's text and its Figure 4, not from this table's cells.
  figure_4:
    title: Accuracy of 20 nodes over virtual time, by packet loss
    experiment: loss
    figure: {rows: [task], columns: [links.loss]}
  figure_5:
    title: Consensus distance of 20 nodes over virtual time, by packet loss
    experiment: loss
    figure: {rows: [task], columns: [links.loss], metrics: [consensus_distance], log: [consensus_distance]}
  figure_6:
    title: Accuracy and consensus distance by the number of nodes, at 10 % packet loss
    experiment: nodes
    figure:
      rows: [metric]
      columns: [task]
      wrap: 3
      metrics: &both [accuracy, consensus_distance]
      log: [consensus_distance]
      labels: {emnist: "EMNIST, 20 nodes", cifar10: "CIFAR-10, 20 nodes"}
    note: >-
      The paper's axis "Virtual Time" shows wall-clock seconds, which grow with the nodes. Its curves are drawn here at their
      simulated times.
  table_4:
    label: Table IV
    title: Accuracy, loss and AUC of 20 nodes by topology, at 10 % packet loss
    experiment: topology
    table: {rows: [task, method], columns: [topology], metrics: [test, loss, AUC], digits: 2}
    note: *only_captions
  figure_7:
    title: Accuracy and consensus distance on CIFAR-10 with less heterogeneous data, at 10 % packet loss
    experiment: heterogeneity
    where: {partition.alpha: [0.5, 1.0]}
    figure: {rows: [partition.alpha], columns: [metric], metrics: *both, log: [consensus_distance]}
  figure_8:
    title: Accuracy and consensus distance on CIFAR-10 with unequal links, and with ResNet-18
    experiment: [links, resnet]
    where: {links: unlike}
    figure:
      rows: [experiment]
      columns: [metric]
      metrics: *both
      log: [consensus_distance]
      labels: {links: "links that lose 5 to 50 % of the packets", resnet: "ResNet-18, 10 % packet loss"}
  table_5:
    label: Table V
    title: DFL-AA on EMNIST by the time constant τ, at 10 % packet loss
    experiment: tau
    methods: [dflaa]
    table: {rows: [rule.tau], metrics: [test, loss, AUC, closing_age], digits: 2, published: {closing_age: *lowest_mean_age}}
    note: &ages >-
      The published values are those that the paper's text states or implies. As in
      the authors' code, ages are taken after the first event at the horizon, when nearly all messages are at their oldest.
  table_6:
    label: Table VI
    title: DFL-AA on EMNIST by the level of staleness, at 10 % packet loss and τ = 5
    experiment: staleness
    methods: [dflaa]
    table: {rows: [speeds], metrics: [closing_age, test, loss, AUC], digits: 2, published: {closing_age: *mean_ages}}
    note: *ages
  figure_9:
    title: The estimate of a link's reception rate by the forgetting factor β
    theory: reception_rate
    note: The estimate does not depend on the models, so the link is simulated without training.
