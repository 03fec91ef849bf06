# Keys of study.yaml that scale quick, the default, replaces. A scale without a file runs the full study.
setting:
  model: {kind: cnn, channels: [], hidden: [32]}
