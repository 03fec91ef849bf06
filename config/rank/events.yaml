# What a ranking of asynchronous rules has besides common.yaml. Unless it is given, a round lasts as long as a slot of the trace.
engine: events
setting:
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  topology: {kind: random_regular, degree: 4}
analysis: {score: test accuracy}
