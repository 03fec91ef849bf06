# yaml-language-server: $schema=../study.schema.json
# SFG: Self-inclusive Freshness-weighted Gossip under client outages (synchronous, decentralized).
# These are the numbers of the full study. A smaller scale replaces some of them. "Our choice" marks values on which the
# article is silent.
title: "SFG: self-inclusive freshness-weighted gossip under client outages"
idea: Clients weight their neighbours' models and their own by freshness; SFG-Cut also drops very stale models.
engine: gossip
own_settings: true            # the article gives no settings
caveats: >-
  This study follows an anonymous article. Its rules and settings differ from those of the paper behind it, arXiv:2610.28545.
  Threats to validity that the article states about itself, to be kept in mind with every result: the cut margin was chosen by
  trial, and the pilot was run after results for two candidate margins were known; the theory is about the error of one
  aggregation, not about convergence; smartphone traces are laid at random onto synthetic graphs.

setting:
  clients: 100                # our choice
  rounds: 200                 # our choice
  # As in the article: a returning client "aggregates the model it froze before the outage", then trains.
  order: mix_then_train       # or train_then_mix: experiment order_of_a_round, docs/explanation/sfg.md
  returning: trains_and_mixes # in a client's first round back; or only_mixes, or only_trains (our choice)
  dataset: cifar10
  # Each client has a label distribution drawn from Dirichlet(alpha), and test_images test images of its own (our choice).
  partition: {kind: dirichlet, alpha: 0.3, test_images: 100}
  topology: regular4
  availability: markov
  model: cnn_cifar10
  training: {steps: 5, batch_size: 32, learning_rate: 0.05}   # our choice
  evaluation: {every: 5}      # rounds between evaluations

# A preset is a key that stands for several fields. Dots lead to keys within others. Presets that a setting does not use
# change nothing.
presets:
  task:
    cifar10: {dataset: cifar10, model: cnn_cifar10}
    cifar100: {dataset: cifar100, model: cnn_cifar100}
    # Each client is a person. People with fewer than min_images training images are left out (our choice).
    femnist: {dataset: femnist, model: cnn_femnist, partition: {kind: by_writer, min_images: 100}}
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
    markov: {kind: markov, mean_on: 8, mean_off: 16}          # our choice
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
    flash_events: {kind: flash_events, slot_minutes: 30, idle: screen_off, start: "2020-01-29 00:00", days: 5, clock_tolerance_seconds: 60}
    fedscale: {kind: fedscale, slot_minutes: 30}
    extrasensory: {kind: extrasensory, slot_minutes: 30, days: 7, longest_gap_minutes: 10, time_zone: America/Los_Angeles}
    custom: {kind: custom, slot_minutes: 30, days: 7}
  topology:
    regular4: {kind: random_regular, degree: 4}
    small_world: {kind: watts_strogatz, neighbors: 4, rewiring: 0.1}
    random: {kind: erdos_renyi, degree: 4}
    hub: {kind: barabasi_albert, attachments: 2}              # mean degree just below 4, as the three above
    ring: {kind: ring}
    complete: {kind: complete}
  model:
    # The CNN for CIFAR-10 of the FedSWE paper (its Table 5): 551,786 parameters.
    cnn_cifar10: {kind: cnn, channels: [32, 32], hidden: [256, 64]}
    # The same with a wider last layer for 100 classes, and the FedSWE paper's CNN for SVHN for 28×28 characters (our choice).
    cnn_cifar100: {kind: cnn, channels: [32, 32], hidden: [256, 128]}
    cnn_femnist: {kind: cnn, channels: [32, 32], hidden: [128]}
    # Small ones, for 8×8 digits and for EMNIST on a laptop (our choice).
    mlp_emnist: {kind: cnn, channels: [], hidden: [100]}

# A method is a rule and its options. It may also replace the availability: always_on, the upper bound, has no outages.
methods:
  local: {rule: {kind: local}}
  dfedavg: {rule: {kind: dfedavg}}
  metropolis: {rule: {kind: metropolis}}
  aoi_received: {rule: {kind: aoi_received, gamma: 0.5}}
  aoi_inclusive: {rule: {kind: aoi_inclusive, gamma: 0.5}}
  lag_received: {rule: {kind: lag_received, gamma: 0.5}}
  sfg: {rule: {kind: sfg, gamma: 0.5}}
  sfg_cut: {rule: {kind: sfg_cut, gamma: 0.5, margin: 3}}
  sfg_online: {rule: {kind: sfg_online, gamma: 0.5}}
  limited_merge: {rule: {kind: limited_merge, limit: 3}}
  freshest: {rule: {kind: freshest}}
  # The margin with the best mean score over validation seeds, chosen once for each setting (docs/explanation/sfg.md). No experiment has
  # these seeds. Margins and seeds are our choice. A margin of 0 keeps only the freshest models.
  sfg_validated: {rule: {kind: sfg_cut, gamma: 0.5, margin: {kind: best_mean, candidates: [0, 1, 2, 3, 5, 8], seeds: [1000, 1001, 1002], tail: 0.1}}}
  always_on: {rule: {kind: dfedavg}, availability: always}

