"""A rehearsal: every selected setting and method with its real data and network, but for one seed and a few rounds."""

from dataclasses import replace
from typing import Any

from outagefl.execution.cache.plan import Plan
from outagefl.study.resolve import SETTING, TUNING, shared_setting
from outagefl.study.typed_run import Spec, typed_run

ROUNDS = 3  # or simulated seconds
IMAGES = 256  # that an evaluation takes, where the engine lets one choose


def rehearsal_of(plan: Plan) -> Plan:
    """Return a plan with the same experiments, in which a short run stands in for the seeds of each cell."""
    short = Plan(plan.catalog, notes=plan.notes)
    for name, experiment in plan.experiments.items():
        first_seed = experiment.members[0][1].seed
        runs = [replace(run, spec=_shortened(run.spec)) for _, run in experiment.members if run.seed == first_seed]
        members = [(short.add_run(run.spec, run.method), run) for run in runs]
        analysis = _with_targets_in_every_round(experiment.analysis)
        short.experiments[name] = replace(experiment, analysis=analysis, members=members, more=[])
    return short


def _with_targets_in_every_round(analysis: dict[str, Any]) -> dict[str, Any]:
    """Look for the target scores in every round, since a short run may end before the first round that counts."""
    if not analysis.get("targets"):
        return analysis
    return {**analysis, "targets": {name: {**each, "every": 1} for name, each in analysis["targets"].items()}}


def _shortened(spec: Spec) -> Spec:
    """Return the spec of a run with a few rounds of the fewest training steps. Its trials are as short."""
    length = "horizon" if "horizon" in spec else "rounds"
    evaluation = {**spec["evaluation"], "every": 1}
    images = "train_images" if "train_images" in evaluation else "images"
    if images == "train_images" or typed_run(spec).evaluated != "personal":
        evaluation[images] = min(evaluation.get(images) or IMAGES, IMAGES)
    clock = spec.get("clock") or {}
    steps = 2 if clock.get("kind") == "stragglers" and clock["share"] else 1  # a straggler takes fewer than the others
    training = {**spec["training"], "steps": steps, "unit": "batches"}
    short = {**spec, length: min(spec[length], ROUNDS), "training": training, "evaluation": evaluation}
    availability = spec.get("availability", {})
    if availability.get("drop_never_online") and availability.get("replacement") == "never":
        short["availability"] = {**availability, "replacement": "when_needed"}  # few devices are online so soon
    probability = availability.get("probability")
    if isinstance(probability, dict) and {"groups", "window"} <= probability.keys():
        # Groups take turns, and the figure window_ends needs the end of each group's turn.
        short["availability"] = {**availability, "probability": {**probability, "window": 1}}
        short[length] = min(spec[length], max(ROUNDS, probability["groups"]))
    if setting := shared_setting(spec):
        short[TUNING] = {**spec[TUNING], SETTING: _shortened(setting)}
    return short
