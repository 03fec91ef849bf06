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

from outagefl.analysis.measurements.differences import (
    ROUNDING,
    ChangedSetting,
    ComponentValue,
    DataNote,
    DeclaredDemonstration,
    Difference,
    NoFullSetting,
    OtherCandidates,
    OtherNormalisation,
    OtherScoringWindow,
    OwnSettings,
    PartOfSettings,
    SettingValue,
    TunedSetting,
    UnpublishedValue,
)
from outagefl.data.notes import marks_stand_in, typed_notes
from outagefl.errors import ConfigError
from outagefl.execution.provenance.local_paths import without_local_paths
from outagefl.study.display import label
from outagefl.study.expand import ExperimentRun, StudyContent, analysis_of, experiment_runs
from outagefl.study.lookup import get_dotted, without_option
from outagefl.study.resolve import DRAWS, NORMALISATION, choice_of, shared_setting, with_value
from outagefl.study.spec import DEFAULTS
from outagefl.study.tuning import FACTOR, UNTUNED, tuned_keys
from outagefl.study.unpublished import Unpublished, without_mark

AS_PUBLISHED = "as published"  # the runs have the study's full settings
REDUCED = "reduced"  # the schedule and the scenario are the paper's, but something is smaller, tuned or a stand-in
DEMONSTRATION = "demonstration"  # the schedule or the scenario differs too, so the runs say nothing about the paper
LEVELS = (AS_PUBLISHED, REDUCED, DEMONSTRATION)  # from the closest to the paper to the furthest
NOT_RECORDED = "not recorded"  # in tables of releases that did not compute it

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


@dataclass(frozen=True)
class Fidelity:
    """How far some runs are from the paper's. The level is empty if there is no paper to compare with.

    Attributes:
        level: One of ``LEVELS``.
        differences: All differences, the most serious first.
        coverage: If only some of a claim's settings were run, their number and the number of all its settings.
        own_settings: Whether the paper gives no settings.
        full_settings: Whether the settings that were run are the paper's, apart from the data or their normalisation.
        stand_in: Whether the data only stand in for the paper's.
    """

    level: str = ""
    differences: tuple[Difference, ...] = ()
    coverage: tuple[int, int] | None = None
    own_settings: bool = False
    full_settings: bool = False
    stand_in: bool = False

    @classmethod
    def of(cls, differences: Iterable[Difference]) -> "Fidelity":
        """Combine differences. The most serious one sets the level."""
        ordered = sorted(dict.fromkeys(differences), key=lambda each: -LEVELS.index(each.level))
        parts = [(each.run, each.claimed) for each in ordered if isinstance(each, PartOfSettings)]
        notes = [each for each in ordered if isinstance(each, DataNote)]
        level = ordered[0].level if ordered else AS_PUBLISHED
        return cls(
            level=level,
            differences=tuple(ordered),
            coverage=next(iter(parts), None),
            own_settings=any(isinstance(each, OwnSettings) for each in ordered),
            full_settings=all(map(_keeps_full_settings, ordered)),
            stand_in=any(note.is_stand_in for note in notes),
        )


