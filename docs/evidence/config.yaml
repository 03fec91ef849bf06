runs_per_job:
  cpu: 1
  gpu: 12
jobs_per_gpu: auto
checkpoint_minutes: 10
describe: []
device: auto
local:
  cifar10: sha256:b5f711cb3b9e425a3a2057e5802eff73be669b7f88f7aaa6624793c07a8968c8
  flash_timers: sha256:a4b0f08431e07174abfc86ce01d07904877880fa069a7deae52ae9b13141ef98
  emnist: sha256:6683e29ae1c8565060c3024af8b20857d8e4857f090635493417ac585447fea1
  cifar100: sha256:f6fb7af7111d08f831aea99ae5b5f7442cc62b8c11cd338397eb27b0aac0e552
  flash_matrix: sha256:0e1fd495d897be617a5b0bb280dd6c43b16774b4b22a7c5ae67b88d7d4285c84
offline: true
overrides:
  fedswe:
    experiments:
      dynamics:
        seeds:
        - 3
        - 4
        - 6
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
    paper:
      title: Asynchronous Decentralized Federated Learning over Lossy Wireless Links
        via Reception- and Age-Aware Aggregation
      authors:
      - Chanuka A. S. Hewa Kaluannakkage
      - Rajkumar Buyya
      url: https://arxiv.org/abs/2606.10774v2
    idea: Nodes exchange models without rounds, giving less weight to old models and
      more to those from lossy links.
    caveats: The released Soft-DSGD discards most messages, because it accepts them
      only from nodes to which it also sends. The paper describes a rule that averages
      all of them. The paper's tables use the released rule.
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
        emnist_80:
          dataset: emnist
          model: mlp
          clients: 80
        cifar10:
          dataset:
            kind: cifar10
            normalisation:
              mean:
              - 0.4914
              - 0.4822
              - 0.4465
              std:
              - 0.2023
              - 0.1994
              - 0.201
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
          dataset:
            kind: cifar10
            normalisation:
              mean:
              - 0.4914
              - 0.4822
              - 0.4465
              std:
              - 0.2023
              - 0.1994
              - 0.201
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
          clients: 40
        cifar10_80:
          dataset:
            kind: cifar10
            normalisation:
              mean:
              - 0.4914
              - 0.4822
              - 0.4465
              std:
              - 0.2023
              - 0.1994
              - 0.201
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
          clients: 80
        cifar10_resnet:
          dataset:
            kind: cifar10
            normalisation:
              mean:
              - 0.4914
              - 0.4822
              - 0.4465
              std:
              - 0.2023
              - 0.1994
              - 0.201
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
        paper:
          dataset.normalisation: null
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
          dataset.normalisation: null
          rule.over: out_neighbours
        only_local_if_lossy:
          dataset.normalisation: null
          rule.if_lossy: none
        only_rates:
          dataset.normalisation: null
          rule.update_on: aggregation
        only_cycle:
          dataset.normalisation: null
          topology.cycle: true
          topology.both_ways: false
        only_fill:
          dataset.normalisation: null
          fill_at: reception
        only_optimiser:
          dataset.normalisation: null
          training.nesterov: true
          training.clip_norm: 1
        only_evaluation:
          dataset.normalisation: null
          evaluation.clock: events
        only_normalisation: {}
        only_parameters:
          dataset.normalisation: null
          exchange: parameters
        epochs:
          dataset.normalisation: null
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
      only_normalisation:
        label: paper, but normalisation as released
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
          - only_normalisation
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
  sfg:
    title: 'SFG: self-inclusive freshness-weighted gossip under client outages'
    paper:
      title: 'Discount Yourself: Self-inclusive Freshness-weighted Gossip for Decentralised
        Learning under Client Outages'
      authors:
      - Qiyuan Wang
      - Ke Xiao
      - Christos Anagnostopoulos
      url: https://arxiv.org/abs/2610.28545v1
    idea: Clients discount every stale model, their own included; SFG-Cut keeps only
      the freshest ones.
    engine: gossip
    caveats: 'The paper names these limits itself: the cut margin was chosen after
      results for two candidates were known; the theory is about the error of aggregation,
      not about convergence; smartphone traces are laid at random onto synthetic graphs.'
    setting:
      clients: 100
      rounds: 300
      order: mix_then_train
      returning: trains_and_mixes
      dataset: cifar10
      partition:
        kind: dirichlet_over_clients
        alpha: 0.3
        min_samples: 20
        test_images: 300
        set_aside: 0.15
      topology: nearest6
      availability: bursty_0.8
      model: cnn_5x5
      init: pytorch
      training:
        steps: 10
        batch_size: 32
        learning_rate: 0.05
        weight_decay: 0.0005
        augmentation: none
        precision: tf32
      evaluation:
        every: 10
    presets:
      task:
        cifar10:
          dataset: cifar10
          model: cnn_5x5
          training.augmentation: flip
        cifar100:
          dataset: cifar100
          model: cnn_5x5
          training.augmentation: flip
        femnist:
          dataset: femnist
          model: cnn_5x5
          partition:
            kind: by_writer
            min_images: 250
            set_aside: 0.15
        emnist:
          dataset: emnist
          model: mlp_emnist
      variation:
        outages_of_2:
          availability:
            kind: offline_share
            share: 0.6
            mean_off: 2
        outages_of_5:
          availability:
            kind: offline_share
            share: 0.6
            mean_off: 5
        outages_of_20:
          availability:
            kind: offline_share
            share: 0.6
            mean_off: 20
        outages_of_40:
          availability:
            kind: offline_share
            share: 0.6
            mean_off: 40
        erdos_renyi_6:
          topology:
            kind: erdos_renyi
            degree: 6
        regular_6:
          topology:
            kind: random_regular
            degree: 6
        ring:
          topology: ring
        clients_50:
          clients: 50
        clients_300:
          clients: 300
        alpha_0.1:
          partition.alpha: 0.1
        alpha_1:
          partition.alpha: 1.0
        two_classes:
          partition:
            kind: shards
            shards: 2
            test_images: 300
            set_aside: 0.15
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
        iid_0.6:
          kind: offline_share
          share: 0.6
        iid_0.3:
          kind: offline_share
          share: 0.3
        iid_0.8:
          kind: offline_share
          share: 0.8
        bursty_0.6:
          kind: offline_share
          share: 0.6
          mean_off: 10
        bursty_0.8:
          kind: offline_share
          share: 0.8
          mean_off: 10
        hetero_0.6:
          kind: offline_share
          share: 0.6
          mean_off: 5
          concentration: 2
        hetero_0.77:
          kind: offline_share
          share: 0.8
          mean_off: 5
          concentration: 2
        bursty:
          kind: offline_share
          share: 0.8
          mean_off: 10
        regional_5:
          kind: group_outages
          share: 0.8
          mean_off: 10
          alone: 0.05
          communities:
            kind: k_means
            count: 5
        regional_20:
          kind: group_outages
          share: 0.8
          mean_off: 10
          alone: 0.05
          communities:
            kind: k_means
            count: 20
        scattered_5:
          kind: group_outages
          share: 0.8
          mean_off: 10
          alone: 0.05
          communities:
            kind: k_means
            count: 5
          scattered: true
        scattered_20:
          kind: group_outages
          share: 0.8
          mean_off: 10
          alone: 0.05
          communities:
            kind: k_means
            count: 20
          scattered: true
        flash_relaxed:
          kind: trace
          trace: flash_relaxed
          replacement: never
        flash_strict:
          kind: trace
          trace: flash_strict
          replacement: never
        stunner:
          kind: trace
          trace: stunner
          replacement: never
        stunner_6day:
          kind: trace
          trace: stunner_6day
          replacement: never
        flash_stand_in:
          kind: trace
          trace: flash_stand_in
          replacement: never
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
        flash_strict:
          kind: flash_events
          slot_minutes: 1
          start: 2020-01-20 00:00
          days: 18
          clock_tolerance_seconds: 604800
          device_window:
            hours: 50
            slot_minutes: 10
            min_online: 0.05
        flash_relaxed:
          kind: flash_events
          slot_minutes: 1
          start: 2020-01-20 00:00
          days: 18
          clock_tolerance_seconds: 604800
          device_window:
            hours: 50
            slot_minutes: 10
            min_online: 0.05
          needs_charging: false
        flash_stand_in:
          kind: flash_timers
          slot_minutes: 1
          device_window:
            hours: 50
            slot_minutes: 10
            min_online: 0.05
        stunner:
          kind: stunner
          slot_minutes: 1
          start: 2015-11-01 00:00
          days: 92
          longest_gap_minutes: 45
          device_window:
            hours: 50
            slot_minutes: 10
            begins: any_midnight
            min_online: 0.05
            min_coverage: 0.6
        stunner_6day:
          kind: stunner
          slot_minutes: 1
          start: 2015-11-01 00:00
          days: 92
          longest_gap_minutes: 45
          device_window:
            hours: 150
            slot_minutes: 30
            begins: any_midnight
            min_online: 0.05
            min_coverage: 0.6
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
        nearest6:
          kind: nearest_neighbours
          neighbours: 6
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
        cnn_5x5:
          kind: cnn
          channels:
          - 32
          - 64
          hidden:
          - 512
          kernel: 5
          padding: 0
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
      random_1:
        rule:
          kind: random_mixing
          count: 1
      random_2:
        rule:
          kind: random_mixing
          count: 2
      random_3:
        rule:
          kind: random_mixing
          count: 3
      oracle_gls:
        rule:
          kind: oracle_gls
          rate: 3
      oracle_gls_10:
        rule:
          kind: oracle_gls
          rate: 10
      model_memory:
        rule:
          kind: model_memory
      amplify:
        rule:
          kind: amplify
          cap: 1
      amplify_3:
        rule:
          kind: amplify
          cap: 3
      relative_variance:
        rule:
          kind: relative_variance
          forgetting: 0.2
      aoi_received:
        rule:
          kind: aoi_received
          gamma: 0.5
      aoi_ipw:
        rule:
          kind: aoi_received
          gamma: 0.5
          ipw: true
      dflaa_sync:
        rule:
          kind: neighbours_only
          gamma: 0.5
          staleness: age
          ipw: true
      model_age:
        rule:
          kind: model_age
      limited_merge:
        rule:
          kind: limited_merge
          limit: 1
          staleness: count
      limited_2:
        rule:
          kind: limited_merge
          limit: 2
          staleness: count
      limited_5:
        rule:
          kind: limited_merge
          limit: 5
          staleness: count
      limited_10:
        rule:
          kind: limited_merge
          limit: 10
          staleness: count
      limited_50:
        rule:
          kind: limited_merge
          limit: 50
          staleness: count
      aoi_inclusive:
        rule:
          kind: aoi_inclusive
          gamma: 0.5
      sfg:
        rule:
          kind: sfg
          gamma: 0.5
      sfg_counts:
        rule:
          kind: sfg
          gamma: 0.5
          staleness: count
      sfg_cut:
        rule:
          kind: sfg_cut
          margin: 1
      sfg_cut_2:
        rule:
          kind: sfg_cut
          margin: 2
      sfg_cut_3:
        rule:
          kind: sfg_cut
          margin: 3
      sfg_cut_half:
        rule:
          kind: sfg_cut
          margin: 0.5
      youngest:
        rule:
          kind: aoi_inclusive
          gamma: 0
      freshest:
        rule:
          kind: freshest
      aoi_inclusive_ipw:
        rule:
          kind: aoi_inclusive
          gamma: 0.5
          ipw: true
      sfg_ipw:
        rule:
          kind: sfg
          gamma: 0.5
          ipw: true
      sfg_counts_ipw:
        rule:
          kind: sfg
          gamma: 0.5
          staleness: count
          ipw: true
      sfg_cut_ipw:
        rule:
          kind: sfg_cut
          margin: 1
          ipw: true
      dfedavg_catch_up:
        rule:
          kind: dfedavg
          catch_up: 3
      aoi_inclusive_catch_up:
        rule:
          kind: aoi_inclusive
          gamma: 0.5
          catch_up: 3
      sfg_catch_up:
        rule:
          kind: sfg
          gamma: 0.5
          catch_up: 3
      sfg_cut_catch_up:
        rule:
          kind: sfg_cut
          margin: 1
          catch_up: 3
      receiver_kept:
        rule:
          kind: receiver_kept
          margin: 1
      age_cut:
        rule:
          kind: age_cut
          margin: 1
      sfg_cut_10:
        rule:
          kind: sfg_cut
          margin: 10
      placebo_cut:
        rule:
          kind: placebo_cut
          margin: 1
      neighbours_age:
        rule:
          kind: neighbours_only
          gamma: 0.5
          staleness: age
      neighbours_lag:
        rule:
          kind: neighbours_only
          gamma: 0.5
          staleness: lag
      neighbours_count:
        rule:
          kind: neighbours_only
          gamma: 0.5
          staleness: count
      lag_received:
        rule:
          kind: lag_received
          gamma: 0.5
      self_only:
        rule:
          kind: self_only
          gamma: 0.5
      reset:
        rule:
          kind: self_only
          gamma: 0
      sfg_online:
        rule:
          kind: sfg_online
          gamma: 0.5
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
        label: Local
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
      random_1:
        label: Random(1)
      random_2:
        label: Random(2)
      random_3:
        label: Random(3)
      model_memory:
        label: Memory
      amplify:
        label: Amplify(1)
      amplify_3:
        label: Amplify(3)
      relative_variance:
        label: Relative variance
      oracle_gls:
        label: Oracle GLS(3)
      oracle_gls_10:
        label: Oracle GLS(10)
      aoi_received:
        label: AoI
        colour: '#de8f05'
        dash: --
      aoi_ipw:
        label: AoI+IPW
        colour: '#de8f05'
        dash:
        - 7
        - 1
        - 2.5
        - 1
      dflaa_sync:
        label: DFL-AA
        colour: '#de8f05'
      model_age:
        label: Model age
      limited_merge:
        label: Limited(1)
        colour: '#029e73'
        dash:
        - 2.5
        - 3
      limited_2:
        label: Limited(2)
        colour: '#029e73'
      limited_5:
        label: Limited(5)
      limited_10:
        label: Limited(10)
      limited_50:
        label: Limited(50)
      aoi_inclusive:
        label: SFG
        colour: '#56b4e9'
        dash: '-'
      sfg:
        label: SFG-L
        colour: '#0173b2'
        dash: '-'
      sfg_counts:
        label: SFG-counts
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
      sfg_cut_2:
        label: SFG-Cut(2)
        colour: '#d55e00'
      sfg_cut_3:
        label: SFG-Cut(3)
      sfg_cut_half:
        label: SFG-Cut(0.5)
      youngest:
        label: Youngest
      freshest:
        label: Least-lagged
        colour: '#cc78bc'
        dash:
        - 1
        - 1
        - 1
        - 3.5
      aoi_inclusive_ipw:
        label: SFG+IPW
      sfg_ipw:
        label: SFG-L+IPW
        colour: '#0173b2'
      sfg_counts_ipw:
        label: SFG-counts+IPW
      sfg_cut_ipw:
        label: SFG-Cut+IPW
        colour: '#d55e00'
      dfedavg_catch_up:
        label: DFedAvg+catch-up
        colour: '#949494'
      aoi_inclusive_catch_up:
        label: SFG+catch-up
      sfg_catch_up:
        label: SFG-L+catch-up
      sfg_cut_catch_up:
        label: SFG-Cut+catch-up
        colour: '#d55e00'
      receiver_kept:
        label: Receiver kept
        colour: '#ca9161'
      age_cut:
        label: Age cut
        colour: '#ca9161'
      sfg_cut_10:
        label: SFG-Cut(10)
        colour: '#ca9161'
      placebo_cut:
        label: Placebo cut
        colour: '#949494'
      neighbours_age:
        label: Neighbours(age)
      neighbours_lag:
        label: Neighbours(lag)
      neighbours_count:
        label: Neighbours(count)
      lag_received:
        label: Pinned
        colour: '#0173b2'
        dash: --
      self_only:
        label: Self-only
        colour: '#ca9161'
      reset:
        label: Reset
        colour: '#ca9161'
      sfg_validated:
        label: Discounted cut (validated)
        colour: '#d55e00'
        dash:
        - 7
        - 1
        - 2.5
        - 1
      sfg_online:
        label: Discounted cut (online)
        colour: '#56b4e9'
        dash:
        - 8
        - 1.5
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
      iid_0.6:
        label: i.i.d. 0.6
      iid_0.3:
        label: i.i.d. 0.3
      iid_0.8:
        label: i.i.d. 0.8
      bursty_0.6:
        label: bursty 0.6
      bursty_0.8:
        label: bursty 0.8
      hetero_0.6:
        label: hetero 0.6
      hetero_0.77:
        label: hetero 0.77
      flash_relaxed:
        label: FLASH relaxed
      flash_strict:
        label: FLASH strict
      flash_stand_in:
        label: stand-in for FLASH strict
      stunner:
        label: STUNner
      stunner_6day:
        label: STUNner, six days
      scattered_5:
        label: 5 scattered groups
      scattered_20:
        label: 20 scattered groups
      regional_5:
        label: 5 regions
      regional_20:
        label: 20 regions
      idle:
        label: full outage
      trains:
        label: still trains
      sends:
        label: still sends
      sends_and_mixes:
        label: still sends and mixes
      ditto:
        label: Ditto
      sparse_mixing:
        label: no outages
      sparse_mixing_ditto:
        label: no outages, Ditto
      iid_shares:
        label: i.i.d. outages
      iid_ditto:
        label: i.i.d. outages, Ditto
      outages_of_2:
        label: outages of 2 rounds
      outages_of_5:
        label: outages of 5 rounds
      outages_of_20:
        label: outages of 20 rounds
      outages_of_40:
        label: outages of 40 rounds
      erdos_renyi_6:
        label: Erdős–Rényi graph
      regular_6:
        label: 6-regular graph
      clients_50:
        label: 50 clients
      clients_300:
        label: 300 clients
      alpha_0.1:
        label: α = 0.1
      alpha_1:
        label: α = 1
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
    - 10
    analysis:
      score: mean personalized accuracy
      baseline: dfedavg
      last_rounds: 1
      equivalence_margin: 0.5
      figures:
      - accuracy_over_time
      - paired_differences
      - self_weight
      - effective_lag
    calibration:
      baselines:
      - dfedavg
      - aoi_ipw
      - dflaa_sync
      - limited_2
      - always_on
    experiments:
      main:
        title: The main rules and ablations
        skip: false
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - iid_0.6
          - bursty_0.6
          - bursty_0.8
          - hetero_0.6
          - hetero_0.77
          - flash_relaxed
          - flash_strict
          - stunner
        methods:
        - dfedavg
        - aoi_received
        - dflaa_sync
        - aoi_ipw
        - limited_merge
        - aoi_inclusive
        - sfg
        - sfg_ipw
        - sfg_cut
        - sfg_cut_ipw
        - dfedavg_catch_up
        - sfg_cut_catch_up
        - receiver_kept
        - age_cut
        - sfg_cut_10
        - placebo_cut
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      outage_free:
        title: DFedAvg without outages
        skip: false
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - always
        methods:
        - dfedavg
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      halves:
        title: Discounting oneself, the neighbours, or both
        skip: false
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty_0.8
          - hetero_0.77
          - flash_relaxed
          - flash_strict
        methods:
        - dfedavg
        - aoi_received
        - self_only
        - reset
        - aoi_inclusive
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      all_rules:
        title: All rules on three data sets and eight outage processes
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - iid_0.6
          - bursty_0.6
          - bursty_0.8
          - hetero_0.6
          - hetero_0.77
          - flash_relaxed
          - flash_strict
          - stunner
        methods:
        - dfedavg
        - local
        - random_1
        - placebo_cut
        - aoi_received
        - dflaa_sync
        - aoi_ipw
        - model_age
        - limited_merge
        - limited_2
        - limited_5
        - limited_10
        - limited_50
        - sfg_counts
        - sfg_counts_ipw
        - aoi_inclusive
        - aoi_inclusive_ipw
        - sfg
        - sfg_ipw
        - freshest
        - sfg_cut
        - sfg_cut_2
        - sfg_cut_10
        - sfg_cut_ipw
        - oracle_gls
        - dfedavg_catch_up
        - sfg_catch_up
        - sfg_cut_catch_up
        - receiver_kept
        - age_cut
        - neighbours_age
        - neighbours_lag
        - neighbours_count
        - lag_received
        - reset
        - youngest
        - oracle_gls_10
        - aoi_inclusive_catch_up
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      age_discounts:
        title: The discount of SFG and AoI
        skip: false
        appendix: true
        setting:
          task: cifar10
        factors:
          availability:
          - bursty_0.8
          - flash_strict
          rule.gamma:
          - 0.2
          - 0.5
          - 0.8
          - 0.95
        methods:
        - dfedavg
        - aoi_inclusive
        - aoi_received
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      variations:
        title: Other lengths of outages, graphs and numbers of clients
        skip: false
        appendix: true
        setting:
          task: cifar10
        factors:
          variation:
          - outages_of_2
          - outages_of_5
          - outages_of_20
          - outages_of_40
          - erdos_renyi_6
          - regular_6
          - ring
          - clients_50
          - clients_300
        methods:
        - dfedavg
        - aoi_received
        - aoi_inclusive
        - sfg
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      skews:
        title: Other skews of the labels
        skip: false
        appendix: true
        setting:
          task: cifar10
        factors:
          variation:
          - alpha_0.1
          - alpha_1
          - two_classes
        methods:
        - dfedavg
        - local
        - aoi_received
        - aoi_inclusive
        - sfg
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      lag_discounts:
        title: The discount of SFG-L
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - femnist
          availability:
          - bursty_0.8
          - flash_strict
          rule.gamma:
          - 0
          - 0.2
          - 0.5
          - 0.8
          - 0.95
        methods:
        - dfedavg
        - sfg
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      pilot:
        title: The margin of SFG-Cut with one seed
        skip: false
        appendix: true
        seeds: 1
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - iid_0.6
          - bursty_0.6
          - bursty_0.8
          - hetero_0.6
          - hetero_0.77
          - flash_relaxed
          - flash_strict
          - stunner
        methods:
        - dfedavg
        - sfg_cut_half
        - sfg_cut
        - sfg_cut_2
        - sfg_cut_3
        - sfg
        analysis:
          figures: []
      iid_shares:
        title: I.i.d. outages against no outages
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - iid_0.3
          - iid_0.6
          - iid_0.8
        methods:
        - dfedavg
        - sfg
        - sfg_cut_2
        - sfg_cut
        - oracle_gls
        - placebo_cut
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      iid_rates:
        title: I.i.d. outages against no outages, by learning rate
        skip: false
        appendix: true
        setting:
          availability: iid_0.6
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          training.learning_rate:
          - 0.02
          - 0.05
          - 0.1
        methods:
        - dfedavg
        - sfg
        - sfg_cut_2
        - sfg_cut
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      six_days:
        title: Six days of STUNner
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - stunner_6day
        methods:
        - local
        - dfedavg
        - model_age
        - limited_2
        - limited_5
        - limited_10
        - limited_50
        - sfg_counts
        - sfg_counts_ipw
        - aoi_received
        - dflaa_sync
        - aoi_ipw
        - youngest
        - reset
        - aoi_inclusive
        - freshest
        - sfg
        - sfg_ipw
        - sfg_cut
        - sfg_cut_2
        - sfg_cut_ipw
        - dfedavg_catch_up
        - sfg_catch_up
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      model_rules:
        title: Rules that store, scale or measure models
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - iid_0.6
          - bursty_0.6
          - bursty_0.8
          - hetero_0.6
          - hetero_0.77
          - flash_relaxed
          - flash_strict
          - stunner
        methods:
        - dfedavg
        - model_memory
        - amplify
        - relative_variance
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      model_rules_six_days:
        title: Rules that store, scale or measure models, over six days of STUNner
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - stunner_6day
        methods:
        - dfedavg
        - model_memory
        - amplify
        - relative_variance
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      amplification:
        title: Stronger amplification of updates
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - iid_0.6
          - bursty_0.6
          - bursty_0.8
          - hetero_0.6
          - hetero_0.77
          - flash_relaxed
          - flash_strict
        methods:
        - dfedavg
        - amplify_3
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      outage_structures:
        title: Outages of single clients, scattered groups and regions
        skip: false
        appendix: true
        setting:
          offline: idle
          topology: nearest6
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty
          - scattered_20
          - scattered_5
          - regional_20
          - regional_5
          offline:
          - idle
          availability.share:
          - 0.6
          - 0.8
        methods:
        - dfedavg
        - aoi_inclusive
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      outage_modes:
        title: Outages that stop only training or only communication
        skip: false
        appendix: true
        setting:
          offline: idle
          topology: nearest6
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty
          offline:
          - idle
          - trains
          - sends_and_mixes
          - sends
          availability.share:
          - 0.6
          - 0.8
        methods:
        - dfedavg
        - aoi_inclusive
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      full_model:
        title: Six rules with plain local training
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty_0.8
          - flash_strict
        methods:
        - dfedavg
        - aoi_ipw
        - limited_2
        - aoi_inclusive
        - sfg
        - sfg_cut
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      momentum:
        title: Six rules with momentum
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty_0.8
          - flash_strict
        methods:
        - dfedavg
        - aoi_ipw
        - limited_2
        - aoi_inclusive
        - sfg
        - sfg_cut
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
        setting:
          training:
            optimiser: sgd
            momentum: 0.9
            learning_rate: 0.02
      ditto:
        title: Six rules with Ditto
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty_0.8
          - flash_strict
        methods:
        - dfedavg
        - aoi_ipw
        - limited_2
        - aoi_inclusive
        - sfg
        - sfg_cut
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
        setting:
          backbone:
            kind: ditto
            pull: 0.2
      personal_head:
        title: Six rules with a personal head
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty_0.8
          - flash_strict
        methods:
        - dfedavg
        - aoi_ipw
        - limited_2
        - aoi_inclusive
        - sfg
        - sfg_cut
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
        setting:
          backbone: personal_head
      link_failures:
        title: Links that fail in addition to bursty outages
        skip: false
        appendix: true
        setting:
          links:
            kind: homogeneous
            loss: 0.3
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          links.loss:
          - 0.3
          - 0.6
        methods:
        - dfedavg
        - aoi_ipw
        - limited_2
        - aoi_inclusive
        - sfg
        - sfg_cut
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      learning_rates:
        title: Four learning rates for each rule
        skip: false
        appendix: true
        seeds: 3
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - bursty_0.8
          - hetero_0.6
          - flash_strict
          - stunner
          training.learning_rate:
          - 0.02
          - 0.05
          - 0.1
          - 0.2
        methods:
        - dfedavg
        - aoi_ipw
        - aoi_inclusive
        - sfg
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      sparse_mixing:
        title: Random mixing without outages
        skip: false
        appendix: true
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - always
        methods:
        - random_1
        - random_2
        - random_3
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided: []
          baseline: always_on
      sparse_mixing_ditto:
        title: Random mixing without outages, with Ditto
        skip: false
        appendix: true
        setting:
          backbone:
            kind: ditto
            pull: 0.2
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - always
        methods:
        - random_2
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided: []
          baseline: always_on
      iid_ditto:
        title: I.i.d. outages against no outages, with Ditto
        skip: false
        appendix: true
        setting:
          backbone:
            kind: ditto
            pull: 0.2
        factors:
          task:
          - cifar10
          - cifar100
          - femnist
          availability:
          - iid_0.6
        methods:
        - dfedavg
        - sfg
        - sfg_cut
        - sfg_cut_2
        - always_on
        analysis:
          published: config/published/sfg.csv
          figures: []
          aided:
          - oracle_gls
          - dfedavg_catch_up
          - sfg_catch_up
          - sfg_cut_catch_up
          - always_on
      outages:
        title: Every rule under outages
        audit: true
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
      flash_stand_in:
        title: FLHetBench's intervals as a stand-in for FLASH strict
        audit: true
        skip: false
        factors:
          task:
          - cifar10
          availability:
          - flash_stand_in
        methods:
        - dfedavg
        - aoi_ipw
        - sfg_cut
        analysis:
          published: config/published/sfg_flash_stand_in.csv
          figures: []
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
        audit: true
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
        setting:
          availability: markov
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
        title: SFG-Cut with a discount within its margin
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
        method_settings:
          sfg_cut:
            rule:
              gamma: 0.5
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
      stale_models:
        kind: stale_models
        published: config/published/sfg_outages.csv
        topology:
          kind: nearest_neighbours
          neighbours: 6
        clients: 100
        rounds: 300
        repetitions: 10
        availabilities:
          iid_0.6:
            kind: offline_share
            share: 0.6
            draws: 1
          bursty_0.6:
            kind: offline_share
            share: 0.6
            mean_off: 10
            draws: 1
          bursty_0.8:
            kind: offline_share
            share: 0.8
            mean_off: 10
            draws: 1
          hetero_0.6:
            kind: offline_share
            share: 0.6
            mean_off: 5
            concentration: 2
            draws: 1
          hetero_0.77:
            kind: offline_share
            share: 0.77
            mean_off: 5
            concentration: 2
            draws: 1
          flash_relaxed: flash_relaxed
          flash_strict: flash_strict
          stunner: stunner
          stunner_6day: stunner_6day
      recorded_outages:
        kind: recorded_outages
        published: config/published/sfg_outages.csv
        topology:
          kind: nearest_neighbours
          neighbours: 6
        clients: 100
        rounds: 300
        repetitions: 10
        availabilities:
          flash_relaxed: flash_relaxed
          flash_strict: flash_strict
          stunner: stunner
      self_inclusion:
        kind: self_inclusion
        neighbours: 6
        gamma: 0.5
        rho: 1
        draws: 1000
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
        - 25
        - 30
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
      figure_1:
        title: A sketch of the problem and the method
        omitted: It is an illustration without results.
      table_1:
        title: Properties of aggregation rules
        omitted: It describes rules and has no results.
      table_2:
        title: Formulas of the rules
        omitted: It describes rules and has no results.
      table_3:
        title: Main results
        experiment: main
        methods:
        - dfedavg
        - aoi_received
        - dflaa_sync
        - aoi_ipw
        - limited_merge
        - aoi_inclusive
        - sfg
        - sfg_ipw
        - sfg_cut
        - sfg_cut_ipw
        - dfedavg_catch_up
        - sfg_cut_catch_up
        table:
          rows:
          - method
          columns:
          - task
          mean_over:
          - availability
          metrics:
          - test
          published_rows:
            dfedavg:
              test:
              - 66.8
              - 25.2
              - 80.8
              steps: 1.0
            aoi_received:
              test:
              - 68.0
              - 26.2
              - 81.8
              gain: 1.04
              low: 0.98
              high: 1.1
              gain_p10: 1.19
              wins: 113
              pairs: 120
              cells: 22
              steps: 1.0
            dflaa_sync:
              test:
              - 68.3
              - 27.1
              - 82.0
              gain: 1.51
              low: 1.45
              high: 1.58
              gain_p10: 1.71
              wins: 115
              pairs: 120
              cells: 24
              steps: 1.0
            aoi_ipw:
              test:
              - 68.6
              - 27.3
              - 82.3
              gain: 1.77
              low: 1.72
              high: 1.82
              gain_p10: 2.06
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            limited_merge:
              test:
              - 70.6
              - 29.7
              - 84.1
              gain: 3.84
              low: 3.7
              high: 3.98
              gain_p10: 4.53
              wins: 119
              pairs: 120
              cells: 24
              steps: 1.0
            aoi_inclusive:
              test:
              - 69.4
              - 28.0
              - 82.9
              gain: 2.44
              low: 2.37
              high: 2.51
              gain_p10: 2.77
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            sfg:
              test:
              - 70.4
              - 29.1
              - 83.8
              gain: 3.49
              low: 3.33
              high: 3.65
              gain_p10: 4.09
              wins: 118
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_ipw:
              test:
              - 71.0
              - 30.2
              - 84.3
              gain: 4.21
              low: 4.08
              high: 4.33
              gain_p10: 4.91
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_cut:
              test:
              - 70.7
              - 30.0
              - 84.1
              gain: 3.97
              low: 3.79
              high: 4.15
              gain_p10: 4.75
              wins: 119
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_cut_ipw:
              test:
              - 71.2
              - 30.6
              - 84.3
              gain: 4.39
              low: 4.23
              high: 4.56
              gain_p10: 5.17
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            dfedavg_catch_up:
              test:
              - 68.8
              - 26.9
              - 82.4
              gain: 1.72
              low: 1.61
              high: 1.83
              gain_p10: 2.11
              wins: 117
              pairs: 120
              cells: 24
              steps: 1.71
            sfg_cut_catch_up:
              test:
              - 72.0
              - 31.0
              - 85.1
              gain: 5.06
              low: 4.88
              high: 5.25
              gain_p10: 6.18
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.71
          beside:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            - gain_p10
            - wins
            - pairs
            - cells
            - steps
            baseline: dfedavg
            interval: true
            digits: 2
            published_rows:
              dfedavg:
                test:
                - 66.8
                - 25.2
                - 80.8
                steps: 1.0
              aoi_received:
                test:
                - 68.0
                - 26.2
                - 81.8
                gain: 1.04
                low: 0.98
                high: 1.1
                gain_p10: 1.19
                wins: 113
                pairs: 120
                cells: 22
                steps: 1.0
              dflaa_sync:
                test:
                - 68.3
                - 27.1
                - 82.0
                gain: 1.51
                low: 1.45
                high: 1.58
                gain_p10: 1.71
                wins: 115
                pairs: 120
                cells: 24
                steps: 1.0
              aoi_ipw:
                test:
                - 68.6
                - 27.3
                - 82.3
                gain: 1.77
                low: 1.72
                high: 1.82
                gain_p10: 2.06
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              limited_merge:
                test:
                - 70.6
                - 29.7
                - 84.1
                gain: 3.84
                low: 3.7
                high: 3.98
                gain_p10: 4.53
                wins: 119
                pairs: 120
                cells: 24
                steps: 1.0
              aoi_inclusive:
                test:
                - 69.4
                - 28.0
                - 82.9
                gain: 2.44
                low: 2.37
                high: 2.51
                gain_p10: 2.77
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg:
                test:
                - 70.4
                - 29.1
                - 83.8
                gain: 3.49
                low: 3.33
                high: 3.65
                gain_p10: 4.09
                wins: 118
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_ipw:
                test:
                - 71.0
                - 30.2
                - 84.3
                gain: 4.21
                low: 4.08
                high: 4.33
                gain_p10: 4.91
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_cut:
                test:
                - 70.7
                - 30.0
                - 84.1
                gain: 3.97
                low: 3.79
                high: 4.15
                gain_p10: 4.75
                wins: 119
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_cut_ipw:
                test:
                - 71.2
                - 30.6
                - 84.3
                gain: 4.39
                low: 4.23
                high: 4.56
                gain_p10: 5.17
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              dfedavg_catch_up:
                test:
                - 68.8
                - 26.9
                - 82.4
                gain: 1.72
                low: 1.61
                high: 1.83
                gain_p10: 2.11
                wins: 117
                pairs: 120
                cells: 24
                steps: 1.71
              sfg_cut_catch_up:
                test:
                - 72.0
                - 31.0
                - 85.1
                gain: 5.06
                low: 4.88
                high: 5.25
                gain_p10: 6.18
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.71
        note: In a name such as bursty 0.8, the number is the share of rounds offline.
          The unit of any published 95 % interval is the pair of data set and seed,
          of which the paper has 15.
      figure_2:
        title: Gain over DFedAvg by rule, by data set, and without each of the three
          principles
        experiment: main
        figure:
          bars:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            baseline: dfedavg
            title: (a) By rule
            methods:
            - dfedavg
            - aoi_received
            - dflaa_sync
            - aoi_ipw
            - limited_merge
            - aoi_inclusive
            - sfg
            - sfg_ipw
            - sfg_cut
            - sfg_cut_ipw
            - dfedavg_catch_up
            - sfg_cut_catch_up
            interval: true
            published_rows:
              dfedavg:
                test:
                - 66.8
                - 25.2
                - 80.8
                steps: 1.0
              aoi_received:
                test:
                - 68.0
                - 26.2
                - 81.8
                gain: 1.04
                low: 0.98
                high: 1.1
                gain_p10: 1.19
                wins: 113
                pairs: 120
                cells: 22
                steps: 1.0
              dflaa_sync:
                test:
                - 68.3
                - 27.1
                - 82.0
                gain: 1.51
                low: 1.45
                high: 1.58
                gain_p10: 1.71
                wins: 115
                pairs: 120
                cells: 24
                steps: 1.0
              aoi_ipw:
                test:
                - 68.6
                - 27.3
                - 82.3
                gain: 1.77
                low: 1.72
                high: 1.82
                gain_p10: 2.06
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              limited_merge:
                test:
                - 70.6
                - 29.7
                - 84.1
                gain: 3.84
                low: 3.7
                high: 3.98
                gain_p10: 4.53
                wins: 119
                pairs: 120
                cells: 24
                steps: 1.0
              aoi_inclusive:
                test:
                - 69.4
                - 28.0
                - 82.9
                gain: 2.44
                low: 2.37
                high: 2.51
                gain_p10: 2.77
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg:
                test:
                - 70.4
                - 29.1
                - 83.8
                gain: 3.49
                low: 3.33
                high: 3.65
                gain_p10: 4.09
                wins: 118
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_ipw:
                test:
                - 71.0
                - 30.2
                - 84.3
                gain: 4.21
                low: 4.08
                high: 4.33
                gain_p10: 4.91
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_cut:
                test:
                - 70.7
                - 30.0
                - 84.1
                gain: 3.97
                low: 3.79
                high: 4.15
                gain_p10: 4.75
                wins: 119
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_cut_ipw:
                test:
                - 71.2
                - 30.6
                - 84.3
                gain: 4.39
                low: 4.23
                high: 4.56
                gain_p10: 5.17
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              dfedavg_catch_up:
                test:
                - 68.8
                - 26.9
                - 82.4
                gain: 1.72
                low: 1.61
                high: 1.83
                gain_p10: 2.11
                wins: 117
                pairs: 120
                cells: 24
                steps: 1.71
              sfg_cut_catch_up:
                test:
                - 72.0
                - 31.0
                - 85.1
                gain: 5.06
                low: 4.88
                high: 5.25
                gain_p10: 6.18
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.71
          - rows:
            - method
            mean_over:
            - availability
            metrics:
            - gain
            baseline: dfedavg
            title: (b) By data set
            methods:
            - aoi_received
            - aoi_ipw
            - aoi_inclusive
            - sfg
            - sfg_cut
            - sfg_cut_ipw
            - always_on
            columns:
            - task
            line: always_on
            interval: true
            published_rows:
              aoi_received:
                gain:
                - 1.2
                - 1.0
                - 1.0
              sfg_cut_ipw:
                gain:
                - 4.4
                - 5.4
                - 3.5
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            baseline: dfedavg
            title: (c) SFG-Cut without one principle
            methods:
            - sfg_cut
            - receiver_kept
            - age_cut
            - sfg_cut_10
            - placebo_cut
            interval: true
            published_rows:
              sfg_cut:
                gain: 3.97
                low: 3.79
                high: 4.15
              receiver_kept:
                gain: 1.9
              age_cut:
                gain: 2.51
              sfg_cut_10:
                gain: 1.97
                low: 1.86
                high: 2.09
              placebo_cut:
                gain: 0.0
                low: -0.13
                high: 0.13
        note: '"Always on" is DFedAvg without outages. The choice of rules in (b)
          is ours. The paper''s intervals count each pair of a data set and a seed
          as one sample, and ours count each seed.'
      figure_3a:
        label: Figure 3a
        title: Aggregation error of a client that returns to six fresh neighbours,
          relative to a fresh client's
        theory: self_inclusion
        note: The paper's text gives neither ρ nor the range of outages, so we chose
          ρ = 1.
      figure_3b:
        title: Accuracy of returning clients by the length of their outage
        omitted: It needs a diagnostic that evaluates clients within the round of
          their return, which we do not build.
      figure_3c:
        title: Gain from discounting the neighbours (AoI), oneself, or both (SFG)
        experiment: halves
        figure:
          bars:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            baseline: dfedavg
            interval: true
            published_rows:
              aoi_received:
                gain: 0.99
                wins: 53
                pairs: 60
              self_only:
                gain: 1.05
                wins: 60
                pairs: 60
              reset:
                gain: 1.05
                wins: 60
                pairs: 60
              aoi_inclusive:
                gain: 2.48
                wins: 60
                pairs: 60
      figure_3d:
        title: Gain over DFedAvg by quartile of availability, under heterogeneous
          rates
        experiment: main
        where:
          availability:
          - hetero_0.6
          - hetero_0.77
        methods:
        - dfedavg
        - aoi_received
        - aoi_ipw
        - aoi_inclusive
        - sfg
        - sfg_ipw
        - sfg_cut
        figure:
          bars:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain_q1
            - gain_q2
            - gain_q3
            - gain_q4
            baseline: dfedavg
            interval: true
            published_rows:
              aoi_received:
                gain_q1: -0.18
                gain_q2: -0.01
                gain_q3: 0.23
                gain_q4: 1.12
              aoi_ipw:
                gain_q1: 1.33
                gain_q2: 1.38
                gain_q3: 1.51
                gain_q4: 1.83
              aoi_inclusive:
                gain_q1: 1.27
                gain_q2: 1.53
                gain_q3: 1.75
                gain_q4: 2.48
              sfg:
                gain_q1: 1.35
                gain_q2: 1.3
                gain_q3: 1.61
                gain_q4: 1.99
              sfg_ipw:
                gain_q1: 3.19
                gain_q2: 2.78
                gain_q3: 2.99
                gain_q4: 3.15
              sfg_cut:
                gain_q1: 1.21
                gain_q2: 1.34
                gain_q3: 1.71
                gain_q4: 2.08
        note: The layout follows the paper's caption, and the choice of rules is ours.
      figure_4:
        title: Gains under other protocols, backbones and networks
        experiment:
        - main
        - learning_rates
        - six_days
        - link_failures
        - full_model
        - momentum
        - ditto
        - personal_head
        methods:
        - dfedavg
        - aoi_ipw
        - sfg
        - sfg_cut
        figure:
          bars:
          - rows:
            - method
            mean_over:
            - experiment
            - task
            - availability
            metrics:
            - gain
            baseline: dfedavg
            title: (a) Protocols and failing links
            groups:
              setting:
                main grid:
                - main
                tuned learning rates:
                - learning_rates
                six days of STUNner:
                - six_days
                30 % of links fail:
                - '0.3'
                60 % of links fail:
                - '0.6'
            columns:
            - setting
            tuned:
            - training.learning_rate
            interval: true
            published_rows:
              aoi_ipw:
                gain:
                - 1.77
                - 1.68
                - 1.26
                - 1.74
                - 1.01
              sfg:
                gain:
                - 3.49
                - 4.08
                - 5.3
                - 6.11
                - 4.62
              sfg_cut:
                gain:
                - 3.97
                - 5.31
                - 6.17
                - 4.61
          - rows:
            - method
            mean_over:
            - experiment
            - task
            - availability
            metrics:
            - gain
            baseline: dfedavg
            title: (b) Backbones
            groups:
              setting:
                full_model:
                - full_model
                momentum:
                - momentum
                ditto:
                - ditto
                personal_head:
                - personal_head
            columns:
            - setting
            tuned:
            - training.learning_rate
            interval: true
            published_rows:
              aoi_ipw:
                gain:
                - 1.85
                - 1.74
                - 1.52
                - 1.0
              sfg:
                gain:
                - 5.67
                - 4.22
                - 5.17
                - 2.67
              sfg_cut:
                gain:
                - 5.77
                - 3.07
                - 5.29
                - 2.7
        note: We leave out the paper's tenth setting, a pretrained ResNet-18, and
          its labels with the ratios of the gains. As in the paper, the learning rate
          of SFG-Cut is not tuned. The published values are those of the tables that
          its caption names.
      table_4:
        title: Results of all rules
        experiment:
        - all_rules
        - model_rules
        methods:
        - local
        - dfedavg
        - model_memory
        - amplify
        - relative_variance
        - random_1
        - placebo_cut
        - aoi_received
        - dflaa_sync
        - aoi_ipw
        - model_age
        - limited_10
        - limited_merge
        - sfg_counts
        - sfg_counts_ipw
        - aoi_inclusive
        - aoi_inclusive_ipw
        - sfg
        - sfg_ipw
        - sfg_cut
        - sfg_cut_ipw
        - oracle_gls
        - dfedavg_catch_up
        - sfg_catch_up
        - sfg_cut_catch_up
        table:
          rows:
          - method
          columns:
          - task
          mean_over:
          - availability
          metrics:
          - test
          published_rows:
            dfedavg:
              test:
              - 66.8
              - 25.2
              - 80.8
              steps: 1.0
            aoi_received:
              test:
              - 68.0
              - 26.2
              - 81.8
              gain: 1.04
              low: 0.98
              high: 1.1
              gain_p10: 1.19
              wins: 113
              pairs: 120
              cells: 22
              steps: 1.0
            dflaa_sync:
              test:
              - 68.3
              - 27.1
              - 82.0
              gain: 1.51
              low: 1.45
              high: 1.58
              gain_p10: 1.71
              wins: 115
              pairs: 120
              cells: 24
              steps: 1.0
            aoi_ipw:
              test:
              - 68.6
              - 27.3
              - 82.3
              gain: 1.77
              low: 1.72
              high: 1.82
              gain_p10: 2.06
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            limited_merge:
              test:
              - 70.6
              - 29.7
              - 84.1
              gain: 3.84
              low: 3.7
              high: 3.98
              gain_p10: 4.53
              wins: 119
              pairs: 120
              cells: 24
              steps: 1.0
            aoi_inclusive:
              test:
              - 69.4
              - 28.0
              - 82.9
              gain: 2.44
              low: 2.37
              high: 2.51
              gain_p10: 2.77
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            sfg:
              test:
              - 70.4
              - 29.1
              - 83.8
              gain: 3.49
              low: 3.33
              high: 3.65
              gain_p10: 4.09
              wins: 118
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_ipw:
              test:
              - 71.0
              - 30.2
              - 84.3
              gain: 4.21
              low: 4.08
              high: 4.33
              gain_p10: 4.91
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_cut:
              test:
              - 70.7
              - 30.0
              - 84.1
              gain: 3.97
              low: 3.79
              high: 4.15
              gain_p10: 4.75
              wins: 119
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_cut_ipw:
              test:
              - 71.2
              - 30.6
              - 84.3
              gain: 4.39
              low: 4.23
              high: 4.56
              gain_p10: 5.17
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            dfedavg_catch_up:
              test:
              - 68.8
              - 26.9
              - 82.4
              gain: 1.72
              low: 1.61
              high: 1.83
              gain_p10: 2.11
              wins: 117
              pairs: 120
              cells: 24
              steps: 1.71
            sfg_cut_catch_up:
              test:
              - 72.0
              - 31.0
              - 85.1
              gain: 5.06
              low: 4.88
              high: 5.25
              gain_p10: 6.18
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.71
            local:
              test:
              - 63.6
              - 23.3
              - 73.3
              gain: -4.23
              low: -4.52
              high: -3.95
              gain_p10: -5.08
              wins: 5
              pairs: 120
              cells: 1
              steps: 1.0
            model_memory:
              test:
              - 56.0
              - 15.8
              - 54.3
              gain: -15.6
              low: -16.05
              high: -15.14
              gain_p10: -17.43
              wins: 0
              pairs: 120
              cells: 0
              steps: 1.0
            amplify:
              test:
              - 65.3
              - 23.8
              - 78.9
              gain: -1.63
              low: -1.72
              high: -1.54
              gain_p10: -3.31
              wins: 9
              pairs: 120
              cells: 0
              steps: 1.0
            relative_variance:
              test:
              - 65.6
              - 23.7
              - 77.5
              gain: -2.03
              low: -2.17
              high: -1.89
              gain_p10: -2.3
              wins: 0
              pairs: 120
              cells: 0
              steps: 1.0
            random_1:
              test:
              - 65.5
              - 25.5
              - 79.1
              gain: -0.97
              low: -1.17
              high: -0.77
              gain_p10: -1.7
              wins: 24
              pairs: 120
              cells: 4
              steps: 1.0
            placebo_cut:
              test:
              - 66.8
              - 25.9
              - 80.3
              gain: 0.0
              low: -0.13
              high: 0.13
              gain_p10: -0.1
              wins: 71
              pairs: 120
              cells: 13
              steps: 1.0
            model_age:
              test:
              - 67.8
              - 26.1
              - 82.0
              gain: 1.01
              low: 0.95
              high: 1.06
              gain_p10: 1.12
              wins: 116
              pairs: 120
              cells: 24
              steps: 1.0
            limited_10:
              test:
              - 69.4
              - 27.8
              - 83.4
              gain: 2.55
              low: 2.42
              high: 2.68
              gain_p10: 3.06
              wins: 119
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_counts:
              test:
              - 70.5
              - 29.4
              - 84.0
              gain: 3.66
              low: 3.51
              high: 3.8
              gain_p10: 4.31
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_counts_ipw:
              test:
              - 71.1
              - 30.2
              - 84.4
              gain: 4.27
              low: 4.16
              high: 4.38
              gain_p10: 5.1
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            aoi_inclusive_ipw:
              test:
              - 69.8
              - 28.8
              - 83.2
              gain: 2.97
              low: 2.86
              high: 3.07
              gain_p10: 3.32
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            oracle_gls:
              test:
              - 70.6
              - 29.5
              - 83.9
              gain: 3.71
              low: 3.57
              high: 3.85
              gain_p10: 4.34
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.0
            sfg_catch_up:
              test:
              - 71.7
              - 30.3
              - 84.9
              gain: 4.65
              low: 4.49
              high: 4.81
              gain_p10: 5.59
              wins: 120
              pairs: 120
              cells: 24
              steps: 1.71
          beside:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            - gain_p10
            - wins
            - pairs
            - cells
            - steps
            baseline: dfedavg
            interval: true
            digits: 2
            published_rows:
              dfedavg:
                test:
                - 66.8
                - 25.2
                - 80.8
                steps: 1.0
              aoi_received:
                test:
                - 68.0
                - 26.2
                - 81.8
                gain: 1.04
                low: 0.98
                high: 1.1
                gain_p10: 1.19
                wins: 113
                pairs: 120
                cells: 22
                steps: 1.0
              dflaa_sync:
                test:
                - 68.3
                - 27.1
                - 82.0
                gain: 1.51
                low: 1.45
                high: 1.58
                gain_p10: 1.71
                wins: 115
                pairs: 120
                cells: 24
                steps: 1.0
              aoi_ipw:
                test:
                - 68.6
                - 27.3
                - 82.3
                gain: 1.77
                low: 1.72
                high: 1.82
                gain_p10: 2.06
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              limited_merge:
                test:
                - 70.6
                - 29.7
                - 84.1
                gain: 3.84
                low: 3.7
                high: 3.98
                gain_p10: 4.53
                wins: 119
                pairs: 120
                cells: 24
                steps: 1.0
              aoi_inclusive:
                test:
                - 69.4
                - 28.0
                - 82.9
                gain: 2.44
                low: 2.37
                high: 2.51
                gain_p10: 2.77
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg:
                test:
                - 70.4
                - 29.1
                - 83.8
                gain: 3.49
                low: 3.33
                high: 3.65
                gain_p10: 4.09
                wins: 118
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_ipw:
                test:
                - 71.0
                - 30.2
                - 84.3
                gain: 4.21
                low: 4.08
                high: 4.33
                gain_p10: 4.91
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_cut:
                test:
                - 70.7
                - 30.0
                - 84.1
                gain: 3.97
                low: 3.79
                high: 4.15
                gain_p10: 4.75
                wins: 119
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_cut_ipw:
                test:
                - 71.2
                - 30.6
                - 84.3
                gain: 4.39
                low: 4.23
                high: 4.56
                gain_p10: 5.17
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              dfedavg_catch_up:
                test:
                - 68.8
                - 26.9
                - 82.4
                gain: 1.72
                low: 1.61
                high: 1.83
                gain_p10: 2.11
                wins: 117
                pairs: 120
                cells: 24
                steps: 1.71
              sfg_cut_catch_up:
                test:
                - 72.0
                - 31.0
                - 85.1
                gain: 5.06
                low: 4.88
                high: 5.25
                gain_p10: 6.18
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.71
              local:
                test:
                - 63.6
                - 23.3
                - 73.3
                gain: -4.23
                low: -4.52
                high: -3.95
                gain_p10: -5.08
                wins: 5
                pairs: 120
                cells: 1
                steps: 1.0
              model_memory:
                test:
                - 56.0
                - 15.8
                - 54.3
                gain: -15.6
                low: -16.05
                high: -15.14
                gain_p10: -17.43
                wins: 0
                pairs: 120
                cells: 0
                steps: 1.0
              amplify:
                test:
                - 65.3
                - 23.8
                - 78.9
                gain: -1.63
                low: -1.72
                high: -1.54
                gain_p10: -3.31
                wins: 9
                pairs: 120
                cells: 0
                steps: 1.0
              relative_variance:
                test:
                - 65.6
                - 23.7
                - 77.5
                gain: -2.03
                low: -2.17
                high: -1.89
                gain_p10: -2.3
                wins: 0
                pairs: 120
                cells: 0
                steps: 1.0
              random_1:
                test:
                - 65.5
                - 25.5
                - 79.1
                gain: -0.97
                low: -1.17
                high: -0.77
                gain_p10: -1.7
                wins: 24
                pairs: 120
                cells: 4
                steps: 1.0
              placebo_cut:
                test:
                - 66.8
                - 25.9
                - 80.3
                gain: 0.0
                low: -0.13
                high: 0.13
                gain_p10: -0.1
                wins: 71
                pairs: 120
                cells: 13
                steps: 1.0
              model_age:
                test:
                - 67.8
                - 26.1
                - 82.0
                gain: 1.01
                low: 0.95
                high: 1.06
                gain_p10: 1.12
                wins: 116
                pairs: 120
                cells: 24
                steps: 1.0
              limited_10:
                test:
                - 69.4
                - 27.8
                - 83.4
                gain: 2.55
                low: 2.42
                high: 2.68
                gain_p10: 3.06
                wins: 119
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_counts:
                test:
                - 70.5
                - 29.4
                - 84.0
                gain: 3.66
                low: 3.51
                high: 3.8
                gain_p10: 4.31
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_counts_ipw:
                test:
                - 71.1
                - 30.2
                - 84.4
                gain: 4.27
                low: 4.16
                high: 4.38
                gain_p10: 5.1
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              aoi_inclusive_ipw:
                test:
                - 69.8
                - 28.8
                - 83.2
                gain: 2.97
                low: 2.86
                high: 3.07
                gain_p10: 3.32
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              oracle_gls:
                test:
                - 70.6
                - 29.5
                - 83.9
                gain: 3.71
                low: 3.57
                high: 3.85
                gain_p10: 4.34
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.0
              sfg_catch_up:
                test:
                - 71.7
                - 30.3
                - 84.9
                gain: 4.65
                low: 4.49
                high: 4.81
                gain_p10: 5.59
                wins: 120
                pairs: 120
                cells: 24
                steps: 1.71
        note: In a name such as bursty 0.8, the number is the share of rounds offline.
          The unit of any published 95 % interval is the pair of data set and seed,
          of which the paper has 15.
      table_5:
        title: The cost of outages by their structure and by what they disable
        experiment:
        - outage_structures
        - outage_modes
        table:
          rows:
          - availability
          - offline
          mean_over:
          - task
          metrics:
          - gain
          digits: 2
          title: against no outages
          columns:
          - availability.share
          - method
          baseline: always_on
          published_rows:
            bursty, idle:
              gain:
              - -4.47
              - -1.11
              - -8.38
              - -4.59
            scattered_20, idle:
              gain:
              - -4.52
              - -1.28
              - -8.31
              - -5.35
            scattered_5, idle:
              gain:
              - -4.23
              - -1.93
              - -8.22
              - -6.46
            regional_20, idle:
              gain:
              - -4.47
              - -2.74
              - -8.55
              - -7.22
            regional_5, idle:
              gain:
              - -4.0
              - -3.24
              - -8.43
              - -7.71
            bursty, trains:
              gain:
              - -2.89
              - -2.98
              - -4.5
              - -4.5
            bursty, sends_and_mixes:
              gain:
              - -7.7
              - -5.82
              - -13.29
              - -9.03
            bursty, sends:
              gain:
              - -9.28
              - -1.09
              - -11.59
              - -1.71
          beside:
          - rows:
            - availability
            - offline
            mean_over:
            - task
            metrics:
            - gain
            digits: 2
            title: SFG against DFedAvg
            methods:
            - aoi_inclusive
            columns:
            - availability.share
            baseline: dfedavg
            published_rows:
              bursty, idle:
                gain:
                - 3.36
                - 3.79
              scattered_20, idle:
                gain:
                - 3.24
                - 2.96
              scattered_5, idle:
                gain:
                - 2.3
                - 1.76
              regional_20, idle:
                gain:
                - 1.73
                - 1.34
              regional_5, idle:
                gain:
                - 0.76
                - 0.72
              bursty, trains:
                gain:
                - -0.09
                - -0.0
              bursty, sends_and_mixes:
                gain:
                - 1.88
                - 4.26
              bursty, sends:
                gain:
                - 8.2
                - 9.88
        note: The share is that of rounds offline. The paper's drops in accuracy are
          negative gains here. It ran the first row twice, with results up to 0.09
          points apart, and we show the first.
      table_6:
        title: Age of an offline neighbour's frozen model, and of the receiver's remembered
          copy
        theory: stale_models
        quantities:
          frozen_age: frozen, mean age
          remembered_age: copy, mean age
          frozen_within_2: frozen, within 2 rounds (%)
          remembered_within_2: copy, within 2 rounds (%)
        note: Ages include the current round, a copy ages from the last contact, and
          synthetic outages are single draws. We inferred these readings from the
          published values.
      table_7:
        title: Controls for the receiver's own weight
        omitted: It is about rules with a constant own weight, which we lack.
      table_8:
        title: Discounting the neighbours (AoI), oneself, or both (SFG)
        experiment: halves
        table:
          rows:
          - method
          mean_over:
          - task
          - availability
          metrics:
          - gain
          - wins
          - pairs
          baseline: dfedavg
          title: against DFedAvg
          digits: 2
          published_rows:
            aoi_received:
              gain: 0.99
              wins: 53
              pairs: 60
            self_only:
              gain: 1.05
              wins: 60
              pairs: 60
            reset:
              gain: 1.05
              wins: 60
              pairs: 60
            aoi_inclusive:
              gain: 2.48
              wins: 60
              pairs: 60
          beside:
          - title: SFG against the rule
            groups:
              rival:
                aoi_received:
                - aoi_inclusive
                self_only:
                - aoi_inclusive
                reset:
                - aoi_inclusive
            rows:
            - rival
            mean_over:
            - task
            - availability
            metrics:
            - wins
            baseline:
              aoi_received: aoi_received
              self_only: self_only
              reset: reset
            published:
              wins:
              - 58
              - 60
              - 60
      table_9:
        title: How often a returning client is the stalest, and where lags differ
          from ages
        theory: stale_models
        quantities:
          returning: returning (%)
          strictly_stalest: strictly stalest (%)
          no_live_neighbour: no live neighbour (%)
          discrepancy: lag–age discrepancy
          age_spread: spread of ages
          lag_spread: spread of lags
        note: 'A candidate''s gap is how many rounds it is behind a client''s freshest
          candidate. The discrepancy is the mean absolute difference between the gaps
          in lag and in age, and a spread is the largest gap. Both are averaged over
          the rounds and the online clients with a live neighbour. Synthetic outages
          are single draws, as we inferred from the published values, so the heterogeneous
          ones are milder than in training. The paper''s last column, the gain of
          SFG-L over SFG, needs training: see Figure 9.'
      figure_5:
        title: Distances between models before and after fine-tuning
        omitted: It needs a diagnostic of the distances between models, which we do
          not build.
      figure_6:
        title: Real availability traces
        theory: recorded_outages
        note: Unknown states count as offline, and outages are cut off at both ends
          of a phone's window.
      figure_7:
        title: Distances and gains by age and by lag
        omitted: It needs the distances between models, for a diagnostic and for the
          rule PWG, and we build neither.
      table_10:
        title: The growth of distances with age and with lag
        omitted: It needs a diagnostic of the distances between models, which we do
          not build.
      figure_8:
        title: The cost of outages with 80 % of rounds offline
        experiment:
        - outage_structures
        - outage_modes
        where:
          availability.share: 0.8
          offline:
          - idle
          - trains
          - sends
        figure:
          bars:
          - rows:
            - method
            mean_over:
            - task
            metrics:
            - gain
            baseline: always_on
            title: (a) By their structure
            groups:
              part:
                idle:
                - idle
            columns:
            - availability
            - part
            interval: true
            published_rows:
              dfedavg:
                gain:
                - -8.38
                - -8.31
                - -8.22
                - -8.55
                - -8.43
              aoi_inclusive:
                gain:
                - -4.59
                - -5.35
                - -6.46
                - -7.22
                - -7.71
          - rows:
            - method
            mean_over:
            - task
            metrics:
            - gain
            baseline: always_on
            title: (b) By what they disable
            groups:
              part:
                bursty:
                - bursty
            columns:
            - part
            - offline
            interval: true
            published_rows:
              dfedavg:
                gain:
                - -8.37
                - -4.5
                - -11.59
              aoi_inclusive:
                gain:
                - -4.61
                - -4.5
                - -1.71
        note: The paper also marks each data set. We show the means of Table 5.
      table_11:
        title: Loss and accuracy of returning clients
        omitted: It needs a diagnostic that evaluates clients within the round of
          their return, which we do not build.
      figure_9:
        title: Gain over DFedAvg by outage process
        experiment: all_rules
        methods:
        - dfedavg
        - aoi_ipw
        - limited_2
        - aoi_inclusive
        - sfg
        - sfg_ipw
        - sfg_cut
        - sfg_cut_2
        figure:
          bars:
          - rows:
            - method
            mean_over:
            - task
            metrics:
            - gain
            baseline: dfedavg
            columns:
            - availability
            interval: true
        note: The rules are those of the paper's caption and AoI+IPW, and the published
          values follow from Table 12. The paper draws standard errors.
      table_12:
        title: Mean personalized accuracy by data set and outage process
        experiment:
        - all_rules
        - outage_free
        methods:
        - dfedavg
        - aoi_ipw
        - dflaa_sync
        - limited_2
        - sfg_counts
        - aoi_inclusive
        - aoi_inclusive_ipw
        - freshest
        - sfg
        - sfg_ipw
        - sfg_cut
        - sfg_cut_2
        - sfg_catch_up
        table:
          rows:
          - task
          - availability
          columns:
          - method
          metrics:
          - test
        note: Without outages, every rule here equals DFedAvg.
      table_13:
        title: Gains with momentum, Ditto and a personal head
        experiment:
        - full_model
        - momentum
        - ditto
        - personal_head
        table:
          columns:
          - method
          methods:
          - dfedavg
          metrics:
          - test
          rows:
          - experiment
          mean_over:
          - task
          - availability
          published_rows:
            full_model:
              test: 55.5
              gain:
              - 1.85
              - 5.71
              - 2.84
              - 5.67
              - 5.77
              wins:
              - 30
              - 30
              - 30
              - 30
              - 30
            momentum:
              test: 55.0
              gain:
              - 1.74
              - 3.76
              - 2.11
              - 4.22
              - 3.07
              wins:
              - 29
              - 26
              - 27
              - 28
              - 25
            ditto:
              test: 56.3
              gain:
              - 1.52
              - 5.19
              - 2.53
              - 5.17
              - 5.29
              wins:
              - 30
              - 30
              - 30
              - 30
              - 30
            personal_head:
              test: 53.4
              gain:
              - 1.0
              - 2.61
              - 1.56
              - 2.67
              - 2.7
              wins:
              - 30
              - 30
              - 30
              - 30
              - 30
          beside:
          - rows:
            - experiment
            mean_over:
            - task
            - availability
            metrics:
            - gain
            - wins
            baseline: dfedavg
            columns:
            - method
            digits: 2
            published_rows:
              full_model:
                test: 55.5
                gain:
                - 1.85
                - 5.71
                - 2.84
                - 5.67
                - 5.77
                wins:
                - 30
                - 30
                - 30
                - 30
                - 30
              momentum:
                test: 55.0
                gain:
                - 1.74
                - 3.76
                - 2.11
                - 4.22
                - 3.07
                wins:
                - 29
                - 26
                - 27
                - 28
                - 25
              ditto:
                test: 56.3
                gain:
                - 1.52
                - 5.19
                - 2.53
                - 5.17
                - 5.29
                wins:
                - 30
                - 30
                - 30
                - 30
                - 30
              personal_head:
                test: 53.4
                gain:
                - 1.0
                - 2.61
                - 1.56
                - 2.67
                - 2.7
                wins:
                - 30
                - 30
                - 30
                - 30
                - 30
        note: The outages are bursty 0.8 and FLASH strict. The paper's wins are out
          of 30 pairs.
      table_14:
        title: Gains with a pretrained ResNet-18
        omitted: It needs central pretraining, which we do not build.
      table_15:
        title: Gain of SFG and AoI over DFedAvg on CIFAR-10, by the discount γ
        experiment: age_discounts
        table:
          metrics:
          - gain
          baseline: dfedavg
          digits: 2
          rows:
          - method
          - rule.gamma
          columns:
          - availability
          published_rows:
            aoi_inclusive, 0.2:
              gain:
              - 3.19
              - 2.17
            aoi_inclusive, 0.5:
              gain:
              - 3.31
              - 2.28
            aoi_inclusive, 0.8:
              gain:
              - 3.06
              - 2.35
            aoi_inclusive, 0.95:
              gain:
              - 1.35
              - 2.15
            aoi_received, 0.2:
              gain:
              - 1.5
              - 1.39
            aoi_received, 0.5:
              gain:
              - 1.53
              - 1.37
            aoi_received, 0.8:
              gain:
              - 1.42
              - 1.32
            aoi_received, 0.95:
              gain:
              - 0.79
              - 1.33
        note: The paper also has precision-weighted gossip (PWG), which we lack.
      table_16:
        title: Gain over DFedAvg on CIFAR-10 by length of outages, graph, number of
          clients and skew
        experiment:
        - variations
        - skews
        methods:
        - dfedavg
        - local
        - aoi_received
        - aoi_inclusive
        - sfg
        table:
          rows:
          - variation
          columns:
          - method
          methods:
          - dfedavg
          metrics:
          - test
          published_rows:
            outages_of_2:
              test: 69.2
              gain:
              - 0.39
              - 1.75
              - 1.54
            outages_of_5:
              test: 69.3
              gain:
              - 1.81
              - 3.69
              - 4.21
            outages_of_20:
              test: 68.7
              gain:
              - 1.96
              - 3.38
              - 3.77
            outages_of_40:
              test: 68.8
              gain:
              - 1.76
              - 2.99
              - 3.26
            erdos_renyi_6:
              test: 65.4
              gain:
              - 1.36
              - 3.53
              - 7.25
            regular_6:
              test: 65.4
              gain:
              - 1.09
              - 3.25
              - 6.91
            ring:
              test: 64.4
              gain:
              - -0.12
              - 0.44
              - 1.59
            clients_50:
              test: 65.6
              gain:
              - 1.94
              - 3.87
              - 6.78
            clients_300:
              test: 62.8
              gain:
              - 0.7
              - 2.76
              - 5.06
            alpha_0.1:
              test: 77.0
              gain:
              - 0.28
              - 0.88
              - 1.95
              - 3.49
            alpha_1:
              test: 54.4
              gain:
              - -4.94
              - 1.31
              - 4.46
              - 8.57
            two_classes:
              test: 80.5
              gain:
              - 5.49
              - 1.59
              - 0.72
              - 2.1
          beside:
          - metrics:
            - gain
            baseline: dfedavg
            digits: 2
            rows:
            - variation
            columns:
            - method
            published_rows:
              outages_of_2:
                test: 69.2
                gain:
                - 0.39
                - 1.75
                - 1.54
              outages_of_5:
                test: 69.3
                gain:
                - 1.81
                - 3.69
                - 4.21
              outages_of_20:
                test: 68.7
                gain:
                - 1.96
                - 3.38
                - 3.77
              outages_of_40:
                test: 68.8
                gain:
                - 1.76
                - 2.99
                - 3.26
              erdos_renyi_6:
                test: 65.4
                gain:
                - 1.36
                - 3.53
                - 7.25
              regular_6:
                test: 65.4
                gain:
                - 1.09
                - 3.25
                - 6.91
              ring:
                test: 64.4
                gain:
                - -0.12
                - 0.44
                - 1.59
              clients_50:
                test: 65.6
                gain:
                - 1.94
                - 3.87
                - 6.78
              clients_300:
                test: 62.8
                gain:
                - 0.7
                - 2.76
                - 5.06
              alpha_0.1:
                test: 77.0
                gain:
                - 0.28
                - 0.88
                - 1.95
                - 3.49
              alpha_1:
                test: 54.4
                gain:
                - -4.94
                - 1.31
                - 4.46
                - 8.57
              two_classes:
                test: 80.5
                gain:
                - 5.49
                - 1.59
                - 0.72
                - 2.1
        note: The paper also has precision-weighted gossip (PWG), which we lack.
      table_17:
        title: Gains with unreliable links
        experiment: link_failures
        table:
          columns:
          - method
          methods:
          - dfedavg
          metrics:
          - test
          rows:
          - links.loss
          mean_over:
          - task
          published_rows:
            '0.3':
              test: 56.0
              gain:
              - 1.74
              - 6.11
              - 2.64
              - 6.11
              - 6.17
              wins:
              - 15
              - 15
              - 15
              - 15
              - 15
            '0.6':
              test: 55.6
              gain:
              - 1.01
              - 4.64
              - 1.49
              - 4.62
              - 4.61
              wins:
              - 15
              - 15
              - 15
              - 15
              - 15
          beside:
          - rows:
            - links.loss
            mean_over:
            - task
            metrics:
            - gain
            - wins
            baseline: dfedavg
            columns:
            - method
            digits: 2
            published_rows:
              '0.3':
                test: 56.0
                gain:
                - 1.74
                - 6.11
                - 2.64
                - 6.11
                - 6.17
                wins:
                - 15
                - 15
                - 15
                - 15
                - 15
              '0.6':
                test: 55.6
                gain:
                - 1.01
                - 4.64
                - 1.49
                - 4.62
                - 4.61
                wins:
                - 15
                - 15
                - 15
                - 15
                - 15
        note: The loss is the probability that a link is down in a round. The outages
          are bursty 0.8. The paper's wins are out of 15 pairs.
      table_18:
        title: Gain of SFG-L over DFedAvg by the discount γ
        experiment: lag_discounts
        table:
          metrics:
          - gain
          baseline: dfedavg
          digits: 2
          rows:
          - task
          - availability
          columns:
          - rule.gamma
          published_rows:
            cifar10, bursty_0.8:
              gain:
              - 6.55
              - 6.65
              - 6.33
              - 3.24
              - 0.72
            cifar10, flash_strict:
              gain:
              - 4.69
              - 4.66
              - 4.63
              - 4.64
              - 3.28
            femnist, bursty_0.8:
              gain:
              - 5.56
              - 5.59
              - 5.84
              - 3.44
              - 0.81
            femnist, flash_strict:
              gain:
              - 4.71
              - 4.93
              - 4.71
              - 4.36
              - 3.08
      table_19:
        title: Further baselines
        experiment:
        - all_rules
        - amplification
        methods:
        - dfedavg
        - reset
        - limited_2
        - sfg_cut_2
        - freshest
        - oracle_gls_10
        - youngest
        - sfg_cut_10
        - amplify_3
        - aoi_inclusive_catch_up
        table:
          rows:
          - method
          mean_over:
          - task
          - availability
          metrics:
          - gain
          - wins
          - pairs
          baseline: dfedavg
          interval: true
          digits: 2
          published_rows:
            reset:
              gain: 1.0
              low: 0.94
              high: 1.06
              wins: 120
              pairs: 120
            limited_2:
              gain: 3.7
              low: 3.57
              high: 3.82
              wins: 120
              pairs: 120
            sfg_cut_2:
              gain: 3.81
              low: 3.66
              high: 3.96
              wins: 119
              pairs: 120
            freshest:
              gain: 3.7
              low: 3.51
              high: 3.9
              wins: 112
              pairs: 120
            oracle_gls_10:
              gain: 3.75
              low: 3.61
              high: 3.89
              wins: 118
              pairs: 120
            youngest:
              gain: 2.41
              low: 2.32
              high: 2.51
              wins: 115
              pairs: 120
            sfg_cut_10:
              gain: 1.97
              low: 1.86
              high: 2.09
              wins: 118
              pairs: 120
            amplify_3:
              gain: -12.62
              low: -14.37
              high: -10.87
              wins: 1
              pairs: 105
            aoi_inclusive_catch_up:
              gain: 3.88
              low: 3.78
              high: 3.97
              wins: 120
              pairs: 120
        note: As in the paper, Amplify(3) is not run on STUNner. The paper's other
          ten rows have PWG, discounted model memory or local counts, which we lack.
          The unit of its 95 % intervals is the pair of data set and seed.
      table_20:
        title: Gain over DFedAvg by the measure of staleness and its use
        experiment: all_rules
        methods:
        - dfedavg
        - age_cut
        - aoi_inclusive
        - limited_merge
        - limited_2
        - limited_5
        - limited_10
        - limited_50
        - sfg_counts
        - sfg_cut
        - sfg_cut_2
        - sfg_cut_10
        - sfg
        table:
          metrics:
          - gain
          baseline: dfedavg
          digits: 2
          groups:
            staleness:
              ages:
              - age_cut
              - aoi_inclusive
              counts:
              - limited_merge
              - limited_2
              - limited_5
              - limited_10
              - limited_50
              - sfg_counts
              lags:
              - sfg_cut
              - sfg_cut_2
              - sfg_cut_10
              - sfg
            use:
              cut_at_1:
              - age_cut
              - limited_merge
              - sfg_cut
              cut_at_2:
              - limited_2
              - sfg_cut_2
              cut_at_5:
              - limited_5
              cut_at_10:
              - limited_10
              - sfg_cut_10
              cut_at_50:
              - limited_50
              geometric:
              - aoi_inclusive
              - sfg_counts
              - sfg
          rows:
          - staleness
          columns:
          - use
          mean_over:
          - task
          - availability
          published_rows:
            ages:
              gain:
              - 2.51
              - 2.44
            counts:
              gain:
              - 3.84
              - 3.7
              - 3.15
              - 2.55
              - 1.35
              - 3.66
            lags:
              gain:
              - 3.97
              - 3.81
              - 1.97
              - 3.49
      table_21:
        title: Rules on lags by their steepness
        omitted: Most of its rules are PWG or quadratic programs, which we do not
          build. Tables 4 and 19 have the gains of six others.
      table_22:
        title: The horizon and the self-consistent margin
        omitted: It needs diagnostics of the horizon and of the distances between
          models, which we do not build.
      table_23:
        title: The effective rate and the parameters of the quadratic program
        omitted: It needs diagnostics of the horizon and of the distances between
          models, which we do not build.
      table_24:
        title: The pre-registered test of measured parameters
        omitted: It tests quadratic programs, which we do not build.
      table_25:
        title: Gain over SFG-L by outage process
        experiment: all_rules
        methods:
        - sfg
        - sfg_cut
        - sfg_cut_2
        - placebo_cut
        - freshest
        - limited_2
        - limited_merge
        - sfg_counts
        - oracle_gls
        - oracle_gls_10
        table:
          metrics:
          - gain
          baseline: sfg
          digits: 2
          rows:
          - method
          columns:
          - availability
          mean_over:
          - task
          published_rows:
            sfg_cut:
              gain:
              - 2.88
              - 0.43
              - 0.21
              - 0.28
              - -0.23
              - 0.31
              - -0.01
              - 0.01
            sfg_cut_2:
              gain:
              - 1.36
              - 0.16
              - -0.08
              - 0.73
              - 0.35
              - 0.15
              - -0.03
              - -0.05
            placebo_cut:
              gain:
              - -2.03
              - -2.89
              - -6.91
              - -0.45
              - -2.19
              - -1.95
              - -5.74
              - -5.69
            freshest:
              gain:
              - 3.03
              - 0.38
              - 0.11
              - -0.12
              - -1.77
              - 0.16
              - -0.03
              - -0.02
            limited_2:
              gain:
              - 0.44
              - 0.03
              - 0.02
              - 0.75
              - 0.29
              - 0.09
              - 0.07
              - -0.01
            limited_merge:
              gain:
              - 2.06
              - 0.23
              - 0.13
              - 0.49
              - -0.11
              - 0.08
              - 0.03
              - -0.04
            sfg_counts:
              gain:
              - 0.98
              - -0.03
              - 0.03
              - 0.35
              - -0.02
              - -0.01
              - -0.0
              - 0.08
            oracle_gls:
              gain:
              - 2.01
              - 0.19
              - -0.44
              - 0.09
              - -0.14
              - 0.23
              - -0.1
              - -0.05
            oracle_gls_10:
              gain:
              - 2.43
              - 0.38
              - -0.37
              - -0.04
              - -0.38
              - 0.27
              - -0.15
              - -0.03
          beside:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            baseline: sfg
            groups:
              processes:
                all:
                - iid_0.6
                - bursty_0.6
                - bursty_0.8
                - hetero_0.6
                - hetero_0.77
                - flash_relaxed
                - flash_strict
                - stunner
                all but i.i.d.:
                - bursty_0.6
                - bursty_0.8
                - hetero_0.6
                - hetero_0.77
                - flash_relaxed
                - flash_strict
                - stunner
            columns:
            - processes
            digits: 2
            published_rows:
              sfg_cut:
                gain:
                - 0.48
                - 0.14
              sfg_cut_2:
                gain:
                - 0.33
                - 0.18
              placebo_cut:
                gain:
                - -3.48
                - -3.69
              freshest:
                gain:
                - 0.22
                - -0.18
              limited_2:
                gain:
                - 0.21
                - 0.18
              limited_merge:
                gain:
                - 0.36
                - 0.12
              sfg_counts:
                gain:
                - 0.17
                - 0.06
              oracle_gls:
                gain:
                - 0.22
                - -0.03
              oracle_gls_10:
                gain:
                - 0.26
                - -0.05
        note: The paper also has PWG-L, sparsemax and the oracle's quadratic program,
          which we lack.
      table_26:
        title: Gain over DFedAvg by the margin of SFG-Cut
        experiment: pilot
        table:
          metrics:
          - gain
          baseline: dfedavg
          digits: 2
          rows:
          - method
          columns:
          - availability
          mean_over:
          - task
          published_rows:
            sfg_cut_half:
              gain:
              - 5.54
              - 3.98
              - 7.06
              - 0.18
              - 0.78
              - 3.27
              - 4.03
              - 5.05
            sfg_cut:
              gain:
              - 5.07
              - 4.0
              - 7.09
              - 1.26
              - 1.96
              - 3.32
              - 4.11
              - 5.02
            sfg_cut_2:
              gain:
              - 4.04
              - 4.4
              - 6.61
              - 1.92
              - 2.13
              - 3.06
              - 4.09
              - 4.86
            sfg_cut_3:
              gain:
              - 2.1
              - 4.03
              - 6.04
              - 2.09
              - 2.3
              - 2.75
              - 4.08
              - 4.67
            sfg:
              gain:
              - 2.53
              - 3.88
              - 6.77
              - 1.27
              - 1.94
              - 3.04
              - 4.08
              - 4.76
          beside:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            baseline: dfedavg
            groups:
              processes:
                all:
                - iid_0.6
                - bursty_0.6
                - bursty_0.8
                - hetero_0.6
                - hetero_0.77
                - flash_relaxed
                - flash_strict
                - stunner
                all but i.i.d.:
                - bursty_0.6
                - bursty_0.8
                - hetero_0.6
                - hetero_0.77
                - flash_relaxed
                - flash_strict
                - stunner
            columns:
            - processes
            digits: 2
            published_rows:
              sfg_cut_half:
                gain:
                - 3.74
                - 3.48
              sfg_cut:
                gain:
                - 3.98
                - 3.82
              sfg_cut_2:
                gain:
                - 3.89
                - 3.87
              sfg_cut_3:
                gain:
                - 3.51
                - 3.71
              sfg:
                gain:
                - 3.53
                - 3.68
        note: The paper's pilot has one seed of its own. Ours shares its seeds with
          the other tables, and we choose nothing by them.
      table_27:
        title: Gain under i.i.d. outages over DFedAvg without outages
        experiment: iid_shares
        table:
          metrics:
          - gain
          - wins
          - pairs
          baseline: always_on
          digits: 2
          rows:
          - method
          columns:
          - availability
          mean_over:
          - task
          published_rows:
            dfedavg:
              gain:
              - -1.28
              - -4.22
              - -8.21
              wins:
              - 1
              - 0
              - 0
              pairs: 15
            sfg:
              gain:
              - -0.35
              - -1.65
              - -4.31
              wins:
              - 4
              - 0
              - 0
              pairs: 15
            sfg_cut_2:
              gain:
              - -0.84
              - -0.29
              - -4.03
              wins:
              - 2
              - 5
              - 0
              pairs: 15
            sfg_cut:
              gain:
              - 0.48
              - 1.23
              - -3.43
              wins:
              - 11
              - 11
              - 0
              pairs: 15
            oracle_gls:
              gain:
              - 0.45
              - 0.37
              - -4.3
              wins:
              - 11
              - 8
              - 0
              pairs: 15
            placebo_cut:
              gain:
              - -1.0
              - -3.68
              - -8.46
              wins:
              - 0
              - 0
              - 0
              pairs: 15
      table_28:
        title: Gain under i.i.d. outages at 0.6 over DFedAvg without outages, by learning
          rate
        experiment: iid_rates
        table:
          rows:
          - method
          columns:
          - training.learning_rate
          mean_over:
          - task
          metrics:
          - test
          published_rows:
            dfedavg:
              gain:
              - -5.36
              - -4.22
              - 0.57
              wins:
              - 0
              - 0
              - 1
              pairs: 15
            sfg:
              gain:
              - -2.62
              - -1.65
              - 3.05
              wins:
              - 0
              - 0
              - 2
              pairs: 15
            sfg_cut_2:
              gain:
              - -1.68
              - -0.29
              - 4.33
              wins:
              - 1
              - 5
              - 10
              pairs: 15
            sfg_cut:
              gain:
              - -0.0
              - 1.23
              - 5.36
              wins:
              - 8
              - 11
              - 11
              pairs: 15
            always_on:
              test:
              - 63.5
              - 64.5
              - 60.0
          beside:
          - rows:
            - method
            columns:
            - training.learning_rate
            mean_over:
            - task
            title: Difference
            metrics:
            - gain
            - wins
            - pairs
            baseline: always_on
            digits: 2
            published_rows:
              dfedavg:
                gain:
                - -5.36
                - -4.22
                - 0.57
                wins:
                - 0
                - 0
                - 1
                pairs: 15
              sfg:
                gain:
                - -2.62
                - -1.65
                - 3.05
                wins:
                - 0
                - 0
                - 2
                pairs: 15
              sfg_cut_2:
                gain:
                - -1.68
                - -0.29
                - 4.33
                wins:
                - 1
                - 5
                - 10
                pairs: 15
              sfg_cut:
                gain:
                - -0.0
                - 1.23
                - 5.36
                wins:
                - 8
                - 11
                - 11
                pairs: 15
              always_on:
                test:
                - 63.5
                - 64.5
                - 60.0
        note: One diverged run without outages raises the paper's gains at 0.1. We
          leave out its last column, which takes the best rate for each data set and
          seed. The published accuracies under outages are means of Table 12.
      table_29:
        title: Random mixing and Ditto against training without outages
        experiment:
        - sparse_mixing
        - sparse_mixing_ditto
        - iid_shares
        - iid_ditto
        where:
          availability:
          - always
          - iid_0.6
        methods:
        - random_1
        - random_2
        - random_3
        - dfedavg
        - sfg
        - sfg_cut
        - sfg_cut_2
        - always_on
        table:
          metrics:
          - gain
          baseline: always_on
          digits: 2
          rows:
          - experiment
          - method
          columns:
          - task
          published_rows:
            sparse_mixing, random_1:
              gain:
              - -0.17
              - 2.97
              - -0.23
            sparse_mixing, random_2:
              gain:
              - 1.26
              - 2.51
              - 0.33
            sparse_mixing, random_3:
              gain:
              - 0.79
              - 1.33
              - 0.12
            sparse_mixing_ditto, random_2:
              gain:
              - 0.44
              - 1.02
              - 0.47
            iid_ditto, dfedavg:
              gain:
              - -6.41
              - -9.77
              - -2.83
            iid_shares, dfedavg:
              gain:
              - -4.66
              - -5.08
              - -2.93
            iid_ditto, sfg:
              gain:
              - -3.73
              - -5.6
              - -1.48
            iid_shares, sfg:
              gain:
              - -2.16
              - -1.66
              - -1.12
            iid_ditto, sfg_cut:
              gain:
              - -1.66
              - -2.09
              - -0.17
            iid_shares, sfg_cut:
              gain:
              - 0.27
              - 2.95
              - 0.48
            iid_ditto, sfg_cut_2:
              gain:
              - -3.4
              - -4.36
              - -0.88
            iid_shares, sfg_cut_2:
              gain:
              - -1.36
              - 0.93
              - -0.43
          beside:
          - metrics:
            - gain
            - wins
            - pairs
            baseline: always_on
            digits: 2
            rows:
            - experiment
            - method
            mean_over:
            - task
            published_rows:
              sparse_mixing, random_1:
                gain: 0.86
                wins: 10
                pairs: 15
              sparse_mixing, random_2:
                gain: 1.36
                wins: 14
                pairs: 15
              sparse_mixing, random_3:
                gain: 0.75
                wins: 13
                pairs: 15
              sparse_mixing_ditto, random_2:
                gain: 0.64
                wins: 15
                pairs: 15
              iid_ditto, dfedavg:
                gain: -6.34
                wins: 0
                pairs: 15
              iid_shares, dfedavg:
                gain: -4.22
                wins: 0
                pairs: 15
              iid_ditto, sfg:
                gain: -3.61
                wins: 0
                pairs: 15
              iid_shares, sfg:
                gain: -1.65
                wins: 0
                pairs: 15
              iid_ditto, sfg_cut:
                gain: -1.31
                wins: 2
                pairs: 15
              iid_shares, sfg_cut:
                gain: 1.23
                wins: 11
                pairs: 15
              iid_ditto, sfg_cut_2:
                gain: -2.88
                wins: 1
                pairs: 15
              iid_shares, sfg_cut_2:
                gain: -0.29
                wins: 5
                pairs: 15
        note: Under i.i.d. outages, 60 % of rounds are offline. Always on is DFedAvg
          without outages, with the backbone of the row.
      table_30:
        title: The objective of the theory against the gain
        omitted: It needs a diagnostic of the weights, which we do not build, for
          20 rules that the paper does not list.
      table_31:
        title: Gain over DFedAvg without and with discounting the receiver
        experiment: all_rules
        methods:
        - dfedavg
        - neighbours_age
        - neighbours_lag
        - neighbours_count
        - lag_received
        - receiver_kept
        - aoi_inclusive
        - sfg
        - sfg_counts
        - sfg_cut
        table:
          metrics:
          - gain
          baseline: dfedavg
          digits: 2
          groups:
            staleness:
              ages:
              - neighbours_age
              - aoi_inclusive
              lags:
              - neighbours_lag
              - sfg
              counts:
              - neighbours_count
              - sfg_counts
              lags_with_the_receiver_pinned:
              - lag_received
              - sfg
              cut_on_lags:
              - receiver_kept
              - sfg_cut
            discounted:
              neighbours only:
              - neighbours_age
              - neighbours_lag
              - neighbours_count
              - lag_received
              - receiver_kept
              self-inclusive:
              - aoi_inclusive
              - sfg
              - sfg_counts
              - sfg_cut
          rows:
          - staleness
          columns:
          - discounted
          mean_over:
          - task
          - availability
          published_rows:
            ages:
              gain:
              - 0.94
              - 2.44
            lags:
              gain:
              - 1.48
              - 3.49
            counts:
              gain:
              - 1.14
              - 3.66
            lags_with_the_receiver_pinned:
              gain:
              - 1.73
              - 3.49
            cut_on_lags:
              gain:
              - 1.9
              - 3.97
          beside:
          - rows:
            - staleness
            mean_over:
            - task
            - availability
            metrics:
            - gain
            - wins
            - pairs
            baseline:
              ages: neighbours_age
              lags: neighbours_lag
              counts: neighbours_count
              lags_with_the_receiver_pinned: lag_received
              cut_on_lags: receiver_kept
            interval: true
            digits: 2
            published_rows:
              ages:
                gain: 1.5
                low: 1.42
                high: 1.59
                wins: 118
                pairs: 120
              lags:
                gain: 2.01
                low: 1.91
                high: 2.11
                wins: 117
                pairs: 120
              counts:
                gain: 2.52
                low: 2.38
                high: 2.66
                wins: 119
                pairs: 120
              lags_with_the_receiver_pinned:
                gain: 1.76
                low: 1.65
                high: 1.86
                wins: 118
                pairs: 120
              cut_on_lags:
                gain: 2.07
                low: 1.93
                high: 2.2
                wins: 119
                pairs: 120
            title: Difference
            groups:
              staleness:
                ages:
                - neighbours_age
                - aoi_inclusive
                lags:
                - neighbours_lag
                - sfg
                counts:
                - neighbours_count
                - sfg_counts
                lags_with_the_receiver_pinned:
                - lag_received
                - sfg
                cut_on_lags:
                - receiver_kept
                - sfg_cut
        note: In a name such as bursty 0.8, the number is the share of rounds offline.
          The unit of any published 95 % interval is the pair of data set and seed,
          of which the paper has 15.
      table_32:
        title: Gains with the best learning rate of each rule
        experiment: learning_rates
        table:
          rows:
          - method
          columns:
          - task
          mean_over:
          - availability
          metrics:
          - test
          tuned:
          - training.learning_rate
          published_rows:
            dfedavg:
              test:
              - 65.2
              - 24.2
              - 79.8
            aoi_ipw:
              gain:
              - 1.64
              - 1.89
              - 1.5
            aoi_inclusive:
              gain:
              - 2.35
              - 2.47
              - 1.98
            sfg:
              gain:
              - 4.31
              - 4.24
              - 3.69
          beside:
          - rows:
            - method
            columns:
            - task
            mean_over:
            - availability
            metrics:
            - gain
            tuned:
            - training.learning_rate
            title: Difference
            baseline: dfedavg
            digits: 2
            published_rows:
              dfedavg:
                test:
                - 65.2
                - 24.2
                - 79.8
              aoi_ipw:
                gain:
                - 1.64
                - 1.89
                - 1.5
              aoi_inclusive:
                gain:
                - 2.35
                - 2.47
                - 1.98
              sfg:
                gain:
                - 4.31
                - 4.24
                - 3.69
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            - wins
            - pairs
            baseline: dfedavg
            tuned:
            - training.learning_rate
            digits: 2
            published:
              gain:
              - 1.68
              - 2.27
              - 4.08
              wins: 36
              pairs: 36
        note: The paper's best rate is 0.05 on CIFAR-10 and for SFG-L on CIFAR-100,
          and otherwise 0.1.
      table_33:
        title: Gains averaged over time
        omitted: It scores each run over three spans of rounds, and our tables have
          one span for all columns.
      table_34:
        title: Gain over DFedAvg by quartile of availability
        experiment: all_rules
        where:
          availability:
          - hetero_0.6
          - hetero_0.77
          - flash_relaxed
          - flash_strict
          - stunner
        methods:
        - dfedavg
        - aoi_received
        - aoi_ipw
        - dflaa_sync
        - limited_2
        - sfg_counts
        - sfg_counts_ipw
        - aoi_inclusive
        - aoi_inclusive_ipw
        - sfg
        - sfg_ipw
        - sfg_cut
        - sfg_cut_ipw
        table:
          rows:
          - method
          mean_over:
          - task
          - availability
          metrics:
          - gain_q1
          - gain_q2
          - gain_q3
          - gain_q4
          baseline: dfedavg
          groups:
            processes:
              heterogeneous rates:
              - hetero_0.6
              - hetero_0.77
              real traces:
              - flash_relaxed
              - flash_strict
              - stunner
          columns:
          - processes
          digits: 2
          published_rows:
            aoi_received:
              gain_q1:
              - -0.18
              - 0.96
              gain_q2:
              - -0.01
              - 1.07
              gain_q3:
              - 0.23
              - 1.3
              gain_q4:
              - 1.12
              - 1.67
            aoi_ipw:
              gain_q1:
              - 1.33
              - 1.18
              gain_q2:
              - 1.38
              - 1.27
              gain_q3:
              - 1.51
              - 1.35
              gain_q4:
              - 1.83
              - 1.52
            dflaa_sync:
              gain_q1:
              - 1.46
              - 0.84
              gain_q2:
              - 1.6
              - 0.75
              gain_q3:
              - 1.75
              - 0.74
              gain_q4:
              - 1.65
              - 0.99
            limited_2:
              gain_q1:
              - 1.83
              - 3.79
              gain_q2:
              - 1.92
              - 3.92
              gain_q3:
              - 2.12
              - 3.85
              gain_q4:
              - 2.47
              - 3.98
            sfg_counts:
              gain_q1:
              - 1.25
              - 3.74
              gain_q2:
              - 1.46
              - 3.96
              gain_q3:
              - 1.88
              - 3.83
              gain_q4:
              - 2.32
              - 3.9
            sfg_counts_ipw:
              gain_q1:
              - 2.8
              - 4.29
              gain_q2:
              - 2.55
              - 4.36
              gain_q3:
              - 3.01
              - 4.2
              gain_q4:
              - 3.12
              - 4.33
            aoi_inclusive:
              gain_q1:
              - 1.27
              - 1.73
              gain_q2:
              - 1.53
              - 2.0
              gain_q3:
              - 1.75
              - 2.17
              gain_q4:
              - 2.48
              - 2.35
            aoi_inclusive_ipw:
              gain_q1:
              - 2.5
              - 2.11
              gain_q2:
              - 2.64
              - 2.28
              gain_q3:
              - 2.9
              - 2.41
              gain_q4:
              - 3.21
              - 2.48
            sfg:
              gain_q1:
              - 1.35
              - 3.74
              gain_q2:
              - 1.3
              - 3.93
              gain_q3:
              - 1.61
              - 3.77
              gain_q4:
              - 1.99
              - 3.91
            sfg_ipw:
              gain_q1:
              - 3.19
              - 4.28
              gain_q2:
              - 2.78
              - 4.42
              gain_q3:
              - 2.99
              - 4.13
              gain_q4:
              - 3.15
              - 4.15
            sfg_cut:
              gain_q1:
              - 1.21
              - 3.92
              gain_q2:
              - 1.34
              - 3.92
              gain_q3:
              - 1.71
              - 3.92
              gain_q4:
              - 2.08
              - 3.98
            sfg_cut_ipw:
              gain_q1:
              - 2.19
              - 4.45
              gain_q2:
              - 2.17
              - 4.34
              gain_q3:
              - 2.4
              - 4.17
              gain_q4:
              - 2.61
              - 4.21
      table_35:
        title: Accuracy and gain over six days of STUNner
        experiment:
        - six_days
        - model_rules_six_days
        table:
          rows:
          - method
          columns:
          - task
          mean_over:
          - availability
          metrics:
          - test
          published_rows:
            local:
              test:
              - 62.5
              - 21.9
              - 72.3
              gain: -2.31
              wins: 1
              pairs: 15
            dfedavg:
              test:
              - 64.3
              - 22.3
              - 77.1
            model_age:
              test:
              - 66.0
              - 24.1
              - 79.2
              gain: 1.9
              wins: 15
              pairs: 15
            limited_2:
              test:
              - 69.2
              - 28.2
              - 82.5
              gain: 5.41
              wins: 15
              pairs: 15
            limited_5:
              test:
              - 69.0
              - 28.0
              - 82.2
              gain: 5.19
              wins: 15
              pairs: 15
            limited_10:
              test:
              - 68.9
              - 27.6
              - 82.2
              gain: 5.02
              wins: 15
              pairs: 15
            limited_50:
              test:
              - 66.9
              - 25.3
              - 80.0
              gain: 2.83
              wins: 15
              pairs: 15
            sfg_counts:
              test:
              - 69.2
              - 28.2
              - 82.4
              gain: 5.38
              wins: 15
              pairs: 15
            sfg_counts_ipw:
              test:
              - 69.6
              - 28.5
              - 82.8
              gain: 5.76
              wins: 15
              pairs: 15
            aoi_received:
              test:
              - 65.3
              - 23.5
              - 78.0
              gain: 1.01
              wins: 15
              pairs: 15
            dflaa_sync:
              test:
              - 64.8
              - 23.1
              - 77.5
              gain: 0.59
              wins: 14
              pairs: 15
            aoi_ipw:
              test:
              - 65.3
              - 23.8
              - 78.3
              gain: 1.26
              wins: 15
              pairs: 15
            youngest:
              test:
              - 66.6
              - 24.7
              - 79.1
              gain: 2.23
              wins: 15
              pairs: 15
            reset:
              test:
              - 65.1
              - 23.2
              - 78.0
              gain: 0.9
              wins: 15
              pairs: 15
            aoi_inclusive:
              test:
              - 66.6
              - 24.9
              - 79.2
              gain: 2.34
              wins: 15
              pairs: 15
            freshest:
              test:
              - 69.1
              - 28.1
              - 82.3
              gain: 5.28
              wins: 15
              pairs: 15
            sfg:
              test:
              - 69.2
              - 28.0
              - 82.4
              gain: 5.3
              wins: 15
              pairs: 15
            sfg_ipw:
              test:
              - 69.5
              - 28.6
              - 82.6
              gain: 5.67
              wins: 15
              pairs: 15
            sfg_cut:
              test:
              - 69.2
              - 28.1
              - 82.3
              gain: 5.31
              wins: 15
              pairs: 15
            sfg_cut_2:
              test:
              - 69.1
              - 28.0
              - 82.3
              gain: 5.26
              wins: 15
              pairs: 15
            sfg_cut_ipw:
              test:
              - 69.6
              - 28.7
              - 82.7
              gain: 5.79
              wins: 15
              pairs: 15
            dfedavg_catch_up:
              test:
              - 65.4
              - 23.7
              - 78.4
              gain: 1.28
              wins: 15
              pairs: 15
            sfg_catch_up:
              test:
              - 69.9
              - 28.8
              - 83.1
              gain: 6.02
              wins: 15
              pairs: 15
            model_memory:
              test:
              - 49.7
              - 10.9
              - 24.9
              gain: -26.09
              wins: 0
              pairs: 15
            amplify:
              test:
              - 64.1
              - 22.5
              - 76.7
              gain: -0.12
              wins: 8
              pairs: 15
            relative_variance:
              test:
              - 62.5
              - 21.2
              - 73.5
              gain: -2.13
              wins: 0
              pairs: 15
          beside:
          - rows:
            - method
            mean_over:
            - task
            - availability
            metrics:
            - gain
            - wins
            - pairs
            baseline: dfedavg
            digits: 2
            published_rows:
              local:
                test:
                - 62.5
                - 21.9
                - 72.3
                gain: -2.31
                wins: 1
                pairs: 15
              dfedavg:
                test:
                - 64.3
                - 22.3
                - 77.1
              model_age:
                test:
                - 66.0
                - 24.1
                - 79.2
                gain: 1.9
                wins: 15
                pairs: 15
              limited_2:
                test:
                - 69.2
                - 28.2
                - 82.5
                gain: 5.41
                wins: 15
                pairs: 15
              limited_5:
                test:
                - 69.0
                - 28.0
                - 82.2
                gain: 5.19
                wins: 15
                pairs: 15
              limited_10:
                test:
                - 68.9
                - 27.6
                - 82.2
                gain: 5.02
                wins: 15
                pairs: 15
              limited_50:
                test:
                - 66.9
                - 25.3
                - 80.0
                gain: 2.83
                wins: 15
                pairs: 15
              sfg_counts:
                test:
                - 69.2
                - 28.2
                - 82.4
                gain: 5.38
                wins: 15
                pairs: 15
              sfg_counts_ipw:
                test:
                - 69.6
                - 28.5
                - 82.8
                gain: 5.76
                wins: 15
                pairs: 15
              aoi_received:
                test:
                - 65.3
                - 23.5
                - 78.0
                gain: 1.01
                wins: 15
                pairs: 15
              dflaa_sync:
                test:
                - 64.8
                - 23.1
                - 77.5
                gain: 0.59
                wins: 14
                pairs: 15
              aoi_ipw:
                test:
                - 65.3
                - 23.8
                - 78.3
                gain: 1.26
                wins: 15
                pairs: 15
              youngest:
                test:
                - 66.6
                - 24.7
                - 79.1
                gain: 2.23
                wins: 15
                pairs: 15
              reset:
                test:
                - 65.1
                - 23.2
                - 78.0
                gain: 0.9
                wins: 15
                pairs: 15
              aoi_inclusive:
                test:
                - 66.6
                - 24.9
                - 79.2
                gain: 2.34
                wins: 15
                pairs: 15
              freshest:
                test:
                - 69.1
                - 28.1
                - 82.3
                gain: 5.28
                wins: 15
                pairs: 15
              sfg:
                test:
                - 69.2
                - 28.0
                - 82.4
                gain: 5.3
                wins: 15
                pairs: 15
              sfg_ipw:
                test:
                - 69.5
                - 28.6
                - 82.6
                gain: 5.67
                wins: 15
                pairs: 15
              sfg_cut:
                test:
                - 69.2
                - 28.1
                - 82.3
                gain: 5.31
                wins: 15
                pairs: 15
              sfg_cut_2:
                test:
                - 69.1
                - 28.0
                - 82.3
                gain: 5.26
                wins: 15
                pairs: 15
              sfg_cut_ipw:
                test:
                - 69.6
                - 28.7
                - 82.7
                gain: 5.79
                wins: 15
                pairs: 15
              dfedavg_catch_up:
                test:
                - 65.4
                - 23.7
                - 78.4
                gain: 1.28
                wins: 15
                pairs: 15
              sfg_catch_up:
                test:
                - 69.9
                - 28.8
                - 83.1
                gain: 6.02
                wins: 15
                pairs: 15
              model_memory:
                test:
                - 49.7
                - 10.9
                - 24.9
                gain: -26.09
                wins: 0
                pairs: 15
              amplify:
                test:
                - 64.1
                - 22.5
                - 76.7
                gain: -0.12
                wins: 8
                pairs: 15
              relative_variance:
                test:
                - 62.5
                - 21.2
                - 73.5
                gain: -2.13
                wins: 0
                pairs: 15
        note: The paper also has PWG and PWG-L, which we lack.
      weights:
        label: Worked example, not in the paper
        title: The weight that a returning client gives its own stale model
        theory: scalar_toy
      gain:
        label: Gain in our audit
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
      wins:
        label: Wins in our audit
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
      aoi_gain:
        label: Rules on ages in our audit
        title: Gain of the better of AoI and SFG over DFedAvg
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
      accuracy_over_time:
        label: Learning curves of our audit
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
      clients:
        label: Number of clients
        title: Gain over DFedAvg with up to 300 clients
        experiment: clients
        figure:
          x: clients
          baseline: dfedavg
        note: The paper's own results for 50 and 300 clients are in Table 16.
  fedswe:
    title: 'FedSWE: federated learning under non-stationary client availability'
    paper:
      title: 'Resilience Beyond Stationary Client Unavailability: Unlocking Efficient
        and Unbiased Federated Learning'
      authors:
      - Ming Xiang
      - Stratis Ioannidis
      - Edmund Yeh
      - Carlee Joe-Wong
      - Lili Su
      url: https://arxiv.org/abs/2609.04763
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
        draws: fedawe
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
          dataset.normalisation: null
        only_clipping:
          training.clip_norm: null
          rule.innovation_clip: 0.5
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: image
          training.order: fresh
          dataset.normalisation: null
        only_evaluated_model:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: client_mean
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: image
          training.order: fresh
          dataset.normalisation: null
        only_probabilities:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: realised
          head_init: kaiming
          training.augmentation: image
          training.order: fresh
          dataset.normalisation: null
        only_initialisation:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: pytorch
          training.augmentation: image
          training.order: fresh
          dataset.normalisation: null
        only_augmentation:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: batch
          training.order: fresh
          dataset.normalisation: null
        only_batches:
          training.clip_norm: 0.5
          rule.innovation_clip: null
          evaluated: global
          availability.probability.base.labels: drawn
          head_init: kaiming
          training.augmentation: image
          training.order: persistent
          dataset.normalisation: null
      task:
        svhn:
          dataset:
            kind: svhn
            normalisation:
              mean:
              - 0.4376821
              - 0.4437697
              - 0.47280442
              std:
              - 0.19803012
              - 0.20101562
              - 0.19703614
          model: cnn_svhn
          training.flip: false
        cifar10:
          dataset:
            kind: cifar10
            normalisation:
              mean:
              - 0.4914
              - 0.4822
              - 0.4465
              std:
              - 0.2023
              - 0.1994
              - 0.201
          model: cnn_cifar10
          evaluation.every: 10
        cinic10:
          dataset:
            kind: cinic10
            normalisation:
              mean:
              - 0.47889522
              - 0.47227842
              - 0.43047404
              std:
              - 0.24205776
              - 0.23828046
              - 0.25874835
          model: cnn_cinic10
        svhn_long:
          dataset:
            kind: svhn
            normalisation:
              mean:
              - 0.4376821
              - 0.4437697
              - 0.47280442
              std:
              - 0.19803012
              - 0.20101562
              - 0.19703614
          model: cnn_svhn
          training.flip: false
          rounds: 10000
        cifar10_long:
          dataset:
            kind: cifar10
            normalisation:
              mean:
              - 0.4914
              - 0.4822
              - 0.4465
              std:
              - 0.2023
              - 0.1994
              - 0.201
          model: cnn_cifar10
          rounds: 20000
        cifar10_start:
          dataset:
            kind: cifar10
            normalisation:
              mean:
              - 0.4914
              - 0.4822
              - 0.4465
              std:
              - 0.2023
              - 0.1994
              - 0.201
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
        seeds:
        - 3
        - 4
        - 6
      own_seeds:
        title: Staircase availability with our own seeds
        audit: true
        setting:
          partition:
            draws: null
        factors:
          task:
          - cifar10
          availability:
          - staircase
        methods:
        - fedau
        - fedswe_km
        - fedswe_k0
        analysis:
          baseline:
          - fedau
          published: config/published/fedswe.csv
        skip: false
        seeds: 3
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
        seeds:
        - 3
        - 4
        - 6
        - 100
        - 101
        - 102
        - 103
        - 104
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
        seeds:
        - 3
        - 4
        - 6
        - 100
        - 101
        - 102
        - 103
        - 104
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
      gfedavg:
        title: gFedAvg in one setting of Table 2
        shows_collapse_in:
        - dynamics
        - periodic
        factors:
          task:
          - cifar10
          availability:
          - sine
        methods:
        - gfedavg
        analysis:
          baseline: gfedavg
          figures:
          - accuracy_over_time
        skip: false
        seeds:
        - 3
        - 4
        - 6
      gfedavg_dynamics:
        title: gFedAvg in all settings of Table 2
        audit: true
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
        - gfedavg
        analysis:
          baseline: gfedavg
          figures:
          - accuracy_over_time
        skip: false
        seeds:
        - 3
        - 4
        - 6
        - 100
        - 101
        - 102
      gfedavg_periodic:
        title: gFedAvg under cyclic participation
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
        - gfedavg
        analysis:
          baseline: gfedavg
          figures:
          - accuracy_over_time
          tail: 500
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
        seeds:
        - 3
        - 4
        - 6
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
local_names:
  cifar10: cifar10_batches.tar.xz
  flash_timers: flash_cached_timers.json
  emnist: emnist_bymerge_test.npz
  cifar100: cifar100
  flash_matrix: flash_availability_matrix.npy
