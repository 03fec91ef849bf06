"""Compute speeds and bandwidths of a server's clients, one module for each kind.

``speeds(clients, rng, *, …)`` returns float64 (clients, 3): training samples per second, and megabits per second of
download and of upload.
"""
