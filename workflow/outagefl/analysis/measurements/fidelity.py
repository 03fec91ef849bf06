"""Fidelity: how far the settings of some runs are from those of the study at full size.

The study's own file is the reference, and whatever a scale or an override changes is a difference. Runs that judge the
paper may differ only in the keys that this module lists. Any other key, including one that is added later, counts as
part of the scenario, so changing it makes the runs a demonstration.

A value that the paper does not publish (``study.unpublished``) may be the setting's or any declared candidate.
"""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from functools import cached_property
from typing import Any

from outagefl.analysis.measurements.runs import last_rounds
from outagefl.analysis.measurements.searches import key_name
from outagefl.data.notes import marks_stand_in, typed_notes
from outagefl.errors import ConfigError
from outagefl.study.display import label
from outagefl.study.expand import ExperimentRun, StudyContent, analysis_of, experiment_runs
from outagefl.study.lookup import get_dotted, without_option
from outagefl.study.resolve import DRAWS, NORMALISATION, choice_of, shared_setting, with_value
from outagefl.study.spec import DEFAULTS
from outagefl.study.tuning import tuned_keys
from outagefl.study.unpublished import Unpublished, without_mark

AS_PUBLISHED = "as published"
REDUCED = "reduced"
DEMONSTRATION = "demonstration"
MEANINGS = {  # from the closest to the paper to the furthest
    AS_PUBLISHED: "the runs have the study's full settings",
    REDUCED: "the schedule, clients and availability are the paper's. The network, batch, data or evaluation is "
    "smaller or a stand-in, only some of the claim's settings were run, or the methods were tuned",
    DEMONSTRATION: "the schedule or the scenario differs too, so the runs say nothing about the paper",
}
LEVELS = tuple(MEANINGS)
NOT_RECORDED = "not recorded"  # in tables of releases that did not compute it
COVERAGE = "of the claim's"  # part of the text that says how many of a claim's settings were run
OWN_SETTINGS = "the source gives no settings, so the full ones are our own"
OWN_STATISTICS = "their own mean and standard deviation"
AUTHORS_CONSTANTS = "the authors' constants"
LEFT_OPEN = "which the paper leaves open"

ROUNDING = ("training.precision",)  # keys that only affect floating-point rounding
# Keys that only add recorded metrics.
RECORDING = ("evaluation.by_client", "evaluation.global_model", "evaluation.costs", "evaluation.consensus")
LENGTHS = ("rounds", "horizon")
# Options that describe the format of an input file. A study may leave them to the user who supplies the file.
OF_FILES = re.compile(
    r".*\.trace\.(\w+_columns?|layout|online|offline|intervals|\w*unit|decimal|date_format|time_zone|encoding|sheet)"
    r"|dataset\.(class_folder|channel_axis)"
)
# Keys in which a difference makes the runs reduced, not a demonstration.
REDUCTIONS = (
    *("dataset", "model", "partition.test_images"),
    *("training.batch_size", "training.augmentation", "training.flip"),
    *("evaluation.every", "evaluation.last", "evaluation.last_every", "evaluation.images", "evaluation.train_images"),
    *("repetitions", "draws", "graphs", "problems"),  # the sample sizes of theory checks
)
# Runs that judge the paper may have these keys and those of REDUCTIONS tuned, equally for all methods.
# The number of local steps is missing because it is part of the schedule.
TUNABLE = (
    *("rule.", "server_learning_rate", "training.learning_rate"),
    *("training.momentum", "training.weight_decay", "training.clip_norm"),
)
NAMES = {
    "dataset": "data set",
    "model": "network",
    "horizon": "simulated seconds",
    "chunk": "parameters in a packet",
    "slot_minutes": "minutes in a slot of availability",
    "clock.share": "share of stragglers",
    "clock.late": "handling of late clients",
    "devices.samples_per_second": "samples a second",
    "devices.compute_spread": "spread of compute speeds",
    "devices.bandwidth_spread": "spread of bandwidths",
    "devices.download_mbps": "download Mbit/s",
    "devices.upload_mbps": "upload Mbit/s",
    "evaluation.by_client": "evaluation by client",
    "evaluation.global_model": "evaluation of the global model",
    "evaluation.costs": "recording of steps and traffic",
    "evaluation.consensus": "recording of the consensus distance",
    "round_seconds": "seconds in a round",
    "offline": "work of offline clients",
    "training.order": "order of batches",
    "training.steps": "local steps",
    "partition.test_images": "test images of a client",
    "evaluation.every": "evaluation interval",
    "evaluation.last": "densely evaluated rounds",
    "evaluation.images": "evaluated test images",
    "evaluation.train_images": "evaluated training images",
}


