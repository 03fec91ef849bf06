# yaml-language-server: $schema=../study.schema.json
# SFG: Self-inclusive Freshness-weighted Gossip under client outages (synchronous, decentralized).
# These are the numbers of the paper, arXiv:2610.28545 (Section 6.1 and Appendix D). A smaller scale replaces some of them.
# docs/results/sfg.md gives our reading of each point that the paper leaves open.
title: "SFG: self-inclusive freshness-weighted gossip under client outages"
paper:
  title: "Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised Learning under Client Outages"
  authors: [Qiyuan Wang, Ke Xiao, Christos Anagnostopoulos]
  url: https://arxiv.org/abs/2610.28545v1
idea: Clients discount every stale model, their own included; SFG-Cut keeps only the freshest ones.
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
  variation:                  # Table 16
    outages_of_2: {availability: {kind: offline_share, share: 0.6, mean_off: 2}}
    outages_of_5: {availability: {kind: offline_share, share: 0.6, mean_off: 5}}
    outages_of_20: {availability: {kind: offline_share, share: 0.6, mean_off: 20}}
    outages_of_40: {availability: {kind: offline_share, share: 0.6, mean_off: 40}}
    erdos_renyi_6: {topology: {kind: erdos_renyi, degree: 6}}   # the degree is our reading
    regular_6: {topology: {kind: random_regular, degree: 6}}
    ring: {topology: ring}
    clients_50: {clients: 50}
    clients_300: {clients: 300}
    alpha_0.1: {partition.alpha: 0.1}
    alpha_1: {partition.alpha: 1.0}
    two_classes: {partition: {kind: shards, shards: 2, test_images: 300, set_aside: 0.15}}   # our reading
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
    iid_0.3: {kind: offline_share, share: 0.3}
    iid_0.8: {kind: offline_share, share: 0.8}
    bursty_0.6: {kind: offline_share, share: 0.6, mean_off: 10}
    bursty_0.8: {kind: offline_share, share: 0.8, mean_off: 10}
    hetero_0.6: {kind: offline_share, share: 0.6, mean_off: 5, concentration: 2}
    hetero_0.77: {kind: offline_share, share: 0.8, mean_off: 5, concentration: 2}   # its target of 0.8 is out of reach
    # The structures of Table 5, whose experiments vary the share. The length of a group's outages is our reading.
    bursty: {kind: offline_share, share: 0.8, mean_off: 10}
    regional_5: &regional_5 {kind: group_outages, share: 0.8, mean_off: 10, alone: 0.05, communities: {kind: k_means, count: 5}}
    regional_20: &regional_20 {<<: *regional_5, communities: {kind: k_means, count: 20}}
    scattered_5: {<<: *regional_5, scattered: true}
    scattered_20: {<<: *regional_20, scattered: true}
    # Each seed draws its clients from the eligible phones, without replacement. A phone of unknown state is offline.
    flash_relaxed: {kind: trace, trace: flash_relaxed, replacement: never}
    flash_strict: {kind: trace, trace: flash_strict, replacement: never}
    stunner: {kind: trace, trace: stunner, replacement: never}
    stunner_6day: {kind: trace, trace: stunner_6day, replacement: never}
    # All others are ours.
    flash_stand_in: {kind: trace, trace: flash_stand_in, replacement: never}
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
    # Outages correlated with the graph (our choice, docs/results/sfg.md). regional: whole communities go off, each client as often as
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
      device_window: &flash_window {hours: 50, slot_minutes: 10, min_online: 0.05}
    flash_relaxed: {<<: *flash_by_minute, needs_charging: false}
    flash_stand_in: {kind: flash_timers, slot_minutes: 1, device_window: *flash_window}   # as flash_strict, but the screen is locked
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
  random_2: {rule: {kind: random_mixing, count: 2}}
  random_3: {rule: {kind: random_mixing, count: 3}}
  oracle_gls: {rule: {kind: oracle_gls, rate: 3}}
  oracle_gls_10: {rule: {kind: oracle_gls, rate: 10}}
  # Rules that store, scale or measure models
  model_memory: {rule: {kind: model_memory}}
  amplify: {rule: {kind: amplify, cap: 1}}
  amplify_3: {rule: {kind: amplify, cap: 3}}
  relative_variance: {rule: {kind: relative_variance, forgetting: 0.2}}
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
  sfg_cut_3: {rule: {kind: sfg_cut, margin: 3}}
  sfg_cut_half: {rule: {kind: sfg_cut, margin: 0.5}}
  youngest: {rule: {kind: aoi_inclusive, gamma: 0}}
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
  # The margin with the best mean score over validation seeds, chosen once for each setting (docs/results/sfg.md). No experiment has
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
  random_2: {label: Random(2)}
  random_3: {label: Random(3)}
  model_memory: {label: Memory}
  amplify: {label: Amplify(1)}
  amplify_3: {label: Amplify(3)}
  relative_variance: {label: Relative variance}
  oracle_gls: {label: Oracle GLS(3)}
  oracle_gls_10: {label: Oracle GLS(10)}
  aoi_received: {label: AoI, colour: "#de8f05", dash: "--"}
  aoi_ipw: {label: AoI+IPW, colour: "#de8f05", dash: [7, 1, 2.5, 1]}
  dflaa_sync: {label: DFL-AA, colour: "#de8f05"}
  model_age: {label: Model age}
  limited_merge: {label: Limited(1), colour: "#029e73", dash: [2.5, 3]}
  limited_2: {label: Limited(2), colour: "#029e73"}
  limited_5: {label: Limited(5)}
  limited_10: {label: Limited(10)}
  limited_50: {label: Limited(50)}
  aoi_inclusive: {label: SFG, colour: "#56b4e9", dash: "-"}
  sfg: {label: SFG-L, colour: "#0173b2", dash: "-"}
  sfg_counts: {label: SFG-counts}
  sfg_cut: {label: SFG-Cut, colour: "#d55e00", dash: [3, 1, 1, 1, 1, 1]}
  sfg_cut_2: {label: SFG-Cut(2), colour: "#d55e00"}
  sfg_cut_3: {label: SFG-Cut(3)}
  sfg_cut_half: {label: SFG-Cut(0.5)}
  youngest: {label: Youngest}
  freshest: {label: Least-lagged, colour: "#cc78bc", dash: [1, 1, 1, 3.5]}
  aoi_inclusive_ipw: {label: SFG+IPW}
  sfg_ipw: {label: SFG-L+IPW, colour: "#0173b2"}
  sfg_counts_ipw: {label: SFG-counts+IPW}
  sfg_cut_ipw: {label: SFG-Cut+IPW, colour: "#d55e00"}
  dfedavg_catch_up: {label: DFedAvg+catch-up, colour: "#949494"}
  aoi_inclusive_catch_up: {label: SFG+catch-up}
  sfg_catch_up: {label: SFG-L+catch-up}
  sfg_cut_catch_up: {label: SFG-Cut+catch-up, colour: "#d55e00"}
  receiver_kept: {label: Receiver kept, colour: "#ca9161"}
  age_cut: {label: Age cut, colour: "#ca9161"}
  sfg_cut_10: {label: SFG-Cut(10), colour: "#ca9161"}
  placebo_cut: {label: Placebo cut, colour: "#949494"}
  neighbours_age: {label: Neighbours(age)}
  neighbours_lag: {label: Neighbours(lag)}
  neighbours_count: {label: Neighbours(count)}
  lag_received: {label: Pinned, colour: "#0173b2", dash: "--"}
  self_only: {label: Self-only, colour: "#ca9161"}
  reset: {label: Reset, colour: "#ca9161"}
  sfg_validated: {label: Discounted cut (validated), colour: "#d55e00", dash: [7, 1, 2.5, 1]}
  sfg_online: {label: Discounted cut (online), colour: "#56b4e9", dash: [8, 1.5]}
  always_on: {label: Always on, colour: "#949494", dash: [8, 1, 1, 1, 1, 1, 1, 1]}
  always: {label: no outages}
  iid_0.6: {label: i.i.d. 0.6}
  iid_0.3: {label: i.i.d. 0.3}
  iid_0.8: {label: i.i.d. 0.8}
  bursty_0.6: {label: bursty 0.6}
  bursty_0.8: {label: bursty 0.8}
  hetero_0.6: {label: hetero 0.6}
  hetero_0.77: {label: hetero 0.77}
  flash_relaxed: {label: FLASH relaxed}
  flash_strict: {label: FLASH strict}
  flash_stand_in: {label: stand-in for FLASH strict}
  stunner: {label: STUNner}
  stunner_6day: {label: "STUNner, six days"}
  scattered_5: {label: 5 scattered groups}
  scattered_20: {label: 20 scattered groups}
  regional_5: {label: 5 regions}
  regional_20: {label: 20 regions}
  idle: {label: full outage}
  trains: {label: still trains}
  sends: {label: still sends}
  sends_and_mixes: {label: still sends and mixes}
  ditto: {label: Ditto}
  sparse_mixing: {label: no outages}
  sparse_mixing_ditto: {label: "no outages, Ditto"}
  iid_shares: {label: i.i.d. outages}
  iid_ditto: {label: "i.i.d. outages, Ditto"}
  outages_of_2: {label: outages of 2 rounds}
  outages_of_5: {label: outages of 5 rounds}
  outages_of_20: {label: outages of 20 rounds}
  outages_of_40: {label: outages of 40 rounds}
  erdos_renyi_6: {label: Erdős–Rényi graph}
  regular_6: {label: 6-regular graph}
  clients_50: {label: 50 clients}
  clients_300: {label: 300 clients}
  alpha_0.1: {label: α = 0.1}
  alpha_1: {label: α = 1}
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
    title: The main rules and ablations
    skip: true
    factors: &grid
      task: &tasks [cifar10, cifar100, femnist]
      availability: &processes [iid_0.6, bursty_0.6, bursty_0.8, hetero_0.6, hetero_0.77, flash_relaxed, flash_strict, stunner]
    methods: [dfedavg, aoi_received, dflaa_sync, aoi_ipw, limited_merge, aoi_inclusive, sfg, sfg_ipw, sfg_cut, sfg_cut_ipw,
      dfedavg_catch_up, sfg_cut_catch_up, receiver_kept, age_cut, sfg_cut_10, placebo_cut, always_on]
    analysis: &of_paper
      published: config/published/sfg.csv
      figures: []
      aided: [oracle_gls, dfedavg_catch_up, sfg_catch_up, sfg_cut_catch_up, always_on]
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
  all_rules:                  # Figure 9, and Tables 4, 12, 19, 20, 25, 31 and 34
    title: All rules on three data sets and eight outage processes
    skip: true
    appendix: true
    factors: *grid
    methods: [dfedavg, local, random_1, placebo_cut, aoi_received, dflaa_sync, aoi_ipw, model_age, limited_merge, limited_2,
      limited_5, limited_10, limited_50, sfg_counts, sfg_counts_ipw, aoi_inclusive, aoi_inclusive_ipw, sfg, sfg_ipw, freshest,
      sfg_cut, sfg_cut_2, sfg_cut_10, sfg_cut_ipw, oracle_gls, dfedavg_catch_up, sfg_catch_up, sfg_cut_catch_up, receiver_kept,
      age_cut, neighbours_age, neighbours_lag, neighbours_count, lag_received, reset, youngest, oracle_gls_10,
      aoi_inclusive_catch_up]
    analysis: *of_paper
  age_discounts:              # Table 15
    title: The discount of SFG and AoI
    skip: true
    appendix: true
    setting: {task: cifar10}
    factors: {availability: [bursty_0.8, flash_strict], rule.gamma: [0.2, 0.5, 0.8, 0.95]}
    methods: [dfedavg, aoi_inclusive, aoi_received]
    analysis: *of_paper
  variations:                 # Table 16
    title: Other lengths of outages, graphs and numbers of clients
    skip: true
    appendix: true
    setting: {task: cifar10}
    factors:
      variation: [outages_of_2, outages_of_5, outages_of_20, outages_of_40, erdos_renyi_6, regular_6, ring, clients_50, clients_300]
    methods: [dfedavg, aoi_received, aoi_inclusive, sfg]
    analysis: *of_paper
  skews:                      # Table 16
    title: Other skews of the labels
    skip: true
    appendix: true
    setting: {task: cifar10}
    factors: {variation: [alpha_0.1, alpha_1, two_classes]}
    methods: [dfedavg, local, aoi_received, aoi_inclusive, sfg]
    analysis: *of_paper
  lag_discounts:              # Table 18
    title: The discount of SFG-L
    skip: true
    appendix: true
    factors: {task: [cifar10, femnist], availability: [bursty_0.8, flash_strict], rule.gamma: [0, 0.2, 0.5, 0.8, 0.95]}
    methods: [dfedavg, sfg]
    analysis: *of_paper
  pilot:                      # Table 26
    title: The margin of SFG-Cut with one seed
    skip: true
    appendix: true
    seeds: 1
    factors: *grid
    methods: [dfedavg, sfg_cut_half, sfg_cut, sfg_cut_2, sfg_cut_3, sfg]
    analysis: {figures: []}   # Table 12 is not of the paper's pilot seed
  iid_shares:                 # Table 27
    title: I.i.d. outages against no outages
    skip: true
    appendix: true
    factors: {task: *tasks, availability: [iid_0.3, iid_0.6, iid_0.8]}
    methods: [dfedavg, sfg, sfg_cut_2, sfg_cut, oracle_gls, placebo_cut, always_on]
    analysis: *of_paper
  iid_rates:                  # Table 28
    title: I.i.d. outages against no outages, by learning rate
    skip: true
    appendix: true
    setting: {availability: iid_0.6}
    factors: {task: *tasks, training.learning_rate: [0.02, 0.05, 0.1]}
    methods: [dfedavg, sfg, sfg_cut_2, sfg_cut, always_on]
    analysis: *of_paper
  six_days:                   # Table 35
    title: Six days of STUNner
    skip: true
    appendix: true
    factors: {task: *tasks, availability: [stunner_6day]}
    methods: [local, dfedavg, model_age, limited_2, limited_5, limited_10, limited_50, sfg_counts, sfg_counts_ipw, aoi_received,
      dflaa_sync, aoi_ipw, youngest, reset, aoi_inclusive, freshest, sfg, sfg_ipw, sfg_cut, sfg_cut_2, sfg_cut_ipw,
      dfedavg_catch_up, sfg_catch_up]
    analysis: *of_paper
  model_rules:                # Table 4
    title: Rules that store, scale or measure models
    skip: true
    appendix: true
    factors: *grid
    methods: &model_rules [dfedavg, model_memory, amplify, relative_variance]
    analysis: *of_paper
  model_rules_six_days:       # Table 35
    title: Rules that store, scale or measure models, over six days of STUNner
    skip: true
    appendix: true
    factors: {task: *tasks, availability: [stunner_6day]}
    methods: *model_rules
    analysis: *of_paper
  amplification:              # Table 19
    title: Stronger amplification of updates
    skip: true
    appendix: true
    factors: {task: *tasks, availability: [iid_0.6, bursty_0.6, bursty_0.8, hetero_0.6, hetero_0.77, flash_relaxed, flash_strict]}
    methods: [dfedavg, amplify_3]
    analysis: *of_paper
  outage_structures:          # Table 5 and Figure 8
    title: Outages of single clients, scattered groups and regions
    skip: true
    appendix: true
    setting: {offline: idle, topology: nearest6}
    factors:
      task: *tasks
      availability: [bursty, scattered_20, scattered_5, regional_20, regional_5]
      offline: [idle]
      availability.share: [0.6, 0.8]
    methods: [dfedavg, aoi_inclusive, always_on]
    analysis: *of_paper
  outage_modes:               # Table 5 and Figure 8
    title: Outages that stop only training or only communication
    skip: true
    appendix: true
    setting: {offline: idle, topology: nearest6}
    factors: {task: *tasks, availability: [bursty], offline: [idle, trains, sends_and_mixes, sends], availability.share: [0.6, 0.8]}
    methods: [dfedavg, aoi_inclusive, always_on]
    analysis: *of_paper
  full_model: &backbone       # Table 13 and Figure 4, as are the next three
    title: Six rules with plain local training
    skip: true
    appendix: true
    factors: {task: *tasks, availability: [bursty_0.8, flash_strict]}
    methods: &six_rules [dfedavg, aoi_ipw, limited_2, aoi_inclusive, sfg, sfg_cut]
    analysis: *of_paper
  momentum: {<<: *backbone, title: Six rules with momentum, setting: {training: {optimiser: sgd, momentum: 0.9, learning_rate: 0.02}}}
  ditto: {<<: *backbone, title: Six rules with Ditto, setting: &ditto {backbone: {kind: ditto, pull: 0.2}}}
  personal_head: {<<: *backbone, title: Six rules with a personal head, setting: {backbone: personal_head}}
  link_failures:              # Table 17 and Figure 4
    title: Links that fail in addition to bursty outages
    skip: true
    appendix: true
    setting: {links: {kind: homogeneous, loss: 0.3}}
    factors: {task: *tasks, links.loss: [0.3, 0.6]}
    methods: *six_rules
    analysis: *of_paper
  learning_rates:             # Table 32 and Figure 4
    title: Four learning rates for each rule
    skip: true
    appendix: true
    seeds: 3
    factors:
      task: *tasks
      availability: [bursty_0.8, hetero_0.6, flash_strict, stunner]
      training.learning_rate: [0.02, 0.05, 0.1, 0.2]
    methods: [dfedavg, aoi_ipw, aoi_inclusive, sfg]
    analysis: *of_paper
  sparse_mixing:              # Table 29
    title: Random mixing without outages
    skip: true
    appendix: true
    factors: {task: *tasks, availability: [always]}
    methods: [random_1, random_2, random_3, always_on]
    analysis: &without_outages {<<: *of_paper, baseline: always_on, aided: []}
  sparse_mixing_ditto:        # Table 29
    title: Random mixing without outages, with Ditto
    skip: true
    appendix: true
    setting: *ditto
    factors: {task: *tasks, availability: [always]}
    methods: [random_2, always_on]
    analysis: *without_outages
  iid_ditto:                  # Table 29
    title: I.i.d. outages against no outages, with Ditto
    skip: true
    appendix: true
    setting: *ditto
    factors: {task: *tasks, availability: [iid_0.6]}
    methods: [dfedavg, sfg, sfg_cut, sfg_cut_2, always_on]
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
  flash_stand_in:             # its published values are those of flash_strict in Table 12
    title: FLHetBench's intervals as a stand-in for FLASH strict
    audit: true
    skip: true
    factors: {task: [cifar10], availability: [flash_stand_in]}
    methods: [dfedavg, aoi_ipw, sfg_cut]
    analysis: {published: config/published/sfg_flash_stand_in.csv, figures: []}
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
  # How much depends on the order of a round (docs/results/sfg.md).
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

