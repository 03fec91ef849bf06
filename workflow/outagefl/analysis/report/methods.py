"""Describe in sentences what the runs of one experiment did. All settings come from the runs' records."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.measurements import runs, spending
from outagefl.analysis.measurements.measures import MEGABYTE
from outagefl.analysis.measurements.searches import searches
from outagefl.analysis.stats.effects import ALPHA
from outagefl.analysis.wording.scores import ENGINES, describe_scoring, name_engines, unequal_conditions
from outagefl.analysis.wording.settings import Phrases, listing, option_name, span
from outagefl.analysis.wording.units import BYTE_UNITS, readable_unit
from outagefl.execution.provenance.records import RUN_RECORD, read
from outagefl.execution.store.run_folder import is_reused
from outagefl.simulation.scores import Choice
from outagefl.study import resolve, tuning
from outagefl.study.display import counted, label, labels
from outagefl.study.expand import LAST_ROUND
from outagefl.study.settings import ExperimentAnalysis
from outagefl.study.spec import DEFAULTS
from outagefl.study.typed_run import Spec

Fields = dict[str, Any]  # a spec in which each key of ``training`` is a field of its own

SENTENCES = {
    "partition": "The samples were divided among the clients {}.",
    "topology": "The clients communicated over {}.",
    "availability": "The clients had {}.",
    "links": "The links had {}.",
    "channel": "Packets were lost on {}.",
    "speeds": "The clients' speeds were {}.",
    "devices": "The speeds of devices were {}.",
    "cohort": "The server selected clients {}.",
    "clock": "Rounds were {}.",
    "round_seconds": "A round lasted {} s of simulated time.",
    "model": "The model was {}.",
    "backbone": "The clients' training followed the backbone {}.",
    "objective": "The objective was {}.",
}
OFFLINE = {
    "idle": "did nothing",
    "trains": "kept training",
    "sends": "still sent its model",
    "sends_and_mixes": "still sent and mixed models",
}
# Other fields are listed by their names.
WORDED = {*SENTENCES, "engine", "clients", "rounds", "horizon", "dataset", "evaluated", "offline"}
UNSTATED = ("study", "seed", "evaluation", "training", "slots", resolve.KEEP)
TRAINING = "training."


@dataclass(frozen=True)
class ExperimentText:
    """The sentences about one experiment.

    Attributes:
        index: Its runs, without those of further seeds.
        further: The runs with further seeds, which only headline claims use.
        root: The results folder.
        analysis: How its runs are scored and compared.
        is_partial: Whether a selection has left out some of its runs. Its methods are then not compared.
        phrases: Words the settings.
        added: The methods that it adds to a paper's result. They are compared with all others, also in a part.
    """

    index: pd.DataFrame
    further: pd.DataFrame
    root: Path
    analysis: ExperimentAnalysis
    is_partial: bool
    phrases: Phrases
    added: Sequence[str] = ()

    def design(self) -> dict[str, str]:
        """Return the sentences on settings, methods, tuning and tests by topic, so that experiments can be compared."""
        length, unit = ("rounds", "rounds") if self._has("rounds") else ("horizon", "simulated seconds")
        engines = listing(ENGINES[engine] for engine in self._engines)
        sentences = {
            "size": f"We simulated {engines} for {counted(self._values(length), unit)}, "
            f"with {self._values('clients')} clients.",
            "data": self._data(),
            **{field: self._with_engines(field, sentence) for field, sentence in self._field_sentences()},
            "training": self._training(),
        }
        rest = [_without_own_sentence(fields) for fields in self._common]
        if any(rest):
            sentences["rest"] = f"Further settings were {self.phrases.options(rest)}."
        sentences |= {
            "methods": " ".join(self._methods()),
            "tuning": " ".join(self._tuning()) or "No hyperparameter was tuned in these runs.",
            "evaluation": self._evaluation(unit),
            "scored": f"We scored {describe_scoring(self._specs)}.",
            "score": self._score(),
        }
        if conditions := unequal_conditions(self._specs):
            sentences["conditions"] = conditions
        return sentences if self.is_partial and not self.added else sentences | {"tests": self._tests()}

    def extent(self) -> Iterator[str]:
        """Yield the sentences on how many runs there were, and on those that went wrong."""
        cell = [*runs.factors(self.index), "method"]
        seeds = counted(span(self.index.groupby(cell)["seed"].nunique()), "seeds")
        count = counted(f"{self.index['run'].nunique():,}", "runs")
        if self.is_partial and not self.added:
            yield f"Only a part of this experiment was trained: {count}, with {seeds} per trained method and setting."
        else:
            yield f"The experiment had {count}, with {seeds} per method and setting."
        if reused := sum(is_reused(self.root / run) for run in self.index["run"].unique()):
            yield f"Of these, we took {reused:,} from stored results instead of training them."
        if len(self.further):
            most = pd.concat([self.index, self.further]).groupby(cell)["seed"].nunique().max()
            added = counted(f"{self.further['run'].nunique():,}", "runs")
            yield (
                f"After interim analyses of the main claims we added {added}, for up to {most} seeds, "
                "which count only for these claims. The error rate was divided evenly among the planned analyses."
            )
        yield from self._spending()
        every = pd.concat([self.index, self.further], ignore_index=True)
        if diverged := runs.divergence_note(every, self.root):
            level = runs.score_of(self.index, self.root).diverged_level
            yield f"Runs that diverged were scored at {level} from then on: {diverged}."
        if idle := runs.no_update_note(every, self.root):
            yield f"No update ever arrived in the runs of {idle}."

    @cached_property
    def _cells(self) -> pd.DataFrame:
        """One run of each method in each setting."""
        return self.index.assign(setting=runs.setting(self.index)).drop_duplicates(["setting", "method"])

    @cached_property
    def _specs(self) -> list[Spec]:
        return runs.cell_specs(self.index, self.root)

    @cached_property
    def _engines(self) -> list[str]:
        return list(dict.fromkeys(spec["engine"] for spec in self._specs))

    def _spec_and_choice(self, run: str) -> tuple[Spec, Choice | None]:
        spec = runs.spec_of(self.root / run)
        # Hardware without the format that the spec asks for has computed in float32.
        if precision := read(self.root / run / RUN_RECORD).content.get("precision"):
            spec = {**spec, "training": {**spec["training"], "precision": precision}}
        return spec, runs.read_record(self.root / run, "choice") if resolve.choice_of(spec) else None

    @cached_property
    def _settings(self) -> list[dict[str, Fields]]:
        """For each setting, the fields of each method."""
        return [
            {method: _fields(*self._spec_and_choice(run)) for method, run in rows[["method", "run"]].to_numpy()}
            for _, rows in self._cells.groupby("setting", sort=False)
        ]

    @cached_property
    def _common(self) -> list[Fields]:
        """For each setting, the value of each field that is most common among the methods that it applies to."""
        common = []
        for methods in self._settings:
            keys = dict.fromkeys(key for fields in methods.values() for key in fields)
            common.append({key: self._most_common(key, methods.values()) for key in keys if key != "rule"})
        return common

    def _most_common(self, key: str, methods: Iterable[Fields]) -> Any:
        values = [fields.get(key) for fields in methods if self._applies(key, fields["engine"])]
        return max(values, key=values.count, default=None)

    def _applies(self, field: str, engine: str) -> bool:
        """Return whether any run of an engine has a field."""
        return field in self._fields_of_engines[engine]

    @cached_property
    def _fields_of_engines(self) -> dict[str, set[str]]:
        keys: dict[str, set[str]] = {engine: set() for engine in self._engines}
        for methods in self._settings:
            for fields in methods.values():
                keys[fields["engine"]].update(fields)
        return keys

    def _field_sentences(self) -> Iterator[tuple[str, str]]:
        """Yield each field that has a sentence of its own, with that sentence."""
        for field, sentence in SENTENCES.items():
            if self._has(field):
                yield field, sentence.format(self._values(field))
        if self._has("offline"):
            modes = (OFFLINE[each.get("offline") or "idle"] for each in self._common)
            yield "offline", f"An offline client {listing(modes, 'or')}."

    def _with_engines(self, field: str, sentence: str) -> str:
        """Begin the sentence on a field with the engines that it applies to, unless it applies to all."""
        names = [engine for engine in self._engines if self._applies(field, engine)]
        if len(names) == len(self._engines):
            return sentence
        return f"In {name_engines(names)}, {sentence[0].lower()}{sentence[1:]}"

    def _has(self, field: str) -> bool:
        return any(each.get(field) is not None for each in self._common)

    def _values(self, field: str) -> str:
        return self.phrases.values(field, [each.get(field) for each in self._common])

    def _data(self) -> str:
        sentences = [f"We trained on {self._values('dataset')}."]
        kinds = self._cells["run"].map(lambda run: self._spec_and_choice(run)[0]["dataset"]["kind"])
        for kind, rows in self._cells.groupby(kinds, sort=False):
            if note := runs.data_note(rows, self.root):
                name = self.phrases.values("dataset", [{"kind": kind}]) if kinds.nunique() > 1 else "these data"
                sentences.append(f"Note on {name}: {note}.")
        return " ".join(sentences)

    def _training(self) -> str:
        """Describe local training. Options that have their defaults in all settings are left out."""
        amounts = [f"{each['training.steps']} {each['training.unit']}" for each in self._common]
        amounts = [{"1 batches": "1 batch", "1 epochs": "1 epoch"}.get(each, each) for each in amounts]
        names = [key.removeprefix(TRAINING) for key in self._common[0] if key.startswith(TRAINING)]
        changed = [name for name in names if self._differs_from_default(name)]
        stated = [name for name in changed if name not in ("steps", "unit", "optimiser")]
        options = self.phrases.options([{name: each.get(TRAINING + name) for name in stated} for each in self._common])
        optimiser = self._values("training.optimiser")
        return f"A client trained for {listing(amounts, 'or')} at a time with {optimiser} ({options})."

    def _differs_from_default(self, option: str) -> bool:
        return any(each.get(TRAINING + option) != DEFAULTS.get(option) for each in self._common)

    def _methods(self) -> Iterator[str]:
        """Yield a sentence on the methods of each engine."""
        engine_of = {method: fields["engine"] for each in self._settings for method, fields in each.items()}
        names = labels(self.index["method"])
        for engine in self._engines:
            methods = listing(
                self._method(method, name) for method, name in names.items() if engine_of[method] == engine
            )
            yield f"In {ENGINES[engine]}, we ran {methods}." if len(self._engines) > 1 else f"We ran {methods}."

    def _spending(self) -> Iterator[str]:
        """Yield a sentence on the local steps and the traffic of the methods, if their runs have recorded them."""
        names = labels(self.index["method"])
        amounts = []
        for method, spent in spending.spending_by_method(self.index, self.root).items():
            if spent:
                megabytes = spent[spending.BYTES] / MEGABYTE
                unit, size = readable_unit(megabytes, BYTE_UNITS)
                amounts.append(f"{spent[spending.STEPS]:,.0f} and {megabytes / size:,.1f} {unit} for {names[method]}")
        if amounts:
            yield f"The local steps and the traffic of a whole run averaged {'; '.join(amounts)}."

    def _method(self, method: str, name: str) -> str:
        """Name a method with its rule's citation and options, and with the fields in which it differs from most."""
        pairs = [
            (each[method], common) for each, common in zip(self._settings, self._common, strict=True) if method in each
        ]
        differing: dict[str, None] = {}
        for own, common in pairs:
            applicable = [key for key in common if key != "engine" and self._applies(key, own["engine"])]
            differing |= dict.fromkeys(key for key in applicable if own.get(key) != common[key])
        rules = [own["rule"] for own, _ in pairs]
        # A label such as FedAvg does not say which variant of the rule ran.
        kinds = [{"rule": rule["kind"]} for rule in rules if not method.startswith(rule["kind"])]
        parts = [kinds, rules, [{key: own.get(key) for key in differing} for own, _ in pairs]]
        options = ", ".join(filter(None, map(self.phrases.options, parts)))
        name += self.phrases.citation(f"{pairs[0][0]['engine']} rule", [rule["kind"] for rule in rules])
        return f"{name} ({options})" if options else name

    def _tuning(self) -> Iterator[str]:
        """Yield a sentence for each way in which methods were tuned, and one on the searches that are incomplete."""
        groups: dict[tuple[str, str], list[tuple[str, int]]] = {}
        for method, run in self._cells[["method", "run"]].to_numpy():
            spec, choice = self._spec_and_choice(run)
            if choice:
                keys = "the " + listing(map(option_name, _tuned_keys(spec, choice)))
                trials = len(choice["candidates"]) + len(choice.get("infeasible", ()))
                groups.setdefault((_procedure(spec), keys), []).append((label(method), trials))
        for procedure in dict.fromkeys(procedure for procedure, _ in groups):
            alike = {keys: each for (its_procedure, keys), each in groups.items() if its_procedure == procedure}
            what = "; ".join(f"{keys} for {listing(name for name, _ in each)}" for keys, each in alike.items())
            spent = counted(span(count for each in alike.values() for _, count in each), "trials")
            yield f"We tuned {what}. Each search made {spent}{procedure}."
        is_tuned = tuning.FACTOR in self.index and (self.index[tuning.FACTOR] == tuning.TUNED).any()
        if not is_tuned:
            return
        at_edge = [label(each.method) for each in searches(self.index, self.root) if each.edges]
        if at_edge:
            yield f"For {listing(at_edge)}, a best value lay at the edge of the search, so a better one may exist."

    def _evaluation(self, unit: str) -> str:
        schedules = listing((_schedule(spec["evaluation"], unit) for spec in self._specs), "or")
        return f"Models were evaluated {schedules}."

    def _score(self) -> str:
        score = runs.score_of(self.index, self.root)
        name = score.worded(self.analysis.score) if self.analysis.score else score.label
        end = runs.last_rounds(self.analysis.tail).replace("round", "round" if self._has("rounds") else "evaluation")
        if self.analysis.tail <= LAST_ROUND:
            return f"A run's score is its {name} at the {end}."
        evaluations = "the evaluations in " if self._has("rounds") else ""
        return f"A run's score is its {name}, averaged over {evaluations}the {end}."

    def _tests(self) -> str:
        if self.index["method"].nunique() == 1 or self.index["seed"].nunique() == 1:
            return "We made no tests between methods in this experiment."
        if self.added:
            return (
                f"We compared {listing(map(label, self.added))} with each other method in two-sided t-tests, paired by "
                "seed and Holm-corrected."
            )
        margin = runs.score_of(self.index, self.root).gain_amount(self.analysis.equivalence_margin)
        ranking = " The intervals of the ranking are Bonferroni-corrected for all pairs of methods."
        return (
            f"We compared each method with {listing(map(label, self.analysis.baseline))} in two-sided t-tests, paired "
            f"by seed and Holm-corrected at the {100 * ALPHA:g} % level, and tested for equivalence within {margin} "
            "by two one-sided tests."
        ) + (ranking if "ranking" in self.analysis.tables else "")


