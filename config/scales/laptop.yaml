# laptop: real images, with fewer clients, rounds and seeds than the full studies. Over two hours on two cores.
runs_per_job: {cpu: 12, gpu: 48}
hours: 2.5                    # for more seeds, where headline claims are open
studies:
  # EMNIST with a small network, smaller batches and fewer test images than in the full study, and as many seeds as the
  # claims need. Experiments with skip: true would take hours. To run one all the same, set
  # overrides: {sfg: {experiments: {margins: {skip: false}}}}.
  sfg:
    setting:
      task: emnist
      clients: 50
      rounds: 100
      partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
      training: {batch_size: 16}
    seeds: 10
    experiments:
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
  # The experiments that decide claims, on EMNIST with a small network. Fewer and smaller steps than published.
  # Experiments with skip: true would take longer.
  fedswe:
    # All methods have one learning rate. Server learning rates bring their mean effective rates within 15 % of it, but for
    # FedAvg (all) (docs/fedswe.md, "Learning rates at small scales").
    # The learning rates of all steps sum to 300, and to 260 in the paper. Each step is ten times as large as there, so these
    # runs are demonstrations.
    setting:
      task: emnist
      training: {batch_size: 32, steps: 5, learning_rate: 1.0}
      evaluation: {every: 10, last: 0, train_images: 2000}
    presets:
      task:
        emnist: {dataset: emnist, model: mlp_emnist, training.augmentation: none, rounds: 150}
        cifar10: {dataset: cifar10, model: cnn_cifar10, rounds: 50, training.steps: 4}
        emnist_long: {dataset: emnist, model: mlp_emnist, training.augmentation: none, rounds: 300}
    named:
      probability:
        periodic: {kind: periodic, groups: 2, window: 5, within: stationary, base: by_label}
        periodic_staircase: {kind: periodic, groups: 2, window: 5, within: staircase, base: by_label}
      model:
        mlp_emnist: {kind: cnn, channels: [], hidden: [100]}
    methods:                    # training: null removes a method's own learning rate
      fedswe_k0: {training: null}
      fedswe_km: {training: null, server_learning_rate: 2}
      fedswe: {training: null}
      fedavg_known: {training: null}
      gfedavg: {rule: {kind: gfedavg, period: 2, amplification: 10}, server_learning_rate: 0.1}
    seeds: 10
    analysis: {tail: 0.2}
    experiments:
      dynamics:
        factors: {task: [emnist], availability: [sine]}
        methods: [fedswe_k0, fedswe_km, fedavg_active, fedavg_all, gfedavg, fedau, f3ast, fedavg_known, mifa]
        analysis: {chance: 2.1}
      periodic:                 # each group has 30 turns
        setting: {evaluation: {every: 5}, training: {learning_rate: 0.1}}     # constant
        factors: {task: [emnist_long], availability: [periodic]}
        method_settings:
          fedavg_known: {server_learning_rate: 2}
          gfedavg: {rule: {kind: gfedavg, period: 10, amplification: 10}}   # a turn of both groups, as in the paper
        analysis: {tail: 0.2}
        seeds: 5
      bias:
        setting: {task: emnist_long, training: {learning_rate: 0.2}}          # sums up to Figure 3's 1,000 rounds at 0.05
        factors: {availability.probability.base.probability: [0.1, 0.5], availability.probability.gamma: [0.1, 0.5]}
        methods: [fedavg_active]
      dynamics_cifar10:
        title: Some algorithms on CIFAR-10 under the sine dynamics
        setting: {task: cifar10}
        methods: [fedswe_k0, fedswe_km, fedavg_active, fedau, mifa]
        skip: true
      periodic_cifar10:
        title: Some algorithms on CIFAR-10 with two groups by turns
        setting:
          task: cifar10
          partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 2}
          availability: periodic
          training: {schedule: constant}
        methods: [fedswe_k0, fedswe_km, fedavg_active, fedau, mifa]
        skip: true
      nonstationarity:
        setting: {task: emnist}
        methods: [fedswe_k0, fedavg_active, fedavg_all, fedau, f3ast, mifa]
        seeds: 5
      heterogeneity: {setting: {task: emnist}}
      # A larger k slows learning by m / (m + k). In short runs one would see little else.
      interpolation:
        setting: {evaluation: {every: 5}, training: {learning_rate: 0.1}}
        factors: {task: [emnist_long]}
        analysis: {tail: 0.2}
        skip: true
      protocols:
        setting: {task: emnist}
        factors: {protocol: [paper, released], availability: [sine]}
      tuning:
        setting: {rounds: 200}
        factors: {task: [emnist], server_learning_rate: null}   # two methods have one of their own here
        skip: true
  # EMNIST with a narrower network, for 90 of 1,000 virtual seconds. Most experiments leave FedAvg out: no message arrives
  # whole, so its nodes train alone.
  # Experiments with skip: true would take hours.
  dflaa:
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
      topology: {factors: {task: [emnist]}}
      tau:
        factors: {rule.tau: [1, 3, 5, 10, 15, 20]}
        methods: [dflaa, swift]
      staleness: {methods: [dflaa, swift]}
      nodes: {factors: {task: [emnist, emnist_40, emnist_80]}, seeds: 5}
      heterogeneity: {setting: {task: emnist}}
      links: {setting: {task: emnist}, methods: [dflaa, swift]}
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
