# yaml-language-server: $schema=../study.schema.json
# SFG: Self-inclusive Freshness-weighted Gossip under client outages (synchronous, decentralized).
# These are the numbers of the paper, arXiv:2610.28545 (Section 6.1 and Appendix D). A smaller scale replaces some of them.
# docs/explanation/sfg.md gives our reading of each point that the paper leaves open.
title: "SFG: self-inclusive freshness-weighted gossip under client outages"
idea: Clients discount every stale model, their own included; SFG-Cut keeps only those within one round of the freshest.
engine: gossip
caveats: >-
  The paper names these limits itself: the cut margin was chosen after results for two candidates were known; the theory is about
  the error of aggregation, not about convergence; smartphone traces are laid at random onto synthetic graphs.

setting:
  clients: 100
  rounds: 300
  order: mix_then_train       # Algorithm 1; or train_then_mix
  returning: trains_and_mixes # in a client's first round back; or only_mixes, or only_trains
  dataset: cifar10
  partition: {kind: dirichlet_over_clients, alpha: 0.3, min_samples: 20, test_images: 300, set_aside: 0.15}
  topology: nearest6
  availability: bursty_0.8
  model: cnn_5x5
  init: pytorch               # our reading
  training: {steps: 10, batch_size: 32, learning_rate: 0.05, weight_decay: 0.0005, augmentation: none}   # the CIFAR tasks add flips
  evaluation: {every: 10}     # rounds between evaluations

# A preset is a key that stands for several fields. Dots lead to keys within others. Presets that a setting does not use
# change nothing.
presets:
  task:
    cifar10: {dataset: cifar10, model: cnn_5x5, training.augmentation: flip}
    cifar100: {dataset: cifar100, model: cnn_5x5, training.augmentation: flip}
    # Each client is a person. People with fewer than min_images training images are left out.
    femnist: {dataset: femnist, model: cnn_5x5, partition: {kind: by_writer, min_images: 250, set_aside: 0.15}}
    emnist: {dataset: emnist, model: mlp_emnist}              # small: for laptops
  # Mean length of an outage under markov. The time online grows with it, so that everyone stays online a third of the time.
  # Below 2 rounds there is no such process.
  rounds_offline:
    "2": {availability.mean_on: 1, availability.mean_off: 2}
    "4": {availability.mean_on: 2, availability.mean_off: 4}
    "8": {availability.mean_on: 4, availability.mean_off: 8}
    "16": {availability.mean_on: 8, availability.mean_off: 16}
    "32": {availability.mean_on: 16, availability.mean_off: 32}
    "64": {availability.mean_on: 32, availability.mean_off: 64}

