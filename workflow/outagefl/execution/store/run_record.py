"""The record of a run: what was trained, from which inputs, with which code and on which machine."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import TYPE_CHECKING, Any, Self

from outagefl.execution.provenance.local_paths import without_local_paths
from outagefl.execution.provenance.records import FORMAT, REUSED_FROM, UNRECORDED_VERSION, WHOLE_METRICS
from outagefl.study.typed_run import Spec

if TYPE_CHECKING:
    from outagefl.simulation.scores import Choice  # that module imports pandas


@dataclass(frozen=True, kw_only=True)
class RunRecord:
    """The content of ``run.json``, whose keys have the names and the order of these fields.

    Earlier releases recorded less. A key that a stored record lacks has the default of its field.

    Attributes:
        spec: The run's settings, without the paths of the user's machine.
        files: The checksum of each file that its options name, by dotted key, if any. Releases up to 0.4.0 lack it.
        inputs: The paths of its inputs below the results folder, by kind.
        choice: The result of tuning on validation seeds, if the run has tuned values.
        objective: The names, units and directions of its metrics. See ``simulation.metric_info``.
        data_digest: The digest of the content of its data set.
        data_note: How its data differ from the official ones, as one text.
        data_notes: The same notes, each with its kind.
        warnings: The warnings about its network and rule.
        diverged: Whether training diverged.
        nobody_online: Whether no client was online in any round.
        allocation: The partition, node and GPUs of its Slurm job.
        code: The real digest of each module that it used.
        revision: The digests and corrections in its cache key. Where a record lacks them, they equal ``code``.
        device: ``cpu``, or the name of the GPU.
        processor: The name of the CPU.
        backend: The training back end.
        fast_path: The outcome of the check of the GPU's fast path, if there was one.
        determinism: PyTorch's deterministic mode on a GPU.
        precision: The precision that was in effect.
        packed_runs: The number of runs that shared the device as one batch.
        format: The format of the results. See ``provenance.records.FORMAT``.
        version: The version of outagefl.
        commit: The commit of the code, if it was in a repository.
        packages: The versions of the libraries, by name.
        python: The version of Python.
        machine: The operating system and the architecture.
        started: When the last attempt began, in ISO format.
        seconds: The elapsed time of the last attempt.
        kept: The checksums of the files that the setting ``keep`` asks for, by name.
        resumed_from: The round of each checkpoint that it resumed from.
        devices_before: The devices of the earlier attempts.
        seconds_before: The elapsed time of the earlier attempts.
        cpu_seconds: The CPU time of all attempts.
        peak_memory_mb: The peak memory of its process, in MiB.
        made: The checksum of its metrics, by their recorded path.
        made_from: The checksum of each input, by its recorded path. Its key is ``from``.
        whole_metrics: Only in a recorded run, the checksum that its metrics had with all rows of single clients.
        reused_from: Only in a reused run, the name of the folder or archive that it was taken from.
        stored: The JSON object that it was read from, which may have further keys. Copies are written from this.
    """

    spec: Spec = field(default_factory=dict)
    files: Mapping[str, str] | None = None
    inputs: Mapping[str, str] = field(default_factory=dict)
    choice: "Choice | None" = None
    objective: Mapping[str, Any] | None = None
    data_digest: str | None = None
    data_note: str = ""
    data_notes: Sequence[Mapping[str, str]] | None = None
    warnings: Sequence[str] = ()
    diverged: bool = False
    nobody_online: bool = False
    allocation: Mapping[str, str] = field(default_factory=dict)
    code: Mapping[str, str] = field(default_factory=dict)
    revision: Mapping[str, str] = field(default_factory=dict)
    device: str | None = None
    processor: str | None = None
    backend: str | None = None
    fast_path: Mapping[str, Any] | None = None
    determinism: str | None = None
    precision: str | None = None
    packed_runs: int = 1
    format: int = FORMAT
    version: str = UNRECORDED_VERSION
    commit: str | None = None
    packages: Mapping[str, str] = field(default_factory=dict)
    python: str = ""
    machine: str = ""
    started: str = ""
    seconds: float = 0
    kept: Mapping[str, str] = field(default_factory=dict)
    resumed_from: Sequence[int] = ()
    devices_before: Sequence[str] = ()
    seconds_before: float = 0
    cpu_seconds: float | None = None
    peak_memory_mb: int | None = None
    made: Mapping[str, str] = field(default_factory=dict)
    made_from: Mapping[str, str] = field(default_factory=dict)
    whole_metrics: str | None = None
    reused_from: str | None = None
    stored: Mapping[str, Any] = field(default_factory=dict, repr=False, compare=False)

    @classmethod
    def from_json(cls, content: Mapping[str, Any]) -> Self:
        """Return the record with this content, whichever release has written it."""
        values = {name: content[key] for name, key in _KEYS.items() if key in content}
        values.setdefault("revision", content.get("code", {}))
        return cls(**values, stored=content)

    def to_json(self) -> dict[str, Any]:
        """Return the content of ``run.json`` in today's format, without its checksum."""
        content = {key: getattr(self, name) for name, key in _KEYS.items()}
        for key in ("spec", "warnings"):
            content[key] = without_local_paths(content[key])
        for mark in ("files", WHOLE_METRICS, REUSED_FROM):  # most runs name no files, and are no copies
            if content[mark] is None:
                del content[mark]
        return content

    @property
    def is_compact(self) -> bool:
        """Whether the run is a recorded copy, which lacks most values of single clients."""
        return self.whole_metrics is not None

    @property
    def result_checksum(self) -> str:
        """The checksum of the metrics as they were trained, which all copies of a result share."""
        return self.whole_metrics or next(iter(self.made.values()))

    @property
    def elapsed_seconds(self) -> float:
        """The elapsed time of all attempts. A batched run counts an equal share of its batch's time."""
        return (self.seconds + self.seconds_before) / self.packed_runs


# The key in ``run.json`` of each field, in the order of the file.
_KEYS = {each.name: each.name for each in fields(RunRecord) if each.name != "stored"} | {"made_from": "from"}
