"""A user's study of a paper, with named results, claims and an audit, that trains in seconds."""

from pathlib import Path

STUDY = """\
title: A small paper
engine: gossip
setting:
  clients: 4
  rounds: 6
  dataset: digits
  partition: {kind: dirichlet, alpha: 1.0, test_images: 10}
  topology: {kind: ring}
  availability: {kind: bernoulli, probability: 0.5}
  model: {kind: cnn, channels: [], hidden: [8]}
  training: {steps: 2, batch_size: 8, learning_rate: 0.2}
  evaluation: {every: 2}
methods:
  dfedavg: {rule: {kind: dfedavg}}
  sfg: {rule: {kind: sfg, gamma: 0.5}}
  local: {rule: {kind: local}}
seeds: 2
analysis: {figures: []}
experiments:
  main:
    title: Main
    factors: {availability.probability: [0.5, 0.9]}
    methods: [dfedavg, sfg, local]
  longer:
    title: Ten times as long
    audit: true
    setting: {rounds: 60}
    methods: [dfedavg, sfg]
results:
  table_1:
    title: Accuracy of all methods
    experiment: main
    table: {rows: [method], columns: [availability.probability], metrics: [test]}
  table_2:
    title: Accuracy without gossip
    experiment: main
    methods: [local]
    table: {rows: [availability.probability], metrics: [test]}
  run_times: {title: Run times, omitted: They depend on the authors' hardware.}
"""

WITH_THEORY = f"""{STUDY}\
  figure_1: {{title: Lost weight, theory: drain}}
theory:
  drain: {{kind: push_sum_drain, nodes: 5, degree: 2, rates: [0.5, 1], rounds: 4, chunks: 8, repetitions: 4}}
"""

CLAIMS = """\
P1:
  source: Table 1
  text: SFG is ahead
  headline: Lead of SFG
  role: lead
  experiment: main
  where: {availability.probability: 0.5}
  statistic: {kind: gain, method: sfg, baseline: dfedavg}
  published: null
  unit: points
P2:
  source: Table 1
  text: Gossip helps
  experiment: main
  statistic: {kind: gain, method: dfedavg, baseline: local}
  published: null
  unit: points
"""


def write(parent: Path, study: str = STUDY) -> Path:
    """Write the study's folder, ``small``, and return it."""
    folder = parent / "small"
    folder.mkdir(parents=True, exist_ok=True)
    (folder / "study.yaml").write_text(study)
    (folder / "claims.yaml").write_text(CLAIMS)
    return folder
