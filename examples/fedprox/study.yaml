# yaml-language-server: $schema=../../config/study.schema.json
# Li, Sahu, Zaheer, Sanjabi, Talwalkar and Smith, "Federated Optimization in Heterogeneous Networks", MLSys 2020.
# The settings are those of the authors' code, litian96/FedProx. "Our choice" marks the others. Nothing is tuned.
title: "FedProx: stragglers on Synthetic(1, 1)"
idea: Slow devices send their partial work, and a proximal term holds their models near the global one.
engine: server
caveats: >-
  This is one of the paper's five data sets. All seeds share one draw of Synthetic(1, 1), by default ours and not the
  authors', so intervals cover the randomness of training and not that of the data. A few devices hold most of the samples,
  and so decide most of the test accuracy.

setting:
  dataset: {kind: synthetic, alpha: 1, beta: 1, draw: 0}
  partition: by_user
  clients: 30
  rounds: 200
  availability: always
  cohort: {kind: uniform, size: 10}
  clock: {kind: stragglers, share: 0.9, late: partial}   # a straggler manages 1 to 19 of the 20 epochs
  model: {kind: mlp, hidden: []}                         # logistic regression
  training: {steps: 20, unit: epochs, order: whole_epochs, batch_size: 10, learning_rate: 0.01}
  evaluation: {every: 1}

methods:
  fedavg: {rule: fedavg_weighted, clock: {late: drop}, label: FedAvg, colour: "#222222"}
  fedprox_mu0: {rule: {kind: fedprox, mu: 0, weighted: true}, label: FedProx (μ = 0), colour: "#0173b2", dash: "--"}
  fedprox_mu1: {rule: {kind: fedprox, mu: 1, weighted: true}, label: FedProx (μ = 1), colour: "#d55e00"}

seeds: 10

analysis:
  score: test accuracy
  baseline: fedavg
  last_rounds: 20             # our choice: single rounds are too noisy to compare
  level: clock.share
  figures: [accuracy_over_time, accuracy_by_level, paired_differences]
  tables: [accuracy_table]

experiments:
  stragglers:                 # the first column of Figure 1
    title: Dropping stragglers against keeping their partial work
    factors: {clock.share: [0, 0.5, 0.9]}
    methods: [fedavg, fedprox_mu0, fedprox_mu1]
