"""Recorded evidence: the few files of a scale's results that are kept in a repository, and shipped with the package."""
