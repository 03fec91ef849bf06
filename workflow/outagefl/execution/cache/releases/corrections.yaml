# Changes of the simulator that change numbers. Each gives new cache keys to the runs and inputs concerned, and to no others.
# An entry is never edited or removed once it is released. docs/contributing/architecture.md, "Releases", has an example.
corrections:
  server-buffers:
    reason: server rules extrapolated BatchNorm's running statistics, which are now averaged
    modules: [outagefl.simulation.models.residual_cnn, outagefl.simulation.models.resnet18]
    where: {engine: [server]}
  own-networks:
    reason: your network now keeps its own weights, frozen parameters and buffers, and its random layers are seeded
    modules: []  # execution/cache/own_networks.py selects the runs
  network-copies:
    reason: the copies of your network that a rule's local training gets now keep its hooks, and train its scripted layers
    modules: []  # execution/cache/own_networks.py selects the runs
  # execution/cache/own_functions.py selects the runs of the next three.
  own-objectives:
    reason: your metrics are now computed on the whole test set, and your loss can no longer broadcast its targets
    modules: []
  macro-f1-and-r2:
    reason: macro-F1 now counts only the classes of the scored samples, and R² leaves out constant targets
    modules: []
  own-local-training:
    reason: a module that shares client.model no longer gives an update of zeros, a trained copy brings its buffers, and BatchNorm counts its batches
    modules: []
  last-evaluation:
    reason: an asynchronous run that ends between two evaluations is now evaluated at its end too
    modules: []  # execution/cache/keys.py selects the runs
  scenario-contracts:
    reason: an edge that your graph lists twice is now one link, and loss rates and probabilities outside 0 to 1 are refused
    modules: []  # execution/cache/corrected_scenarios.py selects the inputs
