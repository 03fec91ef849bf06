"""Provenance: records of how each file was made, and what they say about inputs, warnings and earlier reports."""
