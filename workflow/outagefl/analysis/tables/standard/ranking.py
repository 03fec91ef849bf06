"""The rows of the table ``ranking``: each method's place and verdict, with its tuning, speed and memory."""

import math
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl import components
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.searches import Search, key_name, searches, value_name
from outagefl.analysis.measurements.spending import spending_by_method
from outagefl.analysis.stats import judge
from outagefl.analysis.stats.effects import ALPHA, p_above
from outagefl.analysis.stats.ranking import CONDITIONS, against_best, default_target, judged, late_gain
from outagefl.analysis.wording.scores import unequal_conditions
from outagefl.simulation.metric_info import SCORE
from outagefl.study import tuning
from outagefl.study.always_online import ALWAYS_ONLINE
from outagefl.study.display import label
from outagefl.study.spec import DEFAULTS

BYTES = 4  # per model parameter
TRAINING_PHRASES = {
    "schedule": "a rate that is divided by √(t/10 + 1) in round t",
    "clip_norm": "gradients that are clipped at the norm {}",
}


def rank(index: pd.DataFrame, root: Path, tail: float, margin: float, target: float | None) -> pd.DataFrame:
    """Rank the methods of one setting. The reference method that is always online does not compete.

    Args:
        index: The runs of the setting.
        root: The folder that the runs' paths are relative to.
        tail: The share of last rounds over which a score is averaged or, above 1, their number.
        margin: The largest difference that counts as none, between methods and as a late gain.
        target: The score whose first round is reported. None means ``default_target``.

    Returns:
        One row per method, with the columns that ``docs/how_to/rank.md`` lists.
    """
    index = index[index["method"] != ALWAYS_ONLINE]
    scores = runs.scores(index, root, tail).pivot_table("value", "seed", "method", sort=False)
    score = runs.score_of(index, root)
    diverged = index["run"].map(lambda run: runs.diverged(Path(root) / run)).groupby(index["method"]).sum()
    if not score.counts_hits:  # a diverged method may tie with the worst other one, and must then follow it
        scores = scores[diverged[scores.columns].sort_values(kind="stable").index]
    table = against_best(scores, margin, score)
    tunings = judge.tuning_by_method(index, root)
    if target is None:
        target = default_target(table["accuracy"].iloc[0], score)
    curves = runs.mean_accuracy(index, root)
    is_tuned = tuning.FACTOR in index and (index[tuning.FACTOR] == tuning.TUNED).all()
    search_of = {search.method: search for search in searches(index, root)} if is_tuned else {}
    spent = spending_by_method(index, root)
    conditions = unequal_conditions(runs.cell_specs(index, root))
    rows = []
    for method in table.index:
        folders = [Path(root) / run for run in index["run"][index["method"] == method]]
        gains = np.array([late_gain(runs.curve(folder, SCORE), tail, score) for folder in folders])
        spec = runs.spec_of(folders[0])
        participation = _participation(folders) if runs.has_metric(folders[0], "updates") else {}
        row = {
            "label": label(method),
            "target": target,
            "rounds": runs.first_round(curves[curves["method"] == method], target, score),
            "server_bytes": _peak_bytes(folders[0], "server_memory"),
            "client_bytes": _peak_bytes(folders[0], "client_memory"),
            "late_gain": gains.mean(),
            "rising": bool(gains.mean() > margin and p_above(gains / score.size, 0) < ALPHA),
            "diverged": diverged[method],
            **_search_columns(search_of.get(method), spec),
            "options": len(_options(spec)),
            "changes_training": _changes_training(spec),
            "duration": _duration(folders) if spec.get("devices") else math.nan,
            **participation,
            "fixed": _fixed_options(spec),
            "training": _describe_training(spec) if "training" in spec else "",
            "dataset": spec["dataset"]["kind"],
            "margin": margin,
            **spent[method],
        }
        rows.append(row | {CONDITIONS: conditions} if conditions else row)
    ranked = table.join(pd.DataFrame(rows, index=table.index)).reset_index(names="method")
    return judged(ranked, [tunings[method] for method in table.index], margin)


