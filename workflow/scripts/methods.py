"""Write a study's methods paragraph and its references."""

from outagefl.analysis.steps.kinds.methods import MethodsStep

MethodsStep.run_job(snakemake)
