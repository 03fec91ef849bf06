# One cell of FedSWE's Table 2; see docs/results/fedswe.md.
only: [fedswe/dynamics]
overrides:
  fedswe:
    # These runs have outagefl's own draws, and images that are normalised by their own statistics.
    setting: {partition: {draws: null}}
    presets: {task: {cifar10: {dataset: cifar10}}}
    experiments:
      dynamics:
        factors: {task: [cifar10], availability: [staircase]}
        methods: [fedau, fedswe_km, fedswe_k0]
        seeds: 3
        analysis: {baseline: [fedau]}
