"""The helpers with which tables, figures and measures read and compare runs, on top of today's."""

from dataclasses import dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.published import curves_beside
from outagefl.analysis.stats import comparisons, effects
from outagefl.analysis.tables import audit
from outagefl.compat.calls import removed_call
from outagefl.simulation.scores import metrics
from outagefl.study.lookup import get_dotted

PARTS = {"train": "train_accuracy", "test": "accuracy"}
CELL = ["setting", "method"]
SYMBOLS = {"alpha": "α", "beta": "β", "gamma": "γ", "probability": "p", "tau": "τ"}
SCORED = ["score", "reference", "difference"]  # columns that today's functions would take for factors


def dotted(spec: Any, key: str) -> Any:
    """Return the value of a dotted key such as ``partition.alpha``, or None if the spec lacks it."""
    return get_dotted(spec, key)


def factors(index: pd.DataFrame) -> list[str]:
    """Return the factor columns of an index, or of the result of ``scores`` or ``pair``."""
    return runs.factors(index.drop(columns=SCORED, errors="ignore"))


def setting(index: pd.DataFrame) -> Any:
    """Name the setting of each row of an index, or of the result of ``scores`` or ``pair``."""
    return runs.setting(index.drop(columns=SCORED, errors="ignore"))


def old_setting_names(index: pd.DataFrame) -> dict[str, str]:
    """Map today's name of each setting to its name at 93484b3, which spelt factors and levels as the study does."""
    columns = [column for column in factors(index) if index[column].nunique() > 1] or factors(index)
    parts = []
    for column in columns:
        levels, name = index[column].astype(str), column.rpartition(".")[2]
        is_numeric = pd.to_numeric(levels, errors="coerce").notna().all()
        parts.append(f"{SYMBOLS.get(name, name.replace('_', ' '))} = " + levels if is_numeric else levels)
    return {today: " · ".join(old) for today, *old in zip(setting(index), *parts, strict=True) if old}


def scores(index: pd.DataFrame, root: Path, tail: float = 0.1) -> pd.DataFrame:
    """Return the index with each run's final accuracy in the column ``score``."""
    return index.assign(score=runs.scores(index, root, tail)["value"])


def pair(scores: pd.DataFrame, baseline: str) -> pd.DataFrame:
    """Return the scores of the other methods, each with the baseline's as ``reference``, and the ``difference``."""
    effects.pair(scores.assign(setting="").rename(columns={"score": "value"}), baseline)  # refuses unpaired runs
    keys = [*factors(scores), "seed"]
    is_baseline = scores["method"] == baseline
    reference = scores.loc[is_baseline, keys].assign(reference=scores.loc[is_baseline, "score"])
    paired = scores[~is_baseline].merge(reference, on=keys, how="left", validate="many_to_one")
    return paired.assign(difference=paired["score"] - paired["reference"])


def final_accuracies(index: pd.DataFrame, root: Path, tail: float) -> pd.DataFrame:
    """Return the final training and test accuracy of each run, as ``runs.finals`` does."""
    return runs.finals(index, root, tail)


def first_round(rounds: np.ndarray, accuracy: np.ndarray, target: float) -> float:
    """Return the first round whose accuracy reaches the target, or infinity if none does."""
    return runs.first_round(pd.DataFrame({"round": rounds, "value": accuracy}), target)


@dataclass(frozen=True)
class Curve:
    """The rounds, virtual seconds and values of one metric at the evaluations of a run."""

    rounds: np.ndarray
    times: np.ndarray
    values: np.ndarray


def curve(folder: Path, metric: str, client: int | None = None) -> Curve:
    """Read a run's metric, either averaged over clients or for one client."""
    rows = metrics(folder, [metric], mean=client is None).sort_values("round")
    if client is not None:
        rows = rows[rows["client"] == client]
    return Curve(*(rows[column].to_numpy(float) for column in ("round", "time", "value")))


def decide(difference: Any, p: float | None = None, p_equivalence: float | None = None) -> str:
    """Classify the difference between two methods. At a1b42fe this name took a family of claims instead."""
    if p is None or p_equivalence is None:
        raise removed_call("analysis.verdicts.decide(family)", "analysis.claims.judgement.decide")
    return comparisons.decide(difference, p, p_equivalence)


def leads(index: pd.DataFrame, root: Path, tail: float, baseline: str, control: str) -> pd.DataFrame:
    """Return the lead of ``baseline`` over every other method, in the column ``lead``."""
    return audit.leads(index, root, tail, baseline, control).rename(columns={"value": "lead"})


def parts(found: pd.DataFrame, control: str) -> pd.DataFrame:
    """Split the result of ``leads`` into the parts of each lead."""
    return audit.parts(found.rename(columns={"lead": "value"}), control)


def quirk_name(protocol: str) -> str:
    """Return the display name of a protocol: ``out neighbours`` for ``only_out_neighbours``."""
    return protocol.removeprefix("only_").replace("_", " ")


def published_leads(index: pd.DataFrame, root: Path, baseline: str, curves: str | None) -> pd.DataFrame:
    """Return the leads at the ends of the published curves, with the columns setting, method and value."""
    own = index[index[audit.SWITCH] == audit.RELEASED].drop(columns=audit.SWITCH)
    ends = curves_beside(own, root, curves).pivot_table("accuracy", "setting", "method", "last", sort=False)
    if baseline not in ends:
        return pd.DataFrame(columns=[*CELL, "value"])
    lead = ends.drop(columns=baseline).rsub(ends[baseline], axis=0)
    return lead.reset_index().melt("setting", var_name="method").dropna()


def summary(values: pd.DataFrame, keys: list[str]) -> pd.DataFrame:
    """Return the mean over seeds for each combination of ``keys``, its 95 % t interval, p-value and number of seeds."""
    rows = []
    for key, cell in values.groupby(keys, sort=False)["value"]:
        sample = cell.round(effects.DECIMALS).to_numpy()
        rows.append([*key, sample.mean(), *effects.t_interval(sample), effects.p_nonzero(sample), len(sample)])
    return pd.DataFrame(rows, columns=[*keys, "mean", "low", "high", "p", "n"])