@dataclass(frozen=True)
class Difference:
    """One way in which runs differ from the paper's.

    Attributes:
        level: The best of ``LEVELS`` that runs with this difference can have.
        words: The description for readers.
        coverage: If only some of a claim's settings were run, their number and the number of all its settings.
        own_settings: Whether this is the caveat that the paper gives no settings.
        stand_in: Whether this says that the data stand in for the paper's.
        shifts_all: Whether it is expected to shift the scores of all methods alike, as stand-in data do.
    """

    level: str
    words: str
    coverage: tuple[int, int] | None = None
    own_settings: bool = False
    stand_in: bool = False
    shifts_all: bool = False


@dataclass(frozen=True)
class Fidelity:
    """How far some runs are from the paper's. The texts are empty if there is no paper to compare with.

    Attributes:
        level: One of ``LEVELS``.
        differences: The descriptions of all differences, separated by semicolons.
        coverage: If only some of a claim's settings were run, their number and the number of all its settings.
        own_settings: Whether the paper gives no settings. If so, that caveat is the last of the differences.
        full_settings: Whether the settings that were run are the paper's, apart from the data or their normalisation.
        stand_in: Whether the data only stand in for the paper's.
    """

    level: str = ""
    differences: str = ""
    coverage: tuple[int, int] | None = None
    own_settings: bool = False
    full_settings: bool = False
    stand_in: bool = False

    @classmethod
    def of(cls, differences: Iterable[Difference]) -> "Fidelity":
        """Combine differences. The most serious one sets the level, and the most serious are listed first."""
        ordered = sorted(dict.fromkeys(differences), key=lambda each: -LEVELS.index(each.level))
        return cls(
            level=ordered[0].level if ordered else AS_PUBLISHED,
            differences="; ".join(each.words for each in ordered),
            coverage=next((each.coverage for each in ordered if each.coverage), None),
            own_settings=any(each.own_settings for each in ordered),
            full_settings=all(each.level == AS_PUBLISHED or each.shifts_all or each.coverage for each in ordered),
            stand_in=any(each.stand_in for each in ordered),
        )