# Short names for components, to be used above and in factors and methods.
named:
  dataset:
    # The published data have no test part. So this share of each writer's images is held out, as LEAF does.
    femnist: {kind: femnist, test_share: 0.1}
  availability:
    always: {kind: always}
    # The paper's synthetic processes, named by their share of rounds offline.
    iid_0.6: {kind: offline_share, share: 0.6}
    bursty_0.6: {kind: offline_share, share: 0.6, mean_off: 10}
    bursty_0.8: {kind: offline_share, share: 0.8, mean_off: 10}
    hetero_0.6: {kind: offline_share, share: 0.6, mean_off: 5, concentration: 2}
    hetero_0.77: {kind: offline_share, share: 0.8, mean_off: 5, concentration: 2}   # its target of 0.8 is out of reach
    # Each seed draws its clients from the eligible phones, without replacement. A phone of unknown state is offline.
    flash_relaxed: {kind: trace, trace: flash_relaxed, replacement: never}
    flash_strict: {kind: trace, trace: flash_strict, replacement: never}
    stunner: {kind: trace, trace: stunner, replacement: never}
    stunner_6day: {kind: trace, trace: stunner_6day, replacement: never}
    # All others are ours.
    markov: {kind: markov, mean_on: 8, mean_off: 16}
    bernoulli: {kind: bernoulli, probability: 0.333}          # the same share online as markov, but i.i.d.
    diurnal: {kind: diurnal, period: 48, low: 0.05, high: 0.62, phase_spread: 0.25}
    # Recorded phones: every client follows a random one, one slot of the trace a round. docs/reference/options.md explains the options
    # (our choice). Phones that are offline in all rounds of a run are left out, since they score the same under every method.
    custom: &follow {kind: trace, trace: custom, unknown: offline, start_slot: 0, min_coverage: 0, drop_never_online: true, replacement: when_needed}   # a trace of your own: docs/how_to/own_traces.md
    fedscale: {<<: *follow, trace: fedscale}
    extrasensory: {<<: *follow, trace: extrasensory}
    # FLASH in half-hours, from its second midnight on. Before that, most states are unknown.
    smartphone_flash: {<<: *follow, trace: flash_matrix, start_slot: 48}
    flash_events: {<<: *follow, trace: flash_events, start_slot: 48}
    smartphone_synthetic: {kind: smartphone, drop_never_online: true}   # fitted to the statistics of FLASH
    # Outages correlated with the graph (our choice, docs/explanation/sfg.md). regional: whole communities go off, each client as often as
    # under markov. coupled_flash: the phones of smartphone_flash, with phones of similar habits as neighbours.
    regional: {kind: regional, mean_on: 8, mean_off: 16, correlation: 0.5, communities: five}
    coupled_flash: {kind: coupled, of: smartphone_flash, coupling: 1, communities: five}
  communities:
    five: {kind: fluid, count: 5}
  trace:
    # Appendix D: states by the minute, from which each phone gives 300 rounds that begin at one of its own midnights.
    flash_strict: &flash_by_minute    # screen off, charging and on Wi-Fi
      kind: flash_events
      slot_minutes: 1
      start: "2020-01-20 00:00"       # these days enclose the logs
      days: 18
      clock_tolerance_seconds: 604800 # lines that are out of order are sorted and counted (our choice)
      device_window: {hours: 50, slot_minutes: 10, min_online: 0.05}
    flash_relaxed: {<<: *flash_by_minute, needs_charging: false}
    stunner: &stunner_by_minute       # plugged in and on Wi-Fi; needs a local file, see docs/how_to/own_traces.md
      kind: stunner
      slot_minutes: 1
      start: "2015-11-01 00:00"
      days: 92
      longest_gap_minutes: 45
      device_window: {hours: 50, slot_minutes: 10, begins: any_midnight, min_online: 0.05, min_coverage: 0.6}
    stunner_6day:
      <<: *stunner_by_minute
      device_window: {hours: 150, slot_minutes: 30, begins: any_midnight, min_online: 0.05, min_coverage: 0.6}
    flash_events: {kind: flash_events, slot_minutes: 30, idle: screen_off, start: "2020-01-29 00:00", days: 5, clock_tolerance_seconds: 60}
    fedscale: {kind: fedscale, slot_minutes: 30}
    extrasensory: {kind: extrasensory, slot_minutes: 30, days: 7, longest_gap_minutes: 10, time_zone: America/Los_Angeles}
    custom: {kind: custom, slot_minutes: 30, days: 7}
  topology:
    nearest6: {kind: nearest_neighbours, neighbours: 6}
    regular4: {kind: random_regular, degree: 4}
    small_world: {kind: watts_strogatz, neighbors: 4, rewiring: 0.1}
    random: {kind: erdos_renyi, degree: 4}
    hub: {kind: barabasi_albert, attachments: 2}              # mean degree just below 4, as the three above
    ring: {kind: ring}
    complete: {kind: complete}
  model:
    cnn_5x5: {kind: cnn, channels: [32, 64], hidden: [512], kernel: 5, padding: 0}   # 878,538 parameters on CIFAR-10
    # Smaller ones with 3×3 kernels, after the FedSWE paper, for overrides.
    cnn_cifar10: {kind: cnn, channels: [32, 32], hidden: [256, 64]}
    cnn_cifar100: {kind: cnn, channels: [32, 32], hidden: [256, 128]}
    cnn_femnist: {kind: cnn, channels: [32, 32], hidden: [128]}
    # Small ones, for 8×8 digits and for EMNIST on a laptop (our choice).
    mlp_emnist: {kind: cnn, channels: [], hidden: [100]}

