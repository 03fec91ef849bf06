"""A small study with a cohort, devices and clocks, and claims about it, as text to be varied."""

STUDY = """\
title: Slow phones
engine: server
setting:
  dataset: digits
  clients: 30
  rounds: 24
  partition: {kind: dirichlet_common_test, alpha: 0.2}
  availability:
    kind: independent
    probability: {kind: stationary, base: {kind: label_mix, labels: realised}}
  model: {kind: cnn, channels: [], hidden: [16]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.2}
  evaluation: {every: 2}
  cohort: {kind: uniform, size: 6}
  devices: {kind: lognormal, samples_per_second: 2, compute_spread: 0.8, download_mbps: 1, upload_mbps: 1}
methods:
  wait: {rule: {kind: fedavg_active}}
  deadline: {rule: {kind: fedavg_active}, clock: {kind: synchronous, deadline: 50}}
  buffered: {rule: {kind: fedavg_active}, clock: {kind: buffered, buffer: 2}, rounds: 80}
seeds: 3
analysis: {baseline: wait, target: 50, tables: [fleet], figures: [accuracy_over_time, accuracy_by_client]}
experiments:
  clocks:
    title: Three clocks
    methods: [wait, deadline, buffered]
"""
CLAIMS = """\
T1:
  source: here
  text: Waiting for the last client takes longer than a deadline.
  headline: Speed-up from a deadline
  role: lead
  experiment: clocks
  statistic: {kind: gain, method: wait, baseline: deadline}
  measure: {kind: time_to_accuracy, target: 50}
  ratio: true
  published: null
  unit: ×
T2:
  source: here
  text: A deadline wastes work.
  experiment: clocks
  statistic: {kind: gain, method: deadline, baseline: wait}
  measure: {kind: wasted_share}
  published: null
  unit: points
"""
