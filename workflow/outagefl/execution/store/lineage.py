"""Select results with everything that they were made from, check them, and copy them to another results folder.

Recording, reuse, archives, evidence, reports of stored runs and report snapshots all go through ``Lineage``.
"""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Self

from outagefl.execution.provenance.records import RUNS, Record, Records, cache_entry
from outagefl.execution.store.run_folder import copy_run
from outagefl.execution.store.run_record import RunRecord

INPUTS = "results/inputs/"
CHOICES = "results/choices/"
CONTENTS = "provenance/content"  # the folder with the records of ``content_keys.KnownFile``

CopyRun = Callable[[Path, Path], None]  # from a run's folder to another, which may exist


@dataclass(frozen=True)
class Lineage:
    """Some files of a results folder, and all that they were made from. Paths are those of records.

    Attributes:
        source: The records of the results folder.
        records: The record of each of these files, or None if it has none.
    """

    source: Records
    records: Mapping[str, Record | None]

    @classmethod
    def of(cls, source: Records, paths: Iterable[str], *, strict: bool = True) -> Self:
        """Follow the records from these files. Raises DataError for a run's damaged record, if ``strict``."""
        return cls(source, dict(sorted(source.behind(paths, strict=strict).items())))

    @property
    def runs(self) -> dict[str, Record]:
        """The record of each run, by the path of its metrics. Tuning trials come before the runs that they tuned."""
        ordinary, tuned = {}, {}
        for path, record in self.records.items():
            if record is None or not path.startswith(RUNS):
                continue
            if RunRecord.from_json(record.content).choice:
                tuned[path] = record
            else:
                ordinary[path] = record
        return ordinary | tuned

    @property
    def choices(self) -> list[str]:
        """The files with tuned values."""
        return [path for path in self.records if path.startswith(CHOICES)]

    @property
    def step_records(self) -> list[str]:
        """The files of all records but those of runs, with those that give the content of the data sets."""
        of_steps = [self.source.record_file(path) for path in self.records if not path.startswith(RUNS)]
        datasets = [Path(path).name for path in self.records if path.startswith(f"{INPUTS}dataset/")]
        contents = [f"results/{CONTENTS}/{name}.json" for name in datasets]
        return [*filter(None, of_steps), *(path for path in contents if self.source.at(path).is_file())]

    def files(self, *, with_inputs: bool) -> list[str]:
        """Return all files that may be handed on. ``with_inputs`` adds the inputs that were drawn from other files."""
        names = [*self.step_records, *(str(self.source.record_file(path)) for path in self.runs)]
        for path, record in self.records.items():
            if record:
                is_drawn = all(each.startswith("results/") for each in record.inputs)  # others hold somebody's data
                if not path.startswith(INPUTS) or (with_inputs and is_drawn):
                    names += self.source.files(path) or [path]
        return names

    def verify(self) -> None:
        """Raise DataError, naming the file, for a run or tuning result that does not match its record."""
        for path in self.records:
            if path.startswith((RUNS, CHOICES)):
                self.source.verified_record(path)

    def copy_runs(self, results: Path, copy: CopyRun = copy_run) -> None:
        """Copy the runs into a results folder, after the tuned values and the records that it lacks.

        An interruption thus leaves no run without what it was made from. Nothing is written if a file is damaged.
        """
        self.verify()
        target = Records(results)
        choices = [path for path in self.choices if not target.is_intact(path)]
        records = [path for path in self.step_records if path in target.unsound or not target.at(path).exists()]
        records_of_choices = filter(None, map(self.source.record_file, choices))
        self.source.copy({*choices, *records_of_choices, *records}, results)
        for path in self.runs:
            copy(self.source.at(path).parent, results / cache_entry(path))
