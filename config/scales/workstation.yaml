# workstation: the papers' own schedules, with small networks and images. Aims at two hours a study on two cores.
# Rounds, local steps, step sizes, clients and availability are the studies'. No pilot has used the seeds from 200.
runs_per_job: {cpu: 5, gpu: 48}
hours: 6                      # for more seeds, where headline claims are open
studies:
  # EMNIST at the full setting. The protocol is the released code's, which the published numbers come from.
  dflaa:
    seeds: &five [200, 201, 202, 203, 204]
    looks: [5, 10]
    experiments:
      loss:
        factors: {task: [emnist], protocol: [released], links.loss: [0.1, 0.5]}
        methods: [dflaa, swift, ad_psgd, soft_dsgd]
      soft_dsgd: {skip: false}
      ablation: {skip: true}
      epochs: {skip: true}
      topology: {skip: true}
      tau: {skip: true}
      staleness: {skip: true}
      nodes: {skip: true}
      heterogeneity: {skip: true}
      links: {skip: true}
      resnet: {skip: true}
      audit: {skip: true}
      audit_cifar10: {skip: true}
      bursty: {skip: true}
