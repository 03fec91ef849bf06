"""Describe one data set, partition or trace in a table and a figure."""

from outagefl.analysis.write.description import write_description

write_description(step.output, step.input, step.params["what"], step.params["title"])
