# EMNIST with the dense network and the batch size of the DFL-AA paper: outagefl reproduce examples/one_fleet --scale emnist
setting:
  dataset: emnist
  model: {kind: mlp, hidden: [256, 256], dropout: 0.1}
  training: {batch_size: 64}
seeds: [500, 501, 502, 503, 504]    # no pilot has used them
