# yaml-language-server: $schema=../../config/study.schema.json
# Three rules that bring their own local training. docs/how_to/own_local_training.md explains them.
title: "Local training: personalisation, compression and clipping"
engine: server
demonstration: all settings are the example's own, and nothing is tuned
caveats: >-
  Data, network, step sizes and the rules' options are our own, and nothing is tuned. These runs neither confirm nor
  refute the papers. DP-FedAvg has no privacy accounting here, so its runs give no guarantee of privacy.

setting:
  dataset: digits
  clients: 20
  rounds: 30
  partition: {kind: dirichlet, alpha: 0.3, test_images: 30}
  availability: {kind: bernoulli, probability: 0.8}
  cohort: {kind: uniform, size: 10}
  model: {kind: mlp, hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}
  evaluated: personal # every client on its own test images, with its personal model if the rule has one

methods:
  fedavg: {rule: {kind: fedavg_active}, label: FedAvg}
  ditto: {rule: {kind: ditto, pull: 0.1}, label: Ditto}
  top_k: {rule: {kind: top_k, share: 0.02}, label: Top 2 % with feedback}
  top_k_alone: {rule: {kind: top_k, share: 0.02, feedback: false}, label: Top 2 % without feedback}
  clipped: {rule: {kind: dp_fedavg, clip: 0.5, noise: 0, expected: 10}, label: Clipping}
  dp_fedavg: {rule: {kind: dp_fedavg, clip: 0.5, noise: 1, expected: 10}, label: Clipping and noise}

seeds: 3

experiments:
  personalisation:
    title: Personal models against one global model
    methods: [fedavg, ditto]
  compression:
    title: Sparse uploads on slow links
    setting: {devices: {kind: lognormal, samples_per_second: 100, download_mbps: 1, upload_mbps: 0.1}}
    methods: [fedavg, top_k, top_k_alone]
    analysis: {tables: [fleet], target: 80}
  privacy:
    title: What clipping and noise cost
    methods: [fedavg, clipped, dp_fedavg]
