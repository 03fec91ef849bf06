# Scores FedSWE by its global model, with the values that tuning chose for it on EMNIST. See README.md.
overrides:
  one_fleet:
    setting: {evaluated: global}
    methods:
      fedswe_km: {server_learning_rate: 16, training: {learning_rate: 0.2}}
      fedavg_active: {training: {learning_rate: 0.4}}
    experiments:
      main:
        title: The server rules, scored by their global models
        methods: [fedavg_active, fedswe_km]
        tune: null
        analysis: {baseline: [fedavg_active]}
