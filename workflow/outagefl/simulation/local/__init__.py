"""Local training that a server rule brings: what its function sees, what it may return, and personal models."""