def _search_columns(search: Search | None, spec: Mapping[str, Any]) -> dict[str, Any]:
    """Return what a method's search has chosen and spent, and which options of its rule it has left alone."""
    if search is None:
        return {"tuned": "", "edge": "", "enclosed": None, "trials": math.nan, "budget": math.nan, "untuned": ""}
    additions = components.common_settings(f"{spec['engine']} rule", spec["rule"])
    untuned = [key for key in _options(spec) if key not in additions and f"rule.{key}" not in search.chosen]
    return {
        "tuned": ", ".join(f"{key_name(key)} {value_name(value)}" for key, value in search.chosen.items()),
        "edge": search.edges,
        "enclosed": not search.edges,
        "trials": search.spent,
        "budget": search.budget or len(search.trials),
        "untuned": ", ".join(map(key_name, untuned)),
    }


def _options(spec: Mapping[str, Any]) -> list[str]:
    """Return the options of a run's rule, including those left at their defaults, but not those that null disables."""
    rule = spec["rule"]
    declared = components.signatures(f"{spec['engine']} rule").get(rule["kind"], {})
    if spec["engine"] == "gossip" and components.is_packaged("gossip rule", rule["kind"]):
        # Their optional arguments and ``staleness`` select another rule of the paper, and are no hyperparameters.
        return [key for key in rule if key not in ("kind", "staleness")]
    return [key for key in {**declared, **rule} if key != "kind" and rule.get(key, "default") is not None]


def _changes_training(spec: Mapping[str, Any]) -> bool:
    """Return whether a run's rule or backbone changes how clients train. False if its plug-in is no longer there."""
    family, kind = f"{spec['engine']} rule", spec["rule"]["kind"]
    if spec.get("backbone") or components.common_settings(family, spec["rule"]).get("catch_up"):
        return True
    return any(components.defines(family, kind, name) for name in ("gradient_term", components.LOCAL_TRAINING))


def _participation(folders: list[Path]) -> dict[str, float]:
    """Return the updates in a round, the % of selected clients that were lost, and the runs without any update."""
    updates, selected = (
        float(np.mean([runs.curve(folder, metric)["value"].mean() for folder in folders]))
        for metric in ("updates", "selected")
    )
    lost = 100 * (1 - updates / selected) if selected else math.nan
    return {"updates": updates, "lost": lost, "without_updates": sum(map(runs.has_no_update, folders))}


def _fixed_options(spec: Mapping[str, Any]) -> str:
    """List the options that a run's rule was given and that were not tuned, with their values."""
    tuned = tuning.tuned_keys(spec)
    options = {key: value for key, value in spec["rule"].items() if key != "kind" and f"rule.{key}" not in tuned}
    return ", ".join(f"{key_name(key)} {value_name(value)}" for key, value in options.items())


def _describe_training(spec: Mapping[str, Any]) -> str:
    """Describe the local training that a tuned learning rate belongs to, with all that differs from plain SGD."""
    training, tuned = spec["training"], tuning.tuned_keys(spec)
    unit = "epochs" if training.get("unit") == "epochs" else "steps"
    parts = [f"{training['steps']} local {unit} with batches of {training['batch_size']}"]
    for key, default in DEFAULTS.items():
        value = training.get(key, default)
        if value != default and key != "unit" and f"training.{key}" not in tuned:
            parts.append(TRAINING_PHRASES.get(key, f"{key_name(key)} {{}}").format(value_name(value)))
    return ", and ".join(parts)


def _duration(folders: list[Path]) -> float:
    return float(np.mean([runs.curve(folder, SCORE)["time"].max() for folder in folders]))


def _peak_bytes(folder: Path, metric: str) -> float:
    return BYTES * float(runs.curve(folder, metric)["value"].max()) if runs.has_metric(folder, metric) else math.nan
