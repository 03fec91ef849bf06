# yaml-language-server: $schema=../../config/study.schema.json
# Rodio and Neglia, "FedStale: leveraging stale client updates in federated learning", arXiv:2405.04171.
# Every setting here is our own. docs/how_to/add_a_study.md explains the folder.
title: "FedStale: an example with settings of our own"
engine: server
demonstration: all settings are the example's own, not the paper's
caveats: >-
  The rule and the claims follow the paper's abstract. Data, network, participation, step sizes and β are our own, and
  nothing is tuned. These runs neither confirm nor refute the paper.

setting:
  dataset: digits
  clients: 20
  rounds: 200
  partition: {kind: dirichlet_common_test, alpha: 0.1}
  availability: uneven
  model: {kind: cnn, channels: [], hidden: [64]}
  training: {steps: 5, batch_size: 16, learning_rate: 0.1}

named:
  availability:
    even: {kind: independent, probability: {kind: stationary, base: {kind: common, probability: 0.5}}}
    uneven: {kind: independent, probability: {kind: stationary, base: {kind: two_groups, often: 0.95, rarely: 0.05}}}

methods:
  fresh: {rule: {kind: fedstale, beta: 0}, label: FedAvg (β = 0), colour: "#222222"}
  fedstale: {rule: {kind: fedstale, beta: 0.5}, label: FedStale (β = 0.5), colour: "#d55e00"}
  stale: {rule: {kind: fedstale, beta: 1}, label: FedVARP (β = 1), colour: "#0173b2", dash: "--"}

styles:
  even: {label: homogeneous participation}
  uneven: {label: heterogeneous participation}

seeds: 10

experiments:
  participation:
    title: Stale updates under homogeneous and heterogeneous participation
    factors: {availability: [even, uneven]}
    methods: [fresh, fedstale, stale]
