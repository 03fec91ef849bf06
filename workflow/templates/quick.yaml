# Keys of study.yaml that scale quick, the default, replaces. A scale without a file runs the full study.
setting:
  evaluation: {every: 10}
