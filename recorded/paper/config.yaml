runs_per_job:
  cpu: 1
  gpu: 12
jobs_per_gpu: auto
checkpoint_minutes: 10
describe: []
device: auto
local:
  emnist: sha256:6683e29ae1c8565060c3024af8b20857d8e4857f090635493417ac585447fea1
  cifar10: sha256:ef2b40c37da67ae4cafcd655e09e887f7e2ca1a53c9ae6d96e7d222436f37860
  cifar100: sha256:c84114a97b57dbfd5bf91f8a0127c3fecf09d2cd7378f21d1d6ab1fa6b382d39
  flash_matrix: sha256:0e1fd495d897be617a5b0bb280dd6c43b16774b4b22a7c5ae67b88d7d4285c84
offline: true
overrides:
  sfg:
    seeds: 5
  dflaa:
    experiments:
      nodes:
        factors:
          task:
          - emnist
          - emnist_40
plugins: []
scale: paper
studies:
- dflaa
- sfg
- fedswe
without: []
study_settings:
  dflaa:
    title: 'DFL-AA: asynchronous decentralised learning over lossy links'
    idea: Nodes exchange models without rounds, giving less weight to old models and
      more to those from lossy links.
    engine: events
    protocols:
    - released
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
        precision: tf32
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
            precision: tf32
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
            precision: tf32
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
            precision: tf32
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
            precision: tf32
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
        dash:
        - 8
        - 1.5
      swift_adaptive:
        label: SWIFT (adaptive)
        colour: '#4477aa'
        dash:
        - 7
        - 1
        - 2.5
        - 1
      ad_psgd:
        label: AD-PSGD
        colour: '#228833'
        dash:
        - 3
        - 1
        - 1
        - 1
        - 1
        - 1
      soft_dsgd:
        label: Soft-DSGD
        colour: '#ccbb44'
        dash: --
      fedavg_drop:
        label: FedAvg (drop)
        colour: '#bbbbbb'
        dash: '-'
      emnist_40:
        label: EMNIST, 40 nodes
      emnist_80:
        label: EMNIST, 80 nodes
      cifar10_40:
        label: CIFAR-10, 40 nodes
      cifar10_80:
        label: CIFAR-10, 80 nodes
      cifar10_resnet:
        label: CIFAR-10, ResNet-18
      alike:
        label: equal links
      unlike:
        label: unequal links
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
    seeds: 5
    looks:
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
          - cifar10
          protocol:
          - released
          links.loss:
          - 0.1
          - 0.2
          - 0.3
          - 0.5
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        analysis:
          level: links.loss
          figures:
          - accuracy_over_time
          - consensus_over_time
          - accuracy_by_level
          - paired_differences
      protocols:
        title: Every method by loss, as the text describes it and as released
        audit: true
        factors:
          task:
          - emnist
          - cifar10
          protocol:
          - paper
          - released
          links.loss:
          - 0
          - 0.1
          - 0.2
          - 0.3
          - 0.5
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        analysis:
          level: links.loss
          figures:
          - accuracy_over_time
          - consensus_over_time
          - accuracy_by_level
          - paired_differences
        skip: false
      ablation:
        title: What each factor of DFL-AA adds
        audit: true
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
      ablation_unequal:
        title: What each factor of DFL-AA adds on unequal links
        audit: true
        setting:
          links: unlike
        factors:
          task:
          - emnist
          - cifar10
        methods:
        - dflaa
        - ipw_only
        - aoi_only
        - dflaa_additive
        - soft_dsgd
        analysis:
          figures:
          - accuracy_over_time
          - paired_differences
        skip: false
      soft_dsgd:
        title: Soft-DSGD as the text defines it, all else as released
        audit: true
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
        audit: true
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
      topology:
        title: Every method by topology
        setting:
          protocol: released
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
      tau:
        title: Time constant of the age-of-information decay
        setting:
          protocol: released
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
        seeds: 10
      staleness:
        title: Heterogeneity of the nodes' speeds
        setting:
          protocol: released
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
      nodes:
        title: Number of nodes
        setting:
          protocol: released
        factors:
          task:
          - emnist
          - emnist_40
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
        seeds: 3
      heterogeneity:
        title: Heterogeneity of the nodes' data
        setting:
          task: cifar10
          protocol: released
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
        seeds: 3
      links:
        title: Homogeneous and heterogeneous packet loss
        setting:
          task: cifar10
          protocol: released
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
      resnet:
        title: A deeper network
        setting:
          task: cifar10_resnet
          protocol: released
        methods:
        - dflaa
        - swift
        - ad_psgd
        - soft_dsgd
        - fedavg_drop
      audit:
        title: How much of DFL-AA's lead is the rule, the self weight, or an implementation
          difference
        audit: true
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
      audit_cifar10:
        title: The audit on CIFAR-10
        audit: true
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
      bursty:
        title: Losses in bursts
        audit: true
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
        note: Our copy of the paper has this table's caption but not its cells. So
          the arrangement is ours, and the published values are those that the text
          states or that follow from its differences.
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
        note: The published curves for 20 nodes are those of Figure 4. We have none
          for 40 or 80 nodes.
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
        note: Our copy of the paper has this table's caption but not its cells. So
          the arrangement is ours, and the published values are those that the text
          states or that follow from its differences.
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
          - age
          digits: 2
          published:
            age: 1.09
        note: Our copy of the paper lacks this table's cells, so the published values
          are those that its text states or implies. Its mean ages were taken at t
          = 1000 s, when nearly all messages are at their oldest. Ours are taken at
          the last evaluations and are lower; the theory check message_age compares
          them at the same moment.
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
          - age
          - test
          - loss
          - AUC
          digits: 2
          published:
            age:
            - 1.09
            - 1.38
            - 1.96
        note: Our copy of the paper lacks this table's cells, so the published values
          are those that its text states or implies. Its mean ages were taken at t
          = 1000 s, when nearly all messages are at their oldest. Ours are taken at
          the last evaluations and are lower; the theory check message_age compares
          them at the same moment.
      figure_9:
        title: The estimate of a link's reception rate by the forgetting factor β
        theory: reception_rate
        note: The estimate does not depend on the models, so the link is simulated
          without training.
  sfg:
    title: 'SFG: self-inclusive freshness-weighted gossip under client outages'
    idea: Clients weight their neighbours' models and their own by freshness; SFG-Cut
      also drops very stale models.
    engine: gossip
    own_settings: true
    caveats: 'This study follows an anonymous article. Its rules and settings differ
      from those of the paper behind it, arXiv:2610.28545. Threats to validity that
      the article states about itself, to be kept in mind with every result: the cut
      margin was chosen by trial, and the pilot was run after results for two candidate
      margins were known; the theory is about the error of one aggregation, not about
      convergence; smartphone traces are laid at random onto synthetic graphs.'
    setting:
      clients: 100
      rounds: 200
      order: mix_then_train
      returning: trains_and_mixes
      dataset: cifar10
      partition:
        kind: dirichlet
        alpha: 0.3
        test_images: 100
      topology: regular4
      availability: markov
      model: cnn_cifar10
      training:
        steps: 5
        batch_size: 32
        learning_rate: 0.05
        precision: tf32
      evaluation:
        every: 5
    presets:
      task:
        cifar10:
          dataset: cifar10
          model: cnn_cifar10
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
        dash:
        - 8
        - 1.5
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
        dash:
        - 3
        - 1
        - 1
        - 1
        - 1
        - 1
      sfg_validated:
        label: SFG-Cut (validated)
        colour: '#d55e00'
        dash:
        - 7
        - 1
        - 2.5
        - 1
      sfg_online:
        label: SFG-Cut (online)
        colour: '#56b4e9'
        dash:
        - 8
        - 1.5
      limited_merge:
        label: Limited merge
        colour: '#029e73'
        dash:
        - 2.5
        - 3
      freshest:
        label: Freshest
        colour: '#cc78bc'
        dash:
        - 1
        - 1
        - 1
        - 3.5
      always_on:
        label: Always on
        colour: '#949494'
        dash:
        - 8
        - 1
        - 1
        - 1
        - 1
        - 1
        - 1
        - 1
      markov:
        label: Markov outages
      smartphone_flash:
        label: outages of recorded phones
      regular4:
        label: 4 neighbours each
      hub:
        label: graph with hubs
    seeds: 5
    looks:
    - 20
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
          - cifar100
          - femnist
          availability:
          - markov
          - smartphone_flash
          topology:
          - regular4
          - small_world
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
        - always_on
        analysis:
          tables:
          - wins
      topologies:
        title: Topology and outages of whole communities
        audit: true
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
      coupling:
        title: Phones of similar habits as neighbours
        audit: true
        setting:
          availability: coupled_flash
        factors:
          availability.coupling:
          - 0
          - 0.5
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
      outage_length:
        title: Length of outages
        audit: true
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
      gamma_margin:
        title: Discount and margin of SFG-Cut
        audit: true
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
      returning:
        title: What a client does in its first round back
        audit: true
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
      order_of_a_round:
        title: Whether a round begins with mixing or with training
        audit: true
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
      margins:
        title: Fixed, validated and adaptive cut margins
        audit: true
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
    results:
      weights:
        label: Worked example
        title: The weight that a returning client gives its own stale model
        theory: scalar_toy
      gain:
        label: Main result
        title: Gain of SFG-Cut over DFedAvg in mean personalized accuracy
        experiment: outages
        methods:
        - dfedavg
        - sfg_cut
        table:
          rows:
          - method
          mean_over:
          - task
          - availability
          - topology
          metrics:
          - gain
          baseline: dfedavg
          published:
            gain: 4.0
      wins:
        label: Wins
        title: Paired runs in which SFG-Cut beats DFedAvg
        experiment: outages
        methods:
        - dfedavg
        - sfg_cut
        table:
          rows:
          - method
          mean_over:
          - task
          - availability
          - topology
          metrics:
          - wins
          - pairs
          baseline: dfedavg
          published:
            wins: 119
            pairs: 120
      aoi_gain:
        label: Best baseline
        title: Gain of the best age-of-information baseline over DFedAvg
        experiment: outages
        methods:
        - dfedavg
        - aoi_received
        - aoi_inclusive
        table:
          best_of:
          - method
          mean_over:
          - task
          - availability
          - topology
          metrics:
          - gain
          baseline: dfedavg
          published:
            gain: 1.8
        note: The article does not define its age-of-information baselines, so the
          two candidates are ours.
      accuracy_over_time:
        label: Learning curves
        title: Mean personalized accuracy over the rounds, by data set, outages and
          graph
        experiment: outages
        methods:
        - dfedavg
        - aoi_received
        - aoi_inclusive
        - sfg_cut
        figure:
          rows:
          - task
          columns:
          - availability
          - topology
        note: The article has no such figure. It shows the runs behind the gains,
          setting by setting.
      clients:
        label: Number of clients
        title: Gain over DFedAvg with up to 300 clients
        experiment: clients
        figure:
          x: clients
          baseline: dfedavg
        note: The article says that its experiments have at most 300 clients, but
          gives no results by their number.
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
        precision: bf16
      server_learning_rate: 1.0
      head_init: pytorch
      evaluated: client_mean
      evaluation:
        every: 20
        last: 50
        last_every: 2
        train_images: null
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
        cifar10_start:
          dataset: cifar10
          model: cnn_cifar10
          rounds: 1000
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
    use_choices: true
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
        choose:
          setting:
            task: cifar10
            availability: sine
            rounds: 500
          seeds:
          - 1000
          tail: 50
          key: server_learning_rate
          candidates:
          - 1.0
          - 1.5
          chosen: 1.5
          grid:
          - 0.5
          - 1.0
          - 1.5
          - 5.0
          - 10.0
          - 50.0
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
        choose:
          setting:
            task: cifar10
            availability: sine
            rounds: 500
          seeds:
          - 1000
          tail: 50
          key: training.learning_rate
          candidates:
          - 0.001
          - 0.005
          - 0.01
          chosen: 0.001
          grid:
          - 0.0005
          - 0.001
          - 0.005
          - 0.01
          - 0.05
          - 0.1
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
        choose:
          setting:
            task: cifar10
            availability: sine
            rounds: 500
          seeds:
          - 1000
          tail: 50
          key: training.learning_rate
          candidates:
          - 0.05
          - 0.1
          chosen: 0.1
          grid:
          - 0.0005
          - 0.001
          - 0.005
          - 0.01
          - 0.05
          - 0.1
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
        - 8
        - 1.5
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
        dash:
        - 7
        - 1
        - 2.5
        - 1
      fedau:
        label: FedAU
        colour: '#0077bb'
        dash: --
      f3ast:
        label: F3AST
        colour: '#33bbee'
        dash: ':'
      fedavg_known:
        label: FedAvg (known p)
        colour: '#ee7733'
        dash: -.
      mifa:
        label: MIFA
        colour: '#009988'
        dash:
        - 3
        - 1
        - 1
        - 1
        - 1
        - 1
      fedvarp:
        label: FedVARP
        colour: '#ee3377'
        dash:
        - 2.5
        - 3
      fedprox:
        label: FedProx
        colour: '#000000'
        dash: --
      scaffold:
        label: SCAFFOLD
        colour: '#000000'
        dash: -.
      svhn_long:
        label: SVHN
      cifar10_long:
        label: CIFAR-10
      cifar10_start:
        label: CIFAR-10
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
    seeds: 3
    looks:
    - 5
    - 8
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
          - svhn
          - cifar10
          - cinic10
          availability:
          - stationary
          - staircase
          - sine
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
        seeds: 6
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
        seeds: 8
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
        seeds: 8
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
        analysis:
          baseline: fedavg_active
          level: availability.probability.gamma
          figures:
          - accuracy_by_level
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
      cyclic_start:
        title: The first 1,000 rounds of cyclic participation
        audit: true
        setting:
          partition:
            kind: dirichlet_common_test
            alpha: 0.1
            class_groups: 2
          availability: periodic
          training:
            schedule: constant
          evaluation:
            every: 25
            last: 0
            global_model: true
          task: cifar10_start
        factors:
          rule.k:
          - 0
          - 10
          - 100
          - 1000
        methods:
        - fedswe
        - fedavg_active
        seeds: 1
        analysis:
          tail: 100
          baseline: fedavg_active
          figures: []
          published: null
        skip: false
      cyclic_start_seeds:
        title: The first 1,000 rounds of cyclic participation, with more seeds
        audit: true
        setting:
          partition:
            kind: dirichlet_common_test
            alpha: 0.1
            class_groups: 2
          availability: periodic
          training:
            schedule: constant
          evaluation:
            every: 25
            last: 0
            global_model: true
          task: cifar10_start
        factors:
          rule.k:
          - 0
          - 100
        methods:
        - fedswe
        analysis:
          tail: 100
          baseline: fedswe
          figures: []
          published: null
        skip: false
      protocols:
        title: The paper's protocol and the released code's
        audit: true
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
        - fedavg_active
        - fedavg_all
        - fedau
        - f3ast
        - fedavg_known
        - mifa
        analysis:
          baseline: fedavg_active
          figures: []
          published: null
        seeds: 1
      local_rates:
        title: Local learning rates after 500 rounds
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
          - 1.0
        methods:
        - fedswe_k0
        - fedavg_active
        analysis:
          baseline: fedavg_active
          figures: []
          published: null
        skip: false
      server_rates:
        title: Global learning rates after 500 rounds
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
          server_learning_rate:
          - 0.5
          - 1.0
          - 1.5
          - 5.0
          - 10.0
          - 50.0
        methods:
        - fedswe_k0
        - fedavg_active
        analysis:
          baseline: fedavg_active
          figures: []
          published: null
        skip: false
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
        note: Our copy of the paper has Example 2 but not this figure's caption, so
          the arrangement is ours.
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
        note: A box marks a round in which the client is available. The study's own
          code draws this sample with the first seed.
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
local_names:
  emnist: emnist_bymerge_test.npz
  cifar10: cifar10_jpeg.tar.xz
  flash_matrix: flash_availability_matrix.npy
  cifar100: cifar100_subset.npz
