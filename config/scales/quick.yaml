# quick, the default: handwritten digits that come with scikit-learn. Minutes on two cores, no network.
runs_per_job: 60
hours: 0.1                    # for more seeds, where headline claims are open
# Only experiments that decide headline claims, with as many seeds as most of these need. To run one of the others all the same,
# set overrides: {fedswe: {experiments: {protocols: {skip: false}}}}.
studies:
  sfg:
    setting:
      clients: 20
      rounds: 30
      dataset: digits
      partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
      model: &small {kind: cnn, channels: [], hidden: [64]}     # one hidden layer, as at scale laptop
      training: {batch_size: 16}
      evaluation: {every: 2}
    seeds: 20
    methods:
      sfg_validated: {rule: {kind: sfg_cut, gamma: 0.5, margin: {kind: best_mean, candidates: [0, 3], seeds: [1000], tail: 0.1}}}
    theory:
      fresh_candidates: {repetitions: 20}
      aggregation_bound: {draws: 1000}
    experiments:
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
  fedswe:
    # Server learning rates aim at equal effective rates. These runs are too short for that: FedAU and
    # FedSWE with k = m stay below FedAvg, and F3AST's rate depends on the seed (docs/explanation/fedswe.md, "Learning rates at small scales").
    setting:
      task: digits
      clients: 20
      rounds: 20
      training: {steps: 5, batch_size: 16, learning_rate: 0.1}
      evaluation: {every: 4, last: 0, train_images: 400}
    presets:
      task:
        digits: {dataset: digits, model: *small, training.augmentation: none}
    named:
      probability:
        periodic: {kind: periodic, groups: 2, window: 1, within: stationary, base: by_label}
        periodic_staircase: {kind: periodic, groups: 2, window: 2, within: staircase, base: by_label}
    methods:
      fedswe_km: {rule: {kind: fedswe, k: 20, innovation_clip: 0.5}, server_learning_rate: 2}
      gfedavg: {rule: {kind: gfedavg, period: 2, amplification: 10}, server_learning_rate: 0.1}
    seeds: 20
    analysis: {tail: 0.25}
    theory:
      fedavg_bias: {repetitions: 400}
    experiments:
      dynamics:
        factors: {task: [digits], availability: [sine]}
        methods: [fedswe_k0, fedswe_km, fedavg_active, fedavg_all, gfedavg, fedau, f3ast]
        seeds: 40
      bias:
        setting: {task: digits, rounds: 20}
        factors: {availability.probability.base.probability: [0.1], availability.probability.gamma: [0.1, 0.5]}
        methods: [fedavg_active]
        seeds: 20
      # Each group has 30 windows of one round. With an odd number of rounds between evaluations, both are evaluated equally often.
      periodic:
        setting: &turns {rounds: 60, training: {steps: 2}, evaluation: {every: 3}}
        factors: {task: [digits], availability: [periodic]}
        method_settings: {fedavg_known: {server_learning_rate: 2}}
        analysis: {tail: 0.2}
      interpolation:
        setting: *turns
        factors: {task: [digits], availability: [periodic], rule.k: [0, 20, 200]}
        analysis: {tail: 0.2, target: 20}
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
        setting: {rounds: 20}
        factors: {task: [digits], server_learning_rate: null}   # two methods have one of their own here
        seeds: 2
        skip: true
  # A small network in chunks of 20 numbers, so that a message has about a hundred.
  dflaa:
    setting:
      clients: 12
      horizon: 20
      training: {batch_size: 16, learning_rate: 0.003, order: persistent}   # full batches alone: nodes train together
      chunk: 20
      evaluation: {every: 2}
      task: digits
    presets:
      task:
        digits: {dataset: digits, model: mlp_digits}
    named:
      model:
        mlp_digits: {kind: mlp, hidden: [24], dropout: 0.1}
    seeds: 10
    theory:
      local_fill: {repetitions: 1000}
      inverse_weighting: {repetitions: 500}
      reception_rate: {repetitions: 50}
    experiments:
      loss:
        factors: {task: [digits], protocol: [paper], links.loss: [0.1, 0.5]}
        methods: [dflaa, swift, ad_psgd, soft_dsgd]
        seeds: 20
      ablation:
        factors: {task: [digits], links.loss: [0.1, 0.5]}
        methods: [dflaa, ipw_only, soft_dsgd]
      audit:
        factors: {protocol: [paper, only_out_neighbours, only_local_if_lossy, released], topology: [random], links.loss: [0.5]}
        methods: [dflaa, swift, ad_psgd, soft_dsgd, fedavg_drop]
        seeds: 2
        skip: true
      topology: {factors: {task: [digits]}, skip: true}
      tau: {skip: true}
      staleness: {skip: true}
      nodes: {skip: true}
      heterogeneity: {setting: {task: digits}, skip: true}
      links: {setting: {task: digits}, skip: true}
      resnet: {skip: true}
      epochs: {skip: true}
      audit_cifar10: {skip: true}
      bursty: {skip: true}
