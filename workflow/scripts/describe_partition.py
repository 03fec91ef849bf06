"""Describe one partition in a table and a figure."""

from outagefl.analysis.steps.kinds.description import DescriptionStep

DescriptionStep.run_job(snakemake)