# Names in tables and figures. Colours: seaborn's colour-blind palette. Rules that share a colour share an idea.
# Colours that look alike in grey have different dashes.
styles:
  local: {label: Local only, colour: "#949494", dash: ":"}
  dfedavg: {label: DFedAvg, colour: "#222222", dash: [8, 1.5]}
  metropolis: {label: Metropolis, colour: "#ca9161", dash: "-."}
  aoi_received: {label: AoI (received), colour: "#de8f05", dash: "--"}
  aoi_inclusive: {label: AoI (inclusive), colour: "#de8f05", dash: "-"}
  lag_received: {label: Lag (received), colour: "#0173b2", dash: "--"}
  sfg: {label: SFG, colour: "#0173b2", dash: "-"}
  sfg_cut: {label: SFG-Cut, colour: "#d55e00", dash: [3, 1, 1, 1, 1, 1]}
  sfg_validated: {label: SFG-Cut (validated), colour: "#d55e00", dash: [7, 1, 2.5, 1]}
  sfg_online: {label: SFG-Cut (online), colour: "#56b4e9", dash: [8, 1.5]}
  limited_merge: {label: Limited merge, colour: "#029e73", dash: [2.5, 3]}
  freshest: {label: Freshest, colour: "#cc78bc", dash: [1, 1, 1, 3.5]}
  always_on: {label: Always on, colour: "#949494", dash: [8, 1, 1, 1, 1, 1, 1, 1]}
  markov: {label: "Markov outages"}
  smartphone_flash: {label: "outages of recorded phones"}
  regular4: {label: "4 neighbours each"}
  hub: {label: "graph with hubs"}

seeds: 10
looks: [5, 10, 20, 40]        # numbers of seeds at the interim analyses of headline claims

# How runs are compared and shown. An experiment may replace every key. A score is the mean accuracy over all clients and
# the last rounds; `tail` is their share of all rounds.
analysis:
  score: mean personalized accuracy
  baseline: dfedavg
  tail: 0.1                   # our choice
  equivalence_margin: 0.5     # points; smaller differences count as none (our choice)
  figures: [accuracy_over_time, paired_differences, self_weight, effective_lag]

# An experiment is the product of its factors, methods and seeds.
experiments:
  outages:                    # decides S3… and S4…: 12 settings × 10 seeds, 120 pairs
    title: Every rule under outages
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
  coupling:                   # the article's most useful follow-up
    title: Phones of similar habits as neighbours
    audit: true
    setting: {availability: coupled_flash}
    factors: {availability.coupling: [0, 0.5, 1]}
    methods: *few
    analysis: {<<: *freshness, level: availability.coupling}
  clients:
    title: Number of clients
    factors: {clients: [50, 100, 200, 300]}
    methods: &some [local, dfedavg, aoi_received, sfg, sfg_cut]
    analysis: {level: clients, figures: [gain_by_level, accuracy_over_time]}
  outage_length:
    title: Length of outages
    audit: true
    factors: {rounds_offline: [2, 4, 8, 16, 32, 64]}
    methods: *some
    analysis: {level: rounds_offline, figures: [gain_by_level]}
  # γ = 1 averages all models within the margin, as limited_merge does. A margin of 0 keeps only the freshest, and one of 16
  # hardly ever cuts, like sfg. Do not choose γ or the margin by this experiment: it has the seeds of the others.
  gamma_margin:
    title: Discount and margin of SFG-Cut
    audit: true
    factors:
      rule.gamma: [0.1, 0.3, 0.5, 0.7, 1]
      rule.margin: [0, 1, 2, 3, 5, 16]
    methods: [local, dfedavg, sfg_cut]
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

# The article's theory and its toy. The article states the theory in words; docs/explanation/sfg.md has our formalisation.
theory:
  # Variances (our choice). drift: how much the collaborative state moves in a round. dispersion: how much a client deviates.
  # sfg_online is missing, since in a first round it equals sfg.
  # Neighbours as in regular4.
  aggregation_bound: {kind: aggregation_bound, methods: [local, dfedavg, metropolis, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut, limited_merge, freshest], neighbours: 4, drift: 1, dispersion: 4, draws: 4000, outages: [0, 1, 2, 3, 4, 5, 6, 8, 10, 12, 16, 20, 24]}
  # The article's opening: on a ring, a client returns after eight rounds to two neighbours. Then all clients have outages.
  scalar_toy: {kind: scalar_toy, methods: [local, dfedavg, metropolis, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut, sfg_online, limited_merge, freshest], baseline: dfedavg, received: aoi_received, topology: ring, availability: markov, clients: 20, missed: 8, rounds: 60, repetitions: 10}
  # How many returning clients find a fresher model: regular4 against a ring, independent outages against those of communities.
  fresh_candidates: {kind: fresh_candidates, methods: [sfg_cut], topology: regular4, clients: 50, communities: 5, correlation: 1, mean_on: 8, mean_off: 16, rounds: 50, repetitions: 60}

# The article numbers no tables or figures, so these are the numbers of its text.
results:
  weights:
    label: Worked example
    title: The weight that a returning client gives its own stale model
    theory: scalar_toy
  gain:
    label: Main result
    title: Gain of SFG-Cut over DFedAvg in mean personalized accuracy
    experiment: outages
    methods: [dfedavg, sfg_cut]
    table:
      rows: [method]
      mean_over: &all_settings [task, availability, topology]
      metrics: [gain]
      baseline: dfedavg
      published: {gain: 4.0}
  wins:
    label: Wins
    title: Paired runs in which SFG-Cut beats DFedAvg
    experiment: outages
    methods: [dfedavg, sfg_cut]
    table:
      rows: [method]
      mean_over: *all_settings
      metrics: [wins, pairs]
      baseline: dfedavg
      published: {wins: 119, pairs: 120}
  aoi_gain:
    label: Best baseline
    title: Gain of the best age-of-information baseline over DFedAvg
    experiment: outages
    methods: [dfedavg, aoi_received, aoi_inclusive]
    table:
      best_of: [method]
      mean_over: *all_settings
      metrics: [gain]
      baseline: dfedavg
      published: {gain: 1.8}
    note: The article does not define its age-of-information baselines, so the two candidates are ours.
  accuracy_over_time:
    label: Learning curves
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