only:
- fedswe/cyclic_start_seeds
- fedswe/cyclic_start
- sfg/table_3:cifar10:availability=bursty_0.8
- sfg/figure_2:cifar10:availability=bursty_0.8:method=receiver_kept+age_cut+sfg_cut_10+placebo_cut
- sfg/table_3:cifar10:availability=hetero_0.77:method=dfedavg+aoi_ipw+sfg_cut
- sfg/table_3:cifar100:availability=bursty_0.8:method=dfedavg+aoi_ipw+sfg_cut
- dflaa/table_6
- dflaa/table_3:emnist
- dflaa/soft_dsgd
- dflaa/table_4:emnist
- dflaa/table_5
- dflaa/ablation:emnist
- dflaa/ablation_unequal:emnist
- dflaa/figure_6:emnist
- sfg/table_3:cifar10:availability=iid_0.6+bursty_0.6+bursty_0.8+hetero_0.6+hetero_0.77:method=dfedavg+aoi_ipw+sfg_cut
- sfg/main:cifar10:availability=iid_0.6+bursty_0.6+bursty_0.8+hetero_0.6+hetero_0.77:method=always_on
- sfg/flash_stand_in
- fedswe/own_seeds
- fedswe/table_2:cifar10:availability=stationary+staircase:method=fedavg_all
- fedswe/table_2:cifar10:availability=stationary:method=fedau+fedswe_k0
- fedswe/table_2:cifar10:availability=stationary:method=fedau+fedswe_k0+fedswe_km
calls:
- study: fedswe
  only:
  - fedswe/cyclic_start_seeds
  - fedswe/cyclic_start
  overrides: {}