def _keeps_full_settings(difference: Difference) -> bool:
    return difference.level == AS_PUBLISHED or difference.shifts_all or isinstance(difference, PartOfSettings)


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
        untuned = {key: value for key, value in self.settings["experiments"][self.name].items() if key != "tune"}
        return self._runs_of_one_seed(untuned)

    @cached_property
    def tuned_members(self) -> list[ExperimentRun]:
        """The experiment's tuned runs for one seed, or its ``members`` if it tunes nothing."""
        members = self._runs_of_one_seed(self.settings["experiments"][self.name])
        return [member for member in members if member.factors.get(FACTOR) != UNTUNED]

    @property
    def fixes_draws(self) -> bool:
        """Whether its own setting says how seeds draw the partition, which is otherwise left to the scale."""
        unset = object()
        declared = self.settings["experiments"][self.name]
        return get_dotted(declared, f"setting.{DRAWS}", unset) is not unset

    def _runs_of_one_seed(self, declared: Mapping[str, Any]) -> list[ExperimentRun]:
        settings = {**self.settings, "experiments": {self.name: {**declared, "seeds": 1}}}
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
        spaces = [tune.get("space", {}), *tune.get("method_spaces", {}).values()]
        spaces += [tuned_keys(member.spec) for member in self.tuned_members]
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
        claimed = [member for member in self.members if _has_levels(member, about)]
        differences: list[Difference] = []
        covered = set()
        for run in runs:
            counterpart = _nearest_run(run, claimed or self.members)
            if counterpart is None:
                return Fidelity.of([NoFullSetting(DEMONSTRATION, label(run.method))])
            differences += run_differences(run, counterpart)
            covered.add(tuple(counterpart.factors.values()))
        differences = [each for each in differences if each not in self._own_tuning]
        settings = {tuple(member.factors.values()) for member in claimed}
        if len(covered) < len(settings):
            differences.insert(0, PartOfSettings(REDUCED, len(covered), len(settings)))
        full_tail = analysis_of(self.study, self.settings, self.name)["tail"]
        if tail != full_tail:
            differences.append(OtherScoringWindow(REDUCED, tail, full_tail))
        for note in typed_notes(data_note):
            stand_in = marks_stand_in(note)
            level = REDUCED if stand_in else AS_PUBLISHED
            differences.append(DataNote(level, note.text, stand_in))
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
        return [DeclaredDemonstration(DEMONSTRATION, reason)]
    return [OwnSettings(AS_PUBLISHED)] if study.get("own_settings") else []


def _has_levels(run: ExperimentRun, levels: Mapping[str, Sequence[str]]) -> bool:
    """Return whether a run has one of the given levels of each factor that it varies."""
    return all(run.factors[factor] in levels[factor] for factor in levels.keys() & run.factors.keys())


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
    ours, papers = without_local_paths([ours, without_mark(full.spec)])  # a stored spec has none
    unpublished = Unpublished.of_spec(full.spec)
    if full.factors.get(FACTOR) and choice_of(ours) == choice_of(papers):  # the study declares this tuning
        ours, papers = with_value(ours, {}), with_value(papers, {})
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
    return OtherNormalisation(REDUCED, we_have_constants=bool(constants), paper_has_constants=bool(expected))


def _tuning_difference(key: str, ours: Mapping[str, Any], unpublished: Unpublished | None) -> Difference | None:
    """Return the difference that it makes to tune a key, or None if the study's file chooses its value in this way."""
    if not shared_setting(ours):
        return _tuned(key)
    tried = [trial[key] for trial in choice_of(ours)["trials"]]
    if unpublished and unpublished.key == key and set(tried).issubset(unpublished.candidates):
        return None
    return OtherCandidates(DEMONSTRATION, key)


def _tuned(key: str) -> Difference:
    level = REDUCED if key.startswith(TUNABLE + REDUCTIONS) else DEMONSTRATION
    return TunedSetting(level, key)


def _unpublished_differences(
    ours: Mapping[str, Any], papers: Mapping[str, Any], unpublished: Unpublished
) -> Iterator[Difference]:
    """Compare a plain number with the stored outcome of a choice, or else with the value of the setting."""
    value, guess = (get_dotted(spec, unpublished.key) for spec in (ours, papers))
    expected = guess if unpublished.chosen is None else unpublished.chosen
    for difference in _differences(value, expected, unpublished.key):
        if value in (guess, *unpublished.candidates):
            yield UnpublishedValue(AS_PUBLISHED, unpublished.key, str(value))
        else:
            yield difference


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
    yield ChangedSetting(level, key, _setting_value(ours, key), _setting_value(full, key))


def _setting_value(value: Any, key: str) -> SettingValue:
    """Reduce the value of a key to what tells it apart. Only the components of ``REDUCTIONS`` keep their options."""
    if value is None:
        return None
    if not isinstance(value, Mapping):
        return str(value)
    kind = label(str(value.get("kind", "")))
    if key not in REDUCTIONS:
        return ComponentValue(kind)
    if kind == "cnn" and not value.get("channels"):
        kind = "dense"
    options = [(name, str(each)) for name, each in value.items() if name != "kind" and each != []]
    return ComponentValue(kind, tuple(options))
