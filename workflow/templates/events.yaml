# The study at full size. Put your settings (or the paper's) here, and smaller ones into scales/.
# docs/reference/options.md lists all keys.
title: "$name"
engine: events
own_settings: true            # false if the settings come from a paper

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

methods:                      # every method is compared with the first one
  baseline: {rule: ad_psgd, label: AD-PSGD, colour: "#222222"}
  $rule: {rule: {kind: $rule, share: 0.8}, label: "$name", colour: "#d55e00"}

seeds: 5

experiments:
  main:
    title: The new rule against the baseline
    methods: [baseline, $rule]
    tune:                     # without equal tuning, a lead may come from the learning rates alone
      space:
        training.learning_rate: {low: 0.1, high: 1.6}
      seeds: [1000]           # more seeds make the choice less noisy
      keep_untuned: false
