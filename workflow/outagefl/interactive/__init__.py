"""``outagefl.compare``: compare rules from Python, without Snakemake."""
