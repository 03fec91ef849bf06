# The study at full size. Put your settings (or the paper's) here, and smaller ones into scales/.
# docs/reference/options.md lists all keys.
title: "$name"
engine: gossip
own_settings: true            # false if the settings come from a paper

setting:
  dataset: digits
  clients: 10
  rounds: 30
  partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
  topology: {kind: random_regular, degree: 4}
  availability: {kind: markov, mean_on: 4, mean_off: 8}
  model: {kind: cnn, channels: [], hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}

methods:                      # every method is compared with the first one
  baseline: {rule: dfedavg, label: DFedAvg, colour: "#222222"}
  $rule: {rule: {kind: $rule, power: 1}, label: "$name", colour: "#d55e00"}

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
