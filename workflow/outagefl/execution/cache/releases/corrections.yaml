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
