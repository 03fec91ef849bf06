"""Collect the findings of all theory checks."""

from outagefl.analysis.write.findings import write_findings

write_findings(step.output, step.input["findings"], step.params["scale"])
