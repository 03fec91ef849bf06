"""The clients that all engines share: their training, their state, their messages and their evaluation."""