only:
- dflaa/table_6
- dflaa/table_3:emnist
- dflaa/soft_dsgd
- dflaa/table_4:emnist
- dflaa/table_5
- dflaa/ablation:emnist
- dflaa/ablation_unequal:emnist
- dflaa/figure_6:emnist
- sfg/S3:cifar10
- sfg/S3-self:cifar10
- sfg/S4:cifar10
- sfg/S3:cifar100
- sfg/S3-self:cifar100
- sfg/S4:cifar100
- sfg/S5-coupling
- fedswe/cyclic_start_seeds
- fedswe/cyclic_start
left_out:
- dflaa/loss
- dflaa/protocols
- dflaa/ablation
- dflaa/ablation_unequal
- dflaa/epochs
- dflaa/topology
- dflaa/tau
- dflaa/staleness
- dflaa/heterogeneity
- dflaa/links
- dflaa/resnet
- dflaa/audit
- dflaa/audit_cifar10
- dflaa/bursty
- sfg/outages
- sfg/topologies
- sfg/coupling
- sfg/clients
- sfg/outage_length
- sfg/gamma_margin
- sfg/returning
- sfg/order_of_a_round
- sfg/margins
- fedswe/dynamics
- fedswe/nonstationarity
- fedswe/heterogeneity
- fedswe/bias
- fedswe/periodic
- fedswe/interpolation
- fedswe/protocols
- fedswe/tuning
- fedswe/local_rates
- fedswe/server_rates
