"""Write the page that shows a scale's results."""

from pathlib import Path

from outagefl.analysis.report.page import write_results
from outagefl.execution.steps import recorded

with recorded(snakemake) as step:
    params = step.params
    write_results(
        Path(snakemake.output.page), Path("results"), params["scale"], params["experiments"], params["checks"]
    )
