# These keys override study.yaml at the default scale, quick. A scale without a file here runs the full study.
setting:
  evaluation: {every: 10}
