# A tiny job for `outagefl doctor`. No dropout: a GPU draws other masks than a CPU.
title: Check of the events engine
engine: events
own_settings: true

setting:
  dataset: digits
  clients: 4
  horizon: 4
  partition: {kind: dirichlet_over_clients, alpha: 1.0}
  topology: directed_complete
  links: {kind: homogeneous, loss: 0.1}
  channel: bernoulli
  speeds: {kind: classes, intervals: [0.5, 1]}
  evaluation: {every: 1}
  model: {kind: mlp, hidden: [16], dropout: 0}
  training: {steps: 2, batch_size: 32, optimiser: adam, learning_rate: 0.01}

methods:
  ad_psgd: {rule: ad_psgd}

seeds: 2                      # a GPU trains them as one pack, where it can

experiments:
  main:
    title: Each precision in use
    factors: {training.precision: [float32]}
    methods: [ad_psgd]
