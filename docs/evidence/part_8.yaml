# One cell of FedSWE's Table 2; see design.md.
only: [fedswe/dynamics]
overrides:
  fedswe:
    experiments:
      dynamics:
        factors: {task: [cifar10], availability: [staircase]}
        methods: [fedau, fedswe_km, fedswe_k0]
        seeds: 3
        analysis: {baseline: [fedau]}
