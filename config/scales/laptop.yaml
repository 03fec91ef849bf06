# laptop: many experiments on EMNIST with small networks. FedSWE has its published schedule. SFG and DFL-AA are shortened, and
# so demonstrations.
runs_per_job: {cpu: 12, gpu: 48}
hours: 2.5                    # for more seeds, where headline claims are open
studies:
  # EMNIST with a small network, smaller batches and fewer test images than in the full study, and as many seeds as the
  # claims need. Experiments with skip: true would take hours. To run one all the same, set
  # overrides: {sfg: {experiments: {margins: {skip: false}}}}.
  sfg:
    results: [table_6, table_9] # these need no training; the runs below cannot fill the others
    theory: {recorded_outages: null}
    setting:
      task: emnist
      clients: 50
      rounds: 100
      partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
      topology: regular4
      availability: markov
      init: null
      training: {steps: 5, batch_size: 16, weight_decay: null}
      evaluation: {every: 5}
    analysis: {tail: 0.1}
    seeds: 10
    experiments:
      main:
        skip: false
        factors: {task: [emnist], availability: [bursty_0.8]}
        methods: [dfedavg, aoi_ipw, sfg_cut, receiver_kept, age_cut, sfg_cut_10, placebo_cut]
      outages:
        factors: {task: [emnist], availability: [markov, smartphone_flash], topology: [regular4]}
        methods: [local, dfedavg, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut]
      order_of_a_round:
        methods: [local, dfedavg, aoi_received, aoi_inclusive, sfg_cut]
      topologies: {factors: {topology: [ring, regular4], availability.correlation: [0, 1]}, skip: true}
      coupling: {skip: true}
      outage_length: {factors: {rounds_offline: [4, 16, 64]}, skip: true}
      margins: {factors: {availability: [markov, smartphone_flash], topology: [regular4]}, skip: true}
      returning: {skip: true}
      clients: {factors: {clients: [20, 50]}, skip: true}
      gamma_margin: {factors: {rule.gamma: [0.3, 0.5, 1], rule.margin: [0, 3, 16]}, skip: true}
  # A few comparisons at the published schedule, on EMNIST averaged down to 14×14 with a small network.
  # Experiments with skip: true would take hours.
  fedswe:
    results: null             # these runs cannot fill the paper's tables and figures
    setting:
      task: emnist
      training: {batch_size: 32}
      evaluation: {train_images: 2000}
    presets:
      task:
        emnist: &emnist {dataset: {kind: emnist, image_size: 14}, model: mlp_emnist, training.augmentation: none}
        emnist_long: {<<: *emnist, rounds: 10000}
        cifar10: &cifar10 {dataset: {kind: cifar10, image_size: 8}, model: mlp_emnist, training.augmentation: none}
        cifar10_long: *cifar10
    named:
      model:
        mlp_emnist: {kind: cnn, channels: [], hidden: [32]}
    seeds: 5
    experiments:
      dynamics:
        factors: {task: [emnist], availability: [sine]}
        methods: [fedswe_k0, fedswe_km, fedavg_active, fedavg_all, gfedavg, fedau, f3ast]
        analysis: {chance: 2.1}
      periodic:
        factors: {task: [emnist_long], availability: [periodic]}
        methods: [fedswe_k0, fedswe_km]
      bias:
        setting: {task: emnist}
        factors: {availability.probability.base.probability: [0.1, 0.5], availability.probability.gamma: [0.1, 0.5]}
        methods: [fedavg_active]
      dynamics_cifar10:
        title: Some algorithms on CIFAR-10 under the sine dynamics
        setting: {task: cifar10}
        methods: [fedswe_k0, fedswe_km, fedavg_active, fedau, mifa]
        skip: true
      periodic_cifar10:
        title: Some algorithms on CIFAR-10 under cyclic participation
        setting:
          task: cifar10_long
          partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 2}
          availability: periodic
          training: {schedule: constant}
        methods: [fedswe_k0, fedswe_km, fedavg_active, fedau, mifa]
        skip: true
      nonstationarity: {setting: {task: emnist}, skip: true}
      heterogeneity: {setting: {task: emnist}, skip: true}
      interpolation: {factors: {task: [emnist_long]}, skip: true}
      protocols:
        setting: {task: emnist}
        factors: {protocol: [paper, released], availability: [sine]}
        skip: true
      tuning: {factors: {task: [emnist]}, skip: true}
  # EMNIST with a narrower network, for 90 of 1,000 simulated seconds. Most experiments leave FedAvg out: no message arrives
  # whole, so its nodes train alone.
  # Experiments with skip: true would take hours.
  dflaa:
    results: null             # these runs cannot fill the paper's tables and figures
    setting:
      horizon: 90
      evaluation: {every: 45, images: 3000}     # all, four times as many, would take a quarter of the time
    presets:
      task:
        emnist_40: {horizon: 90}
        emnist_80: {horizon: 90}
    named:
      model:
        mlp: {kind: mlp, hidden: [64, 64], dropout: 0.1}
    seeds: 10
    experiments:
      loss:
        factors: {task: [emnist], protocol: [paper], links.loss: [0.1, 0.5]}
        seeds: 16
      ablation:
        factors: {task: [emnist], links.loss: [0.1, 0.5]}
        seeds: 16
      audit:
        factors: {protocol: [paper, only_out_neighbours], topology: [random], links.loss: [0.5]}
        methods: [dflaa, swift, ad_psgd, soft_dsgd]
      topology: {setting: &as_described {protocol: paper}, factors: {task: [emnist]}}
      tau:
        setting: *as_described
        factors: {rule.tau: [1, 3, 5, 10, 15, 20]}
        methods: [dflaa, swift]
      staleness: {setting: *as_described, methods: [dflaa, swift]}
      nodes: {setting: *as_described, factors: {task: [emnist, emnist_40, emnist_80]}, seeds: 5}
      heterogeneity: {setting: {task: emnist, protocol: paper}}
      links: {setting: {task: emnist, protocol: paper}, methods: [dflaa, swift]}
      resnet: {skip: true}
      epochs: {skip: true}
      audit_cifar10: {skip: true}
      bursty: {skip: true}
# Replaces values above when a source cannot be had. That is assumed if the source has no path in `local`, while `offline` is
# true or another download has a path.
without:
  flash_matrix:
    sfg:
      experiments:
        outages:
          factors: {availability: [markov, smartphone_synthetic]}
        margins:
          factors: {availability: [markov, smartphone_synthetic]}
        coupling: {skip: true}
