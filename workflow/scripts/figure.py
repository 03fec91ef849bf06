"""Draw one figure of an experiment."""

from outagefl.analysis.steps.kinds.figure import FigureStep

FigureStep.run_job(snakemake)