@dataclass(frozen=True)
class FullExperiment:
    """An experiment as the study's file defines it, before any scale or override is applied.

    Attributes:
        study: The name of the study.
        name: The name of the experiment.
        settings: The content of the study's file.
    """

    study: str
    name: str
    settings: StudyContent

    @cached_property
    def members(self) -> list[ExperimentRun]:
        """The experiment's runs for one seed. Empty if the study is incomplete without a scale."""
        one_seed = {**self.settings["experiments"][self.name], "seeds": 1}
        one_seed.pop("tune", None)
        settings = {**self.settings, "experiments": {self.name: one_seed}}
        try:
            return list(experiment_runs(self.study, settings, self.name, mark_choices=True))
        except ConfigError:
            return []

    def counterpart(self, run: ExperimentRun) -> ExperimentRun | None:
        """Return the paper's run that corresponds to ours, or None if the study lacks its method."""
        return _nearest_run(run, self._candidates)

    @cached_property
    def _candidates(self) -> list[ExperimentRun]:
        """The runs among which to find a counterpart.

        These are the experiment's own runs. If a scale or an override added the experiment, they are the runs of all
        experiments that have published values.
        """
        experiments = self.settings["experiments"]
        if self.name in experiments:
            return self.members
        names = [name for name, each in experiments.items() if each.get("analysis", {}).get("published", True)]
        return [member for name in names for member in FullExperiment(self.study, name, self.settings).members]

    @cached_property
    def _own_tuning(self) -> list[Difference]:
        """The tuning that is no difference, because a study with settings of its own declares it in its file."""
        tune = self.settings["experiments"].get(self.name, {}).get("tune")
        if not tune or not self.settings.get("own_settings"):
            return []
        spaces = (tune.get("space", {}), *tune.get("method_spaces", {}).values())
        return [_tuned(key) for space in spaces for key in space]

    def fidelity(
        self, runs: Iterable[ExperimentRun], about: Mapping[str, Sequence[str]], tail: float, data_note: str
    ) -> Fidelity:
        """Determine how far a claim's runs are from the paper's.

        Args:
            runs: One run for each method and setting of the claim.
            about: Maps a factor to the levels that the claim is about.
            tail: The share or number of last rounds over which the runs are scored.
            data_note: The notes on the runs' data, joined by ``data.notes.JoinedNotes`` so that they keep their kinds.
        """
        claimed = [
            member
            for member in self.members
            if all(member.factors[factor] in about[factor] for factor in about.keys() & member.factors.keys())
        ]
        differences: list[Difference] = []
        covered = set()
        for run in runs:
            counterpart = _nearest_run(run, claimed or self.members)
            if counterpart is None:
                return Fidelity(DEMONSTRATION, f"the study's file has no full setting for {label(run.method)}")
            differences += run_differences(run, counterpart)
            covered.add(tuple(counterpart.factors.values()))
        differences = [each for each in differences if each not in self._own_tuning]
        settings = {tuple(member.factors.values()) for member in claimed}
        if len(covered) < len(settings):
            words = f"{len(covered)} {COVERAGE} {len(settings)} settings"
            differences.insert(0, Difference(REDUCED, words, coverage=(len(covered), len(settings))))
        full_tail = analysis_of(self.study, self.settings, self.name)["tail"]
        if tail != full_tail:
            words = f"scored on the {last_rounds(tail)} instead of the {last_rounds(full_tail)}"
            differences.append(Difference(REDUCED, words))
        for note in typed_notes(data_note):
            stand_in = marks_stand_in(note)
            level = REDUCED if stand_in else AS_PUBLISHED
            differences.append(Difference(level, note.text, stand_in=stand_in, shifts_all=stand_in))
        return Fidelity.of([*differences, *_caveats(self.settings)])


def theory_check_fidelity(options: Mapping[str, Any], name: str, study: StudyContent) -> Fidelity:
    """Determine how far a theory check is from the one that the study's file defines.

    Args:
        options: The options with which the check was computed.
        name: The name of the check in the study.
        study: The content of the study's file.
    """
    return Fidelity.of([*_differences(options, study.get("theory", {}).get(name, {})), *_caveats(study)])


def has_same_length(run: ExperimentRun, full: ExperimentRun) -> bool:
    """Return whether ``run`` trains for as long as ``full``, its counterpart in the paper."""
    return all(run.spec.get(key) == full.spec.get(key) for key in LENGTHS)


def has_same_scenario(run: ExperimentRun, full: ExperimentRun) -> bool:
    """Return whether ``run`` has the schedule and scenario of its counterpart ``full``, length aside."""
    if run is full:
        return True
    lengths = {key: full.spec[key] for key in LENGTHS if key in full.spec}
    return all(each.level != DEMONSTRATION for each in run_differences(replace(run, spec=run.spec | lengths), full))


def _caveats(study: StudyContent) -> list[Difference]:
    """Return the limits that the study's file itself declares."""
    if reason := study.get("demonstration"):
        return [Difference(DEMONSTRATION, reason)]
    return [Difference(AS_PUBLISHED, OWN_SETTINGS, own_settings=True)] if study.get("own_settings") else []


def _nearest_run(run: ExperimentRun, full: Iterable[ExperimentRun]) -> ExperimentRun | None:
    """Find the paper's run of the same method that is closest to ours, preferring the same factor levels."""

    def distance(other: ExperimentRun) -> tuple[int, int, int]:
        differences = run_differences(run, other)
        other_levels = len(run.factors.items() - other.factors.items())
        return other_levels, sum(each.level == DEMONSTRATION for each in differences), len(differences)

    return min((member for member in full if member.method == run.method), key=distance, default=None)


