# quick, the default: a demonstration on the handwritten digits that come with scikit-learn. Minutes on two cores, no network.
# It saves time on clients, networks, methods and seeds, and keeps the schedules long, because a short run mostly shows which
# method starts faster. There are no interim analyses.
runs_per_job: 60
hours: 0.1                    # for more seeds, if an override adds interim analyses (`looks`)
# To run a skipped experiment, set overrides: {fedswe: {experiments: {protocols: {skip: false}}}}.
studies:
  # 200 rounds of 5 steps, where the paper has 300 of 10.
  sfg:
    results: [table_6, table_9] # these need no training; the runs below cannot fill the others
    setting:
      clients: 20
      rounds: 200
      topology: regular4
      availability: markov
      dataset: digits
      partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
      model: &small {kind: cnn, channels: [], hidden: [64]}     # one hidden layer, as at scale laptop
      init: null
      training: {steps: 5, batch_size: 16, weight_decay: null}
      evaluation: {every: 5}
    analysis: {tail: 0.1}
    seeds: 5
    looks: []
    methods:
      sfg_validated: {rule: {kind: sfg_cut, gamma: 0.5, margin: {kind: best_mean, candidates: [0, 3], seeds: [1000], tail: 0.1}}}
    theory:
      recorded_outages: null
      fresh_candidates: {repetitions: 20}
      aggregation_bound: {draws: 1000}
    experiments:
      main:
        skip: false
        title: The main rules under bursty outages
        factors: {task: null, availability: [bursty_0.8]}
        methods: [dfedavg, aoi_ipw, sfg_cut, receiver_kept]
        analysis: {figures: [accuracy_over_time]}
      outages:
        factors: {task: null, availability: [markov], topology: [regular4]}
        methods: [local, dfedavg, aoi_received, aoi_inclusive, lag_received, sfg, sfg_cut]
      order_of_a_round: {seeds: 4, skip: true}
      coupling: {skip: true}            # needs a download
      margins: {factors: {availability: [markov], topology: [regular4]}, seeds: 2, skip: true}
      gamma_margin: {factors: {rule.gamma: [0.5, 1], rule.margin: [0, 3]}, seeds: 1, skip: true}
      topologies: {factors: {topology: [ring, regular4], availability.correlation: [0, 1]}, methods: [local, dfedavg, sfg_cut], seeds: 1, skip: true}
      outage_length: {factors: {rounds_offline: [4, 16]}, methods: [local, dfedavg, sfg_cut], seeds: 1, skip: true}
      returning: {seeds: 1, skip: true}
      clients: {factors: {clients: [10, 20]}, seeds: 1, skip: true}
  # The paper's 2,000 rounds, local steps, learning rates and their decay, with 10 clients in place of 100.
  fedswe:
    results: null             # these runs cannot fill the paper's tables and figures
    setting:
      task: digits
      clients: 10
      training: {batch_size: 16}
      evaluation: {every: 50, train_images: 400}
    presets:
      task:
        digits: {dataset: digits, model: *small, training.augmentation: none}
    methods:
      fedswe_km: {rule: {kind: fedswe, k: 10, innovation_clip: 0.5}}      # k = m, the number of clients
      # The paper gives no learning rate for gFedAvg. On small networks, amplifying the progress of 100 rounds tenfold leaves
      # it near chance level (docs/results/fedswe.md). So it gets a short period, and a rate that cancels the amplification.
      gfedavg: {rule: {kind: gfedavg, period: 2, amplification: 10}, server_learning_rate: 0.1}
    seeds: 3
    looks: []
    theory:
      fedavg_bias: {repetitions: 400}
    experiments:
      dynamics:
        factors: {task: [digits], availability: [sine]}
        methods: [fedswe_km, fedavg_active, fedavg_all, gfedavg, fedau, f3ast]     # those of the paper's main claim, F2-km
        analysis: {baseline: fedswe_km}
      bias:
        setting: {task: digits}
        factors: {availability.probability.base.probability: [0.1], availability.probability.gamma: [0.1, 0.5]}
        methods: [fedavg_active]
      # Each group has 30 of the paper's windows of 50 rounds. The paper has 100 or 200.
      periodic:
        setting: &turns {rounds: 3000}
        factors: {task: [digits], availability: [periodic]}
        methods: [fedswe_k0, fedswe_km]
      interpolation:
        setting: *turns
        factors: {task: [digits], availability: [periodic], rule.k: [0, 10, 100]}
        seeds: 2
        skip: true
      nonstationarity: {setting: {task: digits}, factors: {availability.probability.gamma: [0.3, 0.1]}, seeds: 1, skip: true}
      heterogeneity: {setting: {task: digits}, factors: {partition.alpha: [0.1, 1.0]}, seeds: 1, skip: true}
      protocols:
        setting: {task: digits}
        factors: {protocol: [paper, released, only_clipping, only_evaluated_model, only_initialisation], availability: [sine]}
        seeds: 1
        skip: true
      tuning:
        factors: {task: [digits], server_learning_rate: null}   # gFedAvg has one of its own here
        seeds: 2
        skip: true
  # In 100 simulated seconds a node passes over its images about as often as in the paper's 1,000 seconds on EMNIST.
  # The small network is sent in chunks of 20 numbers, so that a message has about a hundred chunks.
  dflaa:
    results: null             # these runs cannot fill the paper's tables and figures
    setting:
      clients: 12
      horizon: 100
      training: {batch_size: 16, learning_rate: 0.003, order: persistent}   # full batches alone: nodes train together
      chunk: 20
      evaluation: {every: 5}
      task: digits
    presets:
      task:
        digits: {dataset: digits, model: mlp_digits}
    named:
      model:
        mlp_digits: {kind: mlp, hidden: [24], dropout: 0.1}
    seeds: 3
    looks: []
    theory:
      local_fill: {repetitions: 1000}
      inverse_weighting: {repetitions: 500}
    experiments:
      loss:
        factors: {task: [digits], protocol: [paper], links.loss: [0.1, 0.5]}
        methods: [dflaa, swift, ad_psgd, soft_dsgd]
      ablation:
        factors: {task: [digits], links.loss: [0.1, 0.5]}
        methods: [dflaa, ipw_only, soft_dsgd]
      audit:
        factors: {protocol: [paper, only_out_neighbours, only_local_if_lossy, released], topology: [random], links.loss: [0.5]}
        methods: [dflaa, swift, ad_psgd, soft_dsgd, fedavg_drop]
        seeds: 2
        skip: true
      topology: {setting: &as_described {protocol: paper}, factors: {task: [digits]}, skip: true}
      tau: {setting: *as_described, skip: true}
      staleness: {setting: *as_described, skip: true}
      nodes: {skip: true}
      heterogeneity: {setting: {task: digits, protocol: paper}, skip: true}
      links: {setting: {task: digits, protocol: paper}, skip: true}
      resnet: {skip: true}
      epochs: {skip: true}
      audit_cifar10: {skip: true}
      bursty: {skip: true}
