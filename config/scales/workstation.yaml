# workstation: the papers' own schedules, with small networks and images. Aims at two hours a study on two cores.
# Rounds, local steps, step sizes, clients and availability are the studies'. No pilot has used the seeds from 200.
runs_per_job: {cpu: 5, gpu: 48}
hours: 6                      # for more seeds, where headline claims are open
studies:
  # EMNIST at the full setting. The protocol is the released code's, which the published numbers come from.
  dflaa:
    seeds: &five [200, 201, 202, 203, 204]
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
  # CIFAR-10 averaged down to 8×8, with the network 192–32–10. Crops of four pixels would leave little of such an image.
  fedswe:
    results: null             # these runs cannot fill the paper's tables and figures
    setting:
      training: {batch_size: 32, augmentation: none}
      evaluation: {train_images: 2000}
    presets:
      task:
        cifar10: &uncropped {dataset: {kind: cifar10, image_size: 8}, model: small, training.augmentation: none}
        cifar10_long: *uncropped
    named:
      model:
        small: {kind: cnn, channels: [], hidden: [32]}
    seeds: *five
    looks: [5, 10]
    experiments:
      dynamics:
        factors: {task: [cifar10], availability: [sine]}
        # Each method searches both rates with trials of full length, until worse trials enclose its best one.
        tune:
          space:
            training.learning_rate: {low: 0.0125, high: 0.8}
            server_learning_rate: {low: 0.5, high: 4}
          trials: 40
          seeds: [1000]
      periodic:
        factors: {task: [cifar10_long], availability: [periodic]}
        methods: [fedswe_k0, fedswe_km, fedavg_known, fedvarp]      # the two best baselines of Table 2 on CIFAR-10, sine
      bias:                     # the paper has SVHN here
        setting: {task: cifar10}
        factors: {availability.probability.base.probability: [0.1, 0.5], availability.probability.gamma: [0.1, 0.5]}
        methods: [fedavg_active]
      nonstationarity: {skip: true}
      heterogeneity: {skip: true}
      interpolation: {skip: true}
      protocols: {skip: true}
      tuning: {skip: true}
  # The same images, with a CNN of one convolution.
  sfg:
    results: [table_6, table_9] # these need no training; the runs below cannot fill the others
    theory: {recorded_outages: null}
    setting: &small {dataset: {kind: cifar10, image_size: 8}, model: small}
    presets:
      task:
        cifar10: *small
    named:
      model:
        small: {kind: cnn, channels: [16], hidden: [32]}
    seeds: *five
    looks: [5, 10]
    experiments:
      main:
        skip: false
        factors: {task: [cifar10], availability: [bursty_0.8, hetero_0.77]}
        methods: [dfedavg, aoi_ipw, sfg_cut, receiver_kept, age_cut, sfg_cut_10, placebo_cut]
      outages:
        factors: {task: [cifar10], availability: [markov, smartphone_flash], topology: [regular4]}
        methods: [local, dfedavg, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut]
      coupling:
        factors: {availability.coupling: [0, 1]}
      topologies: {skip: true}
      clients: {skip: true}
      outage_length: {skip: true}
      gamma_margin: {skip: true}
      returning: {skip: true}
      order_of_a_round: {skip: true}
      margins: {skip: true}
# Where the FLASH matrix cannot be had, its runs are left out: synthetic phones would be another scenario.
without:
  flash_matrix:
    sfg:
      experiments:
        outages:
          factors: {availability: [markov]}
        coupling: {skip: true}
