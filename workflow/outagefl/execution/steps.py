"""Steps: one script each, with the files that it makes and those it reads.

Starting Python and its libraries takes longer than most steps, so a job runs many. Snakemake knows only the job, and
would make all of its files again when one is missing. So every step leaves a record of its inputs, settings and code,
and is run again only when one of them differs.
"""

import json
import logging
import os
import runpy
import time
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from outagefl import packaged
from outagefl.errors import DataError, OutageflError
from outagefl.execution.fingerprint import SCRIPTS, closure, digest_of, planned_digests
from outagefl.execution.job_log import TERMINATED, in_words
from outagefl.execution.records import Record, UnsoundError, checksum, environment, read, sealed
from outagefl.files import appeared, write_json
from outagefl.study.config import differences

log = logging.getLogger(__name__)

ADDRESSED = tuple(f"results/{kind}/" for kind in ("runs", "inputs", "choices"))  # a hash in the name stands for content
NOT_SETTINGS = ("code", "rows")  # parameters with a place of their own: in the record, and in the file that is made
OUTSIDE = "source"  # the name in records of any file from outside the project


@dataclass(frozen=True)
class Step:
    """A script in ``workflow/scripts`` and what it works on; the script knows this object as ``step``.

    ``name``: the script, and after it what it is run for: ``figure/quick/sfg/outages/self_weight``. ``output`` and
    ``input``: paths from the folder of the workflow by name. ``params``: settings, and the code as ``fingerprint.used``
    describes it.
    """

    name: str
    output: Mapping[str, str]
    input: Mapping[str, str | list[str]]
    params: Mapping[str, Any]
    wildcards: Mapping[str, str] = field(default_factory=dict)

    @property
    def script(self) -> str:
        """The name of the script."""
        return self.name.partition("/")[0]

    @property
    def record_file(self) -> Path:
        """Where the step records how it made its files."""
        return Path(f"results/provenance/{self.name}.json")

    @property
    def is_addressed(self) -> bool:
        """Whether a hash in the names of its files stands for their content: what exists is never out of date."""
        return all(path.startswith(ADDRESSED) for path in self.output.values())

    @property
    def inputs(self) -> list[str]:
        """The paths of all inputs."""
        return [path for paths in self.input.values() for path in ([paths] if isinstance(paths, str) else paths)]

    @property
    def settings(self) -> dict[str, Any]:
        """The parameters that records hold as settings, as JSON gives them back."""
        return dict(json.loads(json.dumps({key: self.params[key] for key in self.params if key not in NOT_SETTINGS})))


def run_steps(steps: Iterable[Step]) -> None:
    """Run the steps that are out of date, one after the other in this process.

    A step that fails stops only those that need its files. Raises OutageflError at the end, with the reason of every
    failure.
    """
    failures: dict[str, str] = {}
    lost: set[str] = set()
    for step in steps:
        if lost.intersection(step.inputs):
            lost.update(step.output.values())
        elif reason := out_of_date(step, recompute=True):
            log.info("makes %s (%s)", step.name, reason)
            try:
                _run(step)
            except (Exception, SystemExit) as error:
                if str(error) == TERMINATED:
                    raise
                if not isinstance(error, OutageflError | OSError):
                    log.exception("%s failed", step.name)
                failures[step.name] = in_words(error)
                lost.update(step.output.values())
        else:
            log.info("%s: up to date", step.name)
    if len(failures) == 1:
        raise OutageflError(*failures.values())
    if failures:
        raise OutageflError(f"{len(failures)} steps failed: " + "; ".join(map(": ".join, failures.items())))


def _run(step: Step) -> None:
    started = time.time()
    for path in step.inputs:
        if not appeared(Path(path)):
            raise DataError(f"{path}: missing; start Snakemake again to make it")
    planned_digests(step.params["code"])  # refuses other code than the planned one, for which the files' names stand
    step.record_file.unlink(missing_ok=True)  # a step that is killed half-way is then out of date
    runpy.run_path(str(SCRIPTS / f"{step.script}.py"), {"step": step})
    write_record(step, started)


def write_record(step: Step, started: float) -> None:
    """Record how the files of a step were made; DataError when the code has changed since the step was planned."""
    content = {
        "script": step.script,
        "wildcards": dict(step.wildcards),
        "settings": step.settings,
        "made": {path: checksum(Path(path)) for path in step.output.values()},
        "from": {name: checksum(Path(path)) for name, path in _recorded_names(step).items()},
        "code": planned_digests(step.params["code"]),
        **environment(started),
    }
    write_json(step.record_file, sealed(content))


def _recorded_names(step: Step) -> dict[str, str]:
    """The inputs by the names that records have for them."""
    paths = {packaged.portable(path): path for path in step.inputs}
    return {OUTSIDE if os.path.isabs(name) or name.startswith("..") else name: path for name, path in paths.items()}


def out_of_date(step: Step, *, recompute: bool = False) -> str | None:
    """Why the files of a step must be made; None when they are up to date.

    ``recompute``: compare the checksums of runs, too. Without it their addresses are trusted, since there may be
    thousands.
    """
    missing = [path for path in step.output.values() if not Path(path).exists()]
    if len(missing) == len(step.output):
        return "there is none yet"
    if missing:
        return f"missing: {listed(missing)}"
    if not step.record_file.exists():
        return "no record says how it was made"
    if step.is_addressed:
        return None
    try:
        record = read(step.record_file)
    except UnsoundError as error:
        return f"{step.record_file}: {error}"
    return "; ".join(_changes(step, record, recompute)) or None


def _changes(step: Step, record: Record, recompute: bool) -> Iterator[str]:
    """What is different from when the files of a step were made."""
    code, settings, before = step.params["code"], step.settings, record.content["settings"]
    if digest_of(record.code) != code["digest"]:
        edited = differing(closure(code["modules"], code["scripts"]), record.code)
        yield f"made with other code: {listed(edited, 8)}"
    if settings.get("rows_hash") != before.get("rows_hash"):
        yield "its runs are other ones than listed"
        return
    if settings != before:
        yield f"made with other settings: {', '.join(changes(before, settings))}"
    paths = _recorded_names(step)
    if paths.keys() != record.inputs.keys():
        yield "made from other files than now"
        return
    compared = {name: Path(path) for name, path in paths.items() if recompute or not name.startswith(ADDRESSED)}
    if changed := [
        str(path) for name, path in compared.items() if not path.exists() or checksum(path) != record.inputs[name]
    ]:
        yield f"made before its input was changed: {listed(changed)}"


def differing(new: Mapping[str, Any], old: Mapping[str, Any]) -> list[str]:
    """The keys whose values differ, in order; those that only one mapping has among them."""
    return sorted(key for key in new.keys() | old.keys() if new.get(key) != old.get(key))


def changes(old: Any, new: Any) -> Iterator[str]:
    """Where two specs or settings differ: ``training.steps: 3 → 5``, with ``nothing`` for what one of them lacks."""
    for key, *values in differences(old, new):
        before, now = ("nothing" if value is None else str(value) for value in values)
        yield f"{key}: {before} → {now}" if key else f"{before} → {now}"


def listed(values: list[str], most: int = 3) -> str:
    """The first values and how many more there are."""
    more = f" and {len(values) - most} more" if len(values) > most else ""
    return ", ".join(values[:most]) + more
