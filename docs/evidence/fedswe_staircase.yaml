# Three cells of FedSWE's Table 2 with our own seeds; see docs/results/fedswe.md.
only: [fedswe/own_seeds]
overrides:
  fedswe:
    # The images of these runs are normalised by their own statistics.
    presets: {task: {cifar10: {dataset: cifar10}}}
