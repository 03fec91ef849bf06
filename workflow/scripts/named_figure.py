"""Write one of a paper's figures."""

from outagefl.analysis.steps.kinds.named import NamedFigureStep

NamedFigureStep.run_job(snakemake)
