# yaml-language-server: $schema=../../config/study.schema.json
title: DistilGPT-2 with LoRA under outages
engine: server
own_settings: true
caveats: The runs are short and nothing is tuned, so they show how to set up such a study and not which rule is better.

setting:
  dataset: {kind: texts, tokenizer: distilbert/distilgpt2}
  objective: {kind: next_token, score: perplexity}
  partition: by_user
  clients: 8
  rounds: 6
  availability: {kind: markov, mean_on: 2, mean_off: 4}
  model: {kind: lora, pretrained: distilbert/distilgpt2, rank: 4}
  training: {steps: 2, batch_size: 4, optimiser: adam, learning_rate: 0.003}
  evaluation: {every: 2, train_images: 8}

methods:
  fedavg: {rule: fedavg_active, label: FedAvg}
  mifa: {rule: mifa, label: MIFA}

seeds: 2

analysis:
  baseline: fedavg
  equivalence_margin: 1       # in perplexity

experiments:
  main:
    title: FedAvg against MIFA
    methods: [fedavg, mifa]
