# A tiny job for `outagefl doctor`. No dropout: a GPU draws other masks than a CPU.
title: Check of the gossip engine
engine: gossip
own_settings: true

setting:
  dataset: digits
  clients: 4
  rounds: 4
  partition: {kind: dirichlet, alpha: 1.0, test_images: 50}
  topology: ring
  availability: {kind: markov, mean_on: 8, mean_off: 2}
  evaluation: {every: 1}
  model: {kind: cnn, channels: [8], hidden: [16]}
  training: {steps: 3, batch_size: 32, learning_rate: 0.05}

methods:
  dfedavg: {rule: dfedavg}

seeds: 2                      # a GPU trains them as one pack, where it can

experiments:
  main:
    title: Each precision in use
    factors: {training.precision: [float32]}
    methods: [dfedavg]
