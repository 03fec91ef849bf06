# full_cpu: the papers' own networks, images and schedules, in the few settings that two cores can afford.
# No pilot has used the seeds from 300.
runs_per_job: {cpu: 1, gpu: 12}
hours: 6                      # for more seeds, where headline claims of DFL-AA are open
studies:
  # Table 2's cell CIFAR-10, sine. The number of seeds is fixed: there is no interim analysis.
  fedswe:
    setting:
      evaluation: {train_images: 5000}
    seeds: [300, 301, 302]
    looks: []
    experiments:
      first_seed:             # its runs of FedSWE (k = m) and FedAU are also those of `dynamics`
        title: Four algorithms on CIFAR-10 under the sine dynamics, one seed
        factors: &cell {task: [cifar10], availability: [sine]}
        methods: [fedswe_km, fedau, fedswe_k0, fedavg_active]
        seeds: [300]
        analysis: &table_7
          baseline: fedswe_km
          tables: [accuracy_table, rounds_to_target]
          targets: {cifar10: {every: 10, accuracy: [15, 30, 45, 60]}}
          chance: 10
      dynamics:               # FedAU is the best baseline of this cell without memory or known probabilities
        factors: *cell
        methods: [fedswe_km, fedau]
        analysis: *table_7
      nonstationarity: {skip: true}
      heterogeneity: {skip: true}
      bias: {skip: true}
      periodic: {skip: true}
      interpolation: {skip: true}
      protocols: {skip: true}
      tuning: {skip: true}
  # Two cells of Table 12: SFG-Cut's best case on CIFAR-10, and one of its worst.
  sfg:
    seeds: [300, 301, 302, 303, 304]
    looks: []
    experiments:
      main:
        skip: false
        factors: {task: [cifar10], availability: [bursty_0.8, hetero_0.77]}
        methods: [dfedavg, aoi_ipw, sfg_cut]
      outages:
        factors: {task: [cifar10], availability: [markov, smartphone_flash], topology: [regular4]}
        methods: [dfedavg, sfg_cut]
      coupling: {skip: true}
      topologies: {skip: true}
      clients: {skip: true}
      outage_length: {skip: true}
      gamma_margin: {skip: true}
      returning: {skip: true}
      order_of_a_round: {skip: true}
      margins: {skip: true}
  # The runs of scale workstation, which has the paper's network already.
  dflaa:
    seeds: [200, 201, 202, 203, 204]
    looks: [5, 10]
    experiments:
      loss:
        factors: {task: [emnist], protocol: [released], links.loss: [0.1, 0.5]}
        methods: [dflaa, swift, ad_psgd, soft_dsgd]
      soft_dsgd: {skip: false}
      ablation: {skip: true}
      epochs: {skip: true}
      topology: {skip: true}
      tau: {skip: true}
      staleness: {skip: true}
      nodes: {skip: true}
      heterogeneity: {skip: true}
      links: {skip: true}
      resnet: {skip: true}
      audit: {skip: true}
      audit_cifar10: {skip: true}
      bursty: {skip: true}
# Where the FLASH matrix cannot be had, its runs are left out: synthetic phones would be another scenario.
without:
  flash_matrix:
    sfg:
      experiments:
        outages:
          factors: {availability: [markov]}
