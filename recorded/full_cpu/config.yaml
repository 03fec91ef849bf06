runs_per_job:
  cpu: 1
  gpu: 12
jobs_per_gpu: 1
checkpoint_minutes: 10
describe: []
device: auto
local:
  cifar10: sha256:ef2b40c37da67ae4cafcd655e09e887f7e2ca1a53c9ae6d96e7d222436f37860
  flash_matrix: sha256:0e1fd495d897be617a5b0bb280dd6c43b16774b4b22a7c5ae67b88d7d4285c84
  emnist: sha256:6683e29ae1c8565060c3024af8b20857d8e4857f090635493417ac585447fea1
offline: false
overrides: {}
plugins: []
scale: full_cpu
studies:
- fedswe
- dflaa
without: []
study_settings:
  fedswe:
    title: 'FedSWE: federated learning under non-stationary client availability'
    idea: Clients scale their updates by the rounds they missed, so the server does
      not favour those often online.
    engine: server
    protocols:
    - released
    setting:
      task: cifar10
      protocol: released
      clients: 100
      rounds: 2000
      partition:
        kind: dirichlet_common_test
        alpha: 0.1
        class_groups: 1
      availability: sine
      training:
        steps: 10
        batch_size: 128
        learning_rate: 0.05
        schedule: inverse_sqrt
        clip_norm: null
        order: persistent
        augmentation: batch
        flip: true
      server_learning_rate: 1.0
      head_init: pytorch
      evaluated: client_mean
      evaluation:
        every: 20
        last: 50
        last_every: 2
        train_images: 5000
    presets:
      protocol:
        released: {}
        paper:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: image
          training.order: fresh
        only_clipping:
          training.clip_norm: null
          rule.innovation_clip: 0.5
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: image
          training.order: fresh
        only_evaluated_model:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: client_mean
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: image
          training.order: fresh
        only_probabilities:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: realised
          head_init: kaiming
          training.augmentation: image
          training.order: fresh
        only_initialisation:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: pytorch
          training.augmentation: image
          training.order: fresh
        only_augmentation:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: batch
          training.order: fresh
        only_batches:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: image
          training.order: persistent
      task:
        svhn:
          dataset: svhn
          model: cnn_svhn
          training.flip: false
        cifar10:
          dataset: cifar10
          model: cnn_cifar10
          evaluation.every: 10
        cinic10:
          dataset: cinic10
          model: cnn_cinic10
        svhn_long:
          dataset: svhn
          model: cnn_svhn
          training.flip: false
          rounds: 10000
        cifar10_long:
          dataset: cifar10
          model: cnn_cifar10
          rounds: 20000
    named:
      availability:
        stationary:
          kind: independent
          probability: stationary
        staircase:
          kind: independent
          probability: staircase
        sine:
          kind: independent
          probability: sine
        interleaved:
          kind: independent
          probability: interleaved
        common_sine:
          kind: independent
          probability: common_sine
        periodic:
          kind: independent
          probability: periodic
        periodic_staircase:
          kind: independent
          probability: periodic_staircase
      probability:
        stationary:
          kind: stationary
          base: by_label
        staircase:
          kind: staircase
          period: 20
          base: by_label
        sine:
          kind: sine
          gamma: 0.3
          period: 20
          base: by_label
        interleaved:
          kind: interleaved
          gamma: 0.3
          period: 20
          threshold: 0.1
          base: by_label
        common_sine:
          kind: sine
          gamma: 0.3
          period: 20
          base:
            kind: common
            probability: 0.5
        periodic:
          kind: periodic
          groups: 2
          window: 50
          within: stationary
          base: by_label
        periodic_staircase:
          kind: periodic
          groups: 2
          window: 50
          within: staircase
          base: by_label
      base:
        by_label:
          kind: label_mix
          labels: realised
      model:
        cnn_svhn:
          kind: cnn
          channels:
          - 32
          - 32
          hidden:
          - 128
        cnn_cifar10:
          kind: cnn
          channels:
          - 32
          - 32
          hidden:
          - 256
          - 64
        cnn_cinic10:
          kind: cnn
          channels:
          - 32
          - 32
          hidden:
          - 512
          - 256
          dropout: 0.2
        cnn_emnist:
          kind: cnn
          channels:
          - 16
          - 32
          hidden:
          - 128
    methods:
      fedswe_k0:
        rule:
          kind: fedswe
          k: 0
          innovation_clip: 0.5
        training:
          learning_rate: 0.1
      fedswe_km:
        rule:
          kind: fedswe
          k: 100
          innovation_clip: 0.5
        training:
          learning_rate: 0.1
      fedswe:
        rule:
          kind: fedswe
          k: 0
          innovation_clip: 0.5
        training:
          learning_rate: 0.1
      fedavg_active:
        rule:
          kind: fedavg_active
      fedavg_all:
        rule:
          kind: fedavg_all
      gfedavg:
        rule:
          kind: gfedavg
          period: 100
          amplification: 10
      fedau:
        rule:
          kind: fedau
          longest_interval: 50
      f3ast:
        rule:
          kind: f3ast
          beta: 0.001
          initial: first_round
      fedavg_known:
        rule:
          kind: fedavg_known
        training:
          learning_rate: 0.1
      mifa:
        rule:
          kind: mifa
      fedvarp:
        rule:
          kind: fedvarp
      fedprox:
        rule:
          kind: fedprox
          mu: 0.1
      scaffold:
        rule:
          kind: scaffold
    styles:
      fedswe:
        label: FedSWE
        colour: '#cc3311'
        dash:
        - 5
        - 1
      fedswe_k0:
        label: FedSWE (k = 0)
        colour: '#ee99aa'
        dash: --
      fedswe_km:
        label: FedSWE (k = m)
        colour: '#cc3311'
        dash: '-'
      fedavg_active:
        label: FedAvg (active)
        colour: '#000000'
        dash: '-'
      fedavg_all:
        label: FedAvg (all)
        colour: '#000000'
        dash: ':'
      gfedavg:
        label: gFedAvg
        colour: '#999999'
        dash: '-'
      fedau:
        label: FedAU
        colour: '#0077bb'
        dash: '-'
      f3ast:
        label: F3AST
        colour: '#33bbee'
        dash: --
      fedavg_known:
        label: FedAvg (known p)
        colour: '#ee7733'
        dash: -.
      mifa:
        label: MIFA
        colour: '#009988'
        dash: -.
      fedvarp:
        label: FedVARP
        colour: '#ee3377'
        dash: -.
      fedprox:
        label: FedProx
        colour: '#000000'
        dash: --
      scaffold:
        label: SCAFFOLD
        colour: '#000000'
        dash: -.
      sine:
        label: sine availability
      staircase:
        label: staircase availability
      stationary:
        label: stationary availability
      periodic:
        label: cyclic participation
      periodic_staircase:
        label: cyclic participation, staircase
      released:
        label: released code
      only_clipping:
        label: paper, but clipping as released
      only_evaluated_model:
        label: paper, but evaluated model as released
      only_probabilities:
        label: paper, but probabilities as released
      only_initialisation:
        label: paper, but initialisation as released
      only_augmentation:
        label: paper, but augmentation as released
      only_batches:
        label: paper, but batches as released
    seeds:
    - 300
    - 301
    - 302
    looks: []
    analysis:
      score: test accuracy
      baseline:
      - fedswe_km
      - fedswe_k0
      tail: 50
      equivalence_margin: 0.5
      figures:
      - accuracy_over_time
      - paired_differences
      tables:
      - accuracy_table
      aided:
      - fedavg_known
      - mifa
      - fedvarp
      published: config/published/fedswe.csv
    calibration:
      baselines:
      - fedavg_active
      - fedavg_all
      - gfedavg
      - fedau
      - f3ast
      - fedavg_known
      - mifa
      - fedvarp
      points: 4
      round_factor: 2
    experiments:
      dynamics:
        title: The methods under changing availability
        factors:
          task:
          - cifar10
          availability:
          - sine
        methods:
        - fedswe_km
        - fedau
        analysis:
          tables:
          - accuracy_table
          - rounds_to_target
          targets:
            svhn:
              every: 20
              accuracy:
              - 20
              - 40
              - 60
              - 80
            cifar10:
              every: 10
              accuracy:
              - 15
              - 30
              - 45
              - 60
            cinic10:
              every: 20
              accuracy:
              - 10
              - 20
              - 30
              - 40
          chance: 10
          baseline: fedswe_km
      nonstationarity:
        title: Degree of non-stationarity
        setting:
          task: svhn
        factors:
          availability.probability.gamma:
          - 0.3
          - 0.2
          - 0.1
        methods:
        - fedswe_k0
        - fedavg_active
        - fedavg_all
        - fedau
        - f3ast
        - fedavg_known
        - mifa
        analysis:
          baseline: fedswe_k0
          level: availability.probability.gamma
          figures:
          - accuracy_over_time
          - accuracy_by_level
        skip: true
      heterogeneity:
        title: Heterogeneity of the clients' data
        setting:
          task: svhn
        factors:
          partition.alpha:
          - 0.05
          - 0.1
          - 1.0
        methods:
        - fedswe_k0
        - fedavg_active
        - fedavg_all
        - fedau
        - f3ast
        - fedavg_known
        - mifa
        analysis:
          baseline: fedswe_k0
          level: partition.alpha
          figures:
          - accuracy_over_time
          - accuracy_by_level
        skip: true
      bias:
        title: FedAvg as availability varies more over time
        setting:
          task: svhn
          availability: common_sine
          rounds: 1000
        factors:
          availability.probability.base.probability:
          - 0.1
          - 0.5
          - 0.9
          availability.probability.gamma:
          - 0.1
          - 0.2
          - 0.3
          - 0.4
          - 0.5
        methods:
        - fedavg_active
        - fedswe_k0
        analysis:
          baseline: fedavg_active
          level: availability.probability.gamma
          figures:
          - accuracy_by_level
        skip: true
      periodic:
        title: Cyclic participation of two groups
        setting:
          partition:
            kind: dirichlet_common_test
            alpha: 0.1
            class_groups: 2
          availability: periodic
          training:
            schedule: constant
          evaluation:
            every: 50
            last: 0
        factors:
          task:
          - svhn_long
          - cifar10_long
          availability:
          - periodic
          - periodic_staircase
        methods:
        - fedswe_k0
        - fedswe_km
        - fedavg_active
        - gfedavg
        - fedau
        - fedavg_known
        - mifa
        - fedvarp
        analysis:
          tail: 500
          figures:
          - window_ends
          - consensus_over_time
          - paired_differences
        skip: true
      interpolation:
        title: Interpolation with the previous global model
        setting:
          partition:
            kind: dirichlet_common_test
            alpha: 0.1
            class_groups: 2
          availability: periodic
          training:
            schedule: constant
          evaluation:
            every: 50
            last: 0
        factors:
          task:
          - svhn_long
          - cifar10_long
          availability:
          - periodic
          - periodic_staircase
          rule.k:
          - 0
          - 1
          - 10
          - 50
          - 100
          - 200
          - 500
          - 1000
        methods:
        - fedswe
        - fedavg_active
        analysis:
          tail: 500
          baseline: fedavg_active
          level: rule.k
          target: 40
          figures:
          - accuracy_by_level
          - rounds_by_level
          - consensus_over_time
        skip: true
      protocols:
        title: The paper's protocol and the released code's
        setting:
          task: svhn
        factors:
          protocol:
          - paper
          - released
          - only_clipping
          - only_evaluated_model
          - only_probabilities
          - only_initialisation
          - only_augmentation
          - only_batches
          availability:
          - sine
          - interleaved
        methods:
        - fedswe_k0
        - fedavg_active
        - fedau
        - mifa
        analysis:
          baseline: fedswe_k0
          figures:
          - paired_differences
          published: null
        skip: true
      tuning:
        title: Learning rates after 500 rounds
        setting:
          rounds: 500
        factors:
          task:
          - svhn
          - cifar10
          - cinic10
          training.learning_rate:
          - 0.1
          - 0.05
          - 0.01
          - 0.005
          - 0.001
          - 0.0005
          server_learning_rate:
          - 0.5
          - 1.0
          - 1.5
          - 5.0
          - 10.0
          - 50.0
        methods:
        - fedswe_k0
        - fedswe_km
        - fedavg_active
        - fedavg_all
        - gfedavg
        - fedau
        - f3ast
        - fedavg_known
        - mifa
        - fedvarp
        analysis:
          baseline: fedavg_active
          figures: []
          published: null
        skip: true
      first_seed:
        title: Four algorithms on CIFAR-10 under the sine dynamics, one seed
        factors:
          task:
          - cifar10
          availability:
          - sine
        methods:
        - fedswe_km
        - fedau
        - fedswe_k0
        - fedavg_active
        seeds:
        - 300
        analysis:
          baseline: fedswe_km
          tables:
          - accuracy_table
          - rounds_to_target
          targets:
            cifar10:
              every: 10
              accuracy:
              - 15
              - 30
              - 45
              - 60
          chance: 10
    theory:
      fedavg_bias:
        kind: fedavg_bias
        probabilities:
        - 0.1
        - 0.3
        - 0.5
        - 0.7
        - 0.9
        rounds: 200
        repetitions: 1000
        learning_rate: 0.05
        steps: 10
      mixing:
        kind: mixing
        clients: 10
        virtual_clients:
        - 0
        - 1
        - 2
        - 5
        - 10
        - 20
        - 50
        - 100
        probabilities:
        - 0.1
        - 0.3
        - 0.5
        - 0.7
        - 0.9
        - 1
        group_probabilities:
        - - 0.1
          - 0.1
        - - 0.1
          - 0.9
        - - 0.5
          - 0.5
        - - 0.9
          - 0.9
        group_rounds: 10
        example_probability: 0.5
        example_virtual_clients: 5
      interpolation:
        kind: interpolation
        clients: 10
        problems: 20
        rounds: 5000
        learning_rate: 0.1
      echoing:
        kind: echoing
        rounds: 400
        repetitions: 2000
        probability: 0.15
        gamma: 0.3
        period: 20
        window: 100
      speed_up:
        kind: speed_up
        clients:
        - 4
        - 16
        - 64
        steps:
        - 1
        - 4
        - 16
        rounds: 1000
        parameters: 20
      memory:
        kind: memory
        methods:
        - fedavg_active
        - fedswe_km
        - mifa
        - fedvarp
        heavy:
        - mifa
        - fedvarp
        clients:
        - 10
        - 100
        parameters: 273706
      slips:
        kind: fedswe_errata
        available: 10
        virtual_clients: 10
        window: 100
        alphas:
        - 0.05
        - 0.1
        - 1
        classes: 10
        clients: 1000
  dflaa:
    title: 'DFL-AA: asynchronous decentralised learning over lossy links'
    idea: Nodes exchange models without rounds, giving less weight to old models and
      more to those from lossy links.
    engine: events
    setting:
      task: emnist
      protocol: paper
      clients: 20
      horizon: 1000
      partition:
        kind: dirichlet_over_clients
        alpha: 0.1
      topology: random
      links:
        kind: homogeneous
        loss: 0.1
      channel: bernoulli
      speeds: low
      training:
        steps: 3
        unit: batches
        batch_size: 64
        order: whole_epochs
        optimiser: adam
        learning_rate: 0.001
      init: pytorch
      chunk: 350
      fill_at: aggregation
      exchange: all
      evaluation:
        every: 50
        clock: seconds
    presets:
      task:
        emnist:
          dataset: emnist
          model: mlp
        emnist_40:
          dataset: emnist
          model: mlp
          clients: 40
          horizon: 2000
        emnist_80:
          dataset: emnist
          model: mlp
          clients: 80
          horizon: 4000
        cifar10:
          dataset: cifar10
          model: cnn
          horizon: 4000
          evaluation.every: 80
          training:
            steps: 3
            unit: batches
            batch_size: 64
            order: whole_epochs
            optimiser: sgd
            momentum: 0.9
            learning_rate: 0.01
            weight_decay: 0.0005
            nesterov: false
            clip_norm: null
        cifar10_40:
          dataset: cifar10
          model: cnn
          horizon: 8000
          evaluation.every: 80
          training:
            steps: 3
            unit: batches
            batch_size: 64
            order: whole_epochs
            optimiser: sgd
            momentum: 0.9
            learning_rate: 0.01
            weight_decay: 0.0005
            nesterov: false
            clip_norm: null
          clients: 40
        cifar10_80:
          dataset: cifar10
          model: cnn
          horizon: 15000
          evaluation.every: 80
          training:
            steps: 3
            unit: batches
            batch_size: 64
            order: whole_epochs
            optimiser: sgd
            momentum: 0.9
            learning_rate: 0.01
            weight_decay: 0.0005
            nesterov: false
            clip_norm: null
          clients: 80
        cifar10_resnet:
          dataset: cifar10
          model: resnet18
          horizon: 4000
          evaluation.every: 80
          training:
            steps: 3
            unit: batches
            batch_size: 64
            order: whole_epochs
            optimiser: sgd
            momentum: 0.9
            learning_rate: 0.01
            weight_decay: 0.0005
            nesterov: false
            clip_norm: null
      protocol:
        paper: {}
        released:
          rule.over: out_neighbours
          rule.if_lossy: none
          rule.update_on: aggregation
          topology.cycle: true
          topology.both_ways: false
          fill_at: reception
          training.nesterov: true
          training.clip_norm: 1
          evaluation.clock: events
        released_but_in_neighbours:
          rule.over: in_neighbours
          rule.if_lossy: none
          rule.update_on: aggregation
          topology.cycle: true
          topology.both_ways: false
          fill_at: reception
          training.nesterov: true
          training.clip_norm: 1
          evaluation.clock: events
        only_out_neighbours:
          rule.over: out_neighbours
        only_local_if_lossy:
          rule.if_lossy: none
        only_rates:
          rule.update_on: aggregation
        only_cycle:
          topology.cycle: true
          topology.both_ways: false
        only_fill:
          fill_at: reception
        only_optimiser:
          training.nesterov: true
          training.clip_norm: 1
        only_evaluation:
          evaluation.clock: events
        only_parameters:
          exchange: parameters
        epochs:
          training.unit: epochs
    named:
      links:
        alike:
          kind: homogeneous
          loss: 0.1
        unlike:
          kind: uniform
          low: 0.05
          high: 0.5
      speeds:
        low:
          kind: classes
          intervals:
          - 0.5
          - 1.0
          - 2.0
        medium:
          kind: classes
          intervals:
          - 0.5
          - 1.0
          - 3.5
        high:
          kind: classes
          intervals:
          - 0.2
          - 1.0
          - 5.0
      topology:
        random:
          kind: directed_erdos_renyi
          degree: 4
          cycle: false
        ring:
          kind: directed_ring
          both_ways: true
        complete:
          kind: directed_complete
      channel:
        bursty:
          kind: gilbert_elliott
          mean_burst: 20
      model:
        mlp:
          kind: mlp
          hidden:
          - 256
          - 256
          dropout: 0.1
        cnn:
          kind: residual_cnn
          channels:
          - 64
          - 128
          - 128
          hidden:
          - 256
          dropout: 0.2
    methods:
      dflaa:
        rule:
          kind: dflaa
          tau: 5
          beta: 0.05
          c_min: 0.1
          q_floor: 0.05
          update_on: reception
      swift:
        rule:
          kind: swift
          own_weight: 0.5
      swift_adaptive:
        rule:
          kind: swift_adaptive
      ipw_only:
        rule:
          kind: ipw_only
          beta: 0.05
          c_min: 0.1
          q_floor: 0.05
          update_on: reception
      aoi_only:
        rule:
          kind: aoi_only
          tau: 5
          c_min: 0.1
      dflaa_additive:
        rule:
          kind: dflaa_additive
          tau: 5
          beta: 0.05
          c_min: 0.1
          q_floor: 0.05
          update_on: reception
      ad_psgd:
        rule:
          kind: ad_psgd
      soft_dsgd:
        rule:
          kind: soft_dsgd
          over: in_neighbours
      fedavg_drop:
        rule:
          kind: fedavg_drop
          over: in_neighbours
          if_lossy: complete
    styles:
      dflaa:
        label: DFL-AA
        colour: '#aa3377'
        dash: '-'
      ipw_only:
        label: IPW only
        colour: '#aa3377'
        dash: --
      aoi_only:
        label: AoI only
        colour: '#aa3377'
        dash: ':'
      dflaa_additive:
        label: DFL-AA (additive)
        colour: '#aa3377'
        dash: -.
      swift:
        label: SWIFT
        colour: '#4477aa'
        dash: '-'
      swift_adaptive:
        label: SWIFT (adaptive)
        colour: '#4477aa'
        dash: --
      ad_psgd:
        label: AD-PSGD
        colour: '#228833'
        dash: '-'
      soft_dsgd:
        label: Soft-DSGD
        colour: '#ccbb44'
        dash: '-'
      fedavg_drop:
        label: FedAvg (drop)
        colour: '#bbbbbb'
        dash: '-'
      released:
        label: released code
      released_but_in_neighbours:
        label: released code, but Soft-DSGD as in the text
      only_out_neighbours:
        label: paper, but out neighbours as released
      only_local_if_lossy:
        label: paper, but local if lossy as released
      only_rates:
        label: paper, but rates as released
      only_cycle:
        label: paper, but cycle as released
      only_fill:
        label: paper, but fill as released
      only_optimiser:
        label: paper, but optimiser as released
      only_evaluation:
        label: paper, but evaluation as released
      only_parameters:
        label: paper, but parameters as released
    seeds:
    - 200
    - 201
    - 202
    - 203
    - 204
    looks:
    - 5
    - 10
    analysis:
      score: test accuracy
      baseline: dflaa
      tail: 0.1
      equivalence_margin: 0.5
      figures:
      - accuracy_over_time
      - consensus_over_time
      - paired_differences
      tables:
      - accuracy_table
      metrics:
      - test
      - loss
      - AUC
      published: config/published/dflaa.csv
      curves: config/published/dflaa_curves.csv
    calibration:
      baselines:
      - swift
      - ad_psgd
      - soft_dsgd
      - fedavg_drop
      points: 2
    experiments:
      loss:
        title: Every method by loss
        factors:
          task:
          - emnist
          protocol:
          - released
          links.loss:
          - 0.1
          - 0.5
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        analysis:
          level: links.loss
          figures:
          - accuracy_over_time
          - consensus_over_time
          - accuracy_by_level
          - paired_differences
      ablation:
        title: What each factor of DFL-AA adds
        factors:
          task:
          - emnist
          - cifar10
          links.loss:
          - 0.1
          - 0.2
          - 0.3
          - 0.5
        methods:
        - dflaa
        - ipw_only
        - aoi_only
        - dflaa_additive
        - soft_dsgd
        analysis:
          level: links.loss
          figures:
          - accuracy_by_level
          - paired_differences
        skip: true
      soft_dsgd:
        title: Soft-DSGD as the text defines it, all else as released
        setting:
          protocol: released_but_in_neighbours
        factors:
          links.loss:
          - 0.1
          - 0.5
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        skip: false
      epochs:
        title: Three batches or three epochs at a time
        factors:
          protocol:
          - paper
          - epochs
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        skip: true
      topology:
        title: Every method by topology
        factors:
          task:
          - emnist
          - cifar10
          topology:
          - random
          - ring
          - complete
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        skip: true
      tau:
        title: Time constant of the age-of-information decay
        factors:
          rule.tau:
          - 1
          - 2
          - 3
          - 5
          - 10
          - 15
          - 20
        methods:
        - dflaa
        - aoi_only
        - swift
        analysis:
          level: rule.tau
          figures:
          - accuracy_over_time
          - accuracy_by_level
        skip: true
      staleness:
        title: Heterogeneity of the nodes' speeds
        factors:
          speeds:
          - low
          - medium
          - high
        methods:
        - dflaa
        - swift
        - swift_adaptive
        - ipw_only
        - ad_psgd
        skip: true
      nodes:
        title: Number of nodes
        factors:
          task:
          - emnist
          - emnist_40
          - emnist_80
          - cifar10
          - cifar10_40
          - cifar10_80
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        skip: true
      heterogeneity:
        title: Heterogeneity of the nodes' data
        setting:
          task: cifar10
        factors:
          partition.alpha:
          - 0.1
          - 0.5
          - 1.0
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        analysis:
          level: partition.alpha
          figures:
          - accuracy_over_time
          - consensus_over_time
          - accuracy_by_level
          - paired_differences
        skip: true
      links:
        title: Homogeneous and heterogeneous packet loss
        setting:
          task: cifar10
        factors:
          links:
          - alike
          - unlike
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        skip: true
      resnet:
        title: A deeper network
        setting:
          task: cifar10_resnet
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        skip: true
      audit:
        title: How much of DFL-AA's lead is the rule, the self weight, or an implementation
          difference
        factors:
          protocol:
          - paper
          - only_out_neighbours
          - only_local_if_lossy
          - only_rates
          - only_fill
          - only_cycle
          - only_evaluation
          - released
          topology:
          - random
          - ring
          - complete
          links.loss:
          - 0.1
          - 0.5
        methods:
        - dflaa
        - swift
        - swift_adaptive
        - ipw_only
        - aoi_only
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        analysis:
          control: soft_dsgd
          figures: []
          tables:
          - audit
        skip: true
      audit_cifar10:
        title: The audit on CIFAR-10
        setting:
          task: cifar10
        factors:
          protocol:
          - paper
          - only_out_neighbours
          - only_local_if_lossy
          - only_rates
          - only_fill
          - only_cycle
          - only_evaluation
          - only_optimiser
          - only_parameters
          - released
          links.loss:
          - 0.1
          - 0.5
        methods:
        - dflaa
        - swift
        - swift_adaptive
        - ipw_only
        - aoi_only
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        analysis:
          control: soft_dsgd
          figures: []
          tables:
          - audit
        skip: true
      bursty:
        title: Losses in bursts
        factors:
          channel:
          - bernoulli
          - bursty
          links.loss:
          - 0.1
          - 0.5
        methods:
        - dflaa
        - swift
        - swift_adaptive
        - ipw_only
        - aoi_only
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        skip: true
    theory:
      local_fill:
        kind: local_fill
        rates:
        - 0.5
        - 0.7
        - 0.8
        - 0.9
        - 1
        chunks: 800
        chunk: 5
        mean_burst: 20
        moved: 0.2
        repetitions: 4000
      push_sum_drain:
        kind: push_sum_drain
        nodes: 20
        degree: 4
        rates:
        - 0.5
        - 0.7
        - 0.9
        - 1
        rounds: 20
        chunks: 800
        repetitions: 200
      inverse_weighting:
        kind: inverse_weighting
        ages:
        - 0
        - 0.5
        - 1
        - 2
        rates:
        - 0.3
        - 0.5
        - 0.7
        - 0.9
        - 1
        tau: 5
        beta: 0.05
        chunks: 800
        repetitions: 2000
      reception_rate:
        kind: reception_rate
        rate: 0.8
        betas:
        - 0.01
        - 0.02
        - 0.05
        - 0.1
        - 0.2
        - 0.3
        chunks: 799
        messages: 1000
        repetitions: 200
        wider: 5
      message_age:
        kind: message_age
        nodes: 20
        degree: 4
        cycle: true
        levels:
        - - 0.5
          - 1.0
          - 2.0
        - - 0.5
          - 1.0
          - 3.5
        - - 0.2
          - 1.0
          - 5.0
        published:
        - 1.09
        - 1.38
        - 1.96
        time: 1000
        graphs: 100
local_names:
  cifar10: cifar10_jpeg.tar.xz
  flash_matrix: flash_availability_matrix.npy
  emnist: emnist_bymerge_test.npz
