# Tiny runs that together use every engine and way of training; ../../recorded.py says what they are for.
# Each is a spec as `python -m outagefl run` takes it.
settings:
  gossip: &gossip
    study: sfg
    engine: gossip
    seed: 5
    clients: 6
    rounds: 8
    dataset: {kind: digits}
    partition: {kind: dirichlet, alpha: 1.0, test_images: 20}
    topology: {kind: random_regular, degree: 3}
    model: {kind: cnn, channels: [4, 4], hidden: [8]}
    evaluation: {every: 2}
  server: &server
    study: fedswe
    engine: server
    seed: 5
    clients: 8
    rounds: 10
    dataset: {kind: digits}
    partition: {kind: dirichlet_common_test, alpha: 0.5, class_groups: 1}
    model: {kind: cnn, channels: [4, 4], hidden: [8]}
    evaluation: {every: 3, last: 3, last_every: 1, train_images: 100}
    evaluated: global
    server_learning_rate: 1.0
    head_init: kaiming
  events: &events
    study: dflaa
    engine: events
    seed: 5
    clients: 5
    horizon: 5
    dataset: {kind: digits}
    partition: {kind: dirichlet_over_clients, alpha: 0.5}
    topology: {kind: directed_erdos_renyi, degree: 3, cycle: true}
    links: {kind: uniform, low: 0.1, high: 0.5}
    speeds: {kind: classes, intervals: [0.5, 1.0, 2.0]}
    channel: {kind: bernoulli}
    init: pytorch
    chunk: 20
    fill_at: aggregation
    exchange: all
    evaluation: {every: 1, clock: seconds}

