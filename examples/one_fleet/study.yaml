# yaml-language-server: $schema=../../config/study.schema.json
title: Three papers' methods on one fleet of phones
engine: server
own_settings: true
caveats: >-
  None of the papers makes this comparison, and the setting is our own, so it neither confirms nor refutes them. A server
  reaches every online phone, whereas a gossiping phone reaches only those of its six neighbours that are online. Links
  lose nothing, so DFL-AA's correction for packet loss is idle. FedAvg is scored by its global model, and the other methods by the
  mean of the clients' models, which includes those of phones that have long been offline.

setting:
  dataset: digits
  clients: 50
  partition: {kind: dirichlet_common_test, alpha: 0.3}
  rounds: 192                 # four days of the trace
  availability:
    kind: trace
    trace: flash_matrix
    start_slot: 48            # most earlier states are unknown
    unknown: offline
    min_coverage: 0
    drop_never_online: true
    replacement: never
  model: {kind: mlp, hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}
  evaluated: client_mean      # the mean of the clients' models, on the common test samples
  evaluation: {every: 8, train_images: 400}
  topology: {kind: random_regular, degree: 6}    # for both kinds of gossip
  round_seconds: 1            # for asynchronous gossip; tau then counts rounds

standard_methods: &methods [fedavg_active, fedswe_km, dfedavg, sfg_cut, soft_dsgd, dflaa]    # from config/rank/methods.yaml
methods:
  fedswe_km: {rule: {k: 50}}
  dfedavg: {colour: "#56b4e9"}
  sfg_cut: {colour: "#0173b2"}
  dflaa: {rule: {tau: 5}}

seeds: 5

analysis:
  baseline: [fedavg_active, dfedavg, soft_dsgd]  # plain averaging in each engine
  last_rounds: 48             # a whole day, since availability has a daily cycle
  tables: [ranking]
  figures: [accuracy_over_time]

experiments:
  main:
    title: A server, gossip and asynchronous gossip, tuned equally
    methods: *methods
    tune: {standard: true, keep_untuned: false, curves: false}    # with the ranges of config/rank/search.yaml
