"""Readers of tables with the speeds of devices, one module for each source."""
