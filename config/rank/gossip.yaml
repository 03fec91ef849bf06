# The rules and their first options are those of the study sfg. Its oracle, Model age and most ablations are left out,
# and so is catch-up, which trains longer than the others. The three baselines that do harm in its Table 4 are left out too.
engine: gossip
setting:
  partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
  topology: {kind: random_regular, degree: 4}
methods:
  dfedavg: {rule: {kind: dfedavg}}
  local: {rule: {kind: local}}
  metropolis: {rule: {kind: metropolis}}
  aoi_received: {rule: {kind: aoi_received, gamma: 0.5}}
  aoi_inclusive: {rule: {kind: aoi_inclusive, gamma: 0.5}}
  lag_received: {rule: {kind: lag_received, gamma: 0.5}}
  sfg: {rule: {kind: sfg, gamma: 0.5}}
  sfg_cut: {rule: {kind: sfg_cut, margin: 1}}
  sfg_online: {rule: {kind: sfg_online, gamma: 0.5}}
  limited_merge: {rule: {kind: limited_merge, limit: 1, staleness: count}, label: Limited}    # the label names no limit, since that is tuned
  freshest: {rule: {kind: freshest}}
  aoi_ipw: {rule: {kind: aoi_received, gamma: 0.5, ipw: true}}
  dflaa_sync: {rule: {kind: neighbours_only, gamma: 0.5, staleness: age, ipw: true}}
  aoi_inclusive_ipw: {rule: {kind: aoi_inclusive, gamma: 0.5, ipw: true}}
  sfg_ipw: {rule: {kind: sfg, gamma: 0.5, ipw: true}}
  sfg_counts_ipw: {rule: {kind: sfg, gamma: 0.5, staleness: count, ipw: true}}
  sfg_cut_ipw: {rule: {kind: sfg_cut, margin: 1, ipw: true}}
analysis: {score: mean personalized accuracy}
