"""Condense a scale's results into recorded evidence."""

import json
import shutil
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.claims.stability import read_stability
from outagefl.analysis.figures.standard import stability as stability_figure
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.published import published_beside
from outagefl.analysis.report.page import trained_by
from outagefl.analysis.report.sections import require_record
from outagefl.analysis.report.shipped import CALIBRATION, CLAIMS, GROUNDS, ORIGIN, SCORES
from outagefl.analysis.report.summary.papers import TEST
from outagefl.analysis.steps.stored.repeat import repeat_command
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.tables.standard.contents import CONTENTS, current_contents
from outagefl.errors import DataError, require_known
from outagefl.execution.cache.jobs import metrics_file
from outagefl.execution.provenance.records import Records
from outagefl.execution.store.lineage import Lineage
from outagefl.simulation.scores import Choice, read_choice
from outagefl.study.config import read_yaml
from outagefl.study.resolve import shared_setting
from outagefl.study.styles import styles_of, use_styles

TRIAL = "trial"  # a run from which hyperparameters were chosen


def write_evidence(folder: Path, target: Path, figures: Sequence[str] = (), beside: Sequence[Path] = ()) -> None:
    """Write the evidence of the results in ``folder`` into the existing folder ``target``.

    Args:
        folder: The results of one scale.
        target: Gets the claims, the scores, the papers' tables that have trained cells, and the figures.
        figures: Names of the form ``<study>/<experiment>/<figure>``, or ``<study>/<figure>`` for a paper's own.
        beside: Results of other scales, for the table of stability.
    """
    drawn = {"/".join([*path.parts[-4:-2], path.stem]): path for path in sorted(folder.glob("*/*/figures/*.png"))}
    for entry in current_contents(folder):
        if not entry.is_written:
            continue
        if entry.file.endswith(".pdf"):
            drawn[f"{entry.study}/{entry.name}"] = (folder / entry.file).with_suffix(".png")
        elif entry.trained:
            shutil.copyfile(folder / entry.file, target / entry.file.replace("/", "-"))
    require_known("figure", figures, drawn, "--figure")
    for name in figures:
        shutil.copyfile(drawn[name], target / f"{name.replace('/', '-')}.png")
    for name in (CLAIMS, "config.yaml"):
        shutil.copyfile(folder / name, target / name)
    for name in (GROUNDS, "claims.png", CALIBRATION, CONTENTS):
        if (folder / name).is_file():  # not all scales and releases have these
            shutil.copyfile(folder / name, target / name)
    settings = read_yaml(folder / "config.yaml")
    scores = run_scores(folder)
    if scores.empty:
        raise DataError(f"{folder / 'runs.csv'}: has no runs; expected the results of an experiment")
    scores["data"] = [runs.record_of(folder.parent / run, required=["data_note"]).data_note for run in scores["run"]]
    write_csv(scores, target / SCORES)
    write_csv(pd.DataFrame(_origins(scores, folder, settings)), target / ORIGIN)
    with use_styles(styles_of(settings["study_settings"].values())):
        if (folder / "claims.png").is_file():  # a scale without claims has no plots of them
            _write_stability(folder, beside, target)


def run_scores(folder: Path) -> pd.DataFrame:
    """Return the score of each run of a scale, beside the published value of its cell."""
    rows = list(_scores(folder, read_yaml(folder / "config.yaml")["study_settings"]))
    diverged = [runs.diverged(folder.parent / row["run"]) for row in rows]
    return pd.DataFrame(rows).assign(diverged=diverged)


def _scores(folder: Path, studies: Mapping[Any, Any]) -> Iterator[dict[str, Any]]:
    """A row for each run of each experiment, and for each trial behind them."""
    root = folder.parent
    records = Records(root)
    for (study, name), index in runs.read_index(folder / "runs.csv").groupby(["study", "experiment"], sort=False):
        analysis = studies[study]["analysis"] | studies[study]["experiments"][name].get("analysis", {})
        judged = require_record(records, f"results/{folder.name}/{CLAIMS}")
        tail = judged.content["settings"]["experiments"][f"{study}/{name}"]["tail"]
        factors = [factor for factor in runs.factors(index) if (index[factor] != "").any()]
        published = published_beside(index, root, analysis.get("published"), [TEST])
        means = published.groupby(["setting", "method"])["published_mean"].first()
        trials: dict[str, dict[str, Any]] = {}
        for run in runs.scores(index, root, tail).to_dict("records"):
            levels = " ".join(f"{factor}={run[factor]}" for factor in factors)
            common = {"study": study, "experiment": name, "setting": levels, "method": run["method"]}
            inputs = runs.record_of(root / run["run"], required=["inputs"]).inputs
            choice = read_choice(root / inputs["choice"]) if "choice" in inputs else None
            is_shared = bool(shared_setting(runs.spec_of(root / run["run"])))
            of_trials = common | ({"setting": ""} if is_shared else {})
            if choice:
                trials |= {trial["run"]: of_trials | trial for trial in _trials(choice)}
            yield common | {
                "role": TEST,
                "seed": run["seed"],
                "score": run["value"],
                "published": None if choice and not is_shared else means.get((run["setting"], run["method"])),
                "values": json.dumps(choice["value"]) if choice else "",
                "run": run["run"],
            }
        yield from trials.values()


def _trials(choice: Choice) -> Iterator[dict[str, Any]]:
    paths = iter(choice["runs"])
    for candidate in choice["candidates"]:
        for seed, score in zip(choice["seeds"], candidate["scores"], strict=True):
            values = json.dumps(candidate["value"])
            yield {"role": TRIAL, "seed": seed, "score": score, "values": values, "run": next(paths)}


def _origins(scores: pd.DataFrame, folder: Path, settings: Mapping[str, Any]) -> Iterator[dict[str, Any]]:
    root = folder.parent
    records = Records(root)
    more = folder / "more_seeds" / "runs.csv"
    continued = set(runs.read_index(more)["study"]) if more.is_file() else set()
    for study, rows in scores.drop_duplicates("run").groupby("study", sort=False):
        of_runs = Lineage.of(records, map(metrics_file, rows["run"])).runs
        yield {
            "study": study,
            "scale": settings["scale"],
            "runs": len(rows),
            "minutes": round(runs.elapsed_seconds(rows["run"], root) / 60),
            "cpu_minutes": round(runs.cpu_seconds(rows["run"], root) / 60, 1),
            "trained_by": "; ".join(trained_by(of_runs)),
            "data": _describe_data(list(rows["data"])),
            "command": repeat_command(settings, str(study), has_more_seeds=study in continued),
        }


def _describe_data(notes: Sequence[str]) -> str:
    """Join the notes on the data of a study's runs, and say how many runs a note concerns unless it concerns all."""
    counts = Counter(filter(None, notes))
    return ". ".join(
        note if count == len(notes) else f"In {count} of {len(notes)} runs: {note}" for note, count in counts.items()
    )


def _write_stability(folder: Path, beside: Sequence[Path], target: Path) -> None:
    own = read_stability(folder)
    claims = own[["study", "id"]].drop_duplicates()
    table = pd.concat([own, *(read_stability(other).merge(claims) for other in beside)], ignore_index=True)
    write_csv(table, target / "stability.csv")
    stability_figure.write(table, target / "stability.pdf", target / "stability.png")
    (target / "stability.pdf").unlink()
