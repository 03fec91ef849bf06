"""Try every distinct input, network and rule of a plan, so that ``outagefl check`` knows whether training starts.

Networks and rules are tried separately: a network on its data under a plain averaging rule, and a rule on a linear
network. The number of rounds is then the sum of their numbers and not the product, a large network is built only once,
and a failure has one possible culprit. A rule with its own local training is tried on the run's network, since it may
name that network's layers.
"""

from collections import Counter
from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from dataclasses import replace
from functools import cache, partial
from pathlib import Path

import numpy as np
import pandas as pd

from outagefl import components
from outagefl.data import image_data
from outagefl.errors import OutageflError
from outagefl.execution.cache.keys import INPUTS, Input, PlannedRun, input_modules
from outagefl.execution.cache.plan import Plan, with_needs
from outagefl.execution.cache.revisions import own_code
from outagefl.execution.provenance.scenario_warnings import ScenarioWarnings
from outagefl.execution.quiet import quietly
from outagefl.execution.training.scratch_inputs import ScratchInputs, line_in_plugin
from outagefl.execution.training.tiny_round import (
    TinyData,
    WarningCollector,
    few_samples,
    probe_spec,
    random_images,
    run_tiny_round,
    shrunk,
)
from outagefl.simulation.fleet.feasibility import describe_durations
from outagefl.simulation.fleet.scheduler import timing_of
from outagefl.simulation.run import read_input
from outagefl.simulation.scenario.contracts.arrays import load_channel
from outagefl.simulation.scenario.contracts.of_run import conforming
from outagefl.simulation.scenario.inputs import load_array, load_partition
from outagefl.simulation.training.stacked import describe_backends, make_trainer, network_builder, why_plain
from outagefl.simulation.training.undefined_scores import check_score
from outagefl.study.expand import canonical_json
from outagefl.study.resolve import candidate_specs
from outagefl.study.spec import ServerRun
from outagefl.study.typed_run import Spec, typed_run
from outagefl.study.validation.determinism_lint import ADVICE
from outagefl.study.validation.hook_conflicts import hooks_in

CLIENTS = 3
CHUNKS = 20  # of the message with which a channel is tried at a run's highest loss rate
POPULATION = 12  # of a run with a cohort, so that there are more candidates than it takes
MOST_NUMBERS = 50_000_000  # in the models of all clients, when a rule that failed is tried again at its real size
PLAIN_RULES = {"gossip": "dfedavg", "server": "fedavg_active", "events": "swift_adaptive"}
LINEAR_NETWORK = {"kind": "mlp", "hidden": []}
LINEAR_TASK = {"model": LINEAR_NETWORK, "objective": None}
NETWORK_FIELDS = ("engine", "dataset", "model", "init", "head_init", "objective", "evaluated")
RULE_FIELDS = (
    "engine",
    "rule",
    "order",
    "returning",
    "evaluated",
    "channel",
    "fill_at",
    "exchange",
    "cohort",
    "backbone",
    "offline",
)

CLOCK_FIELDS = ("clock", "slot_minutes", "training", "model", "rule")


