# Partition, graph and options are those of the study sfg.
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
  sfg_cut: {rule: {kind: sfg_cut, gamma: 0.5, margin: 3}}
  sfg_online: {rule: {kind: sfg_online, gamma: 0.5}}
  limited_merge: {rule: {kind: limited_merge, limit: 3}}
  freshest: {rule: {kind: freshest}}
analysis: {score: mean personalized accuracy}
