"""The figures that the workflow always offers, and that no study therefore lists by kind."""