class SmokeTests:
    """Tries the parts of one or more plans, each part once.

    Attributes:
        counts: How many data sets, scenarios, networks and rules were tried, by these plural nouns.
        mistakes: One line for each cause of a failure.
        warnings: One line for each suspicious scenario or network, and each round that diverged or did not repeat.
        notes: One line for each setting with devices, on how long its rounds take.
        backends: For each network, the back ends that will train it, with the reason for autograd.
        untrained: The networks that were tried with random weights, because their own are not downloaded yet.
    """

    def __init__(self, inputs: ScratchInputs, backend: str = "auto") -> None:
        self._backend = backend
        self._inputs = inputs
        self._tried: set[str] = set()
        self._working: dict[str, str] = {}  # the networks that have trained, with their fastest back ends
        self._causes: set[Hashable] = set()
        self._failed_inputs: set[str] = set()
        self._scenarios = ScenarioWarnings()
        self._tiny_data = cache(self._read_tiny_data)
        self.counts = Counter(dict.fromkeys(("data sets", "scenarios", "networks", "rules"), 0))
        self.mistakes: list[str] = []
        self.warnings: list[str] = []
        self.notes: list[str] = []
        self.backends: list[str] = []
        self.untrained: set[str] = set()

    def try_plan(self, plan: Plan) -> None:
        """Make the inputs of each setting, and run a round with each network and each rule.

        The scenarios of a plug-in are drawn for every seed, and all others for one.
        """
        with quietly():
            seen: set[str] = set()
            for run in [*plan.runs.values(), *(search.first[0] for search in plan.searches.values())]:
                for path in [path for path in run.inputs.values() if path in plan.inputs and path not in seen]:
                    seen.add(path)
                    self._try_input(plan, path, run.spec["study"])
            for experiment in plan.experiments.values():
                for path, member in experiment.members:
                    if member.seed == experiment.members[0][1].seed:
                        self._try_run(plan, replace(plan.runs[path], spec=member.spec, method=member.method))
            self.warnings += self._scenarios.new(plan, *self._inputs.folders)

    def _try_run(self, plan: Plan, real: PlannedRun) -> None:
        run = replace(real, spec=probe_spec(real.spec))
        self._try_scenario(plan, run)
        tiny = self._data_of(plan, run)
        if tiny and run.spec["model"] != candidate_specs(real.spec)[0]["model"]:
            self.untrained.add(run.spec["model"]["name"])
        if tiny and (fastest := self._try_network(run, tiny)):
            self._note_backends(run, fastest)
            self._try_score(plan, run, tiny)
            self._try_clock(plan, run, tiny)
            self._try_rule(plan, run, tiny)
        elif not (tiny and _needs_network(run.spec)):  # such a rule would only repeat the network's mistake
            self._try_rule(plan, run, None)

    def _is_new(self, *description: object) -> bool:
        """Return whether nothing with this description has been tried, and remember it."""
        key = canonical_json(description)
        is_new = key not in self._tried
        self._tried.add(key)
        return is_new

    @contextmanager
    def _noted(self, place: str) -> Iterator[None]:
        """Record any error of the block as a mistake, unless its cause has been reported already."""
        try:
            yield
        except (Exception, SystemExit) as error:  # a plug-in may call sys.exit()
            text = str(error) if isinstance(error, OutageflError) else f"{type(error).__name__}: {error}"
            text, line = " ".join(text.split()).rstrip(":"), line_in_plugin(error)
            cause = (type(error), line) if line else text
            if cause not in self._causes:
                self._causes.add(cause)
                self.mistakes.append(_located(place, text) + (f" ({line})" if line else ""))

    def _try_input(self, plan: Plan, path: str, study: str) -> None:
        chain = with_needs(plan, path)  # in the order of dependence, so that the first failure names the culprit
        setting = canonical_json([{**plan.inputs[each].spec, "seed": None} for each in chain])
        is_first_seed = self._is_new("input", setting)
        if setting in self._failed_inputs or not (is_first_seed or own_code(input_modules(plan.inputs[path]))):
            return
        self._failed_inputs.add(setting)
        for each in chain:
            planned = plan.inputs[each]
            place = f"studies.{study}: {planned.what} {planned.spec[planned.what]['kind']!r}"
            if planned.what == "partition":
                place += f" of {self._name_of(plan.inputs[planned.needs['dataset']].spec['dataset'])}"
            with self._noted(place):
                if self._inputs.file(plan, each) and each == path:
                    self._failed_inputs.remove(setting)
                    if is_first_seed:
                        self._count(planned)

    def _name_of(self, dataset: Spec) -> str:
        kind = str(dataset["kind"])
        return f"random images in place of {kind}" if kind in self._inputs.replaced else kind

    def _count(self, planned: Input) -> None:
        if planned.source or planned.what != "dataset":  # a validation split is no data set of its own
            self.counts["data sets" if planned.what == "dataset" else "scenarios"] += 1

    def _try_scenario(self, plan: Plan, run: PlannedRun) -> None:
        """Put a run's real inputs through the checks with which the run begins, and send a message over its channel."""
        paths = {what: path for what, path in run.inputs.items() if path in plan.inputs}
        described = [run.spec.get(field) for field in ("engine", "evaluated", "channel")]
        if not self._is_new("scenario", paths, described):
            return
        with self._noted(f"studies.{run.spec['study']}"):
            files = {what: self._inputs.file(plan, path) for what, path in paths.items()}
            if files["dataset"] is None:
                return
            inputs = conforming(run.settings, {what: read_input(what, file) for what, file in files.items() if file})
            if run.spec.get("channel"):
                losses = inputs["links"]
                highest = float(losses[losses < 1].max(initial=0))
                load_channel(run.spec["channel"])(CHUNKS, highest, np.random.default_rng(0))

    def _data_of(self, plan: Plan, run: PlannedRun) -> TinyData | None:
        """Return a few of a run's samples, or None if its data set is absent or its inputs have failed."""
        with self._noted(f"studies.{run.spec['study']}: dataset {run.spec['dataset']['kind']!r}"):
            folder, partition = (self._inputs.file(plan, run.inputs[what]) for what in ("dataset", "partition"))
            if folder and partition:
                return self._tiny_data(folder, partition)
        return None

    def _read_tiny_data(self, folder: Path, partition_file: Path) -> TinyData:
        data, partition = image_data.load(folder), load_partition(partition_file)
        has_tests = any(map(len, partition.test))
        if shape := self._inputs.placeholders.get(folder):
            return TinyData(random_images(shape, len(data.classes)), has_tests=has_tests)
        tiny = TinyData(few_samples(data), has_tests=has_tests)
        # Some networks cannot train on a batch of one sample, so a client that has only one is represented.
        return replace(tiny, smallest=1) if min(map(len, partition.train)) == 1 else tiny

    def _try_network(self, run: PlannedRun, tiny: TinyData) -> str | None:
        """Describe the fastest back ends for a run's network, or return None unless it trains under a plain rule."""
        spec = _with_plain_rule(shrunk(run.spec, CLIENTS))
        training = spec["training"] | {"learning_rate": None}
        key = canonical_json([[spec.get(field) for field in NETWORK_FIELDS], training, tiny.smallest, tiny.has_tests])
        if not self._is_new("network", key):
            return self._working.get(key)
        self.counts["networks"] += self._is_new("model", spec["model"])
        place = f"studies.{spec['study']}: model {spec['model']['kind']!r} on {self._name_of(spec['dataset'])}"
        with self._noted(place):
            probe = WarningCollector()
            run_round = partial(run_tiny_round, spec, tiny, has_probability=False, checkpoint=probe)
            fastest: list[str] = []
            metrics = run_round(on_trainer=lambda trainer: fastest.append(describe_backends(trainer)))
            self._inspect(metrics, run_round, place, "model", spec["model"]["kind"])
            self.warnings += [f"{place}: {each}" for each in probe.warnings if self._is_new("warning", place, each)]
            self._working[key] = fastest[0]
        return self._working.get(key)

    def _note_backends(self, run: PlannedRun, fastest: str) -> None:
        reason = why_plain(run.settings, self._backend)
        network = f"model {run.spec['model']['kind']!r} on {run.spec['dataset']['kind']}"
        line = f"{network}: {f'autograd, because {reason}' if reason else fastest}"
        self.backends += [line] if self._is_new("back end", line) else []

    def _try_score(self, plan: Plan, run: PlannedRun, tiny: TinyData) -> None:
        """Check that the score is defined on the real test samples."""
        described = [run.spec.get(field) for field in ("objective", "evaluated", "evaluation")]
        if not run.spec.get("objective") or not self._is_new("score", run.inputs["partition"], described):
            return
        folder, partition = (self._inputs.file(plan, run.inputs[what]) for what in ("dataset", "partition"))
        if folder and partition and folder not in self._inputs.placeholders:
            with self._noted(place := f"studies.{run.spec['study']}"):
                small = typed_run(_with_plain_rule(shrunk(run.spec, 1)))
                trainer = make_trainer(small, tiny.data, tiny.partition(1), "cpu", "autograd")
                found = check_score(
                    run.settings, trainer, image_data.load(folder).y_test, load_partition(partition).test
                )
                self.warnings += [f"{place}: {each}" for each in found if self._is_new("warning", place, each)]

    def _try_clock(self, plan: Plan, run: PlannedRun, tiny: TinyData) -> None:
        """Check that updates can arrive with the run's real devices, availability, sample counts and network."""
        spec = run.settings
        if any(key.startswith("clock.") for key in run.spec.get("tuning", {}).get("axes", ())):
            return  # this is only the clock of the first trial, and the search goes on if it cannot work
        described = [run.spec.get(field) for field in CLOCK_FIELDS]
        if not isinstance(spec, ServerRun) or not spec.devices or not self._is_new("clock", run.inputs, described):
            return
        with self._noted(f"studies.{spec.study}.methods.{run.method}"):
            files = [self._inputs.file(plan, run.inputs[what]) for what in ("availability", "devices", "partition")]
            availability, devices, partition = files
            if not (availability and devices and partition):
                return
            small = _with_plain_rule(shrunk(run.spec, 1))
            trainer = make_trainer(typed_run(small), tiny.data, tiny.partition(1), "cpu", "autograd")
            sizes = np.array([len(part) for part in load_partition(partition).train])
            numbers = len(trainer.network.state)
            buffers = numbers - len(trainer.network.trained)
            _, workload = timing_of(spec, load_array(availability), load_array(devices), sizes, numbers, buffers)
            note = f"{spec.study}: {describe_durations(workload, spec.clock.get('deadline') if spec.clock else None)}"
            self.notes += [note] if note not in self.notes else []

    def _try_rule(self, plan: Plan, run: PlannedRun, tiny: TinyData | None) -> None:
        """Run a round with a run's rule. ``tiny`` is None unless the run's network is known to train on it."""
        spec, has_probability = run.spec, "probability" in run.inputs
        family, kind = f"{spec['engine']} rule", spec["rule"]["kind"]
        needs_network = _needs_network(spec)
        fields = (*RULE_FIELDS, *NETWORK_FIELDS) if needs_network else RULE_FIELDS
        if not self._is_new("rule", [spec.get(field) for field in fields], has_probability):
            return
        self.counts["rules"] += self._is_new(family, spec["rule"])
        place = f"studies.{spec['study']}.methods.{run.method}: rule {kind!r}"
        if cohort := spec.get("cohort"):
            place += f" with cohort {cohort['kind']!r}"
        task, data = ({}, tiny) if needs_network and tiny else (LINEAR_TASK, _linear_data())
        small = shrunk(spec | task, POPULATION if cohort else CLIENTS)
        probe = WarningCollector()
        run_round = partial(run_tiny_round, small, data, has_probability=has_probability, checkpoint=probe)
        with self._noted(place):
            try:
                metrics = run_round()
            except Exception:  # the rule may just need more clients or parameters, as a trimmed mean does
                if needs_network and tiny and not _is_small(run, tiny):
                    raise
                run_round = self._at_real_size(plan, run, tiny)
                metrics = run_round()
            self._inspect(metrics, run_round, place, family, kind)
            doubts = [each for each in probe.warnings if each.startswith(components.LOCAL_TRAINING)]
            self.warnings += [f"{place}: {each}" for each in doubts if self._is_new("warning", kind, each)]

    def _at_real_size(self, plan: Plan, run: PlannedRun, tiny: TinyData | None) -> partial[pd.DataFrame]:
        """Return a round with all of a run's clients and its graph, and with its network if that works and is small."""
        spec = shrunk(run.spec, run.spec["clients"])
        if not (tiny and _is_small(run, tiny)):
            spec, tiny = spec | LINEAR_TASK, _linear_data()
        graph = self._inputs.file(plan, run.inputs["topology"]) if "topology" in spec else None
        edges = load_array(graph) if graph else None
        return partial(run_tiny_round, spec, tiny, has_probability="probability" in run.inputs, edges=edges)

    def _inspect(
        self, metrics: pd.DataFrame, again: Callable[[], pd.DataFrame], place: str, family: str, kind: str
    ) -> None:
        """Warn if a round diverged, or if it gives other numbers ``again`` and the component is a plug-in."""
        file = components.source_file(family, kind)
        if (metrics.loc[metrics["metric"] == "diverged", "value"] > 0).any():
            if self._is_new("diverged", str(file)):
                self.warnings.append(f"{place}: the model or its loss is not finite after a single step")
            return
        is_own = components.is_plugin(family, kind)
        if is_own and not metrics.equals(again()) and self._is_new("differs", str(file)):
            self.warnings.append(f"{place} ({file}): repeating a round gives different numbers, {ADVICE}")


def _located(place: str, text: str) -> str:
    """Join a place and a message, which may begin with the component that the place names already."""
    component, _, cause = text.partition(": ")
    is_repeated = component.startswith(tuple(INPUTS)) and component.endswith("'") and component in place
    return f"{place}: {cause if is_repeated else text}"


def _needs_network(spec: Spec) -> bool:
    """Return whether a run's rule or backbone works with the network's layers."""
    return not hooks_in(spec).isdisjoint({components.LOCAL_TRAINING, "personal_model", "private_parameters"})


def _is_small(run: PlannedRun, tiny: TinyData) -> bool:
    module = network_builder(run.settings, tiny.data)()
    return sum(each.numel() for each in module.parameters()) * run.settings.clients <= MOST_NUMBERS


def _with_plain_rule(spec: Spec) -> Spec:
    """Return a spec that averages the models of all online clients."""
    others = {key: value for key, value in spec.items() if key not in ("cohort", "backbone")}
    return others | {"rule": {"kind": PLAIN_RULES[spec["engine"]]}} | ({"rounds": 1} if "rounds" in spec else {})


def _linear_data() -> TinyData:
    return TinyData(random_images((8, 8, 1), 10))
