"""Warn of scenarios that are legal but probably unintended. All commands find these in the drawn inputs."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path

import numpy as np

from outagefl import components
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import Plan
from outagefl.simulation.scenario.contracts import doubts
from outagefl.simulation.scenario.contracts.graph import as_edges
from outagefl.simulation.scenario.inputs import load_array, load_partition
from outagefl.study.validation.declarations import is_directed

PARTS = ("partition", "topology", "links", "channel", "availability", "speeds")
SIZES = ("engine", "clients", "rounds", "slots", "horizon", "round_seconds")  # a part's warnings also depend on these


class ScenarioWarnings:
    """Inspects scenarios as their files appear, and gives each warning once.

    A plug-in's values are inspected for every seed. Those of a packaged component follow from its settings, so one seed
    is enough, and a study of thousands of runs reads few files.
    """

    def __init__(self) -> None:
        self._inspected: set[str] = set()
        self._warnings: dict[tuple[str, str], str] = {}
        self._plan: Plan | None = None
        self._waiting: dict[str, tuple[str, PlannedRun]] = {}  # a question → the part and the run that answer it

    @property
    def given(self) -> list[str]:
        """All warnings so far."""
        return list(self._warnings.values())

    def new(self, plan: Plan, *roots: Path) -> list[str]:
        """Return the warnings that no earlier call has returned, about a plan's inputs below these folders."""
        if plan is not self._plan:
            self._plan, self._waiting = plan, _questions(plan)
        known = len(self._warnings)
        for question, (part, run) in self._waiting.items():
            if question not in self._inspected and (files := _files(part, run, roots)) is not None:
                self._inspected.add(question)
                self._inspect(part, run, files)
        return self.given[known:]

    def _inspect(self, part: str, run: PlannedRun, files: dict[str, Path]) -> None:
        name = f"{part} {run.spec[part]['kind']!r}"
        with suppress(Exception, SystemExit):  # the run reports a damaged file, a broken contract or a failing plug-in
            for doubt in _doubts(part, run, files):
                self._warnings.setdefault((name, doubt.cause), f"{name}: {doubt.text}")


def _questions(plan: Plan) -> dict[str, tuple[str, PlannedRun]]:
    """Return each different part of a plan's scenarios that must be inspected, with the first run that has it."""
    is_plugin = cache(components.is_plugin)
    first_trials = [search.first[0] for search in plan.searches.values()]
    questions: dict[str, tuple[str, PlannedRun]] = {}
    for run in [*plan.runs.values(), *first_trials]:
        sizes = [run.spec.get(field) for field in SIZES]
        for part in filter(run.spec.get, PARTS):
            own_file = run.inputs.get(part) if is_plugin(part, run.spec[part]["kind"]) else None
            settings = [run.spec.get(name) for name in _needed_for(part)]
            questions.setdefault(repr([part, own_file, settings, sizes]), (part, run))
    return questions


def _needed_for(part: str) -> tuple[str, ...]:
    return (part, "availability") if part == "speeds" else (part,)


def _files(part: str, run: PlannedRun, roots: Sequence[Path]) -> dict[str, Path] | None:
    """Return the files that are needed to inspect a part of a run, or None if one of them is not drawn yet."""
    files = {}
    for name in run.inputs.keys() & _needed_for(part):
        places = (root / run.inputs[name] for root in roots)
        if (file := next(filter(Path.exists, places), None)) is None:
            return None
        files[name] = file
    return files


def _doubts(part: str, run: PlannedRun, files: dict[str, Path]) -> Iterator[doubts.Doubt]:
    spec = run.spec
    if part == "partition":
        yield from doubts.of_partition(load_partition(files[part]))
    elif part == "topology" and spec["engine"] != "server":  # a server's graph only shapes the outages
        directed = is_directed(spec[part]["kind"])
        edges = as_edges(load_array(files[part]), spec["clients"], is_directed=directed)
        yield from doubts.of_graph(edges, spec["clients"], is_directed=directed)
    elif part == "links":
        yield from doubts.of_losses(load_array(files[part]))
    elif part == "channel" and components.is_plugin(part, spec[part]["kind"]):
        yield from doubts.of_channel(spec[part])
    elif part == "availability":
        yield from doubts.of_availability(load_array(files[part]))
    elif part == "speeds":
        seconds = spec.get("horizon") or spec["rounds"] * spec["round_seconds"]
        online = np.full(spec["clients"], float(seconds))
        if "availability" in files:
            online = load_array(files["availability"]).sum(axis=0) * float(spec["round_seconds"])
        yield from doubts.of_speeds(load_array(files[part]), seconds, online, starts_at_once=not spec.get("rounds"))
