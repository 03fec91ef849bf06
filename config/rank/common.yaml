# The study of `outagefl rank`, with the file of each engine laid over it. The trace gives availability, rounds and the
# scored window, and methods.yaml the methods. The training is that of the benchmark.
setting:
  clients: 50
  dataset: digits
  model: {kind: cnn, channels: [], hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}
seeds: 12
analysis:
  tables: [ranking, outage_cost]   # without outage_cost, no run is trained on a fleet that is always online
  figures: [accuracy_over_time, paired_differences]
experiments:
  rules:
    title: Every rule, tuned equally
    tune:                       # its space is in search.yaml
      seeds: [1000, 1001]
      keep_untuned: false
