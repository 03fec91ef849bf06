"""List the papers' tables and figures with their state."""

from outagefl.analysis.steps.kinds.contents import ContentsStep

ContentsStep.run_job(snakemake)
