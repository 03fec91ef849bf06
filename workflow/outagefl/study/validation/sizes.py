"""Check configurations, studies and runs against ``limits``. Sizes are calculated without expanding anything."""

import math
from collections.abc import Iterable, Mapping
from itertools import pairwise
from typing import Any

from outagefl.study.formats.study import Experiment, Study
from outagefl.study.slots import availability_rows
from outagefl.study.spec import SLOT_MINUTES
from outagefl.study.validation import limits

LSTM_GATES = 4  # each has weights for the layer's input and for its state

# The limits on the options of theory checks, by the name of the option.
THEORY = {
    **dict.fromkeys(("clients", "nodes", "neighbours"), limits.NODES),
    **dict.fromkeys(("repetitions", "draws", "problems", "graphs", "messages", "chunks"), limits.REPETITIONS),
    "rounds": limits.ROUNDS,
    "steps": limits.STEPS,
}


def check_content(content: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError if a mapping from Snakemake or a caller is too large or deep. It may contain itself."""
    count = 0
    pending = [(f"{where}: {key}", value, 1) for key, value in content.items()]
    while pending:
        place, value, depth = pending.pop()
        limits.DEPTH.require(depth, place)
        if isinstance(value, Mapping | list):
            count += len(value)
            limits.VALUES.require(count, place)
            inner = value.values() if isinstance(value, Mapping) else value
            pending += [(place, each, depth + 1) for each in inner]


def check_seeds(seeds: int | list[int], where: str) -> None:
    """Raise ConfigError for too many seeds, given as a count or a list, or for a seed too large for tables."""
    limits.SEEDS.require(_count(seeds), where)
    if isinstance(seeds, list):
        limits.SEED.require(max(seeds, default=0), where)


def _count(seeds: int | list[int]) -> int:
    return seeds if isinstance(seeds, int) else len(seeds)


def check_study(study: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError if a study exceeds a limit. The study must be valid and have its defaults."""
    typed = Study.model_validate(study)
    check_seeds(typed.seeds, f"{where}: seeds")
    limits.SEEDS.require(max(typed.looks, default=0), f"{where}: looks")
    limits.METHODS.require(len(typed.methods), f"{where}: methods")
    for name, method in typed.methods.items():
        if choose := method.choose:
            check_seeds(choose.seeds, f"{where}: methods.{name}.choose.seeds")
            limits.TRIALS.require(len(choose.candidates), f"{where}: methods.{name}.choose.candidates")
    for name, experiment in typed.experiments.items():
        place = f"{where}: experiments.{name}"
        check_seeds(experiment.seeds or 0, f"{place}.seeds")
        if tune := experiment.tune:
            check_seeds(tune.seeds, f"{place}.tune.seeds")
            limits.TRIALS.require(tune.trials or 0, f"{place}.tune.trials")
        for factor, levels in experiment.factors.items():
            limits.LEVELS.require(len(levels), f"{place}.factors.{factor}")
        _check_run_count(experiment.factors, _runs_in_cell(typed, experiment), place)
    limits.RUNS.require(_count_runs(typed), f"{where}: experiments", "all together")
    for name, check in typed.theory.items():
        options = check.model_extra or {}
        for key in sorted(THEORY.keys() & options.keys()):
            for count in _numbers(options[key]):
                THEORY[key].require(count, f"{where}: theory.{name}.{key}")


def _numbers(value: Any) -> list[float]:
    return [each for each in (value if isinstance(value, list) else [value]) if isinstance(each, int | float)]


def check_experiment(experiment: Mapping[str, Any], runs_in_cell: int, where: str) -> None:
    """Raise ConfigError if an experiment has too many runs.

    Args:
        experiment: The experiment as the study declares it.
        runs_in_cell: The number of runs for one combination of the levels of its factors.
        where: The place in the configuration, with which the message begins.
    """
    _check_run_count(experiment.get("factors", {}), runs_in_cell, where)


def _check_run_count(factors: Mapping[str, list[Any]], runs_in_cell: int, where: str) -> None:
    terms = [f"{len(levels)} ({factor})" for factor, levels in factors.items()]
    calculation = " × ".join([*terms, f"{runs_in_cell:,} (methods with their seeds and trials)"])
    limits.RUNS.require(_count_cells(factors) * runs_in_cell, where, calculation)


def count_runs(study: Mapping[str, Any]) -> int:
    """Return the number of runs in a completed study. A run that several experiments share counts once for each."""
    return _count_runs(Study.model_validate(study))


def _count_runs(study: Study) -> int:
    return sum(_count_cells(each.factors) * _runs_in_cell(study, each) for each in study.experiments.values())


def _count_cells(factors: Mapping[str, list[Any]]) -> int:
    return math.prod(map(len, factors.values()))


def _runs_in_cell(study: Study, experiment: Experiment) -> int:
    """Count the runs that follow from the file alone. ``expand`` counts trials that depend on a component's options."""
    methods, tune = experiment.methods, experiment.tune
    if experiment.skip:
        return len(methods)  # a skipped experiment is checked with one seed
    seeds = _count(experiment.seeds or study.seeds)
    if tune is None:
        rules = [study.methods[name].rule for name in methods if name in study.methods]
        options = [value for rule in rules if not isinstance(rule, str) for value in (rule.model_extra or {}).values()]
        return len(methods) * seeds + validation_runs(options)
    if tune.has_ranges:
        trials = tune.budget
    else:
        trials = tune.trials or min(_common_grid(tune.space | tune.method_spaces.get(name, {})) for name in methods)
    return len(methods) * (seeds * (1 + tune.keep_untuned) + trials * len(tune.seeds))


def _common_grid(space: Mapping[str, Any]) -> int:
    """Return the size of the grid without the options of rules, which not every method has."""
    return math.prod(len(values) for key, values in space.items() if not key.startswith("rule."))


def validation_runs(choices: Iterable[Any]) -> int:
    """Return the number of validation runs of these searches and ``best_mean`` options. Other values need none."""
    count = 0
    for choice in choices:
        match choice:
            case {"budget": int(budget), "seeds": list(seeds)}:
                count += budget * len(seeds)
            case {"candidates": list(tried), "seeds": list(seeds)} | {"trials": list(tried), "seeds": list(seeds)}:
                count += len(tried) * len(seeds)
    return count


def check_run(spec: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError if a run exceeds a limit. The types of its fields must have been validated."""
    clients = spec["clients"]
    (limits.NODES if "topology" in spec else limits.CLIENTS).require(clients, f"{where}: clients")
    rounds = spec.get("rounds") or 0
    if rounds or (spec.get("horizon") and spec.get("round_seconds")):
        limits.ROUNDS.require(rounds, f"{where}: rounds")
        key = "slots" if spec.get("devices") else "rounds" if rounds else "horizon, round_seconds"
        rows = availability_rows(spec)
        limits.ROUNDS.require(rows, f"{where}: {key}")
        limits.CLIENT_ROUNDS.require(clients * rows, f"{where}: clients, {key}", f"{clients:,} × {rows:,}")
    if horizon := spec.get("horizon") or rounds * (spec.get("round_seconds") or 0):
        periods = {"speeds.intervals": min(spec["speeds"].get("intervals", [math.inf]))}
        if not rounds:
            periods["evaluation.every"] = spec["evaluation"]["every"]
        for key, seconds in periods.items():
            calculation = f"{clients:,} × {horizon:,} / {seconds}"
            limits.EVENTS.require(clients * horizon / seconds, f"{where}: clients, horizon, {key}", calculation)
    limits.STEPS.require(spec["training"]["steps"], f"{where}: training.steps")
    limits.BATCH.require(spec["training"]["batch_size"], f"{where}: training.batch_size")
    images = spec["partition"].get("test_images", 0)
    limits.TEST_IMAGES.require(
        clients * images, f"{where}: clients, partition.test_images", f"{clients:,} × {images:,}"
    )
    _check_model(spec["model"], where)
    if spec.get("devices"):
        _check_fleet(spec, where)


def _check_model(model: Mapping[str, Any], where: str) -> None:
    for key in ("channels", "hidden"):
        widths = model.get(key, [])
        limits.LAYERS.require(len(widths), f"{where}: model.{key}")
        limits.WIDTH.require(max(widths, default=0), f"{where}: model.{key}")
    # The first and the last layer depend on the data, so only the weights between the given widths are counted.
    hidden = model.get("hidden", [])
    if model["kind"] in ("mlp", "cnn"):
        limits.PARAMETERS.require(sum(map(math.prod, pairwise(hidden))), f"{where}: model.hidden")
    elif model["kind"] == "lstm":
        embedding = max(_numbers(model.get("embedding")), default=0)
        limits.WIDTH.require(embedding, f"{where}: model.embedding")
        weights = sum(LSTM_GATES * units * (inputs + units) for inputs, units in pairwise([embedding, *hidden]))
        limits.PARAMETERS.require(weights, f"{where}: model.hidden")
    elif model["kind"] == "torchvision":
        limits.INPUT_SIZE.require(max(_numbers(model.get("input_size")), default=0), f"{where}: model.input_size")


def _check_fleet(spec: Mapping[str, Any], where: str) -> None:
    """Keep simulated times finite, and small enough that floats can tell one slot from the next."""
    for key in ("samples_per_second", "download_mbps", "upload_mbps"):
        for speed in _numbers(spec["devices"].get(key)):
            limits.SPEED.require(speed, f"{where}: devices.{key}")
            limits.SLOWNESS.require(1 / speed, f"{where}: devices.{key}", f"1 / {speed:g}")
    minutes = spec.get("slot_minutes", SLOT_MINUTES)
    limits.SECONDS.require(60 * minutes, f"{where}: slot_minutes", f"60 × {minutes:g}")
    clock = spec.get("clock") or {}
    for key in ("deadline", "interval"):
        limits.SECONDS.require(clock.get(key) or 0, f"{where}: clock.{key}")
    if interval := clock.get("interval"):
        calculation = f"{interval:g} / (60 × {minutes:g})"
        limits.INTERVAL_SLOTS.require(interval / (60 * minutes), f"{where}: clock.interval, slot_minutes", calculation)
