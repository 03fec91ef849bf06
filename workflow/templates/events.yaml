# The study at full size: put the paper's settings here, and smaller ones into scales/. docs/reference/options.md has all keys.
title: "$name"
engine: events
own_settings: true            # remove this once the settings are the paper's

setting:
  dataset: digits
  clients: 10
  horizon: 20                 # virtual seconds
  partition: {kind: dirichlet_over_clients, alpha: 0.3}
  topology: {kind: directed_erdos_renyi, degree: 4, cycle: true}
  links: {kind: homogeneous, loss: 0.1}
  channel: bernoulli
  speeds: {kind: classes, intervals: [0.5, 1, 2]}
  evaluation: {every: 4}
  model: {kind: cnn, channels: [], hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}

methods:                      # the others are compared with the first
  baseline: {rule: ad_psgd, label: AD-PSGD, colour: "#222222"}
  $rule: {rule: {kind: $rule, share: 0.8}, label: "$name", colour: "#d55e00"}

seeds: 5
looks: [5, 10, 20]            # an open headline claim is tested again with so many seeds

experiments:
  main:
    title: The new rule against the baseline
    factors: {links.loss: [0.1, 0.5]}
    methods: [baseline, $rule]