# What needs no training: the paper's theory, and the toy of an article about it (docs/results/sfg.md).
theory:
  # Tables 6 and 9 follow from graph and outages alone. A trace is read only at a scale that also trains on it.
  stale_models: &replay
    kind: stale_models
    published: config/published/sfg_outages.csv
    topology: {kind: nearest_neighbours, neighbours: 6}
    clients: 100
    rounds: 300
    repetitions: 10           # seeds; the paper has 3, which are too few to estimate their spread
    availabilities:
      # These tables fit single draws whose target is the number in the name, and not the redrawn outages of training.
      iid_0.6: {kind: offline_share, share: 0.6, draws: 1}
      bursty_0.6: {kind: offline_share, share: 0.6, mean_off: 10, draws: 1}
      bursty_0.8: {kind: offline_share, share: 0.8, mean_off: 10, draws: 1}
      hetero_0.6: {kind: offline_share, share: 0.6, mean_off: 5, concentration: 2, draws: 1}
      hetero_0.77: {kind: offline_share, share: 0.77, mean_off: 5, concentration: 2, draws: 1}
      flash_relaxed: flash_relaxed
      flash_strict: flash_strict
      stunner: stunner
      stunner_6day: stunner_6day
  recorded_outages:
    <<: *replay
    kind: recorded_outages
    availabilities: {flash_relaxed: flash_relaxed, flash_strict: flash_strict, stunner: stunner}
  # Theorems 2 and 3, Corollary 4 and Figure 3a. The text gives no ρ for the figure; the paper estimates 0.4 to 1.9.
  self_inclusion: {kind: self_inclusion, neighbours: 6, gamma: 0.5, rho: 1, draws: 1000, outages: [0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 16, 20, 25, 30]}
  # Variances (our choice). drift: how much the collaborative state moves in a round. dispersion: how much a client deviates.
  # sfg_online is missing, since in a first round it equals sfg.
  # Neighbours as in regular4.
  aggregation_bound: {kind: aggregation_bound, methods: [local, dfedavg, metropolis, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut, limited_merge, freshest], neighbours: 4, drift: 1, dispersion: 4, draws: 4000, outages: [0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 16, 20, 24]}
  # The article's opening: on a ring, a client returns after eight rounds to two neighbours. Then all clients have outages.
  scalar_toy: {kind: scalar_toy, methods: [local, dfedavg, metropolis, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut, sfg_online, limited_merge, freshest], baseline: dfedavg, received: aoi_received, topology: ring, availability: markov, clients: 20, missed: 8, rounds: 60, repetitions: 10}
  # How many returning clients find a fresher model: regular4 against a ring, independent outages against those of communities.
  fresh_candidates: {kind: fresh_candidates, methods: [sfg_cut], topology: regular4, clients: 50, communities: 5, correlation: 1, mean_on: 8, mean_off: 16, rounds: 50, repetitions: 60}

