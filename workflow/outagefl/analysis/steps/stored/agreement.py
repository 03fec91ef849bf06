"""Compare a stored run with its repetition."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from pathlib import Path

from outagefl.analysis.measurements.runs import curve, last_rounds
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.execution.provenance.steps import differing_keys, listed
from outagefl.execution.store.run_folder import verified_record
from outagefl.execution.store.run_record import RunRecord
from outagefl.simulation.metric_info import SCORE, read_objective
from outagefl.simulation.scores import means, score

TAIL = 0.1  # the share of last rounds over which the final score is averaged
LIBRARIES = ("torch", "numpy", "numba")  # those that compute a run's numbers


@dataclass(frozen=True)
class Agreement:
    """How far a repetition is from a stored run.

    Attributes:
        stored: The final score of the stored run.
        repeated: That of the repetition.
        tolerance: The largest difference between the two that counts as agreement.
        largest_gap: The largest difference between the curves of the score.
        is_identical: Whether the means over clients are equal for every metric and round.
        causes: What was different about the repetition, such as its data or its processor.
        score: What the runs are scored by.
    """

    stored: float
    repeated: float
    tolerance: float
    largest_gap: float
    is_identical: bool
    causes: tuple[str, ...]
    score: Score = ACCURACY

    @property
    def agrees(self) -> bool:
        """Whether the final scores are within the tolerance."""
        return abs(self.repeated - self.stored) <= self.tolerance

    def __str__(self) -> str:
        shown = self.score
        stored, repeated = shown.amount(self.stored, 2), shown.amount(self.repeated, 2)
        scores = f"{shown.title} in the {last_rounds(TAIL)}: {stored} recorded, {repeated} repeated."
        if self.is_identical:
            return f"{scores}\nThe repetition agrees with the record: the curves of all metrics are identical."
        verdict = "agrees" if self.agrees else "does not agree"
        lines = [scores, f"The curves of {shown.label} are at most {shown.gain_amount(self.largest_gap, 2)} apart."]
        if self.causes:
            lines += ["What was different this time:", *(f"  {cause}" for cause in self.causes)]
        else:
            lines.append("The data, code, libraries and hardware were the same.")
        lines.append(
            f"The repetition {verdict} with the record: the final {shown.label} differs by "
            f"{shown.gain_amount(abs(self.repeated - self.stored), 2)}, and the tolerance is {self.tolerance:g}."
        )
        return "\n".join(lines)


def compare_runs(
    stored: Path, repeated: Path, tolerance: float | None, drawn_from_data: Collection[str] = ()
) -> Agreement:
    """Compare two runs of the same settings.

    Args:
        stored: The folder of the stored run.
        repeated: The folder of its repetition.
        tolerance: The largest difference in final score that counts as agreement. None means one point, or a
            hundredth of the stored score if that is not in %.
        drawn_from_data: The kinds of input that change with the data set, and so are no cause of their own.
    """
    curves = [curve(folder, SCORE).set_index("round")["value"] for folder in (stored, repeated)]
    # A later release may record more metrics.
    before, now = means(stored), means(repeated)
    now = now[now["metric"].isin(before["metric"])].reset_index(drop=True)
    causes = _differences(verified_record(stored), verified_record(repeated), drawn_from_data)
    final = score(stored, TAIL)
    metric = Score.of(read_objective(stored).score, [final])
    if tolerance is None:
        tolerance = 1.0 if metric.is_percent else float(f"{abs(final) / 100:.2g}")
    return Agreement(
        stored=final,
        repeated=score(repeated, TAIL),
        tolerance=tolerance,
        largest_gap=float((curves[0] - curves[1]).abs().max()),
        is_identical=before.equals(now),
        causes=tuple(causes),
        score=metric,
    )


def _differences(before: RunRecord, now: RunRecord, drawn_from_data: Collection[str]) -> Iterator[str]:
    """Describe the differences between the records of two runs that can change their numbers."""
    changed = [what for what, path in now.inputs.items() if before.inputs.get(what) != path]
    if "dataset" in changed and not _has_same_data(before, now):
        old_note, new_note = (record.data_note or "no note on it" for record in (before, now))
        yield "the data set" if old_note == new_note else f"the data set (recorded: {old_note}; now: {new_note})"
    if "dataset" in changed:
        changed = [what for what in changed if what not in ("dataset", *drawn_from_data)]
    if changed:
        yield f"the inputs: {', '.join(changed)}"
    if modules := differing_keys(now.revision, before.revision):
        yield f"the code of {listed(modules)}"
    then, today = _environment(before), _environment(now)
    for name, value in then.items():
        if value is not None and value != today[name]:  # earlier releases recorded less
            yield f"{name} (recorded: {value}; now: {today[name]})"


def _has_same_data(before: RunRecord, now: RunRecord) -> bool:
    """Return whether two runs read the same content. Earlier releases recorded only the prepared folder's checksum."""
    if before.data_digest is not None and now.data_digest is not None:
        return before.data_digest == now.data_digest
    then, today = _checksum_of_data(before), _checksum_of_data(now)
    return then is not None and then == today


def _checksum_of_data(record: RunRecord) -> str | None:
    return record.made_from.get(f"results/{record.inputs.get('dataset')}")


def _environment(record: RunRecord) -> dict[str, str | None]:
    hardware = {"the device": record.device, "the processor": record.processor, "the back end": record.backend}
    libraries = {f"the version of {name}": record.packages.get(name) for name in LIBRARIES}
    return hardware | libraries
