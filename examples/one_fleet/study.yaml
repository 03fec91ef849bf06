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

methods:
  fedavg_active: {rule: fedavg_active}
  fedswe: {rule: {kind: fedswe, k: 50, innovation_clip: 0.5}}    # clipped as in its authors' code
  dfedavg: {engine: gossip, rule: dfedavg, colour: "#56b4e9"}
  sfg_cut: {engine: gossip, rule: {kind: sfg_cut, margin: 1}, colour: "#0173b2"}
  soft_dsgd: {engine: events, rule: {kind: soft_dsgd, over: in_neighbours}}
  dflaa: {engine: events, rule: {kind: dflaa, tau: 5, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}}

seeds: 5

analysis:
  baseline: [fedavg_active, dfedavg, soft_dsgd]  # plain averaging in each engine
  last_rounds: 48             # a whole day, since availability has a daily cycle
  tables: [ranking]
  figures: [accuracy_over_time]

experiments:
  main:
    title: A server, gossip and asynchronous gossip, tuned equally
    methods: [fedavg_active, fedswe, dfedavg, sfg_cut, soft_dsgd, dflaa]
    tune:
      space:                  # each method searches the keys that it has
        training.learning_rate: {low: 0.025, high: 0.8}
        # FedSWE clips its step, and then keeps the share |A| / (|A| + k) of it: an eleventh with five phones online.
        server_learning_rate: {low: 0.5, high: 32}
        rule.k: {low: 1, high: 200, step: 4}
        rule.margin: {low: 0.5, high: 8, min: 0.5}
        rule.tau: {low: 1.25, high: 20, step: 4}
      trials: 60
      keep_untuned: false
