# The standard methods, by engine. `outagefl rank` ranks all of an engine, and a study takes some with `standard_methods`.
# Each has the options that its authors gave it, as in the studies fedswe, sfg and dflaa. Tuning starts from these values, with the
# ranges of search.yaml. Three options depend on the setting, so a study adds them: k of fedswe_km (the number of clients), period
# of gfedavg (a day) and tau of dflaa (five rounds).
server:
  fedavg_active: {rule: {kind: fedavg_active}}
  fedavg_all: {rule: {kind: fedavg_all}}
  fedavg_weighted: {rule: {kind: fedavg_weighted}, label: FedAvg (weighted), colour: "#332288", dash: "-"}
  fedavg_known: {rule: {kind: fedavg_known}}
  fedprox: {rule: {kind: fedprox, mu: 0.1, weighted: true}, colour: "#999933"}    # weighted by sample counts, as in its authors' code
  scaffold: {rule: {kind: scaffold}, colour: "#ee7733", dash: "-"}
  gfedavg: {rule: {kind: gfedavg, amplification: 10}}
  fedau: {rule: {kind: fedau, longest_interval: 50}}
  f3ast: {rule: {kind: f3ast, beta: 0.001, initial: first_round}}
  mifa: {rule: {kind: mifa}}
  fedvarp: {rule: {kind: fedvarp}}
  fedswe_k0: {rule: {kind: fedswe, k: 0, innovation_clip: 0.5}}    # clipped as in its authors' code
  fedswe_km: {rule: {kind: fedswe, innovation_clip: 0.5}, label: FedSWE}    # the label names no k, since that is tuned
  fedavgm: {rule: {kind: fedavgm, momentum: 0.5}, label: FedAvgM, colour: "#332288", dash: "--"}
  fedadam: {rule: {kind: fedadam, beta1: 0.9, beta2: 0.99, tau: 0.001}, server_learning_rate: 0.02, label: FedAdam, colour: "#aa4499", dash: "-"}
  fedyogi: {rule: {kind: fedyogi, beta1: 0.9, beta2: 0.99, tau: 0.001}, server_learning_rate: 0.02, label: FedYogi, colour: "#aa4499", dash: "--"}
  fedbuff: {rule: {kind: fedbuff, exponent: 0.5}, label: FedBuff, colour: "#882255", dash: "-."}

# SFG's oracle and most of its ablations are left out, and so is catch-up, which trains longer than the others.
gossip:
  dfedavg: {rule: {kind: dfedavg}}
  local: {rule: {kind: local}}
  metropolis: {rule: {kind: metropolis}}
  model_age: {rule: {kind: model_age}}
  model_memory: {rule: {kind: model_memory}}
  amplify: {rule: {kind: amplify, cap: 1}, label: Amplify}
  relative_variance: {rule: {kind: relative_variance, forgetting: 0.2}}
  aoi_received: {rule: {kind: aoi_received, gamma: 0.5}}
  aoi_inclusive: {rule: {kind: aoi_inclusive, gamma: 0.5}}
  lag_received: {rule: {kind: lag_received, gamma: 0.5}}
  sfg: {rule: {kind: sfg, gamma: 0.5}}
  sfg_cut: {rule: {kind: sfg_cut, margin: 1}}
  sfg_online: {rule: {kind: sfg_online, gamma: 0.5}}
  limited_merge: {rule: {kind: limited_merge, limit: 1, staleness: count}, label: Limited}
  freshest: {rule: {kind: freshest}}
  aoi_ipw: {rule: {kind: aoi_received, gamma: 0.5, ipw: true}}
  dflaa_sync: {rule: {kind: neighbours_only, gamma: 0.5, staleness: age, ipw: true}, label: DFL-AA (synchronous)}
  aoi_inclusive_ipw: {rule: {kind: aoi_inclusive, gamma: 0.5, ipw: true}}
  sfg_ipw: {rule: {kind: sfg, gamma: 0.5, ipw: true}}
  sfg_counts_ipw: {rule: {kind: sfg, gamma: 0.5, staleness: count, ipw: true}}
  sfg_cut_ipw: {rule: {kind: sfg_cut, margin: 1, ipw: true}}

events:
  soft_dsgd: {rule: {kind: soft_dsgd, over: in_neighbours}}
  fedavg_drop: {rule: {kind: fedavg_drop, over: in_neighbours, if_lossy: complete}}
  ad_psgd: {rule: {kind: ad_psgd}}
  swift: {rule: {kind: swift, own_weight: 0.5}}
  dflaa: {rule: {kind: dflaa, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}}