def run_differences(run: ExperimentRun, full: ExperimentRun) -> list[Difference]:
    """List the differences between our run and the paper's. A tuned hyperparameter counts as one difference."""
    ours = {**without_mark(run.spec), "training": DEFAULTS | run.spec["training"], "seed": full.seed}
    papers = without_mark(full.spec)
    unpublished = Unpublished.of_spec(full.spec)
    keys = tuned_keys(ours)
    found = [_tuning_difference(key, ours, unpublished) for key in keys]
    if unpublished and unpublished.key not in keys:
        found += _unpublished_differences(ours, papers, unpublished)
        keys.append(unpublished.key)
    if keys:  # these are compared above
        ours = with_value(ours, {key: get_dotted(papers, key) for key in keys})
    found.append(_normalisation_difference(ours, papers))
    for key in (NORMALISATION, DRAWS):
        ours, papers = without_option(ours, key), without_option(papers, key)
    return [*filter(None, found), *_differences(ours, papers)]


def _normalisation_difference(ours: Mapping[str, Any], papers: Mapping[str, Any]) -> Difference | None:
    """Compare how the same images are normalised. Other images are a difference that includes this one."""
    constants, expected = get_dotted(ours, NORMALISATION), get_dotted(papers, NORMALISATION)
    has_same_images = without_option(ours, NORMALISATION)["dataset"] == without_option(papers, NORMALISATION)["dataset"]
    if constants == expected or not has_same_images:
        return None
    used = "other constants" if constants else OWN_STATISTICS
    words = f"images normalised by {used} instead of {AUTHORS_CONSTANTS if expected else OWN_STATISTICS}"
    return Difference(REDUCED, words, shifts_all=True)


def _tuning_difference(key: str, ours: Mapping[str, Any], unpublished: Unpublished | None) -> Difference | None:
    """Return the difference that it makes to tune a key, or None if the study's file chooses its value in this way."""
    name = _display_name(key)
    if not shared_setting(ours):
        return _tuned(key)
    tried = [trial[key] for trial in choice_of(ours)["trials"]]
    if unpublished and unpublished.key == key and set(tried).issubset(unpublished.candidates):
        return None
    return Difference(DEMONSTRATION, f"{name} chosen from candidates that the study's file does not have")


def _tuned(key: str) -> Difference:
    return Difference(REDUCED if key.startswith(TUNABLE + REDUCTIONS) else DEMONSTRATION, f"{_display_name(key)} tuned")


def _unpublished_differences(
    ours: Mapping[str, Any], papers: Mapping[str, Any], unpublished: Unpublished
) -> Iterator[Difference]:
    """Compare a plain number with the stored outcome of a choice, or else with the value of the setting."""
    value, guess = (get_dotted(spec, unpublished.key) for spec in (ours, papers))
    expected = guess if unpublished.chosen is None else unpublished.chosen
    for difference in _differences(value, expected, unpublished.key):
        if value in (guess, *unpublished.candidates):
            yield Difference(AS_PUBLISHED, f"{_display_name(unpublished.key)} {value}, {LEFT_OPEN}")
        else:
            yield difference


def _display_name(key: str) -> str:
    return NAMES.get(key) or key_name(key)


def _differences(ours: Any, full: Any, key: str = "") -> Iterator[Difference]:
    """Compare two settings recursively. Networks, and components of different kinds, are compared as a whole."""
    if isinstance(ours, Mapping) and isinstance(full, Mapping):
        ours = {name: each for name, each in ours.items() if name in full or not OF_FILES.fullmatch(f"{key}.{name}")}
    if ours == full:
        return
    are_alike = isinstance(ours, Mapping) and isinstance(full, Mapping) and ours.get("kind") == full.get("kind")
    if are_alike and key not in REDUCTIONS:
        for name in dict.fromkeys((*full, *ours)):
            yield from _differences(ours.get(name), full.get(name), f"{key}.{name}" if key else name)
        return
    level = DEMONSTRATION
    if key in (*ROUNDING, *RECORDING):
        level = AS_PUBLISHED
    elif key in REDUCTIONS:
        level = REDUCED
    yield Difference(level, f"{_display_name(key)} {_display_value(ours, key)} instead of {_display_value(full, key)}")


def _display_value(value: Any, key: str) -> str:
    if value is None:
        return "all" if key.endswith("images") else "none"
    if not isinstance(value, Mapping):
        return str(value)
    kind = label(str(value.get("kind", "")))
    if key not in REDUCTIONS:
        return kind
    if kind == "cnn" and not value.get("channels"):
        kind = "dense"
    options = ", ".join(f"{name} {each}" for name, each in value.items() if name != "kind" and each != [])
    return f"{kind} ({options})" if options else kind