def _schedule(evaluation: Mapping[str, Any], unit: str) -> str:
    """Say how often a run was evaluated, and on how many test samples if not on all."""
    text = f"at intervals of {counted(str(evaluation['every']), unit)}"
    if evaluation.get("last"):
        text += f" ({evaluation.get('last_every', 1)} in the last {evaluation['last']})"
    return f"{text} on at most {evaluation['images']:,} test samples" if evaluation.get("images") else text


def _tuned_keys(spec: Spec, choice: Choice) -> Sequence[str]:
    return list(choice["value"]) if isinstance(choice["value"], Mapping) else [f"rule.{resolve.chosen_option(spec)}"]


def _fields(spec: Spec, choice: Choice | None) -> Fields:
    """Return the fields of a run that the text states. A tuned value is replaced by the word "tuned"."""
    spec = resolve.with_value(spec, dict.fromkeys(_tuned_keys(spec, choice) if choice else (), tuning.TUNED))
    if spec.get("head_init") == "kaiming":  # the last layer then starts like the others, which may be pretrained
        del spec["head_init"]
    if spec["engine"] == "server" and "topology" in spec:  # nothing is sent over it
        spec["graph_of_the_communities"] = spec.pop("topology")
    training = {TRAINING + key: value for key, value in (DEFAULTS | spec["training"]).items()}
    return {key: value for key, value in spec.items() if key not in UNSTATED} | training


def _procedure(spec: Spec) -> str:
    """Say how the trials of a tuned run were made, in the words that follow their number."""
    search = resolve.choice_of(spec)
    text = f" out of a budget of {search['budget']}" if search.get("budget") else " on a grid"
    if resolve.shared_setting(spec):
        text += " in a single setting"
    holdout = search.get(resolve.HOLDOUT)
    samples = f"a held-out {100 * holdout:g} % of the training samples" if holdout else "the test samples"
    return f"{text}, run with {counted(str(len(search['seeds'])), 'separate seeds')} and scored on {samples}"


def _without_own_sentence(fields: Fields) -> Fields:
    """Return the fields that have a value, and that no other sentence describes."""
    others = [key for key in fields if key not in WORDED and not key.startswith(TRAINING)]
    return {key: fields[key] for key in others if fields[key] is not None}
