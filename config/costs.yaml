# Measured costs of training, for `outagefl estimate`. Written by `outagefl costs`.
cpu:
  device: AMD EPYC
  torch: 2.14.1+cu130
  date: '2026-12-26'
  job_s: 4.94
  networks:
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [512, 256], dropout: 0.2}, batch_size: 128, optimiser: sgd, augmentation: batch, parameters: 1193130, step_ms: 26.7, image_ms: 0.098, memory_mb: 848.0}
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [128]}, batch_size: 128, optimiser: sgd, augmentation: batch, parameters: 273706, step_ms: 20.2, image_ms: 0.0888, memory_mb: 718.0}
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [256, 64]}, batch_size: 128, optimiser: sgd, augmentation: batch, parameters: 551786, step_ms: 25.7, image_ms: 0.08, memory_mb: 723.0}
  - {engine: server, images: [28, 28, 1], classes: 47, model: {kind: cnn, channels: [], hidden: [100]}, batch_size: 32, optimiser: sgd, augmentation: batch, parameters: 83247, step_ms: 0.408, image_ms: 0.00325, memory_mb: 657.0}
  - {engine: server, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [128]}, batch_size: 128, optimiser: sgd, augmentation: image, parameters: 273706, step_ms: 25.4, image_ms: 0.0811, memory_mb: 718.0}
  - {engine: events, images: [8, 8, 1], classes: 10, model: {kind: mlp, hidden: [24], dropout: 0.1}, batch_size: 16, optimiser: adam, augmentation: none, parameters: 1834, step_ms: 0.0768, image_ms: 0.000177, memory_mb: 645.0}
  - {engine: gossip, images: [8, 8, 1], classes: 10, model: {kind: cnn, channels: [], hidden: [64]}, batch_size: 16, optimiser: sgd, augmentation: none, parameters: 4810, step_ms: 0.0217, image_ms: 0.00078, memory_mb: 644.0}
  - {engine: server, images: [8, 8, 1], classes: 10, model: {kind: cnn, channels: [], hidden: [64]}, batch_size: 16, optimiser: sgd, augmentation: none, parameters: 4810, step_ms: 0.0218, image_ms: 0.00024, memory_mb: 644.0}
  - {engine: gossip, images: [28, 28, 1], classes: 47, model: {kind: cnn, channels: [], hidden: [100]}, batch_size: 16, optimiser: sgd, augmentation: none, parameters: 83247, step_ms: 0.107, image_ms: 0.00431, memory_mb: 649.0}
  - {engine: gossip, images: [32, 32, 3], classes: 10, model: {kind: cnn, channels: [32, 32], hidden: [256, 64]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 551786, step_ms: 5.2, image_ms: 0.0873, memory_mb: 802.0}
  - {engine: gossip, images: [8, 8, 3], classes: 10, model: {kind: cnn, channels: [16], hidden: [32]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 9002, step_ms: 0.109, image_ms: 0.00183, memory_mb: 663.0}
  - {engine: server, images: [8, 8, 3], classes: 10, model: {kind: cnn, channels: [], hidden: [32]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 6506, step_ms: 0.0231, image_ms: 0.000339, memory_mb: 642.0}
  - {engine: gossip, images: [32, 32, 3], classes: 100, model: {kind: cnn, channels: [32, 32], hidden: [256, 128]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 580484, step_ms: 5.27, image_ms: 0.0991, memory_mb: 802.0}
  - {engine: server, images: [14, 14, 1], classes: 47, model: {kind: cnn, channels: [], hidden: [32]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 7855, step_ms: 0.0294, image_ms: 0.000441, memory_mb: 643.0}
  - {engine: server, images: [28, 28, 1], classes: 47, model: {kind: cnn, channels: [], hidden: [100]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 83247, step_ms: 0.197, image_ms: 0.00263, memory_mb: 649.0}
  - {engine: gossip, images: [28, 28, 1], classes: 62, model: {kind: cnn, channels: [32, 32], hidden: [128]}, batch_size: 32, optimiser: sgd, augmentation: none, parameters: 218398, step_ms: 3.35, image_ms: 0.0428, memory_mb: 707.0}
  - {engine: events, images: [32, 32, 3], classes: 10, model: {kind: residual_cnn, channels: [64, 128, 128], hidden: [256], dropout: 0.2}, batch_size: 64, optimiser: sgd with momentum, augmentation: none, parameters: 592842, step_ms: 904.0, image_ms: 3.64, memory_mb: 883.0}
  - {engine: events, images: [32, 32, 3], classes: 10, model: {kind: resnet18}, batch_size: 64, optimiser: sgd with momentum, augmentation: none, parameters: 11183562, step_ms: 4100.0, image_ms: 17.6, memory_mb: 1580.0}
  - {engine: events, images: [28, 28, 1], classes: 47, model: {kind: mlp, hidden: [256, 256], dropout: 0.1}, batch_size: 64, optimiser: adam, augmentation: none, parameters: 279343, step_ms: 1.51, image_ms: 0.00802, memory_mb: 681.0}
  - {engine: events, images: [28, 28, 1], classes: 47, model: {kind: mlp, hidden: [64, 64], dropout: 0.1}, batch_size: 64, optimiser: adam, augmentation: none, parameters: 57583, step_ms: 0.465, image_ms: 0.00218, memory_mb: 653.0}
