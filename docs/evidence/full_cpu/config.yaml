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
    results:
      figure_2:
        title: The expected output of FedAvg for two clients that are not equally
          available
        theory: fedavg_bias
        note: This follows the paper's Example 2, and the arrangement is ours.
      figure_3:
        title: Final accuracy of FedAvg on SVHN by the degree of non-stationarity
          γ
        experiment: bias
        methods:
        - fedavg_active
        figure:
          columns:
          - metric
          metrics:
          - train_accuracy
          - accuracy
          x: availability.probability.gamma
          lines: availability.probability.base.probability
        note: The text of the paper names only p = 0.1, and not the variant of FedAvg.
          We average over the active clients.
      figure_4:
        title: The spectral norm ρ_k by the number k of virtual clients
        theory: mixing
        note: The paper averages over 1,000 repetitions. We compute the expectation
          exactly.
      figure_5:
        title: Two clients that are available alternately, without and with interpolation
        theory: interpolation
      figure_6:
        title: Consensus error of FedSWE under cyclic participation, by k
        experiment: interpolation
        methods:
        - fedswe
        figure:
          rows:
          - task
          columns:
          - availability
          metrics:
          - consensus_error
          log:
          - consensus_error
          lines: rule.k
          every: 100
          labels:
            periodic: stationary windows
            periodic_staircase: staircase windows
        note: The values of k are ours. The panels (e) and (f) of this figure and
          of Figures 7 and 10 only illustrate the two dynamics, and are left out.
      figure_7:
        title: Test accuracy on SVHN under cyclic participation, without and with
          interpolation
        experiment: periodic
        where:
          task: svhn_long
        figure:
          rows:
          - method
          columns:
          - availability
          in_every_panel:
          - fedavg_active
          - gfedavg
          - fedau
          - fedavg_known
          - mifa
          - fedvarp
          every: 100
          labels:
            periodic: stationary windows
            periodic_staircase: staircase windows
        note: As in the paper, the curves are sampled every 100 rounds, and so always
          after the second group's window. The figure window_ends of the experiment
          periodic shows both groups' windows.
      figure_8:
        title: Final test accuracy of FedSWE on SVHN by k
        experiment: interpolation
        where:
          task: svhn_long
        methods:
        - fedswe
        figure:
          columns:
          - availability
          x: rule.k
          labels:
            periodic: stationary windows
            periodic_staircase: staircase windows
        note: The text of the paper does not list its values of k, so these are ours.
      figure_9:
        title: Rounds until FedSWE reaches a test accuracy of 40 % on SVHN, by k
        experiment: interpolation
        where:
          task: svhn_long
        methods:
        - fedswe
        figure:
          columns:
          - availability
          x: rule.k
          target: 40
          labels:
            periodic: stationary windows
            periodic_staircase: staircase windows
        note: The text of the paper does not list its values of k, so these are ours.
      figure_10:
        title: Test accuracy on CIFAR-10 under cyclic participation, without and with
          interpolation
        experiment: periodic
        where:
          task: cifar10_long
        figure:
          rows:
          - method
          columns:
          - availability
          in_every_panel:
          - fedavg_active
          - gfedavg
          - fedau
          - fedavg_known
          - mifa
          - fedvarp
          every: 100
          labels:
            periodic: stationary windows
            periodic_staircase: staircase windows
        note: As in the paper, the curves are sampled every 100 rounds, and so always
          after the second group's window. The figure window_ends of the experiment
          periodic shows both groups' windows.
      figure_11:
        title: Final test accuracy of FedSWE on CIFAR-10 by k
        experiment: interpolation
        where:
          task: cifar10_long
        methods:
        - fedswe
        figure:
          columns:
          - availability
          x: rule.k
          labels:
            periodic: stationary windows
            periodic_staircase: staircase windows
        note: The text of the paper does not list its values of k, so these are ours.
      figure_12:
        title: Rounds until FedSWE reaches a test accuracy of 40 % on CIFAR-10, by
          k
        experiment: interpolation
        where:
          task: cifar10_long
        methods:
        - fedswe
        figure:
          columns:
          - availability
          x: rule.k
          target: 40
          labels:
            periodic: stationary windows
            periodic_staircase: staircase windows
        note: The text of the paper does not list its values of k, so these are ours.
      table_2:
        title: Accuracy under stationary and non-stationary availability
        experiment: dynamics
        table:
          rows:
          - availability
          - method
          columns:
          - task
          metrics:
          - train
          - test
        note: The staircase and the sine both keep 70 % of the availability, yet most
          published staircase values are close to the stationary ones. If they fit
          the stated dynamics, our FedAvg (all) should also score alike under stationary
          and staircase availability (claim F2-all-staircase).
      figure_14:
        title: The classes of 20 clients under Dirichlet(α = 0.1)
        figure:
          inputs:
            show: classes
            setting:
              clients: 20
            class_sizes:
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
        note: This is a random sample, as in the paper. The study's own code draws
          it with the first seed from the sizes of CIFAR-10's classes, which is all
          that the partition uses of a data set.
      table_6:
        title: Initial and global learning rates that are best after 500 rounds
        experiment: tuning
        methods:
        - fedavg_active
        - fedavg_known
        - fedavg_all
        - fedau
        - f3ast
        - fedswe_k0
        - mifa
        table:
          rows:
          - task
          columns:
          - method
          best_of:
          - training.learning_rate
          - server_learning_rate
        note: The paper names neither the availability nor the k of this search. Ours
          has sine availability and k = 0.
      f3ast_search:
        label: Appendix H.1, β of F3AST
        title: The search for the β of F3AST
        omitted: The paper gives the grid and the chosen β = 0.001, but neither the
          setting of the search nor any accuracy from it. Our runs of F3AST use that
          β.
      run_times:
        label: Appendix H.1, run times
        title: The hours that a set of experiments takes
        omitted: These times describe the authors' code and hardware, not the methods.
          `outagefl estimate` gives the times of our runs.
      figure_15:
        title: The base probabilities of 100 clients
        figure:
          inputs:
            show: probabilities
            class_sizes:
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
            - 5000
        note: This is a random sample, as in the paper. The study's own code draws
          it with the first seed from the sizes of CIFAR-10's classes, which is all
          that the partition uses of a data set.
      figure_16:
        title: Probabilities and sampled availability under the three dynamics
        figure:
          inputs:
            show: availability
            setting:
              rounds: 60
            dynamics:
            - stationary
            - staircase
            - sine
            probabilities:
            - 0.1
            - 0.5
            - 0.9
        note: The study's own code draws this sample with the first seed.
      table_7:
        title: First round to reach a test accuracy under sine availability
        experiment: dynamics
        where:
          availability: sine
        methods:
        - fedswe_k0
        - fedavg_active
        - fedavg_all
        - fedau
        - f3ast
        - fedavg_known
        - mifa
        table:
          rows:
          - method
          columns:
          - task
          metrics:
          - rounds
      table_8:
        title: Accuracy on SVHN by the degree of non-stationarity γ
        experiment: nonstationarity
        table:
          rows:
          - method
          columns:
          - availability.probability.gamma
          metrics:
          - train
          - test
      table_9:
        title: Accuracy on SVHN by the heterogeneity α of the clients' data
        experiment: heterogeneity
        table:
          rows:
          - method
          columns:
          - partition.alpha
          metrics:
          - train
          - test
      table_2_own_seeds:
        label: Part of Table 2
        title: Accuracy on CIFAR-10 under staircase availability, with our own seeds
        experiment: own_seeds
        table:
          rows:
          - method
          columns:
          - task
          metrics:
          - train
          - test
        note: These runs have other partitions and availabilities than our runs with
          the authors' seeds, so the two are never paired.
      figure_6_start:
        label: Figure 6, first 1,000 rounds
        title: Consensus error of FedSWE on CIFAR-10 under cyclic participation, by
          k
        experiment: cyclic_start
        methods:
        - fedswe
        figure:
          metrics:
          - consensus_error
          log:
          - consensus_error
          lines: rule.k
          every: 100
        note: The text of the paper does not list its values of k, so these are ours.
      figure_10_start:
        label: Figure 10, first 1,000 rounds
        title: Test accuracy on CIFAR-10 under cyclic participation, every 100 rounds
          as in the paper
        experiment: cyclic_start_seeds
        figure:
          rows:
          - metric
          columns:
          - rule.k
          metrics:
          - accuracy
          - global_model_accuracy
          labels:
            accuracy: accuracy of the mean model (%)
            global_model_accuracy: accuracy of the global model (%)
          every: 100
        note: The mean model is the mean of the clients' models. The paper trains
          for 20,000 rounds, so these runs say nothing about final accuracy.
      figure_10_windows:
        label: Figure 10, within the first windows
        title: Test accuracy on CIFAR-10 under cyclic participation, every 25 rounds
        experiment: cyclic_start_seeds
        figure:
          rows:
          - metric
          columns:
          - rule.k
          metrics:
          - accuracy
          - global_model_accuracy
          labels:
            accuracy: accuracy of the mean model (%)
            global_model_accuracy: accuracy of the global model (%)
        note: The mean model is the mean of the clients' models. The paper trains
          for 20,000 rounds, so these runs say nothing about final accuracy.
      figure_10_fedavg:
        label: Figure 10, first 1,000 rounds with FedAvg
        title: Test accuracy of FedSWE and FedAvg on CIFAR-10 under cyclic participation,
          every 25 rounds
        experiment: cyclic_start
        where:
          rule.k:
          - 0
          - 100
        figure:
          rows:
          - metric
          columns:
          - rule.k
          metrics:
          - accuracy
          - global_model_accuracy
          labels:
            accuracy: accuracy of the mean model (%)
            global_model_accuracy: accuracy of the global model (%)
        note: The mean model is the mean of the clients' models. FedAvg has only a
          global model and no k, so its curve is the same in every panel. The paper
          trains for 20,000 rounds, so these runs say nothing about final accuracy.
      figure_12_start:
        label: Figure 12, first 1,000 rounds
        title: Rounds until FedSWE reaches a test accuracy of 40 % on CIFAR-10, by
          k
        experiment: cyclic_start
        methods:
        - fedswe
        figure:
          x: rule.k
          target: 40
        note: The text of the paper does not list its values of k, so these are ours.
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
    caveats: The released Soft-DSGD discards most messages, because it accepts them
      only from nodes to which it also sends. The paper describes a rule that averages
      all of them. The paper's tables use the released rule.
    results:
      table_3:
        label: Table III
        title: Accuracy, loss and AUC of 20 nodes by packet loss
        experiment: loss
        table:
          rows:
          - task
          - method
          columns:
          - links.loss
          metrics:
          - test
          - loss
          - AUC
          digits: 2
        note: The arrangement is ours. The published values come from the paper's
          text and its Figure 4, not from this table's cells.
      figure_4:
        title: Accuracy of 20 nodes over virtual time, by packet loss
        experiment: loss
        figure:
          rows:
          - task
          columns:
          - links.loss
      figure_5:
        title: Consensus distance of 20 nodes over virtual time, by packet loss
        experiment: loss
        figure:
          rows:
          - task
          columns:
          - links.loss
          metrics:
          - consensus_distance
          log:
          - consensus_distance
      figure_6:
        title: Accuracy and consensus distance by the number of nodes, at 10 % packet
          loss
        experiment: nodes
        figure:
          rows:
          - metric
          columns:
          - task
          wrap: 3
          metrics:
          - accuracy
          - consensus_distance
          log:
          - consensus_distance
          labels:
            emnist: EMNIST, 20 nodes
            cifar10: CIFAR-10, 20 nodes
        note: The paper's axis "Virtual Time" shows wall-clock seconds, which grow
          with the nodes. Its curves are drawn here at their simulated times.
      table_4:
        label: Table IV
        title: Accuracy, loss and AUC of 20 nodes by topology, at 10 % packet loss
        experiment: topology
        table:
          rows:
          - task
          - method
          columns:
          - topology
          metrics:
          - test
          - loss
          - AUC
          digits: 2
        note: The arrangement is ours. The published values come from the paper's
          text and its Figure 4, not from this table's cells.
      figure_7:
        title: Accuracy and consensus distance on CIFAR-10 with less heterogeneous
          data, at 10 % packet loss
        experiment: heterogeneity
        where:
          partition.alpha:
          - 0.5
          - 1.0
        figure:
          rows:
          - partition.alpha
          columns:
          - metric
          metrics:
          - accuracy
          - consensus_distance
          log:
          - consensus_distance
      figure_8:
        title: Accuracy and consensus distance on CIFAR-10 with unequal links, and
          with ResNet-18
        experiment:
        - links
        - resnet
        where:
          links: unlike
        figure:
          rows:
          - experiment
          columns:
          - metric
          metrics:
          - accuracy
          - consensus_distance
          log:
          - consensus_distance
          labels:
            links: links that lose 5 to 50 % of the packets
            resnet: ResNet-18, 10 % packet loss
      table_5:
        label: Table V
        title: DFL-AA on EMNIST by the time constant τ, at 10 % packet loss
        experiment: tau
        methods:
        - dflaa
        table:
          rows:
          - rule.tau
          metrics:
          - test
          - loss
          - AUC
          - closing_age
          digits: 2
          published:
            closing_age: 1.09
        note: The published values are those that the paper's text states or implies.
          As in the authors' code, ages are taken after the first event at the horizon,
          when nearly all messages are at their oldest.
      table_6:
        label: Table VI
        title: DFL-AA on EMNIST by the level of staleness, at 10 % packet loss and
          τ = 5
        experiment: staleness
        methods:
        - dflaa
        table:
          rows:
          - speeds
          metrics:
          - closing_age
          - test
          - loss
          - AUC
          digits: 2
          published:
            closing_age:
            - 1.09
            - 1.38
            - 1.96
        note: The published values are those that the paper's text states or implies.
          As in the authors' code, ages are taken after the first event at the horizon,
          when nearly all messages are at their oldest.
      figure_9:
        title: The estimate of a link's reception rate by the forgetting factor β
        theory: reception_rate
        note: The estimate does not depend on the models, so the link is simulated
          without training.
local_names:
  cifar10: cifar10_jpeg.tar.xz
  flash_matrix: flash_availability_matrix.npy
  emnist: emnist_bymerge_test.npz
