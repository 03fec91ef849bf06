"""Write the page that shows the data sets, partitions and traces of a scale's studies."""

from outagefl.analysis.steps.kinds.descriptions import DescriptionsStep

DescriptionsStep.run_job(snakemake)
