# yaml-language-server: $schema=../../config/study.schema.json
# Two gossip rules that send and merge their own messages. docs/how_to/own_gossip.md explains them.
title: "Gossip with compression or gradient tracking"
engine: gossip
demonstration: all settings are the example's own, and nothing is tuned

setting:
  dataset: digits
  clients: 16
  rounds: 100
  order: train_then_mix
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  topology: ring
  availability: {kind: bernoulli, probability: 0.8}
  links: {kind: homogeneous, loss: 0.1}
  model: {kind: mlp, hidden: [32]}
  training: {steps: 1, batch_size: 16, learning_rate: 0.1}
  evaluated: clients # each client's model on the common test set
  evaluation: {every: 10, costs: true, consensus: true}

methods:
  dsgd: {rule: {kind: metropolis}, label: Decentralised SGD}
  choco: {rule: {kind: choco, share: 0.1, gamma: 0.5}, label: CHOCO-SGD}
  tracking: {rule: {kind: gradient_tracking}, label: Gradient tracking}

seeds: 3
analysis: {figures: [accuracy_over_time, consensus_over_time]}

experiments:
  ring:
    title: A ring with outages and failing links
    methods: [dsgd, choco, tracking]
