"""Draw one figure of an experiment."""

from pathlib import Path

from outagefl.analysis.write.figure import write_figure

settings = {"kind": step.wildcards["figure"], **step.params["options"]}
write_figure(step.output, step.input["index"], Path("results"), settings)