runs:
  gossip:                       # plain SGD
    <<: *gossip
    order: mix_then_train
    returning: trains_and_mixes
    availability: {kind: markov, mean_on: 2, mean_off: 2}
    training: {steps: 5, batch_size: 8, learning_rate: 0.2}
    rule: {kind: sfg_cut, gamma: 0.5, margin: 1}
  gossip_train_then_mix:
    <<: *gossip
    order: train_then_mix
    returning: only_mixes
    availability: {kind: diurnal, period: 6, low: 0.2, high: 0.9, phase_spread: 0.25}
    training: {steps: 3, batch_size: 8, learning_rate: 0.05, order: persistent, optimiser: sgd, momentum: 0.9}
    rule: {kind: sfg_online, gamma: 0.5}
  gossip_trace:
    <<: *gossip
    order: mix_then_train
    returning: only_trains
    availability: {kind: trace, trace: {kind: custom, slot_minutes: 60, days: 1}, unknown: offline, start_slot: 2, min_coverage: 0, drop_never_online: true, replacement: when_needed}
    training: {steps: 1, unit: epochs, batch_size: 64, learning_rate: 0.1, order: whole_epochs, augmentation: image, flip: false, weight_decay: 0.001}
    rule: {kind: lag_received, gamma: 0.5}
  gossip_chosen_margin:         # outages of whole communities; the margin is chosen on another seed
    <<: *gossip
    order: mix_then_train
    returning: trains_and_mixes
    availability: {kind: regional, mean_on: 2, mean_off: 3, correlation: 0.5, communities: {kind: fluid, count: 2}}
    training: {steps: 4, batch_size: 8, learning_rate: 0.2}
    rule: {kind: sfg_cut, gamma: 0.5, margin: {kind: best_mean, candidates: [0, 3], seeds: [1000], tail: 0.5}}

  server_fedswe:                # the paper's protocol
    <<: *server
    availability: {kind: independent, probability: {kind: sine, gamma: 0.3, period: 6, base: {kind: label_mix, labels: drawn}}}
    training: &fedswe {steps: 5, batch_size: 16, learning_rate: 0.3, schedule: inverse_sqrt, clip_norm: 0.5, order: fresh, augmentation: image, flip: true}
    rule: {kind: fedswe, k: 2, innovation_clip: null}
  server_fedswe_released:       # the released code's
    <<: *server
    availability: {kind: independent, probability: {kind: interleaved, gamma: 0.3, period: 6, threshold: 0.1, base: {kind: label_mix, labels: realised}}}
    training: {<<: *fedswe, clip_norm: null, order: persistent, augmentation: batch}
    rule: {kind: fedswe, k: 0, innovation_clip: 0.5}
    evaluated: client_mean
    head_init: pytorch
  server_mifa:
    <<: *server
    seed: 8
    availability: &staircase {kind: independent, probability: {kind: staircase, period: 4, base: {kind: common, probability: 0.6}}}
    training: &plain {steps: 3, batch_size: 16, learning_rate: 0.1}
    rule: {kind: mifa}
  server_fedvarp:
    <<: *server
    availability: &turns {kind: independent, probability: {kind: periodic, groups: 2, window: 2, within: stationary, base: {kind: common, probability: 0.6}}}
    training: *plain
    rule: {kind: fedvarp}
  server_fedau:
    <<: *server
    availability: *staircase
    training: *plain
    rule: {kind: fedau, longest_interval: 3}
  server_f3ast:
    <<: *server
    availability: *turns
    training: *plain
    rule: {kind: f3ast, beta: 0.1, initial: first_round}
  server_gfedavg:
    <<: *server
    availability: *staircase
    training: *plain
    server_learning_rate: 0.5
    rule: {kind: gfedavg, period: 3, amplification: 2}
  server_fedavg_known:
    <<: *server
    availability: *turns
    training: *plain
    rule: {kind: fedavg_known}

  events_adam:                  # the paper's protocol
    <<: *events
    model: {kind: mlp, hidden: [16], dropout: 0.1}
    training: {steps: 1, unit: epochs, batch_size: 64, order: whole_epochs, optimiser: adam, learning_rate: 0.003}
    rule: &dflaa {kind: dflaa, tau: 5, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}
  events_nesterov:              # the released code's
    <<: *events
    channel: {kind: gilbert_elliott, mean_burst: 3}
    fill_at: reception
    evaluation: {every: 1, clock: events}
    model: &batch_norm {kind: residual_cnn, channels: [4, 4], hidden: [8], dropout: 0.2}
    training: &momentum {steps: 2, unit: batches, batch_size: 8, order: whole_epochs, optimiser: sgd, momentum: 0.9, nesterov: true, learning_rate: 0.2, weight_decay: 0.0005, clip_norm: 1}
    rule: {<<: *dflaa, update_on: aggregation}
  events_parameters:            # BatchNorm statistics stay at home
    <<: *events
    exchange: parameters
    model: *batch_norm
    training: {<<: *momentum, nesterov: false}
    rule: {kind: soft_dsgd, over: in_neighbours}

