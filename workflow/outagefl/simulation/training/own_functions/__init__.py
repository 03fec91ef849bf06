"""Make a user's loss and metrics mean what they mean in plain PyTorch, by trying them before training."""
