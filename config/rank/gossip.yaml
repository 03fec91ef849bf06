# What a ranking of gossip rules has besides common.yaml.
engine: gossip
setting:
  partition: {kind: dirichlet, alpha: 0.3, test_images: 50}
  topology: {kind: random_regular, degree: 4}
analysis: {score: mean personalized accuracy}
