# yaml-language-server: $schema=../study.schema.json
# Our own benchmark. It is not among the default studies, and it is the same at every scale: outagefl reproduce --study benchmark
title: Which method works on real phones?
engine: server
own_settings: true
idea: All published methods train the same small network on the same recorded phones, with the same budget for tuning.
caveats: >-
  The setting is our own, so it judges no paper's claims. The network is small and trains for only four days, and the order may be
  another on a larger task. A server reaches every online phone and loses no message, so its runs are the same with and without lossy
  links. Gossip and FedSWE are scored by the mean of the clients' models, which includes those of phones that have long been offline.

setting:
  dataset: fashion_mnist
  clients: 100
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  rounds: 192                 # four days of the trace
  availability: &phones
    kind: trace
    trace: flash_matrix
    start_slot: 48            # most earlier states are unknown
    replacement: never
  model: {kind: mlp, hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}
  evaluated: client_mean      # the mean of the clients' models; the global model for server rules other than FedSWE
  evaluation: {every: 8, train_images: 400}
  # A tenth of the phones is online, so a gossiping phone finds about two neighbours, and sends about as much as under a server.
  topology: {kind: random_regular, degree: 20}
  round_seconds: 1            # for asynchronous gossip; tau then counts rounds

presets:
  fleet:
    random_phones: {}
    tied_phones: {availability: {kind: tied, of: *phones}}
    lossy_links: {links: {kind: homogeneous, loss: 0.3}}    # a server has no links, so its runs are those of random_phones

styles:
  random_phones: {label: Phones assigned at random}
  tied_phones: {label: Phones tied to the data}
  lossy_links: {label: Gossip links lose 30 %}

# Every packaged rule that is a published method, with the variants in the main table of its paper. Three cannot take part.
# FedAvg (known p) needs probabilities, which a trace does not have. FedBuff equals FedAvg unless updates arrive late.
# SFG's catch-up takes more local steps than all others.
standard_methods: &methods [
  fedavg_active, fedavg_all, fedavg_weighted, fedprox, scaffold, gfedavg, fedau, f3ast, mifa, fedvarp, fedswe_k0, fedswe_km,
  fedavgm, fedadam, fedyogi,
  dfedavg, metropolis, model_age, limited_merge, model_memory, amplify, relative_variance, aoi_received, aoi_ipw, dflaa_sync,
  aoi_inclusive, sfg, sfg_ipw, sfg_cut, sfg_cut_ipw,
  soft_dsgd, fedavg_drop, ad_psgd, swift, dflaa,
]
methods:
  gfedavg: {rule: {period: 48}}
  fedswe_km: {rule: {k: 100}}
  dflaa: {rule: {tau: 5}}

seeds: [600, 601, 602, 603, 604, 605, 606, 607, 608, 609]    # no pilot has used them

analysis:
  baseline: [fedavg_active, dfedavg, soft_dsgd]    # plain averaging in each engine
  last_rounds: 48             # a whole day, since availability has a daily cycle

experiments:
  fleets:
    title: Every method on three fleets, tuned equally
    factors: {fleet: [random_phones, tied_phones, lossy_links]}
    methods: *methods
    tune: {standard: true, trials: 120, seeds: [1100, 1101], keep_untuned: false, curves: false}

results:
  table: {title: Accuracy on three fleets, label: Table, experiment: fleets, leaderboard: table}
  figure: {title: Accuracy against traffic, label: Figure, experiment: fleets, leaderboard: figure}
