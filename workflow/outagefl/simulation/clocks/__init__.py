"""Clocks of a server, one module for each. ``play(fleet, *, …)`` starts clients and runs a round to its end."""
