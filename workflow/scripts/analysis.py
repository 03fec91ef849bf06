"""Write the index of one experiment: which run stands for which factors, method and seed."""

from pathlib import Path

from outagefl.analysis.write.indexes import write_index
from outagefl.execution.steps import recorded

with recorded(snakemake) as step:
    write_index(snakemake.output.csv, step.params["rows"], Path("results"))
