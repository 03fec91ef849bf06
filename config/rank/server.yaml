# What a ranking of server rules has besides common.yaml. A ranking with FedSWE has `evaluated: client_mean`.
engine: server
setting:
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  evaluation: {train_images: 400}
analysis: {score: test accuracy}
