# The study at full size: put the paper's settings here, and smaller ones into scales/. docs/reference/options.md has all keys.
title: "$name"
engine: gossip
own_settings: true            # remove this once the settings are the paper's

setting:
  dataset: digits
  clients: 10
  rounds: 30
  partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
  topology: {kind: random_regular, degree: 4}
  availability: {kind: markov, mean_on: 4, mean_off: 8}
  model: {kind: cnn, channels: [], hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}

methods:                      # the others are compared with the first
  baseline: {rule: dfedavg, label: DFedAvg, colour: "#222222"}
  $rule: {rule: {kind: $rule, power: 1}, label: "$name", colour: "#d55e00"}

seeds: 5
looks: [5, 10, 20]            # an open headline claim is tested again with so many seeds

experiments:
  main:
    title: The new rule against the baseline
    factors: {availability.mean_off: [2, 8]}
    methods: [baseline, $rule]
