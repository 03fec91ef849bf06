"""Write the page that shows a scale's results."""

from outagefl.analysis.steps.kinds.report import ReportStep

ReportStep.run_job(snakemake)