- study: fedswe
  only:
  - fedswe/own_seeds
  overrides:
    presets:
      task:
        cifar10:
          dataset: cifar10
- study: fedswe
  only:
  - fedswe/table_2:cifar10:availability=stationary+staircase:method=fedavg_all
  - fedswe/table_2:cifar10:availability=stationary:method=fedau+fedswe_k0
  - fedswe/table_2:cifar10:availability=stationary:method=fedau+fedswe_k0+fedswe_km
  overrides:
    experiments:
      dynamics:
        seeds:
        - 3
        - 4
        - 6
left_out:
- dflaa/loss
- dflaa/protocols
- dflaa/ablation
- dflaa/ablation_unequal
- dflaa/epochs
- dflaa/topology
- dflaa/tau
- dflaa/staleness
- dflaa/nodes
- dflaa/heterogeneity
- dflaa/links
- dflaa/resnet
- dflaa/audit
- dflaa/audit_cifar10
- dflaa/bursty
- sfg/main
- sfg/outage_free
- sfg/halves
- sfg/all_rules
- sfg/age_discounts
- sfg/variations
- sfg/skews
- sfg/lag_discounts
- sfg/pilot
- sfg/iid_shares
- sfg/iid_rates
- sfg/six_days
- sfg/model_rules
- sfg/model_rules_six_days
- sfg/amplification
- sfg/outage_structures
- sfg/outage_modes
- sfg/full_model
- sfg/momentum
- sfg/ditto
- sfg/personal_head
- sfg/link_failures
- sfg/learning_rates
- sfg/sparse_mixing
- sfg/sparse_mixing_ditto
- sfg/iid_ditto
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
- fedswe/gfedavg
- fedswe/gfedavg_dynamics
- fedswe/gfedavg_periodic
- fedswe/protocols
- fedswe/tuning
- fedswe/local_rates
- fedswe/server_rates
