"""The tables that the workflow always makes, and that no study therefore lists by kind."""
