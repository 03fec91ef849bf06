# A rule has the options that its authors gave it, mostly as in the study fedswe. Unless they are given, the k of fedswe_km
# becomes the number of clients, and the period of gfedavg a day of the trace. A ranking with FedSWE has `evaluated: client_mean`.
engine: server
setting:
  partition: {kind: dirichlet_common_test, alpha: 0.1, class_groups: 1}
  evaluation: {train_images: 400}
methods:
  fedavg_active: {rule: {kind: fedavg_active}}
  fedavg_all: {rule: {kind: fedavg_all}}
  fedavg_weighted: {rule: {kind: fedavg_weighted}}
  fedavg_known: {rule: {kind: fedavg_known}}
  fedprox: {rule: {kind: fedprox, mu: 0.1, weighted: true}}    # weighted by sample counts, as in its authors' code
  scaffold: {rule: {kind: scaffold}}
  gfedavg: {rule: {kind: gfedavg, amplification: 10}}
  fedau: {rule: {kind: fedau, longest_interval: 50}}
  f3ast: {rule: {kind: f3ast, beta: 0.001, initial: first_round}}
  mifa: {rule: {kind: mifa}}
  fedvarp: {rule: {kind: fedvarp}}
  fedswe_k0: {rule: {kind: fedswe, k: 0, innovation_clip: 0.5}}    # clipped as in its authors' code
  fedswe_km: {rule: {kind: fedswe, innovation_clip: 0.5}}
  # These are in no packaged study.
  fedavgm: {rule: {kind: fedavgm, momentum: 0.5}}
  fedadam: {rule: {kind: fedadam, beta1: 0.9, beta2: 0.99, tau: 0.001}, server_learning_rate: 0.02}
  fedyogi: {rule: {kind: fedyogi, beta1: 0.9, beta2: 0.99, tau: 0.001}, server_learning_rate: 0.02}
  fedbuff: {rule: {kind: fedbuff, exponent: 0.5}}   # ranked only where updates can be stale
styles:
  fedavg_weighted: {label: FedAvg (weighted), colour: "#332288", dash: "-"}
  fedavgm: {label: FedAvgM, colour: "#332288", dash: "--"}
  fedadam: {label: FedAdam, colour: "#aa4499", dash: "-"}
  fedyogi: {label: FedYogi, colour: "#aa4499", dash: "--"}
  fedbuff: {label: FedBuff, colour: "#882255", dash: "-."}
  fedprox: {colour: "#999933"}    # these two are black in the study fedswe, like FedAvg
  scaffold: {colour: "#ee7733", dash: "-"}
analysis: {score: test accuracy}
