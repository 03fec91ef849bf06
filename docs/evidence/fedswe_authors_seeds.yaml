# Cells of FedSWE's Table 2 on CIFAR-10, with the seeds in the README of the authors' code; see docs/results/fedswe.md.
only:
  - fedswe/table_2:cifar10:availability=stationary+staircase:method=fedavg_all
  - fedswe/table_2:cifar10:availability=stationary:method=fedau+fedswe_k0+fedswe_km
  - fedswe/table_2:cifar10:availability=staircase:method=fedau+fedswe_k0
overrides:
  fedswe:
    experiments:
      dynamics: {seeds: [3, 4, 6]}
