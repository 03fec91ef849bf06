runs_per_job:
  cpu: 1
  gpu: 12
jobs_per_gpu: auto
checkpoint_minutes: 10
describe: []
device: auto
local:
  emnist: sha256:6683e29ae1c8565060c3024af8b20857d8e4857f090635493417ac585447fea1
  flash_matrix: sha256:0e1fd495d897be617a5b0bb280dd6c43b16774b4b22a7c5ae67b88d7d4285c84
offline: true
overrides: {}
plugins:
- one_fleet
scale: emnist
studies:
- one_fleet
without: []
study_settings:
  one_fleet:
    title: Three papers' methods on one fleet of phones
    engine: server
    own_settings: true
    caveats: None of the papers makes this comparison, and the setting is our own,
      so it neither confirms nor refutes them. A server reaches every online phone,
      whereas a gossiping phone reaches only those of its six neighbours that are
      online. Links lose nothing, so DFL-AA's correction for packet loss is idle.
      FedAvg is scored by its global model, and the other methods by the mean of the
      clients' models, which includes those of phones that have long been offline.
    setting:
      dataset: emnist
      clients: 50
      partition:
        kind: dirichlet_common_test
        alpha: 0.3
      rounds: 192
      availability:
        kind: trace
        trace: flash_matrix
        start_slot: 48
        unknown: offline
        min_coverage: 0
        drop_never_online: true
        replacement: never
      model:
        kind: mlp
        hidden:
        - 256
        - 256
        dropout: 0.1
      training:
        steps: 5
        batch_size: 64
        learning_rate: 0.1
      evaluated: client_mean
      evaluation:
        every: 8
        train_images: 400
        last: 0
        last_every: 1
      topology:
        kind: random_regular
        degree: 6
      round_seconds: 1
      server_learning_rate: 1.0
      head_init: kaiming
    methods:
      fedavg_active:
        rule:
          kind: fedavg_active
      fedswe_km:
        rule:
          kind: fedswe
          innovation_clip: 0.5
          k: 50
      dfedavg:
        engine: gossip
        rule:
          kind: dfedavg
      sfg_cut:
        engine: gossip
        rule:
          kind: sfg_cut
          margin: 1
      soft_dsgd:
        engine: events
        rule:
          kind: soft_dsgd
          over: in_neighbours
      dflaa:
        engine: events
        rule:
          kind: dflaa
          beta: 0.05
          c_min: 0.1
          q_floor: 0.05
          update_on: reception
          tau: 5
    seeds:
    - 500
    - 501
    - 502
    - 503
    - 504
    analysis:
      baseline:
      - fedavg_active
      - dfedavg
      - soft_dsgd
      last_rounds: 48
      tables:
      - ranking
      figures:
      - accuracy_over_time
      equivalence_margin: 0.5
      score: test accuracy
    experiments:
      main:
        title: A server, gossip and asynchronous gossip, tuned equally
        methods:
        - fedavg_active
        - fedswe_km
        - dfedavg
        - sfg_cut
        - soft_dsgd
        - dflaa
        tune:
          standard: true
          keep_untuned: false
          curves: false
    styles:
      fedswe_km:
        label: FedSWE
      dfedavg:
        colour: '#56b4e9'
      sfg_cut:
        colour: '#0173b2'
local_names:
  emnist: emnist_bymerge_test.npz
  flash_matrix: flash_availability_matrix.npy
only:
- papers
