# A tiny job for `outagefl doctor`. No dropout: a GPU draws other masks than a CPU.
title: Check of the server engine
engine: server
own_settings: true

setting:
  dataset: digits
  clients: 4
  rounds: 4
  partition: {kind: dirichlet_over_clients, alpha: 1.0}
  availability: {kind: markov, mean_on: 8, mean_off: 2}
  evaluation: {every: 1, last: 0, train_images: 50}
  model: {kind: cnn, channels: [8], hidden: [16]}
  training: {steps: 3, batch_size: 32, learning_rate: 0.05}

methods:
  fedavg_active: {rule: fedavg_active}

seeds: 2                      # a GPU trains them as one pack, where it can

experiments:
  main:
    title: Each precision in use
    factors: {training.precision: [float32]}
    methods: [fedavg_active]
