"""Run one theory check, and write its findings, its figure and the values in the figure."""

from outagefl.analysis.steps.kinds.theory import TheoryStep

TheoryStep.run_job(snakemake)