# A method is a rule and its options. It may also replace the availability: always_on, the upper bound, has no outages.
methods:
  # Controls, and rules that ignore staleness
  local: {rule: {kind: local}}
  dfedavg: {rule: {kind: dfedavg}}
  metropolis: {rule: {kind: metropolis}}
  random_1: {rule: {kind: random_mixing, count: 1}}
  oracle_gls: {rule: {kind: oracle_gls, rate: 3}}
  # Age of information (AoI), and gossip learning
  aoi_received: {rule: {kind: aoi_received, gamma: 0.5}}
  aoi_ipw: {rule: {kind: aoi_received, gamma: 0.5, ipw: true}}
  dflaa_sync: {rule: {kind: neighbours_only, gamma: 0.5, staleness: age, ipw: true}}
  model_age: {rule: {kind: model_age}}
  limited_merge: {rule: {kind: limited_merge, limit: 1, staleness: count}}
  limited_2: {rule: {kind: limited_merge, limit: 2, staleness: count}}
  limited_5: {rule: {kind: limited_merge, limit: 5, staleness: count}}
  limited_10: {rule: {kind: limited_merge, limit: 10, staleness: count}}
  limited_50: {rule: {kind: limited_merge, limit: 50, staleness: count}}
  # The SFG family. The paper's SFG is aoi_inclusive, and its SFG-L is sfg
  aoi_inclusive: {rule: {kind: aoi_inclusive, gamma: 0.5}}
  sfg: {rule: {kind: sfg, gamma: 0.5}}
  sfg_counts: {rule: {kind: sfg, gamma: 0.5, staleness: count}}
  sfg_cut: {rule: {kind: sfg_cut, margin: 1}}
  sfg_cut_2: {rule: {kind: sfg_cut, margin: 2}}
  freshest: {rule: {kind: freshest}}
  # With inverse probability weighting (IPW), or with catch-up steps
  aoi_inclusive_ipw: {rule: {kind: aoi_inclusive, gamma: 0.5, ipw: true}}
  sfg_ipw: {rule: {kind: sfg, gamma: 0.5, ipw: true}}
  sfg_counts_ipw: {rule: {kind: sfg, gamma: 0.5, staleness: count, ipw: true}}
  sfg_cut_ipw: {rule: {kind: sfg_cut, margin: 1, ipw: true}}
  dfedavg_catch_up: {rule: {kind: dfedavg, catch_up: 3}}
  aoi_inclusive_catch_up: {rule: {kind: aoi_inclusive, gamma: 0.5, catch_up: 3}}
  sfg_catch_up: {rule: {kind: sfg, gamma: 0.5, catch_up: 3}}
  sfg_cut_catch_up: {rule: {kind: sfg_cut, margin: 1, catch_up: 3}}
  # Ablations
  receiver_kept: {rule: {kind: receiver_kept, margin: 1}}
  age_cut: {rule: {kind: age_cut, margin: 1}}
  sfg_cut_10: {rule: {kind: sfg_cut, margin: 10}}
  placebo_cut: {rule: {kind: placebo_cut, margin: 1}}
  neighbours_age: {rule: {kind: neighbours_only, gamma: 0.5, staleness: age}}
  neighbours_lag: {rule: {kind: neighbours_only, gamma: 0.5, staleness: lag}}
  neighbours_count: {rule: {kind: neighbours_only, gamma: 0.5, staleness: count}}
  lag_received: {rule: {kind: lag_received, gamma: 0.5}}
  self_only: {rule: {kind: self_only, gamma: 0.5}}
  reset: {rule: {kind: self_only, gamma: 0}}
  # Our own variants, which also discount by gamma within the margin.
  sfg_online: {rule: {kind: sfg_online, gamma: 0.5}}
  # The margin with the best mean score over validation seeds, chosen once for each setting (docs/explanation/sfg.md). No experiment has
  # these seeds. Margins and seeds are our choice. A margin of 0 keeps only the freshest models.
  sfg_validated: {rule: {kind: sfg_cut, gamma: 0.5, margin: {kind: best_mean, candidates: [0, 1, 2, 3, 5, 8], seeds: [1000, 1001, 1002], tail: 0.1}}}
  always_on: {rule: {kind: dfedavg}, availability: always}

