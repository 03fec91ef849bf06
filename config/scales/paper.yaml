# paper: as published, for GPUs. The studies' own numbers.
only: [papers]                # SFG's appendix and our audits train on request: --only appendix,audits
# On a GPU, a job trains its runs together. 12 runs with 100 clients each are 1,200 small models at once. On a cluster with many
# GPUs, one run per job may be faster: --config runs_per_job=1 on the command line, or config: [runs_per_job=1] in a profile.
# A CPU trains a job's runs one after another, so there each run gets a job, and with it a core, of its own.
runs_per_job: {cpu: 1, gpu: 12}
jobs_per_gpu: auto            # up to six, by its memory: with large networks a single job would leave the GPU idle most of the time
hours: 6.4                    # of training, for more seeds where headline claims are open
# On a GPU, products and convolutions have the precision of its tensor cores. By a roofline estimate that takes a third of the time, and
# where a CPU imitated it, results stayed the same (benchmarks/precision.py).
# The numbers of seeds come from simulated reproductions (benchmarks/verdicts.py). Cheap experiments and those
# with small published effects get more.
studies:
  sfg:
    setting: {training: {precision: tf32}}
    looks: [10]
    experiments:
      main: {skip: false}
      outage_free: {skip: false}
      halves: {skip: false}
      all_rules: {skip: false}
      age_discounts: {skip: false}
      variations: {skip: false}
      skews: {skip: false}
      lag_discounts: {skip: false}
      pilot: {skip: false}
      iid_shares: {skip: false}
      iid_rates: {skip: false}
      six_days: {skip: false}
      model_rules: {skip: false}
      model_rules_six_days: {skip: false}
      amplification: {skip: false}
      outage_structures: {skip: false}
      outage_modes: {skip: false}
      full_model: {skip: false}
      momentum: {skip: false}
      ditto: {skip: false}
      personal_head: {skip: false}
      link_failures: {skip: false}
      learning_rates: {skip: false}
      sparse_mixing: {skip: false}
      sparse_mixing_ditto: {skip: false}
      iid_ditto: {skip: false}
      flash_stand_in: {skip: false}
  fedswe:
    setting:
      training: {precision: bf16}
      partition: {draws: fedawe}      # a seed has the partition and availability that it has in the released code
    use_choices: true         # the rates that the paper does not publish
    looks: [5, 8]
    experiments:
      # gFedAvg collapses, so it has experiments of its own, of which only the first trains by default.
      # 3, 4 and 6 are the seeds in the README of the released code. Ours follow them, for the power of the tests.
      dynamics: {seeds: &six [3, 4, 6, 100, 101, 102], methods: [fedswe_k0, fedswe_km, fedavg_active, fedavg_all, fedau, f3ast, fedavg_known, mifa, fedvarp]}
      periodic: {methods: [fedswe_k0, fedswe_km, fedavg_active, fedau, fedavg_known, mifa, fedvarp]}
      gfedavg: {skip: false, seeds: &authors [3, 4, 6]}
      gfedavg_dynamics: {skip: false, seeds: *six}
      gfedavg_periodic: {skip: false}
      nonstationarity: {seeds: &eight [3, 4, 6, 100, 101, 102, 103, 104]}
      heterogeneity: {seeds: *eight}
      protocols: {seeds: *authors}
      bias: {methods: [fedavg_active]}      # as in Figure 3
      # Table 6 shows these methods. The paper gives no number of seeds for its search.
      tuning: {seeds: 1, methods: [fedswe_k0, fedavg_active, fedavg_all, fedau, f3ast, fedavg_known, mifa]}
      local_rates: {skip: false}
      server_rates: {skip: false}
      own_seeds: {skip: false, seeds: 3}
      cyclic_start: {skip: false}
      cyclic_start_seeds: {skip: false}
  dflaa:
    setting: &tf32 {training: {precision: tf32}}
    presets: {task: {cifar10: *tf32, cifar10_40: *tf32, cifar10_80: *tf32, cifar10_resnet: *tf32}}
    looks: [10]
    experiments:
      tau: {seeds: 10}
      nodes: {seeds: 3}
      heterogeneity: {seeds: 3}
      soft_dsgd: {skip: false}
      protocols: {skip: false}
      ablation_unequal: {skip: false}
