runs_per_job:
  cpu: 5
  gpu: 48
jobs_per_gpu: 1
checkpoint_minutes: 10
describe: []
device: auto
local:
  cifar10: sha256:ef2b40c37da67ae4cafcd655e09e887f7e2ca1a53c9ae6d96e7d222436f37860
  flash_matrix: sha256:0e1fd495d897be617a5b0bb280dd6c43b16774b4b22a7c5ae67b88d7d4285c84
  emnist: not used
offline: false
overrides: {}
plugins: []
scale: workstation
studies:
- sfg
without: []
study_settings:
  sfg:
    title: 'SFG: self-inclusive freshness-weighted gossip under client outages'
    idea: Clients weight their neighbours' models and their own by freshness; SFG-Cut
      also drops very stale models.
    engine: gossip
    own_settings: true
    caveats: 'Threats to validity that the article states about itself, to be kept
      in mind with every result: the cut margin was chosen by trial, and the pilot
      was run after results for two candidate margins were known; the theory is about
      the error of one aggregation, not about convergence; smartphone traces are laid
      at random onto synthetic graphs.'
    setting:
      clients: 100
      rounds: 200
      order: mix_then_train
      returning: trains_and_mixes
      dataset:
        kind: cifar10
        image_size: 8
      partition:
        kind: dirichlet
        alpha: 0.3
        test_images: 100
      topology: regular4
      availability: markov
      model: small
      training:
        steps: 5
        batch_size: 32
        learning_rate: 0.05
      evaluation:
        every: 5
    presets:
      task:
        cifar10:
          dataset:
            kind: cifar10
            image_size: 8
          model: small
        cifar100:
          dataset: cifar100
          model: cnn_cifar100
        femnist:
          dataset: femnist
          model: cnn_femnist
          partition:
            kind: by_writer
            min_images: 100
        emnist:
          dataset: emnist
          model: mlp_emnist
      rounds_offline:
        '2':
          availability.mean_on: 1
          availability.mean_off: 2
        '4':
          availability.mean_on: 2
          availability.mean_off: 4
        '8':
          availability.mean_on: 4
          availability.mean_off: 8
        '16':
          availability.mean_on: 8
          availability.mean_off: 16
        '32':
          availability.mean_on: 16
          availability.mean_off: 32
        '64':
          availability.mean_on: 32
          availability.mean_off: 64
    named:
      dataset:
        femnist:
          kind: femnist
          test_share: 0.1
      availability:
        always:
          kind: always
        markov:
          kind: markov
          mean_on: 8
          mean_off: 16
        bernoulli:
          kind: bernoulli
          probability: 0.333
        diurnal:
          kind: diurnal
          period: 48
          low: 0.05
          high: 0.62
          phase_spread: 0.25
        custom:
          kind: trace
          trace: custom
          unknown: offline
          start_slot: 0
          min_coverage: 0
          drop_never_online: true
          replacement: when_needed
        fedscale:
          kind: trace
          trace: fedscale
          unknown: offline
          start_slot: 0
          min_coverage: 0
          drop_never_online: true
          replacement: when_needed
        extrasensory:
          kind: trace
          trace: extrasensory
          unknown: offline
          start_slot: 0
          min_coverage: 0
          drop_never_online: true
          replacement: when_needed
        smartphone_flash:
          kind: trace
          trace: flash_matrix
          unknown: offline
          start_slot: 48
          min_coverage: 0
          drop_never_online: true
          replacement: when_needed
        flash_events:
          kind: trace
          trace: flash_events
          unknown: offline
          start_slot: 48
          min_coverage: 0
          drop_never_online: true
          replacement: when_needed
        smartphone_synthetic:
          kind: smartphone
          drop_never_online: true
        regional:
          kind: regional
          mean_on: 8
          mean_off: 16
          correlation: 0.5
          communities: five
        coupled_flash:
          kind: coupled
          of: smartphone_flash
          coupling: 1
          communities: five
      communities:
        five:
          kind: fluid
          count: 5
      trace:
        flash_events:
          kind: flash_events
          slot_minutes: 30
          idle: screen_off
          start: 2020-01-29 00:00
          days: 5
          clock_tolerance_seconds: 60
        fedscale:
          kind: fedscale
          slot_minutes: 30
        extrasensory:
          kind: extrasensory
          slot_minutes: 30
          days: 7
          longest_gap_minutes: 10
          time_zone: America/Los_Angeles
        custom:
          kind: custom
          slot_minutes: 30
          days: 7
      topology:
        regular4:
          kind: random_regular
          degree: 4
        small_world:
          kind: watts_strogatz
          neighbors: 4
          rewiring: 0.1
        random:
          kind: erdos_renyi
          degree: 4
        hub:
          kind: barabasi_albert
          attachments: 2
        ring:
          kind: ring
        complete:
          kind: complete
      model:
        cnn_cifar10:
          kind: cnn
          channels:
          - 32
          - 32
          hidden:
          - 256
          - 64
        cnn_cifar100:
          kind: cnn
          channels:
          - 32
          - 32
          hidden:
          - 256
          - 128
        cnn_femnist:
          kind: cnn
          channels:
          - 32
          - 32
          hidden:
          - 128
        mlp_emnist:
          kind: cnn
          channels: []
          hidden:
          - 100
        small:
          kind: cnn
          channels:
          - 16
          hidden:
          - 32
    methods:
      local:
        rule:
          kind: local
      dfedavg:
        rule:
          kind: dfedavg
      metropolis:
        rule:
          kind: metropolis
      aoi_received:
        rule:
          kind: aoi_received
          gamma: 0.5
      aoi_inclusive:
        rule:
          kind: aoi_inclusive
          gamma: 0.5
      lag_received:
        rule:
          kind: lag_received
          gamma: 0.5
      sfg:
        rule:
          kind: sfg
          gamma: 0.5
      sfg_cut:
        rule:
          kind: sfg_cut
          gamma: 0.5
          margin: 3
      sfg_online:
        rule:
          kind: sfg_online
          gamma: 0.5
      limited_merge:
        rule:
          kind: limited_merge
          limit: 3
      freshest:
        rule:
          kind: freshest
      sfg_validated:
        rule:
          kind: sfg_cut
          gamma: 0.5
          margin:
            kind: best_mean
            candidates:
            - 0
            - 1
            - 2
            - 3
            - 5
            - 8
            seeds:
            - 1000
            - 1001
            - 1002
            tail: 0.1
      always_on:
        rule:
          kind: dfedavg
        availability: always
    styles:
      local:
        label: Local only
        colour: '#949494'
        dash: ':'
      dfedavg:
        label: DFedAvg
        colour: '#222222'
        dash: '-'
      metropolis:
        label: Metropolis
        colour: '#ca9161'
        dash: -.
      aoi_received:
        label: AoI (received)
        colour: '#de8f05'
        dash: --
      aoi_inclusive:
        label: AoI (inclusive)
        colour: '#de8f05'
        dash: '-'
      lag_received:
        label: Lag (received)
        colour: '#0173b2'
        dash: --
      sfg:
        label: SFG
        colour: '#0173b2'
        dash: '-'
      sfg_cut:
        label: SFG-Cut
        colour: '#d55e00'
        dash: '-'
      sfg_validated:
        label: SFG-Cut (validated)
        colour: '#d55e00'
        dash:
        - 5
        - 1
      sfg_online:
        label: SFG-Cut (online)
        colour: '#56b4e9'
        dash: '-'
      limited_merge:
        label: Limited merge
        colour: '#029e73'
        dash: '-'
      freshest:
        label: Freshest
        colour: '#cc78bc'
        dash: '-'
      always_on:
        label: Always on
        colour: '#949494'
        dash: -.
      markov:
        label: Markov outages
      smartphone_flash:
        label: outages of recorded phones
      regular4:
        label: 4 neighbours each
      hub:
        label: graph with hubs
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
      score: mean personalized accuracy
      baseline: dfedavg
      tail: 0.1
      equivalence_margin: 0.5
      figures:
      - accuracy_over_time
      - paired_differences
      - self_weight
      - effective_lag
    experiments:
      outages:
        title: Every rule under outages
        factors:
          task:
          - cifar10
          availability:
          - markov
          - smartphone_flash
          topology:
          - regular4
        methods:
        - local
        - dfedavg
        - aoi_received
        - aoi_inclusive
        - lag_received
        - sfg
        - sfg_cut
        analysis:
          tables:
          - wins
      topologies:
        title: Topology and outages of whole communities
        setting:
          availability: regional
        factors:
          topology:
          - ring
          - regular4
          - small_world
          - random
          - complete
          - hub
          availability.correlation:
          - 0
          - 0.5
          - 1
        methods:
        - local
        - dfedavg
        - aoi_received
        - sfg_cut
        analysis:
          level: availability.correlation
          figures:
          - gain_by_level
        skip: true
      coupling:
        title: Phones of similar habits as neighbours
        setting:
          availability: coupled_flash
        factors:
          availability.coupling:
          - 0
          - 1
        methods:
        - local
        - dfedavg
        - aoi_received
        - sfg_cut
        analysis:
          level: availability.coupling
          figures:
          - gain_by_level
      clients:
        title: Number of clients
        factors:
          clients:
          - 50
          - 100
          - 200
          - 300
        methods:
        - local
        - dfedavg
        - aoi_received
        - sfg
        - sfg_cut
        analysis:
          level: clients
          figures:
          - gain_by_level
          - accuracy_over_time
        skip: true
      outage_length:
        title: Length of outages
        factors:
          rounds_offline:
          - 2
          - 4
          - 8
          - 16
          - 32
          - 64
        methods:
        - local
        - dfedavg
        - aoi_received
        - sfg
        - sfg_cut
        analysis:
          level: rounds_offline
          figures:
          - gain_by_level
        skip: true
      gamma_margin:
        title: Discount and margin of SFG-Cut
        factors:
          rule.gamma:
          - 0.1
          - 0.3
          - 0.5
          - 0.7
          - 1
          rule.margin:
          - 0
          - 1
          - 2
          - 3
          - 5
          - 16
        methods:
        - local
        - dfedavg
        - sfg_cut
        analysis:
          levels:
          - rule.gamma
          - rule.margin
          figures:
          - gain_by_two_factors
        skip: true
      returning:
        title: What a client does in its first round back
        factors:
          returning:
          - trains_and_mixes
          - only_mixes
          - only_trains
        methods:
        - local
        - dfedavg
        - aoi_received
        - sfg
        - sfg_cut
        skip: true
      order_of_a_round:
        title: Whether a round begins with mixing or with training
        factors:
          order:
          - mix_then_train
          - train_then_mix
        methods:
        - local
        - dfedavg
        - aoi_received
        - sfg
        - sfg_cut
        skip: true
      margins:
        title: Fixed, validated and adaptive cut margins
        factors:
          availability:
          - markov
          - smartphone_flash
          topology:
          - regular4
          - small_world
        methods:
        - local
        - dfedavg
        - sfg
        - sfg_cut
        - sfg_online
        - sfg_validated
        analysis:
          figures:
          - accuracy_over_time
          - paired_differences
          - self_weight
          tables:
          - chosen_values
        skip: true
    theory:
      aggregation_bound:
        kind: aggregation_bound
        methods:
        - local
        - dfedavg
        - metropolis
        - aoi_received
        - aoi_inclusive
        - lag_received
        - sfg
        - sfg_cut
        - limited_merge
        - freshest
        neighbours: 4
        drift: 1
        dispersion: 4
        draws: 4000
        outages:
        - 0
        - 1
        - 2
        - 3
        - 4
        - 5
        - 6
        - 8
        - 10
        - 12
        - 16
        - 20
        - 24
      scalar_toy:
        kind: scalar_toy
        methods:
        - local
        - dfedavg
        - metropolis
        - aoi_received
        - aoi_inclusive
        - lag_received
        - sfg
        - sfg_cut
        - sfg_online
        - limited_merge
        - freshest
        baseline: dfedavg
        received: aoi_received
        topology: ring
        availability: markov
        clients: 20
        missed: 8
        rounds: 60
        repetitions: 10
      fresh_candidates:
        kind: fresh_candidates
        methods:
        - sfg_cut
        topology: regular4
        clients: 50
        communities: 5
        correlation: 1
        mean_on: 8
        mean_off: 16
        rounds: 50
        repetitions: 60
local_names:
  cifar10: cifar10_jpeg.tar.xz
  flash_matrix: flash_availability_matrix.npy
