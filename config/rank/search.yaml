# The first ranges of `outagefl rank`, and of any experiment with `tune: {standard: true}`, by engine. The search leaves a range if
# better values lie outside.
# `space` concerns every rule. `options` has the main option of each kind of rule; a method that sets it to 0 keeps that.
server:
  space:
    training.learning_rate: {low: 0.025, high: 1.6}
    server_learning_rate: {low: 0.25, high: 4}
  options:
    fedprox: {mu: {low: 0.01, high: 1, step: 4}}
    gfedavg: {amplification: {low: 1, high: 10}}
    fedau: {longest_interval: {low: 3, high: 200, step: 4}}
    f3ast: {beta: {low: 0.001, high: 0.1, step: 4}}
    fedswe: {k: {low: 1, high: 200, step: 4}}
    fedavgm: {momentum: [0, 0.5, 0.7, 0.9, 0.97, 0.99, 0.997]}    # the grid of Hsu et al., and our first value
    fedadam: {beta1: {low: 0.1, high: 0.9, min: 0.1}}    # smaller values all act like no momentum, and waste trials
    fedyogi: {beta1: {low: 0.1, high: 0.9, min: 0.1}}
    fedbuff: {exponent: {low: 0.25, high: 1}}
  server_rates:
    # An adaptive step moves each parameter by about the server learning rate, so that must be small.
    fedadam: {low: 0.005, high: 0.08}
    fedyogi: {low: 0.005, high: 0.08}
    # FedSWE clips its step, and then keeps the share |A| / (|A| + k) of it, so its rate must be large.
    fedswe: {low: 0.25, high: 32}
gossip:
  space:
    training.learning_rate: {low: 0.025, high: 1.6}
  options:
    aoi_received: {gamma: {low: 0.125, high: 1}}
    aoi_inclusive: {gamma: {low: 0.125, high: 1}}
    lag_received: {gamma: {low: 0.125, high: 1}}
    sfg: {gamma: {low: 0.125, high: 1}}
    sfg_cut: {margin: {low: 0.5, high: 8, min: 0.5}}         # all margins below 1 keep only the least lagged models
    sfg_online: {gamma: {low: 0.125, high: 1}}
    limited_merge: {limit: {low: 0.5, high: 8, min: 0.5}}    # likewise, since counts are whole numbers
    neighbours_only: {gamma: {low: 0.125, high: 1}}
    amplify: {cap: {low: 0.25, high: 4}}
events:
  space:
    training.learning_rate: {low: 0.025, high: 1.6}
  options: {}       # the ranges of tau and own_weight follow from their declarations and first values, as for a plug-in