# Names in tables and figures. Colours: seaborn's colour-blind palette. Rules that share a colour share an idea.
# Colours that look alike in grey have different dashes.
styles:
  local: {label: Local, colour: "#949494", dash: ":"}
  dfedavg: {label: DFedAvg, colour: "#222222", dash: [8, 1.5]}
  metropolis: {label: Metropolis, colour: "#ca9161", dash: "-."}
  random_1: {label: Random(1)}
  oracle_gls: {label: Oracle GLS(3)}
  aoi_received: {label: AoI, colour: "#de8f05", dash: "--"}
  aoi_ipw: {label: AoI+IPW, colour: "#de8f05", dash: [7, 1, 2.5, 1]}
  dflaa_sync: {label: DFL-AA}
  model_age: {label: Model age}
  limited_merge: {label: Limited(1), colour: "#029e73", dash: [2.5, 3]}
  limited_2: {label: Limited(2)}
  limited_5: {label: Limited(5)}
  limited_10: {label: Limited(10)}
  limited_50: {label: Limited(50)}
  aoi_inclusive: {label: SFG, colour: "#de8f05", dash: "-"}
  sfg: {label: SFG-L, colour: "#0173b2", dash: "-"}
  sfg_counts: {label: SFG-counts}
  sfg_cut: {label: SFG-Cut, colour: "#d55e00", dash: [3, 1, 1, 1, 1, 1]}
  sfg_cut_2: {label: SFG-Cut(2)}
  freshest: {label: Least-lagged, colour: "#cc78bc", dash: [1, 1, 1, 3.5]}
  aoi_inclusive_ipw: {label: SFG+IPW}
  sfg_ipw: {label: SFG-L+IPW}
  sfg_counts_ipw: {label: SFG-counts+IPW}
  sfg_cut_ipw: {label: SFG-Cut+IPW}
  dfedavg_catch_up: {label: DFedAvg+catch-up}
  aoi_inclusive_catch_up: {label: SFG+catch-up}
  sfg_catch_up: {label: SFG-L+catch-up}
  sfg_cut_catch_up: {label: SFG-Cut+catch-up}
  receiver_kept: {label: Receiver kept}
  age_cut: {label: Age cut}
  sfg_cut_10: {label: SFG-Cut(10)}
  placebo_cut: {label: Placebo cut}
  neighbours_age: {label: Neighbours(age)}
  neighbours_lag: {label: Neighbours(lag)}
  neighbours_count: {label: Neighbours(count)}
  lag_received: {label: Pinned, colour: "#0173b2", dash: "--"}
  self_only: {label: Self-only}
  reset: {label: Reset}
  sfg_validated: {label: Discounted cut (validated), colour: "#d55e00", dash: [7, 1, 2.5, 1]}
  sfg_online: {label: Discounted cut (online), colour: "#56b4e9", dash: [8, 1.5]}
  always_on: {label: Always on, colour: "#949494", dash: [8, 1, 1, 1, 1, 1, 1, 1]}
  iid_0.6: {label: i.i.d. 0.6}
  bursty_0.6: {label: bursty 0.6}
  bursty_0.8: {label: bursty 0.8}
  hetero_0.6: {label: heterogeneous 0.6}
  hetero_0.77: {label: heterogeneous 0.77}
  flash_relaxed: {label: FLASH relaxed}
  flash_strict: {label: FLASH strict}
  stunner: {label: STUNner}
  stunner_6day: {label: "STUNner, six days"}
  markov: {label: "Markov outages"}
  smartphone_flash: {label: "outages of recorded phones"}
  regular4: {label: "4 neighbours each"}
  hub: {label: "graph with hubs"}

seeds: 5
looks: [5, 10, 20, 40]        # numbers of seeds at the interim analyses of headline claims

# How runs are compared and shown. An experiment may replace every key. A score is the mean accuracy over all clients,
# online or not, after the last round.
analysis:
  score: mean personalized accuracy
  baseline: dfedavg
  last_rounds: 1
  equivalence_margin: 0.5     # points; smaller differences count as none (our choice)
  figures: [accuracy_over_time, paired_differences, self_weight, effective_lag]

calibration: {baselines: [dfedavg, aoi_ipw, dflaa_sync, limited_2, always_on]}    # against Table 12