# The paper's tables and figures, under its own numbers. Table 12's values are in config/published/sfg.csv.
results:
  figure_1:
    title: A sketch of the problem and the method
    omitted: It is an illustration without results.
  table_1:
    title: Properties of aggregation rules
    omitted: &no_results It describes rules and has no results.
  table_2:
    title: Formulas of the rules
    omitted: *no_results
  table_3:
    title: Main results
    experiment: main
    methods: &main_rules [dfedavg, aoi_received, dflaa_sync, aoi_ipw, limited_merge, aoi_inclusive, sfg, sfg_ipw, sfg_cut, sfg_cut_ipw,
      dfedavg_catch_up, sfg_cut_catch_up]
    table:
      <<: &by_data_set {rows: [method], columns: [task], mean_over: [availability], metrics: [test]}
      published_rows: &table_3
        dfedavg: {test: [66.8, 25.2, 80.8], steps: 1.00}
        aoi_received: {test: [68.0, 26.2, 81.8], gain: 1.04, low: 0.98, high: 1.10, gain_p10: 1.19, wins: 113, pairs: 120, cells: 22, steps: 1.00}
        dflaa_sync: {test: [68.3, 27.1, 82.0], gain: 1.51, low: 1.45, high: 1.58, gain_p10: 1.71, wins: 115, pairs: 120, cells: 24, steps: 1.00}
        aoi_ipw: {test: [68.6, 27.3, 82.3], gain: 1.77, low: 1.72, high: 1.82, gain_p10: 2.06, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        limited_merge: {test: [70.6, 29.7, 84.1], gain: 3.84, low: 3.70, high: 3.98, gain_p10: 4.53, wins: 119, pairs: 120, cells: 24, steps: 1.00}
        aoi_inclusive: {test: [69.4, 28.0, 82.9], gain: 2.44, low: 2.37, high: 2.51, gain_p10: 2.77, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        sfg: {test: [70.4, 29.1, 83.8], gain: 3.49, low: 3.33, high: 3.65, gain_p10: 4.09, wins: 118, pairs: 120, cells: 24, steps: 1.00}
        sfg_ipw: {test: [71.0, 30.2, 84.3], gain: 4.21, low: 4.08, high: 4.33, gain_p10: 4.91, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        sfg_cut: {test: [70.7, 30.0, 84.1], gain: 3.97, low: 3.79, high: 4.15, gain_p10: 4.75, wins: 119, pairs: 120, cells: 24, steps: 1.00}
        sfg_cut_ipw: {test: [71.2, 30.6, 84.3], gain: 4.39, low: 4.23, high: 4.56, gain_p10: 5.17, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        dfedavg_catch_up: {test: [68.8, 26.9, 82.4], gain: 1.72, low: 1.61, high: 1.83, gain_p10: 2.11, wins: 117, pairs: 120, cells: 24, steps: 1.71}
        sfg_cut_catch_up: {test: [72.0, 31.0, 85.1], gain: 5.06, low: 4.88, high: 5.25, gain_p10: 6.18, wins: 120, pairs: 120, cells: 24, steps: 1.71}
      beside:
        - &against_dfedavg
          <<: &pooled {rows: [method], mean_over: [task, availability], metrics: [gain], baseline: dfedavg}
          metrics: [gain, gain_p10, wins, pairs, cells, steps]
          interval: true
          digits: 2
          published_rows: *table_3
    note: &units >-
      In a name such as bursty 0.8, the number is the share of rounds offline. The unit of any published 95 % interval is
      the pair of data set and seed, of which the paper has 15.
  figure_2:
    title: Gain over DFedAvg by rule, by data set, and without each of the three principles
    experiment: main
    figure:
      bars:
        - {<<: *pooled, title: (a) By rule, methods: *main_rules, interval: true, published_rows: *table_3}
        - <<: *pooled
          title: (b) By data set
          methods: [aoi_received, aoi_ipw, aoi_inclusive, sfg, sfg_cut, sfg_cut_ipw, always_on]
          columns: [task]
          mean_over: [availability]
          line: always_on
          interval: true
          published_rows:     # differences of Table 3's accuracies, for the rules that Table 12 lacks
            aoi_received: {gain: [1.2, 1.0, 1.0]}
            sfg_cut_ipw: {gain: [4.4, 5.4, 3.5]}
        - <<: *pooled
          title: (c) SFG-Cut without one principle
          methods: [sfg_cut, receiver_kept, age_cut, sfg_cut_10, placebo_cut]
          interval: true
          published_rows:     # Tables 4, 19, 20 and 31
            sfg_cut: {gain: 3.97, low: 3.79, high: 4.15}
            receiver_kept: {gain: 1.90}
            age_cut: {gain: 2.51}
            sfg_cut_10: {gain: 1.97, low: 1.86, high: 2.09}
            placebo_cut: {gain: 0.00, low: -0.13, high: 0.13}
    note: >-
      "Always on" is DFedAvg without outages. The choice of rules in (b) is ours. The paper's intervals count each pair
      of a data set and a seed as one sample, and ours count each seed.
  figure_3a:
    label: Figure 3a
    title: Aggregation error of a client that returns to six fresh neighbours, relative to a fresh client's
    theory: self_inclusion
    note: The paper's text gives neither ρ nor the range of outages, so we chose ρ = 1.
  figure_3b:
    title: Accuracy of returning clients by the length of their outage
    omitted: &returns It needs a diagnostic that evaluates clients within the round of their return, which we do not build.
  figure_3c:
    title: Gain from discounting the neighbours (AoI), oneself, or both (SFG)
    experiment: halves
    figure:
      bars:
        - <<: *pooled
          interval: true
          published_rows: &table_8
            aoi_received: {gain: 0.99, wins: 53, pairs: 60}
            self_only: {gain: 1.05, wins: 60, pairs: 60}
            reset: {gain: 1.05, wins: 60, pairs: 60}
            aoi_inclusive: {gain: 2.48, wins: 60, pairs: 60}
  figure_3d:
    title: Gain over DFedAvg by quartile of availability, under heterogeneous rates
    experiment: main
    where: {availability: &heterogeneous [hetero_0.6, hetero_0.77]}
    methods: [dfedavg, aoi_received, aoi_ipw, aoi_inclusive, sfg, sfg_ipw, sfg_cut]
    figure:
      bars:
        - <<: *pooled
          metrics: &quartiles [gain_q1, gain_q2, gain_q3, gain_q4]
          interval: true
          published_rows:     # Table 34
            aoi_received: {gain_q1: -0.18, gain_q2: -0.01, gain_q3: 0.23, gain_q4: 1.12}
            aoi_ipw: {gain_q1: 1.33, gain_q2: 1.38, gain_q3: 1.51, gain_q4: 1.83}
            aoi_inclusive: {gain_q1: 1.27, gain_q2: 1.53, gain_q3: 1.75, gain_q4: 2.48}
            sfg: {gain_q1: 1.35, gain_q2: 1.30, gain_q3: 1.61, gain_q4: 1.99}
            sfg_ipw: {gain_q1: 3.19, gain_q2: 2.78, gain_q3: 2.99, gain_q4: 3.15}
            sfg_cut: {gain_q1: 1.21, gain_q2: 1.34, gain_q3: 1.71, gain_q4: 2.08}
    note: The layout follows the paper's caption, and the choice of rules is ours.
  figure_4:
    title: Gains under other protocols, backbones and networks
    experiment: [main, learning_rates, six_days, link_failures, full_model, momentum, ditto, personal_head]
    methods: [dfedavg, aoi_ipw, sfg, sfg_cut]
    figure:
      bars:
        - &by_setting
          <<: *pooled
          title: (a) Protocols and failing links
          groups:
            setting:
              main grid: [main]
              tuned learning rates: [learning_rates]
              six days of STUNner: [six_days]
              30 % of links fail: ["0.3"]
              60 % of links fail: ["0.6"]
          columns: [setting]
          mean_over: [experiment, task, availability]
          tuned: [training.learning_rate]
          interval: true
          published_rows:     # Tables 3, 32, 35 and 17
            aoi_ipw: {gain: [1.77, 1.68, 1.26, 1.74, 1.01]}
            sfg: {gain: [3.49, 4.08, 5.30, 6.11, 4.62]}
            sfg_cut: {gain: [3.97, 5.31, 6.17, 4.61]}
        - <<: *by_setting
          title: (b) Backbones
          groups: {setting: {full_model: [full_model], momentum: [momentum], ditto: [ditto], personal_head: [personal_head]}}
          published_rows:     # Table 13
            aoi_ipw: {gain: [1.85, 1.74, 1.52, 1.00]}
            sfg: {gain: [5.67, 4.22, 5.17, 2.67]}
            sfg_cut: {gain: [5.77, 3.07, 5.29, 2.70]}
    note: >-
      We leave out the paper's tenth setting, a pretrained ResNet-18, and its labels with the ratios of the gains. As in the
      paper, the learning rate of SFG-Cut is not tuned. The published values are those of the
      tables that its caption names.

  # The appendix
  table_4:
    title: Results of all rules
    experiment: [all_rules, model_rules]
    methods: [local, dfedavg, model_memory, amplify, relative_variance, random_1, placebo_cut, aoi_received, dflaa_sync, aoi_ipw,
      model_age, limited_10, limited_merge, sfg_counts, sfg_counts_ipw, aoi_inclusive, aoi_inclusive_ipw, sfg, sfg_ipw, sfg_cut,
      sfg_cut_ipw, oracle_gls, dfedavg_catch_up, sfg_catch_up, sfg_cut_catch_up]
    table:
      <<: *by_data_set
      published_rows: &table_4
        <<: *table_3
        local: {test: [63.6, 23.3, 73.3], gain: -4.23, low: -4.52, high: -3.95, gain_p10: -5.08, wins: 5, pairs: 120, cells: 1, steps: 1.00}
        model_memory: {test: [56.0, 15.8, 54.3], gain: -15.60, low: -16.05, high: -15.14, gain_p10: -17.43, wins: 0, pairs: 120, cells: 0, steps: 1.00}
        amplify: {test: [65.3, 23.8, 78.9], gain: -1.63, low: -1.72, high: -1.54, gain_p10: -3.31, wins: 9, pairs: 120, cells: 0, steps: 1.00}
        relative_variance: {test: [65.6, 23.7, 77.5], gain: -2.03, low: -2.17, high: -1.89, gain_p10: -2.30, wins: 0, pairs: 120, cells: 0, steps: 1.00}
        random_1: {test: [65.5, 25.5, 79.1], gain: -0.97, low: -1.17, high: -0.77, gain_p10: -1.70, wins: 24, pairs: 120, cells: 4, steps: 1.00}
        placebo_cut: {test: [66.8, 25.9, 80.3], gain: 0.00, low: -0.13, high: 0.13, gain_p10: -0.10, wins: 71, pairs: 120, cells: 13, steps: 1.00}
        model_age: {test: [67.8, 26.1, 82.0], gain: 1.01, low: 0.95, high: 1.06, gain_p10: 1.12, wins: 116, pairs: 120, cells: 24, steps: 1.00}
        limited_10: {test: [69.4, 27.8, 83.4], gain: 2.55, low: 2.42, high: 2.68, gain_p10: 3.06, wins: 119, pairs: 120, cells: 24, steps: 1.00}
        sfg_counts: {test: [70.5, 29.4, 84.0], gain: 3.66, low: 3.51, high: 3.80, gain_p10: 4.31, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        sfg_counts_ipw: {test: [71.1, 30.2, 84.4], gain: 4.27, low: 4.16, high: 4.38, gain_p10: 5.10, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        aoi_inclusive_ipw: {test: [69.8, 28.8, 83.2], gain: 2.97, low: 2.86, high: 3.07, gain_p10: 3.32, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        oracle_gls: {test: [70.6, 29.5, 83.9], gain: 3.71, low: 3.57, high: 3.85, gain_p10: 4.34, wins: 120, pairs: 120, cells: 24, steps: 1.00}
        sfg_catch_up: {test: [71.7, 30.3, 84.9], gain: 4.65, low: 4.49, high: 4.81, gain_p10: 5.59, wins: 120, pairs: 120, cells: 24, steps: 1.71}
      beside: [{<<: *against_dfedavg, published_rows: *table_4}]
    note: *units
  table_5:
    title: The cost of outages by their structure and by what they disable
    experiment: [outage_structures, outage_modes]
    table:
      <<: &by_outage {rows: [availability, offline], mean_over: [task], metrics: [gain], digits: 2}
      title: against no outages
      columns: [availability.share, method]
      baseline: always_on
      published_rows:
        "bursty, idle": {gain: [-4.47, -1.11, -8.38, -4.59]}
        "scattered_20, idle": {gain: [-4.52, -1.28, -8.31, -5.35]}
        "scattered_5, idle": {gain: [-4.23, -1.93, -8.22, -6.46]}
        "regional_20, idle": {gain: [-4.47, -2.74, -8.55, -7.22]}
        "regional_5, idle": {gain: [-4.00, -3.24, -8.43, -7.71]}
        "bursty, trains": {gain: [-2.89, -2.98, -4.50, -4.50]}
        "bursty, sends_and_mixes": {gain: [-7.70, -5.82, -13.29, -9.03]}
        "bursty, sends": {gain: [-9.28, -1.09, -11.59, -1.71]}
      beside:
        - <<: *by_outage
          title: SFG against DFedAvg
          methods: [aoi_inclusive]
          columns: [availability.share]
          baseline: dfedavg
          published_rows:
            "bursty, idle": {gain: [3.36, 3.79]}
            "scattered_20, idle": {gain: [3.24, 2.96]}
            "scattered_5, idle": {gain: [2.30, 1.76]}
            "regional_20, idle": {gain: [1.73, 1.34]}
            "regional_5, idle": {gain: [0.76, 0.72]}
            "bursty, trains": {gain: [-0.09, -0.00]}
            "bursty, sends_and_mixes": {gain: [1.88, 4.26]}
            "bursty, sends": {gain: [8.20, 9.88]}
    note: >-
      The share is that of rounds offline. The paper's drops in accuracy are negative gains here. It ran the first row twice,
      with results up to 0.09 points apart, and we show the first.
  table_6:
    title: Age of an offline neighbour's frozen model, and of the receiver's remembered copy
    theory: stale_models
    quantities:
      frozen_age: frozen, mean age
      remembered_age: copy, mean age
      frozen_within_2: frozen, within 2 rounds (%)
      remembered_within_2: copy, within 2 rounds (%)
    note: >-
      Ages include the current round, a copy ages from the last contact, and synthetic outages are single draws.
      We inferred these readings from the published values.
  table_7:
    title: Controls for the receiver's own weight
    omitted: It is about rules with a constant own weight, which we lack.
  table_8:
    title: Discounting the neighbours (AoI), oneself, or both (SFG)
    experiment: halves
    table:
      <<: *pooled
      title: against DFedAvg
      metrics: [gain, wins, pairs]
      digits: 2
      published_rows: *table_8
      beside:
        - title: SFG against the rule
          groups: {rival: {aoi_received: [aoi_inclusive], self_only: [aoi_inclusive], reset: [aoi_inclusive]}}
          rows: [rival]
          mean_over: [task, availability]
          metrics: [wins]
          baseline: {aoi_received: aoi_received, self_only: self_only, reset: reset}
          published: {wins: [58, 60, 60]}
  table_9:
    title: How often a returning client is the stalest, and where lags differ from ages
    theory: stale_models
    quantities:
      returning: returning (%)
      strictly_stalest: strictly stalest (%)
      no_live_neighbour: no live neighbour (%)
      discrepancy: lag–age discrepancy
      age_spread: spread of ages
      lag_spread: spread of lags
    note: >-
      A candidate's gap is how many rounds it is behind a client's freshest candidate. The discrepancy is the mean absolute
      difference between the gaps in lag and in age, and a spread is the largest gap. Both are averaged over the rounds and
      the online clients with a live neighbour.
      Synthetic outages are single draws, as we inferred from the published values, so the heterogeneous ones are milder than in
      training. The paper's last column, the gain of SFG-L over SFG, needs training: see Figure 9.
  figure_5:
    title: Distances between models before and after fine-tuning
    omitted: &distances It needs a diagnostic of the distances between models, which we do not build.
  figure_6:
    title: Real availability traces
    theory: recorded_outages
    note: Unknown states count as offline, and outages are cut off at both ends of a phone's window.
  figure_7:
    title: Distances and gains by age and by lag
    omitted: It needs the distances between models, for a diagnostic and for the rule PWG, and we build neither.
  table_10:
    title: The growth of distances with age and with lag
    omitted: *distances
  figure_8:
    title: The cost of outages with 80 % of rounds offline
    experiment: [outage_structures, outage_modes]
    where: {availability.share: 0.8, offline: [idle, trains, sends]}
    figure:
      bars:
        - &cost_of_outages
          <<: *pooled
          title: (a) By their structure
          groups: {part: {idle: [idle]}}
          columns: [availability, part]
          mean_over: [task]
          baseline: always_on
          interval: true
          published_rows:     # Table 5
            dfedavg: {gain: [-8.38, -8.31, -8.22, -8.55, -8.43]}
            aoi_inclusive: {gain: [-4.59, -5.35, -6.46, -7.22, -7.71]}
        - <<: *cost_of_outages
          title: (b) By what they disable
          groups: {part: {bursty: [bursty]}}
          columns: [part, offline]
          published_rows:
            dfedavg: {gain: [-8.37, -4.50, -11.59]}
            aoi_inclusive: {gain: [-4.61, -4.50, -1.71]}
    note: The paper also marks each data set. We show the means of Table 5.
  table_11:
    title: Loss and accuracy of returning clients
    omitted: *returns
  figure_9:
    title: Gain over DFedAvg by outage process
    experiment: all_rules
    methods: [dfedavg, aoi_ipw, limited_2, aoi_inclusive, sfg, sfg_ipw, sfg_cut, sfg_cut_2]
    figure: {bars: [{<<: *pooled, columns: [availability], mean_over: [task], interval: true}]}
    note: >-
      The rules are those of the paper's caption and AoI+IPW, and the published
      values follow from Table 12. The paper draws standard errors.
  table_12:
    title: Mean personalized accuracy by data set and outage process
    experiment: [all_rules, outage_free]
    methods: [dfedavg, aoi_ipw, dflaa_sync, limited_2, sfg_counts, aoi_inclusive, aoi_inclusive_ipw, freshest, sfg, sfg_ipw,
      sfg_cut, sfg_cut_2, sfg_catch_up]
    table: {rows: [task, availability], columns: [method], metrics: [test]}
    note: Without outages, every rule here equals DFedAvg.
  table_13:
    title: Gains with momentum, Ditto and a personal head
    experiment: [full_model, momentum, ditto, personal_head]
    table:
      <<: &of_dfedavg {columns: [method], methods: [dfedavg], metrics: [test]}
      rows: [experiment]
      mean_over: [task, availability]
      published_rows: &table_13
        full_model: {test: 55.5, gain: [1.85, 5.71, 2.84, 5.67, 5.77], wins: [30, 30, 30, 30, 30]}
        momentum: {test: 55.0, gain: [1.74, 3.76, 2.11, 4.22, 3.07], wins: [29, 26, 27, 28, 25]}
        ditto: {test: 56.3, gain: [1.52, 5.19, 2.53, 5.17, 5.29], wins: [30, 30, 30, 30, 30]}
        personal_head: {test: 53.4, gain: [1.00, 2.61, 1.56, 2.67, 2.70], wins: [30, 30, 30, 30, 30]}
      beside:
        - &of_rules
          <<: *pooled
          rows: [experiment]
          columns: [method]
          metrics: [gain, wins]
          digits: 2
          published_rows: *table_13
    note: The outages are bursty 0.8 and FLASH strict. The paper's wins are out of 30 pairs.
  table_14:
    title: Gains with a pretrained ResNet-18
    omitted: It needs central pretraining, which we do not build.
  table_15:
    title: Gain of SFG and AoI over DFedAvg on CIFAR-10, by the discount γ
    experiment: age_discounts
    table:
      <<: &gains {metrics: [gain], baseline: dfedavg, digits: 2}
      rows: [method, rule.gamma]
      columns: [availability]
      published_rows:
        "aoi_inclusive, 0.2": {gain: [3.19, 2.17]}
        "aoi_inclusive, 0.5": {gain: [3.31, 2.28]}
        "aoi_inclusive, 0.8": {gain: [3.06, 2.35]}
        "aoi_inclusive, 0.95": {gain: [1.35, 2.15]}
        "aoi_received, 0.2": {gain: [1.50, 1.39]}
        "aoi_received, 0.5": {gain: [1.53, 1.37]}
        "aoi_received, 0.8": {gain: [1.42, 1.32]}
        "aoi_received, 0.95": {gain: [0.79, 1.33]}
    note: &no_pwg The paper also has precision-weighted gossip (PWG), which we lack.
  table_16:
    title: Gain over DFedAvg on CIFAR-10 by length of outages, graph, number of clients and skew
    experiment: [variations, skews]
    methods: [dfedavg, local, aoi_received, aoi_inclusive, sfg]
    table:
      rows: [variation]
      columns: [method]
      methods: [dfedavg]
      metrics: [test]
      published_rows: &table_16
        outages_of_2: {test: 69.2, gain: [0.39, 1.75, 1.54]}
        outages_of_5: {test: 69.3, gain: [1.81, 3.69, 4.21]}
        outages_of_20: {test: 68.7, gain: [1.96, 3.38, 3.77]}
        outages_of_40: {test: 68.8, gain: [1.76, 2.99, 3.26]}
        erdos_renyi_6: {test: 65.4, gain: [1.36, 3.53, 7.25]}
        regular_6: {test: 65.4, gain: [1.09, 3.25, 6.91]}
        ring: {test: 64.4, gain: [-0.12, 0.44, 1.59]}
        clients_50: {test: 65.6, gain: [1.94, 3.87, 6.78]}
        clients_300: {test: 62.8, gain: [0.70, 2.76, 5.06]}
        alpha_0.1: {test: 77.0, gain: [0.28, 0.88, 1.95, 3.49]}
        alpha_1: {test: 54.4, gain: [-4.94, 1.31, 4.46, 8.57]}
        two_classes: {test: 80.5, gain: [5.49, 1.59, 0.72, 2.10]}
      beside: [{<<: *gains, rows: [variation], columns: [method], published_rows: *table_16}]
    note: *no_pwg
  table_17:
    title: Gains with unreliable links
    experiment: link_failures
    table:
      <<: *of_dfedavg
      rows: [links.loss]
      mean_over: [task]
      published_rows: &table_17
        "0.3": {test: 56.0, gain: [1.74, 6.11, 2.64, 6.11, 6.17], wins: [15, 15, 15, 15, 15]}
        "0.6": {test: 55.6, gain: [1.01, 4.64, 1.49, 4.62, 4.61], wins: [15, 15, 15, 15, 15]}
      beside: [{<<: *of_rules, rows: [links.loss], mean_over: [task], published_rows: *table_17}]
    note: The loss is the probability that a link is down in a round. The outages are bursty 0.8. The paper's wins are out of 15 pairs.
  table_18:
    title: Gain of SFG-L over DFedAvg by the discount γ
    experiment: lag_discounts
    table:
      <<: *gains
      rows: [task, availability]
      columns: [rule.gamma]
      published_rows:
        "cifar10, bursty_0.8": {gain: [6.55, 6.65, 6.33, 3.24, 0.72]}
        "cifar10, flash_strict": {gain: [4.69, 4.66, 4.63, 4.64, 3.28]}
        "femnist, bursty_0.8": {gain: [5.56, 5.59, 5.84, 3.44, 0.81]}
        "femnist, flash_strict": {gain: [4.71, 4.93, 4.71, 4.36, 3.08]}
  table_19:
    title: Further baselines
    experiment: [all_rules, amplification]
    methods: [dfedavg, reset, limited_2, sfg_cut_2, freshest, oracle_gls_10, youngest, sfg_cut_10, amplify_3, aoi_inclusive_catch_up]
    table:
      <<: *against_dfedavg
      metrics: [gain, wins, pairs]
      published_rows:
        reset: {gain: 1.00, low: 0.94, high: 1.06, wins: 120, pairs: 120}
        limited_2: {gain: 3.70, low: 3.57, high: 3.82, wins: 120, pairs: 120}
        sfg_cut_2: {gain: 3.81, low: 3.66, high: 3.96, wins: 119, pairs: 120}
        freshest: {gain: 3.70, low: 3.51, high: 3.90, wins: 112, pairs: 120}
        oracle_gls_10: {gain: 3.75, low: 3.61, high: 3.89, wins: 118, pairs: 120}
        youngest: {gain: 2.41, low: 2.32, high: 2.51, wins: 115, pairs: 120}
        sfg_cut_10: {gain: 1.97, low: 1.86, high: 2.09, wins: 118, pairs: 120}
        amplify_3: {gain: -12.62, low: -14.37, high: -10.87, wins: 1, pairs: 105}
        aoi_inclusive_catch_up: {gain: 3.88, low: 3.78, high: 3.97, wins: 120, pairs: 120}
    note: >-
      As in the paper, Amplify(3) is not run on STUNner. The paper's other ten rows have PWG, discounted model memory or local
      counts, which we lack. The unit of its 95 % intervals is the pair of data set and seed.
  table_20:
    title: Gain over DFedAvg by the measure of staleness and its use
    experiment: all_rules
    methods: [dfedavg, age_cut, aoi_inclusive, limited_merge, limited_2, limited_5, limited_10, limited_50, sfg_counts, sfg_cut,
      sfg_cut_2, sfg_cut_10, sfg]
    table:
      <<: *gains
      groups:
        staleness:
          ages: [age_cut, aoi_inclusive]
          counts: [limited_merge, limited_2, limited_5, limited_10, limited_50, sfg_counts]
          lags: [sfg_cut, sfg_cut_2, sfg_cut_10, sfg]
        use:
          cut_at_1: [age_cut, limited_merge, sfg_cut]
          cut_at_2: [limited_2, sfg_cut_2]
          cut_at_5: [limited_5]
          cut_at_10: [limited_10, sfg_cut_10]
          cut_at_50: [limited_50]
          geometric: [aoi_inclusive, sfg_counts, sfg]
      rows: [staleness]
      columns: [use]
      mean_over: [task, availability]
      published_rows:
        ages: {gain: [2.51, 2.44]}
        counts: {gain: [3.84, 3.70, 3.15, 2.55, 1.35, 3.66]}
        lags: {gain: [3.97, 3.81, 1.97, 3.49]}
  table_21:
    title: Rules on lags by their steepness
    omitted: Most of its rules are PWG or quadratic programs, which we do not build. Tables 4 and 19 have the gains of six others.
  table_22:
    title: The horizon and the self-consistent margin
    omitted: &horizon It needs diagnostics of the horizon and of the distances between models, which we do not build.
  table_23:
    title: The effective rate and the parameters of the quadratic program
    omitted: *horizon
  table_24:
    title: The pre-registered test of measured parameters
    omitted: It tests quadratic programs, which we do not build.
  table_25:
    title: Gain over SFG-L by outage process
    experiment: all_rules
    methods: [sfg, sfg_cut, sfg_cut_2, placebo_cut, freshest, limited_2, limited_merge, sfg_counts, oracle_gls, oracle_gls_10]
    table:
      <<: &by_process {<<: *gains, rows: [method], columns: [availability], mean_over: [task]}
      baseline: sfg
      published_rows:
        sfg_cut: {gain: [2.88, 0.43, 0.21, 0.28, -0.23, 0.31, -0.01, 0.01]}
        sfg_cut_2: {gain: [1.36, 0.16, -0.08, 0.73, 0.35, 0.15, -0.03, -0.05]}
        placebo_cut: {gain: [-2.03, -2.89, -6.91, -0.45, -2.19, -1.95, -5.74, -5.69]}
        freshest: {gain: [3.03, 0.38, 0.11, -0.12, -1.77, 0.16, -0.03, -0.02]}
        limited_2: {gain: [0.44, 0.03, 0.02, 0.75, 0.29, 0.09, 0.07, -0.01]}
        limited_merge: {gain: [2.06, 0.23, 0.13, 0.49, -0.11, 0.08, 0.03, -0.04]}
        sfg_counts: {gain: [0.98, -0.03, 0.03, 0.35, -0.02, -0.01, -0.00, 0.08]}
        oracle_gls: {gain: [2.01, 0.19, -0.44, 0.09, -0.14, 0.23, -0.10, -0.05]}
        oracle_gls_10: {gain: [2.43, 0.38, -0.37, -0.04, -0.38, 0.27, -0.15, -0.03]}
      beside:
        - &over_processes
          <<: *pooled
          groups:
            processes:
              all: *processes
              all but i.i.d.: [bursty_0.6, bursty_0.8, hetero_0.6, hetero_0.77, flash_relaxed, flash_strict, stunner]
          columns: [processes]
          baseline: sfg
          digits: 2
          published_rows:
            sfg_cut: {gain: [0.48, 0.14]}
            sfg_cut_2: {gain: [0.33, 0.18]}
            placebo_cut: {gain: [-3.48, -3.69]}
            freshest: {gain: [0.22, -0.18]}
            limited_2: {gain: [0.21, 0.18]}
            limited_merge: {gain: [0.36, 0.12]}
            sfg_counts: {gain: [0.17, 0.06]}
            oracle_gls: {gain: [0.22, -0.03]}
            oracle_gls_10: {gain: [0.26, -0.05]}
    note: The paper also has PWG-L, sparsemax and the oracle's quadratic program, which we lack.
  table_26:
    title: Gain over DFedAvg by the margin of SFG-Cut
    experiment: pilot
    table:
      <<: *by_process
      published_rows:
        sfg_cut_half: {gain: [5.54, 3.98, 7.06, 0.18, 0.78, 3.27, 4.03, 5.05]}
        sfg_cut: {gain: [5.07, 4.00, 7.09, 1.26, 1.96, 3.32, 4.11, 5.02]}
        sfg_cut_2: {gain: [4.04, 4.40, 6.61, 1.92, 2.13, 3.06, 4.09, 4.86]}
        sfg_cut_3: {gain: [2.10, 4.03, 6.04, 2.09, 2.30, 2.75, 4.08, 4.67]}
        sfg: {gain: [2.53, 3.88, 6.77, 1.27, 1.94, 3.04, 4.08, 4.76]}
      beside:
        - <<: *over_processes
          baseline: dfedavg
          published_rows:
            sfg_cut_half: {gain: [3.74, 3.48]}
            sfg_cut: {gain: [3.98, 3.82]}
            sfg_cut_2: {gain: [3.89, 3.87]}
            sfg_cut_3: {gain: [3.51, 3.71]}
            sfg: {gain: [3.53, 3.68]}
    note: The paper's pilot has one seed of its own. Ours shares its seeds with the other tables, and we choose nothing by them.
  table_27:
    title: Gain under i.i.d. outages over DFedAvg without outages
    experiment: iid_shares
    table:
      <<: *by_process
      metrics: [gain, wins, pairs]
      baseline: always_on
      published_rows:
        dfedavg: {gain: [-1.28, -4.22, -8.21], wins: [1, 0, 0], pairs: 15}
        sfg: {gain: [-0.35, -1.65, -4.31], wins: [4, 0, 0], pairs: 15}
        sfg_cut_2: {gain: [-0.84, -0.29, -4.03], wins: [2, 5, 0], pairs: 15}
        sfg_cut: {gain: [0.48, 1.23, -3.43], wins: [11, 11, 0], pairs: 15}
        oracle_gls: {gain: [0.45, 0.37, -4.30], wins: [11, 8, 0], pairs: 15}
        placebo_cut: {gain: [-1.00, -3.68, -8.46], wins: [0, 0, 0], pairs: 15}
  table_28:
    title: Gain under i.i.d. outages at 0.6 over DFedAvg without outages, by learning rate
    experiment: iid_rates
    table:
      <<: &by_rate {rows: [method], columns: [training.learning_rate], mean_over: [task]}
      metrics: [test]
      published_rows: &table_28
        dfedavg: {gain: [-5.36, -4.22, 0.57], wins: [0, 0, 1], pairs: 15}
        sfg: {gain: [-2.62, -1.65, 3.05], wins: [0, 0, 2], pairs: 15}
        sfg_cut_2: {gain: [-1.68, -0.29, 4.33], wins: [1, 5, 10], pairs: 15}
        sfg_cut: {gain: [-0.00, 1.23, 5.36], wins: [8, 11, 11], pairs: 15}
        always_on: {test: [63.5, 64.5, 60.0]}
      beside:
        - {<<: *by_rate, title: Difference, metrics: [gain, wins, pairs], baseline: always_on, digits: 2, published_rows: *table_28}
    note: >-
      One diverged run without outages raises the paper's gains at 0.1. We leave out its last column, which takes the best rate
      for each data set and seed. The published accuracies under outages are means of Table 12.
  table_29:
    title: Random mixing and Ditto against training without outages
    experiment: [sparse_mixing, sparse_mixing_ditto, iid_shares, iid_ditto]
    where: {availability: [always, iid_0.6]}
    methods: [random_1, random_2, random_3, dfedavg, sfg, sfg_cut, sfg_cut_2, always_on]
    table:
      <<: &against_no_outages {<<: *gains, rows: [experiment, method], baseline: always_on}
      columns: [task]
      published_rows:
        "sparse_mixing, random_1": {gain: [-0.17, 2.97, -0.23]}
        "sparse_mixing, random_2": {gain: [1.26, 2.51, 0.33]}
        "sparse_mixing, random_3": {gain: [0.79, 1.33, 0.12]}
        "sparse_mixing_ditto, random_2": {gain: [0.44, 1.02, 0.47]}
        "iid_ditto, dfedavg": {gain: [-6.41, -9.77, -2.83]}
        "iid_shares, dfedavg": {gain: [-4.66, -5.08, -2.93]}
        "iid_ditto, sfg": {gain: [-3.73, -5.60, -1.48]}
        "iid_shares, sfg": {gain: [-2.16, -1.66, -1.12]}
        "iid_ditto, sfg_cut": {gain: [-1.66, -2.09, -0.17]}
        "iid_shares, sfg_cut": {gain: [0.27, 2.95, 0.48]}
        "iid_ditto, sfg_cut_2": {gain: [-3.40, -4.36, -0.88]}
        "iid_shares, sfg_cut_2": {gain: [-1.36, 0.93, -0.43]}
      beside:
        - <<: *against_no_outages
          mean_over: [task]
          metrics: [gain, wins, pairs]
          published_rows:
            "sparse_mixing, random_1": {gain: 0.86, wins: 10, pairs: 15}
            "sparse_mixing, random_2": {gain: 1.36, wins: 14, pairs: 15}
            "sparse_mixing, random_3": {gain: 0.75, wins: 13, pairs: 15}
            "sparse_mixing_ditto, random_2": {gain: 0.64, wins: 15, pairs: 15}
            "iid_ditto, dfedavg": {gain: -6.34, wins: 0, pairs: 15}
            "iid_shares, dfedavg": {gain: -4.22, wins: 0, pairs: 15}
            "iid_ditto, sfg": {gain: -3.61, wins: 0, pairs: 15}
            "iid_shares, sfg": {gain: -1.65, wins: 0, pairs: 15}
            "iid_ditto, sfg_cut": {gain: -1.31, wins: 2, pairs: 15}
            "iid_shares, sfg_cut": {gain: 1.23, wins: 11, pairs: 15}
            "iid_ditto, sfg_cut_2": {gain: -2.88, wins: 1, pairs: 15}
            "iid_shares, sfg_cut_2": {gain: -0.29, wins: 5, pairs: 15}
    note: Under i.i.d. outages, 60 % of rounds are offline. Always on is DFedAvg without outages, with the backbone of the row.
  table_30:
    title: The objective of the theory against the gain
    omitted: It needs a diagnostic of the weights, which we do not build, for 20 rules that the paper does not list.
  table_31:
    title: Gain over DFedAvg without and with discounting the receiver
    experiment: all_rules
    methods: [dfedavg, neighbours_age, neighbours_lag, neighbours_count, lag_received, receiver_kept, aoi_inclusive, sfg,
      sfg_counts, sfg_cut]
    table:
      <<: *gains
      groups:
        staleness: &pairs
          ages: [neighbours_age, aoi_inclusive]
          lags: [neighbours_lag, sfg]
          counts: [neighbours_count, sfg_counts]
          lags_with_the_receiver_pinned: [lag_received, sfg]
          cut_on_lags: [receiver_kept, sfg_cut]
        discounted:
          neighbours only: [neighbours_age, neighbours_lag, neighbours_count, lag_received, receiver_kept]
          self-inclusive: [aoi_inclusive, sfg, sfg_counts, sfg_cut]
      rows: [staleness]
      columns: [discounted]
      mean_over: [task, availability]
      published_rows:
        ages: {gain: [0.94, 2.44]}
        lags: {gain: [1.48, 3.49]}
        counts: {gain: [1.14, 3.66]}
        lags_with_the_receiver_pinned: {gain: [1.73, 3.49]}
        cut_on_lags: {gain: [1.90, 3.97]}
      beside:
        - <<: *against_dfedavg
          title: Difference
          groups: {staleness: *pairs}
          rows: [staleness]
          metrics: [gain, wins, pairs]
          baseline:
            ages: neighbours_age
            lags: neighbours_lag
            counts: neighbours_count
            lags_with_the_receiver_pinned: lag_received
            cut_on_lags: receiver_kept
          published_rows:
            ages: {gain: 1.50, low: 1.42, high: 1.59, wins: 118, pairs: 120}
            lags: {gain: 2.01, low: 1.91, high: 2.11, wins: 117, pairs: 120}
            counts: {gain: 2.52, low: 2.38, high: 2.66, wins: 119, pairs: 120}
            lags_with_the_receiver_pinned: {gain: 1.76, low: 1.65, high: 1.86, wins: 118, pairs: 120}
            cut_on_lags: {gain: 2.07, low: 1.93, high: 2.20, wins: 119, pairs: 120}
    note: *units
  table_32:
    title: Gains with the best learning rate of each rule
    experiment: learning_rates
    table:
      <<: &at_best_rate {<<: *by_data_set, tuned: [training.learning_rate]}
      published_rows: &table_32
        dfedavg: {test: [65.2, 24.2, 79.8]}
        aoi_ipw: {gain: [1.64, 1.89, 1.50]}
        aoi_inclusive: {gain: [2.35, 2.47, 1.98]}
        sfg: {gain: [4.31, 4.24, 3.69]}
      beside:
        - {<<: *at_best_rate, title: Difference, metrics: [gain], baseline: dfedavg, digits: 2, published_rows: *table_32}
        - <<: *pooled
          tuned: [training.learning_rate]
          metrics: [gain, wins, pairs]
          digits: 2
          published: {gain: [1.68, 2.27, 4.08], wins: 36, pairs: 36}
    note: The paper's best rate is 0.05 on CIFAR-10 and for SFG-L on CIFAR-100, and otherwise 0.1.
  table_33:
    title: Gains averaged over time
    omitted: It scores each run over three spans of rounds, and our tables have one span for all columns.
  table_34:
    title: Gain over DFedAvg by quartile of availability
    experiment: all_rules
    where: {availability: [hetero_0.6, hetero_0.77, flash_relaxed, flash_strict, stunner]}
    methods: [dfedavg, aoi_received, aoi_ipw, dflaa_sync, limited_2, sfg_counts, sfg_counts_ipw, aoi_inclusive,
      aoi_inclusive_ipw, sfg, sfg_ipw, sfg_cut, sfg_cut_ipw]
    table:
      <<: *pooled
      groups: {processes: {heterogeneous rates: *heterogeneous, real traces: [flash_relaxed, flash_strict, stunner]}}
      columns: [processes]
      metrics: *quartiles
      digits: 2
      published_rows:
        aoi_received: {gain_q1: [-0.18, 0.96], gain_q2: [-0.01, 1.07], gain_q3: [0.23, 1.30], gain_q4: [1.12, 1.67]}
        aoi_ipw: {gain_q1: [1.33, 1.18], gain_q2: [1.38, 1.27], gain_q3: [1.51, 1.35], gain_q4: [1.83, 1.52]}
        dflaa_sync: {gain_q1: [1.46, 0.84], gain_q2: [1.60, 0.75], gain_q3: [1.75, 0.74], gain_q4: [1.65, 0.99]}
        limited_2: {gain_q1: [1.83, 3.79], gain_q2: [1.92, 3.92], gain_q3: [2.12, 3.85], gain_q4: [2.47, 3.98]}
        sfg_counts: {gain_q1: [1.25, 3.74], gain_q2: [1.46, 3.96], gain_q3: [1.88, 3.83], gain_q4: [2.32, 3.90]}
        sfg_counts_ipw: {gain_q1: [2.80, 4.29], gain_q2: [2.55, 4.36], gain_q3: [3.01, 4.20], gain_q4: [3.12, 4.33]}
        aoi_inclusive: {gain_q1: [1.27, 1.73], gain_q2: [1.53, 2.00], gain_q3: [1.75, 2.17], gain_q4: [2.48, 2.35]}
        aoi_inclusive_ipw: {gain_q1: [2.50, 2.11], gain_q2: [2.64, 2.28], gain_q3: [2.90, 2.41], gain_q4: [3.21, 2.48]}
        sfg: {gain_q1: [1.35, 3.74], gain_q2: [1.30, 3.93], gain_q3: [1.61, 3.77], gain_q4: [1.99, 3.91]}
        sfg_ipw: {gain_q1: [3.19, 4.28], gain_q2: [2.78, 4.42], gain_q3: [2.99, 4.13], gain_q4: [3.15, 4.15]}
        sfg_cut: {gain_q1: [1.21, 3.92], gain_q2: [1.34, 3.92], gain_q3: [1.71, 3.92], gain_q4: [2.08, 3.98]}
        sfg_cut_ipw: {gain_q1: [2.19, 4.45], gain_q2: [2.17, 4.34], gain_q3: [2.40, 4.17], gain_q4: [2.61, 4.21]}
  table_35:
    title: Accuracy and gain over six days of STUNner
    experiment: [six_days, model_rules_six_days]
    table:
      <<: *by_data_set
      published_rows: &table_35
        local: {test: [62.5, 21.9, 72.3], gain: -2.31, wins: 1, pairs: 15}
        dfedavg: {test: [64.3, 22.3, 77.1]}
        model_age: {test: [66.0, 24.1, 79.2], gain: 1.90, wins: 15, pairs: 15}
        limited_2: {test: [69.2, 28.2, 82.5], gain: 5.41, wins: 15, pairs: 15}
        limited_5: {test: [69.0, 28.0, 82.2], gain: 5.19, wins: 15, pairs: 15}
        limited_10: {test: [68.9, 27.6, 82.2], gain: 5.02, wins: 15, pairs: 15}
        limited_50: {test: [66.9, 25.3, 80.0], gain: 2.83, wins: 15, pairs: 15}
        sfg_counts: {test: [69.2, 28.2, 82.4], gain: 5.38, wins: 15, pairs: 15}
        sfg_counts_ipw: {test: [69.6, 28.5, 82.8], gain: 5.76, wins: 15, pairs: 15}
        aoi_received: {test: [65.3, 23.5, 78.0], gain: 1.01, wins: 15, pairs: 15}
        dflaa_sync: {test: [64.8, 23.1, 77.5], gain: 0.59, wins: 14, pairs: 15}
        aoi_ipw: {test: [65.3, 23.8, 78.3], gain: 1.26, wins: 15, pairs: 15}
        youngest: {test: [66.6, 24.7, 79.1], gain: 2.23, wins: 15, pairs: 15}
        reset: {test: [65.1, 23.2, 78.0], gain: 0.90, wins: 15, pairs: 15}
        aoi_inclusive: {test: [66.6, 24.9, 79.2], gain: 2.34, wins: 15, pairs: 15}
        freshest: {test: [69.1, 28.1, 82.3], gain: 5.28, wins: 15, pairs: 15}
        sfg: {test: [69.2, 28.0, 82.4], gain: 5.30, wins: 15, pairs: 15}
        sfg_ipw: {test: [69.5, 28.6, 82.6], gain: 5.67, wins: 15, pairs: 15}
        sfg_cut: {test: [69.2, 28.1, 82.3], gain: 5.31, wins: 15, pairs: 15}
        sfg_cut_2: {test: [69.1, 28.0, 82.3], gain: 5.26, wins: 15, pairs: 15}
        sfg_cut_ipw: {test: [69.6, 28.7, 82.7], gain: 5.79, wins: 15, pairs: 15}
        dfedavg_catch_up: {test: [65.4, 23.7, 78.4], gain: 1.28, wins: 15, pairs: 15}
        sfg_catch_up: {test: [69.9, 28.8, 83.1], gain: 6.02, wins: 15, pairs: 15}
        model_memory: {test: [49.7, 10.9, 24.9], gain: -26.09, wins: 0, pairs: 15}
        amplify: {test: [64.1, 22.5, 76.7], gain: -0.12, wins: 8, pairs: 15}
        relative_variance: {test: [62.5, 21.2, 73.5], gain: -2.13, wins: 0, pairs: 15}
      beside: [{<<: *pooled, metrics: [gain, wins, pairs], digits: 2, published_rows: *table_35}]
    note: The paper also has PWG and PWG-L, which we lack.

  # Not in the paper: the article's example, and the results of our audit `outages`.
  weights:
    label: Worked example, not in the paper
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
  clients:
    label: Number of clients
    title: Gain over DFedAvg with up to 300 clients
    experiment: clients
    figure: {x: clients, baseline: dfedavg}
    note: The paper's own results for 50 and 300 clients are in Table 16.
