# The rules and their first options are those of the study dflaa. Unless they are given, a round lasts as long as a slot of the
# trace, and the tau of dflaa is five rounds. fedavg_drop is left out, because it equals soft_dsgd on lossless links.
engine: events
setting:
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  topology: {kind: random_regular, degree: 4}
methods:
  soft_dsgd: {rule: {kind: soft_dsgd, over: in_neighbours}}
  ad_psgd: {rule: {kind: ad_psgd}}
  swift: {rule: {kind: swift, own_weight: 0.5}}
  dflaa: {rule: {kind: dflaa, beta: 0.05, c_min: 0.1, q_floor: 0.05, update_on: reception}}
analysis: {score: test accuracy}