# An experiment is the product of its factors, methods and seeds. The paper's are large, so each scale turns on those that it
# can afford, with skip: false.
experiments:
  main:                       # Table 3 and Figure 2: 24 settings × 5 seeds, 120 pairs
    title: The main rules and ablations on three data sets and eight outage processes
    skip: true
    factors: &grid
      task: &tasks [cifar10, cifar100, femnist]
      availability: [iid_0.6, bursty_0.6, bursty_0.8, hetero_0.6, hetero_0.77, flash_relaxed, flash_strict, stunner]
    methods: [dfedavg, aoi_received, dflaa_sync, aoi_ipw, limited_merge, aoi_inclusive, sfg, sfg_ipw, sfg_cut, sfg_cut_ipw,
      dfedavg_catch_up, sfg_cut_catch_up, receiver_kept, age_cut, sfg_cut_10, placebo_cut, always_on]
    analysis: &of_paper {published: config/published/sfg.csv, figures: []}
  outage_free:                # the runs of always_on, as a setting of their own
    title: DFedAvg without outages
    skip: true
    factors: {task: *tasks, availability: [always]}
    methods: [dfedavg]
    analysis: *of_paper
  halves:                     # Figure 3c and Table 8
    title: Discounting oneself, the neighbours, or both
    skip: true
    factors: {task: *tasks, availability: [bursty_0.8, hetero_0.77, flash_relaxed, flash_strict]}
    methods: [dfedavg, aoi_received, self_only, reset, aoi_inclusive]
    analysis: *of_paper
  all_rules:                  # Tables 4, 12, 20 and 31
    title: All rules on three data sets and eight outage processes
    skip: true
    appendix: true
    factors: *grid
    methods: [dfedavg, local, random_1, placebo_cut, aoi_received, dflaa_sync, aoi_ipw, model_age, limited_merge, limited_2,
      limited_5, limited_10, limited_50, sfg_counts, sfg_counts_ipw, aoi_inclusive, aoi_inclusive_ipw, sfg, sfg_ipw, freshest,
      sfg_cut, sfg_cut_2, sfg_cut_10, sfg_cut_ipw, oracle_gls, dfedavg_catch_up, sfg_catch_up, sfg_cut_catch_up, receiver_kept,
      age_cut, neighbours_age, neighbours_lag, neighbours_count, lag_received]
    analysis: *of_paper

  # Our audits. They judge nothing about the paper.
  outages:
    title: Every rule under outages
    audit: true
    factors:
      task: [cifar10, cifar100, femnist]
      availability: [markov, smartphone_flash]
      topology: [regular4, small_world]
    methods: [local, dfedavg, metropolis, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut, sfg_online, limited_merge, freshest, always_on]
    analysis: {tables: [wins]}
  topologies:                 # S5, shown in accuracy. The theory check fresh_candidates decides it
    title: Topology and outages of whole communities
    audit: true
    setting: {availability: regional}
    factors:
      topology: [ring, regular4, small_world, random, complete, hub]
      availability.correlation: [0, 0.5, 1]
    methods: &few [local, dfedavg, aoi_received, sfg_cut]
    analysis: &freshness {level: availability.correlation, figures: [gain_by_level]}
  coupling:                   # the follow-up that an article about the paper asks for
    title: Phones of similar habits as neighbours
    audit: true
    setting: {availability: coupled_flash}
    factors: {availability.coupling: [0, 0.5, 1]}
    methods: *few
    analysis: {<<: *freshness, level: availability.coupling}
  clients:
    title: Number of clients
    audit: true
    factors: {clients: [50, 100, 200, 300]}
    methods: &some [local, dfedavg, aoi_received, sfg, sfg_cut]
    analysis: {level: clients, figures: [gain_by_level, accuracy_over_time]}
  outage_length:
    title: Length of outages
    audit: true
    setting: {availability: markov}
    factors: {rounds_offline: [2, 4, 8, 16, 32, 64]}
    methods: *some
    analysis: {level: rounds_offline, figures: [gain_by_level]}
  # γ = 1 averages all models within the margin, nearly as SFG-Cut does. A margin of 0 keeps only the freshest, and one of 16
  # hardly ever cuts, like sfg. Do not choose γ or the margin by this experiment: it has the seeds of the others.
  gamma_margin:
    title: SFG-Cut with a discount within its margin
    audit: true
    factors:
      rule.gamma: [0.1, 0.3, 0.5, 0.7, 1]
      rule.margin: [0, 1, 2, 3, 5, 16]
    methods: [local, dfedavg, sfg_cut]
    method_settings: {sfg_cut: {rule: {gamma: 0.5}}}
    analysis: {levels: [rule.gamma, rule.margin], figures: [gain_by_two_factors]}
  returning:
    title: What a client does in its first round back
    audit: true
    factors: {returning: [trains_and_mixes, only_mixes, only_trains]}
    methods: *some
  # How much depends on the order of a round (docs/explanation/sfg.md).
  order_of_a_round:
    title: Whether a round begins with mixing or with training
    audit: true
    factors:
      order: [mix_then_train, train_then_mix]
    methods: *some
  margins:
    title: Fixed, validated and adaptive cut margins
    audit: true
    factors:
      availability: [markov, smartphone_flash]
      topology: [regular4, small_world]
    methods: [local, dfedavg, sfg, sfg_cut, sfg_online, sfg_validated]
    analysis: {figures: [accuracy_over_time, paired_differences, self_weight], tables: [chosen_values]}

