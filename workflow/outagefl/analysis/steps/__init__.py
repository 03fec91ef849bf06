"""The steps that write the results of a scale."""
