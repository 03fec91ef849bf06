# Options are those of the study fedswe. Unless they are given, the k of fedswe_km becomes the number of clients, and the period
# of gfedavg a day of the trace.
engine: server
setting:
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  evaluation: {train_images: 400}
methods:
  fedavg_active: {rule: {kind: fedavg_active}}
  fedavg_all: {rule: {kind: fedavg_all}}
  fedavg_known: {rule: {kind: fedavg_known}}
  fedprox: {rule: {kind: fedprox, mu: 0.1}}
  scaffold: {rule: {kind: scaffold}}
  gfedavg: {rule: {kind: gfedavg, amplification: 10}}
  fedau: {rule: {kind: fedau, longest_interval: 50}}
  f3ast: {rule: {kind: f3ast, beta: 0.001, initial: first_round}}
  mifa: {rule: {kind: mifa}}
  fedvarp: {rule: {kind: fedvarp}}
  fedswe_k0: {rule: {kind: fedswe, k: 0, innovation_clip: null}}
  fedswe_km: {rule: {kind: fedswe, innovation_clip: null}}
analysis: {score: test accuracy}
