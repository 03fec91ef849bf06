# Measured costs of training, for `outagefl estimate`. Written by `outagefl costs`.
cpu:
  device: AMD EPYC
  torch: 2.14.1+cu130
  date: '2026-12-23'
  job_s: 3.89
  networks:
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [128]}, batch_size: 128, optimiser: sgd, augmentation: batch, parameters: 273706, step_ms: 68.0, image_ms: 0.193, memory_mb: 775.0}
  - {engine: server, images: [28, 28, 1], classes: 47, model: {kind: cnn, channels: [], hidden: [100]}, batch_size: 32, optimiser: sgd, augmentation: batch, parameters: 83247, step_ms: 0.504, image_ms: 0.00352, memory_mb: 641.0}
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [512, 256], dropout: 0.2}, batch_size: 128, optimiser: sgd, augmentation: image, parameters: 1193130, step_ms: 127.0, image_ms: 0.228, memory_mb: 787.0}
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [128]}, batch_size: 128, optimiser: sgd, augmentation: image, parameters: 273706, step_ms: 113.0, image_ms: 0.181, memory_mb: 759.0}
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [256, 64]}, batch_size: 128, optimiser: sgd, augmentation: image, parameters: 551786, step_ms: 89.7, image_ms: 0.215, memory_mb: 777.0}
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [256, 64]}, batch_size: 32, optimiser: sgd, augmentation: image, parameters: 551786, step_ms: 26.4, image_ms: 0.192, memory_mb: 709.0}
  - {engine: events, images: [8, 8, 1], classes: 10, model: {kind: mlp, hidden: [24], dropout: 0.1}, batch_size: 16, optimiser: adam, augmentation: none, parameters: 1834, step_ms: 0.0956, image_ms: 0.000558, memory_mb: 599.0}
  - {engine: gossip, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [256, 64]}, batch_size: 16, optimiser: sgd, augmentation: none, parameters: 551786, step_ms: 14.5, image_ms: 0.243, memory_mb: 700.0}
  - {engine: gossip, images: [8, 8, 1], classes: 10, model: {kind: cnn, channels: [], hidden: [64]}, batch_size: 16, optimiser: sgd, augmentation: none, parameters: 4810, step_ms: 0.0509, image_ms: 0.0028, memory_mb: 602.0}
  - {engine: server, images: [8, 8, 1], classes: 10, model: {kind: cnn, channels: [], hidden: [64]}, batch_size: 16, optimiser: sgd, augmentation: none, parameters: 4810, step_ms: 0.0584, image_ms: 0.000495, memory_mb: 603.0}
  - {engine: gossip, images: [28, 28, 1], classes: 47, model: {kind: cnn, channels: [], hidden: [100]}, batch_size: 16, optimiser: sgd, augmentation: none, parameters: 83247, step_ms: 0.225, image_ms: 0.00631, memory_mb: 610.0}
  - {engine: gossip, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [256, 64]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 551786, step_ms: 27.6, image_ms: 0.172, memory_mb: 709.0}
  - {engine: gossip, images: [32, 32, 3], classes: 100, model: {kind: cnn, channels: [32, 32], hidden: [256, 128]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 580484, step_ms: 31.2, image_ms: 0.221, memory_mb: 703.0}
  - {engine: server, images: [28, 28, 1], classes: 47, model: {kind: cnn, channels: [], hidden: [100]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 83247, step_ms: 0.334, image_ms: 0.00354, memory_mb: 610.0}
  - {engine: gossip, images: [28, 28, 1], classes: 62, model: {kind: cnn, channels: [32, 32], hidden: [128]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 218398, step_ms: 15.9, image_ms: 0.115, memory_mb: 711.0}
  - {engine: events, images: [32, 32, 3], classes: 10, model: {kind: residual_cnn, channels: [64, 128, 128], hidden: [256], dropout: 0.2}, batch_size: 64, optimiser: sgd with momentum, augmentation: none, parameters: 592842, step_ms: 904.0, image_ms: 3.64, memory_mb: 883.0}
  - {engine: events, images: [32, 32, 3], classes: 10, model: {kind: resnet18}, batch_size: 64, optimiser: sgd with momentum, augmentation: none, parameters: 11183562, step_ms: 4100.0, image_ms: 17.6, memory_mb: 1580.0}
  - {engine: events, images: [28, 28, 1], classes: 47, model: {kind: mlp, hidden: [256, 256], dropout: 0.1}, batch_size: 64, optimiser: adam, augmentation: none, parameters: 279343, step_ms: 4.45, image_ms: 0.0155, memory_mb: 671.0}
  - {engine: events, images: [28, 28, 1], classes: 47, model: {kind: mlp, hidden: [64, 64], dropout: 0.1}, batch_size: 64, optimiser: adam, augmentation: none, parameters: 57583, step_ms: 0.557, image_ms: 0.00237, memory_mb: 613.0}
