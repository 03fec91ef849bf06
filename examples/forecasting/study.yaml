# yaml-language-server: $schema=../../config/study.schema.json
title: Forecasting with one series for each client
engine: server
own_settings: true
caveats: >-
  The series are countries' fertility rates, and the outages are those of recorded phones. Both are real, but they have
  nothing to do with each other.

setting:
  dataset: fertility
  objective: {kind: regression, score: rmse, unit: births per woman}
  partition: by_user
  clients: 100
  rounds: 96                  # two days of the trace
  availability:
    kind: trace
    trace: flash_matrix
    start_slot: 48            # most earlier states are unknown
    unknown: offline
    min_coverage: 0
    drop_never_online: true
    replacement: never
  model: {kind: mlp, hidden: [32]}
  training: {steps: 5, batch_size: 8, learning_rate: 0.01}
  evaluation: {every: 4}

methods:
  fedavg: {rule: fedavg_active, label: FedAvg}
  fedvarp: {rule: fedvarp, label: FedVARP}

seeds: 5

analysis:
  baseline: fedavg
  equivalence_margin: 0.002   # births per woman; the rates are published with three decimals

experiments:
  main:
    title: FedAvg against FedVARP under the outages of phones
    methods: [fedavg, fedvarp]
    tune:
      space:
        training.learning_rate: {low: 0.01, high: 0.32}
        server_learning_rate: {low: 0.5, high: 2}
      trials: 30
