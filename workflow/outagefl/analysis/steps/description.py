"""Write the table and the figure that describe a data set, partition or trace."""

from collections.abc import Mapping
from pathlib import Path

from outagefl.analysis.figures.engine.captions import add_data_note
from outagefl.analysis.figures.engine.drawing import save, theme
from outagefl.analysis.figures.standard import datasets, traces
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.data import image_data
from outagefl.data import trace as trace_files
from outagefl.simulation.scenario.inputs import load_partition


def write_description(output: Mapping[str, str], inputs: Mapping[str, str], what: str, title: str) -> None:
    """Write the table and the figure that describe one input.

    Args:
        output: The paths to write, under the keys that ``kinds.description.DESCRIBED`` lists for ``what``.
        inputs: The paths of the prepared inputs, by kind. A partition also needs its data set.
        what: The kind of input to describe: ``dataset``, ``partition`` or ``trace``.
        title: The text that begins the note in the figure's caption.
    """
    notes = [title]
    with theme():
        if what == "trace":
            trace = trace_files.load(Path(inputs["trace"]))
            write_csv(traces.summary(trace), output["statistics"])
            figure = traces.draw(trace)
        else:
            data = datasets.with_classes(image_data.load(Path(inputs["dataset"])))
            notes.append(data.note)
            if what == "dataset":
                if "reading" in output:  # callers written for earlier releases do not ask for this file
                    write_csv(datasets.reading(Path(inputs["dataset"])), output["reading"])
                write_csv(datasets.class_counts(data), output["classes"])
                figure = datasets.sample_sheet(data)
            else:
                partition = load_partition(Path(inputs["partition"]))
                write_csv(datasets.client_counts(partition, data), output["clients"])
                figure = datasets.classes_by_client(partition, data)
    add_data_note(figure, "; ".join(filter(None, notes)))
    save(figure, output["pdf"], output["png"])