# The other rules and scenarios, on dense networks.
components:
  dfedavg: &dense_gossip
    <<: *gossip
    rounds: 4
    model: &dense {kind: cnn, channels: [], hidden: [8]}
    order: mix_then_train
    returning: trains_and_mixes
    availability: &markov {kind: markov, mean_on: 2, mean_off: 1.5}
    training: *plain
    rule: {kind: dfedavg}
  aoi_inclusive: {<<: *dense_gossip, rule: {kind: aoi_inclusive, gamma: 0.5}, topology: {kind: complete}}
  aoi_received: {<<: *dense_gossip, rule: {kind: aoi_received, gamma: 0.5}, topology: {kind: erdos_renyi, degree: 3}}
  freshest: {<<: *dense_gossip, rule: {kind: freshest}, topology: {kind: ring}, availability: {kind: bernoulli, probability: 0.7}}
  limited_merge: {<<: *dense_gossip, rule: {kind: limited_merge, limit: 0}, topology: {kind: watts_strogatz, neighbors: 4, rewiring: 0.3}}
  local: {<<: *dense_gossip, rule: {kind: local}, availability: {kind: smartphone, drop_never_online: true}}
  metropolis: {<<: *dense_gossip, rule: {kind: metropolis}, topology: {kind: barabasi_albert, attachments: 2}, availability: {kind: always}}
  sfg: {<<: *dense_gossip, rule: {kind: sfg, gamma: 0.5}, availability: {kind: coupled, of: *markov, coupling: 1, communities: {kind: fluid, count: 2}}}
  tied: {<<: *dense_gossip, availability: {kind: tied, of: *markov}}
  sfg_paper:                    # the setting of the SFG paper
    <<: *dense_gossip
    model: {kind: cnn, channels: [4], hidden: [8], kernel: 5, padding: 0}
    partition: {kind: dirichlet_over_clients, alpha: 0.3, min_samples: 20, test_images: 20, set_aside: 0.15}
    topology: {kind: nearest_neighbours, neighbours: 2}
    availability: {kind: offline_share, share: 0.4, mean_off: 2, concentration: 2, draws: 5}
    training: {<<: *plain, augmentation: flip, weight_decay: 0.0005}
    rule: {kind: sfg_cut, margin: 1, ipw: true, catch_up: 3}
  age_cut: {<<: *dense_gossip, rule: {kind: age_cut, margin: 0}, availability: {kind: offline_share, share: 0.375}}
  limited_counts: {<<: *dense_gossip, rule: {kind: limited_merge, limit: 1, staleness: count}}
  model_age: {<<: *dense_gossip, rule: {kind: model_age, catch_up: 1}, training: {<<: *plain, order: whole_epochs, augmentation: flip}}
  neighbours_only: {<<: *dense_gossip, rule: {kind: neighbours_only, gamma: 0.5, staleness: count, ipw: delayed}}
  oracle_gls: {<<: *dense_gossip, rule: {kind: oracle_gls, rate: 3}}
  placebo_cut: {<<: *dense_gossip, rule: {kind: placebo_cut, margin: 0}}
  random_mixing: {<<: *dense_gossip, rule: {kind: random_mixing, count: 1}, partition: {kind: shards, shards: 2, test_images: 20, set_aside: 0.15}}
  receiver_kept: {<<: *dense_gossip, rule: {kind: receiver_kept, margin: 0}}
  self_only: {<<: *dense_gossip, rule: {kind: self_only, gamma: 0}, availability: {kind: offline_share, share: 0.375, mean_off: 2}}
  amplify: {<<: *dense_gossip, rule: {kind: amplify, cap: 1}}
  model_memory:
    <<: *dense_gossip
    rule: {kind: model_memory}
    topology: {kind: nearest_neighbours, neighbours: 2}
    availability: &groups {kind: group_outages, share: 0.375, mean_off: 2, alone: 0.1, communities: {kind: k_means, count: 2}}
  relative_variance:
    <<: *dense_gossip
    rule: {kind: relative_variance, forgetting: 0.2}
    availability: {<<: *groups, scattered: true, communities: {kind: fluid, count: 2}}
  gossip_links:
    <<: *dense_gossip
    rule: {kind: sfg, gamma: 0.5, ipw: true}
    links: {kind: homogeneous, loss: 0.4}
    evaluated: client_mean
    evaluation: &with_costs {every: 2, images: 100, costs: true, consensus: true}
  offline_trains: {<<: *dense_gossip, rule: {kind: model_age}, offline: trains, evaluated: clients}
  offline_sends: {<<: *dense_gossip, rule: {kind: sfg, gamma: 0.5}, offline: sends}
  offline_sends_and_mixes: {<<: *dense_gossip, rule: {kind: aoi_inclusive, gamma: 0.5}, offline: sends_and_mixes}
  ditto: {<<: *dense_gossip, backbone: &ditto {kind: ditto, pull: 0.2}}
  personal_head: {<<: *dense_gossip, backbone: {kind: personal_head}}
  fedavg_active: &dense_server
    <<: *server
    rounds: 4
    model: *dense
    availability: {kind: independent, probability: {kind: stationary, base: {kind: common, probability: 0.6}}}
    training: {<<: *fedswe, augmentation: none}
    rule: {kind: fedavg_active}
  fedavg_all: {<<: *dense_server, rule: {kind: fedavg_all}, partition: {kind: iid}, training: *momentum}
  fedawe_draws:
    <<: *dense_server
    dataset: {kind: digits, normalisation: {mean: [0.5], std: [0.25]}}
    partition: {kind: dirichlet_common_test, alpha: 0.5, class_groups: 1, draws: fedawe}
    availability: {kind: independent, probability: {kind: stationary, base: {kind: label_mix, labels: realised}}}
  fedprox: {<<: *dense_server, rule: {kind: fedprox, mu: 0.1}, partition: {kind: quantity_skew, alpha: 1.0}}
  scaffold: {<<: *dense_server, rule: {kind: scaffold}, partition: {kind: shards, shards: 2}}
  server_regions:
    <<: *dense_server
    topology: {kind: nearest_neighbours, neighbours: 2}
    availability: *groups
    evaluated: clients
    evaluation: {<<: *with_costs, last: 0, last_every: 1, train_images: 100}
  server_ditto: {<<: *dense_server, backbone: *ditto, evaluated: personal, partition: &own_tests {kind: dirichlet, alpha: 1.0, test_images: 20}}
  cohort_stragglers:
    <<: *dense_server
    rule: {kind: fedavg_weighted}
    cohort: {kind: by_samples, size: 4}
    clock: {kind: stragglers, share: 0.5, late: partial}
  clock_synchronous: &timed
    <<: *dense_server
    cohort: {kind: power_of_choice, size: 3, candidates: 4}
    devices: {kind: lognormal, samples_per_second: 4, download_mbps: 0.01, upload_mbps: 0.005, compute_spread: 1, bandwidth_spread: 0.5}
    clock: {kind: synchronous, deadline: 30, over_selection: 1.3, late: stale}
    slot_minutes: 1
    slots: 5
  cohort_oort: {<<: *timed, cohort: {kind: oort, size: 3, exploration: 0.4}, clock: {kind: synchronous}, rule: {kind: fedavgm}}
  fedadam: {<<: *dense_server, rule: {kind: fedadam}, server_learning_rate: 0.01}
  fedyogi: {<<: *dense_server, rule: {kind: fedyogi}, server_learning_rate: 0.01}
  clock_buffered:
    <<: *timed
    rule: {kind: fedbuff}
    cohort: {kind: uniform, size: 4}
    devices: {kind: table, device_table: {kind: device_table}}
    clock: {kind: buffered, buffer: 2}
  ad_psgd: &dense_events
    <<: *events
    horizon: 3
    model: {kind: mlp, hidden: [8, 8], dropout: 0.1}
    training: *plain
    rule: {kind: ad_psgd}
  aoi_only: {<<: *dense_events, rule: {kind: aoi_only, tau: 5, c_min: 0.1}}
  dflaa_additive: {<<: *dense_events, rule: {<<: *dflaa, kind: dflaa_additive}}
  fedavg_drop: {<<: *dense_events, rule: {kind: fedavg_drop, over: in_neighbours, if_lossy: complete}, links: {kind: homogeneous, loss: 0.02}}
  ipw_only: {<<: *dense_events, rule: {kind: ipw_only, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}}
  swift: {<<: *dense_events, rule: {kind: swift, own_weight: 0.5}, topology: {kind: directed_complete}}
  swift_adaptive: {<<: *dense_events, rule: {kind: swift_adaptive}, topology: {kind: directed_ring, both_ways: true}}
  events_outages:
    <<: *dense_events
    rule: *dflaa
    availability: *markov
    round_seconds: 0.75
    backbone: {kind: personal_head}
    partition: *own_tests
    evaluated: personal
  events_rounds:
    <<: *dense_events
    horizon: null
    rounds: 4
    round_seconds: 1.0
    availability: *markov
    topology: {kind: ring}
    evaluated: client_mean
    evaluation: {<<: *with_costs, clock: seconds}