# What needs no training: the paper's theory, and the toy of an article about it (docs/explanation/sfg.md).
theory:
  # Variances (our choice). drift: how much the collaborative state moves in a round. dispersion: how much a client deviates.
  # sfg_online is missing, since in a first round it equals sfg.
  # Neighbours as in regular4.
  aggregation_bound: {kind: aggregation_bound, methods: [local, dfedavg, metropolis, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut, limited_merge, freshest], neighbours: 4, drift: 1, dispersion: 4, draws: 4000, outages: [0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 16, 20, 24]}
  # The article's opening: on a ring, a client returns after eight rounds to two neighbours. Then all clients have outages.
  scalar_toy: {kind: scalar_toy, methods: [local, dfedavg, metropolis, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut, sfg_online, limited_merge, freshest], baseline: dfedavg, received: aoi_received, topology: ring, availability: markov, clients: 20, missed: 8, rounds: 60, repetitions: 10}
  # How many returning clients find a fresher model: regular4 against a ring, independent outages against those of communities.
  fresh_candidates: {kind: fresh_candidates, methods: [sfg_cut], topology: regular4, clients: 50, communities: 5, correlation: 1, mean_on: 8, mean_off: 16, rounds: 50, repetitions: 60}

results:
  table_12:
    title: Mean personalized accuracy in each cell
    experiment: [all_rules, outage_free]
    methods: [dfedavg, aoi_ipw, dflaa_sync, limited_2, sfg_counts, aoi_inclusive, aoi_inclusive_ipw, sfg, sfg_ipw, freshest, sfg_cut, sfg_cut_2, sfg_catch_up]
    table: {rows: [task, availability], columns: [method], metrics: [test]}
  # Not in the paper: the article's example, and the results of our audit `outages`.
  weights:
    label: Worked example
    title: The weight that a returning client gives its own stale model
    theory: scalar_toy
  gain:
    label: Gain in our audit
    title: Gain of SFG-Cut over DFedAvg in mean personalized accuracy
    experiment: outages
    methods: [dfedavg, sfg_cut]
    table:
      rows: [method]
      mean_over: &all_settings [task, availability, topology]
      metrics: [gain]
      baseline: dfedavg
  wins:
    label: Wins in our audit
    title: Paired runs in which SFG-Cut beats DFedAvg
    experiment: outages
    methods: [dfedavg, sfg_cut]
    table:
      rows: [method]
      mean_over: *all_settings
      metrics: [wins, pairs]
      baseline: dfedavg
  aoi_gain:
    label: Rules on ages in our audit
    title: Gain of the better of AoI and SFG over DFedAvg
    experiment: outages
    methods: [dfedavg, aoi_received, aoi_inclusive]
    table:
      best_of: [method]
      mean_over: *all_settings
      metrics: [gain]
      baseline: dfedavg
  accuracy_over_time:
    label: Learning curves of our audit
    title: Mean personalized accuracy over the rounds, by data set, outages and graph
    experiment: outages
    methods: [dfedavg, aoi_received, aoi_inclusive, sfg_cut]
    figure: {rows: [task], columns: [availability, topology]}
    note: The article has no such figure. It shows the runs behind the gains, setting by setting.
  clients:
    label: Number of clients
    title: Gain over DFedAvg with up to 300 clients
    experiment: clients
    figure: {x: clients, baseline: dfedavg}
    note: The article says that its experiments have at most 300 clients, but gives no results by their number.
