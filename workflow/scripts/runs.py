"""Merge the indexes of all experiments; a factor that an experiment does not have stays empty."""

from outagefl.analysis.write.indexes import merge_indexes

merge_indexes(step.output["index"], step.input["indexes"])
