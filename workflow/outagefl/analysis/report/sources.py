"""What was read from the sources behind a report."""

from collections.abc import Collection, Iterator, Mapping
from contextlib import suppress

from outagefl import packaged
from outagefl.conversion import accepts_mappings
from outagefl.data.input_summary import InputSummary
from outagefl.errors import DataError
from outagefl.execution.provenance.input_summaries import has_packaged_reader, summarise_prepared
from outagefl.execution.provenance.records import RUNS, Record, Records
from outagefl.execution.provenance.warnings import describe_reuse, of_records
from outagefl.execution.store.run_record import RunRecord
from outagefl.study.config import read_yaml
from outagefl.study.settings import RecordedSettings

PREPARED = ("results/inputs/dataset/", "results/inputs/trace/", "results/inputs/device_table/")


@accepts_mappings(configuration=RecordedSettings)
def what_was_read(
    tree: Records, records: Mapping[str, Record | None], configuration: RecordedSettings, *, is_stored: bool = False
) -> tuple[list[str], list[str]]:
    """Return a line for each source, and the warnings and assumptions about the user's own studies and inputs.

    The reader of stored results (``is_stored``) has not supplied their copy of a public data set, and cannot check it.
    Its flaws are therefore no warning, and stand only in the notes on the data that its runs carry.
    """
    local = configuration.local
    files = configuration.local_names
    lines = []
    warnings = [warning if warning.endswith("?") else f"{warning}." for warning in configuration.warnings]
    for what, name, reading in _readings(tree, records, local):
        notes = reading.notes if what != "dataset" else ()  # runs carry those of their data set
        shown = files.get(name, name)
        lines.append(f"{shown}: {'; '.join([reading.summary, *notes])}")
        if is_stored and what == "dataset" and _is_public(name):
            continue
        if name in local or not has_packaged_reader(what, name):
            warnings += [f"In {shown}, {assumption}." for assumption in reading.assumptions]
            warnings += [f"Check the source {shown}: {warning}." for warning in reading.warnings]
    runs = [RunRecord.from_json(record.content) for path, record in records.items() if record and path.startswith(RUNS)]
    warnings += describe_reuse(runs)
    warnings += [f"Check the {warning}." for warning in of_records(runs)]
    return list(dict.fromkeys(lines)), list(dict.fromkeys(warnings))


def _is_public(dataset: str) -> bool:
    """Return whether a data set is one that outagefl can download."""
    return "files" in read_yaml(packaged.CONFIG / "sources.yaml").get(dataset, {})


def _readings(
    tree: Records, records: Mapping[str, Record | None], local: Collection[str]
) -> Iterator[tuple[str, str, InputSummary]]:
    for path, record in sorted(records.items()):
        if not record or not path.startswith(PREPARED) or any(each.startswith(PREPARED) for each in record.inputs):
            continue
        what = path.split("/")[2]
        name = path.split("/")[3].partition("-")[0]
        if reading := InputSummary.of(record.content):
            yield what, name, reading
        elif name in local:  # prepared by an earlier release, and perhaps not kept
            with suppress(DataError):
                yield what, name, summarise_prepared(what, tree.at(path))
