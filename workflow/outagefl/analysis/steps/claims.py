"""Write the tables and figures of a scale's claims, from its indexes of runs and its theory findings."""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.claims import stability, stored, verdicts
from outagefl.analysis.claims.evaluation import Comparisons, compare_with_published, judge_claims
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.figures.engine.drawing import save, theme
from outagefl.analysis.figures.standard import stability as stability_figure
from outagefl.analysis.figures.standard.claims import draw
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.runs import read_index
from outagefl.analysis.tables.engine.writers import write_csv, write_html, write_long_latex
from outagefl.analysis.tables.standard import calibration as calibration_table
from outagefl.analysis.tables.standard.claims import PRINTED, WIDTHS, caption, claims_table
from outagefl.analysis.theory.result import read_findings
from outagefl.analysis.wording.reasons import with_sentences
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.study import Calibration
from outagefl.study.styles import use_styles


def write_claims(
    output: Mapping[str, str], indexes: Iterable[str], findings: Iterable[str], root: Path, params: Mapping[str, Any]
) -> None:
    """Evaluate the claims and write all their files.

    Args:
        output: The paths to write, under the keys ``csv``, ``html``, ``tex`` and, optionally, ``calibration``. The
            keys ``pdf``, ``png``, ``stability_csv``, ``stability_pdf`` and ``stability_png`` may be left out together.
            ``claims.json`` is always written beside the ``csv`` file.
        indexes: The paths of the experiments' indexes of runs.
        findings: The paths of the theory checks' findings.
        root: The folder that the runs' paths are relative to.
        params: ``claims``, ``scale`` and ``titles`` are passed to ``evaluate``. ``experiments`` and
            ``checks`` hold the settings at this scale. ``full`` maps each study to the content of its file.
    """
    full = params["full"]
    experiments = {}
    for (study, name), index in _by_experiment(indexes).items():
        settings = params["experiments"][f"{study}/{name}"]
        reference = fidelity.FullExperiment(study, name, full[study])
        calibration = Calibration.model_validate(full[study].get("calibration", {}))
        experiments[f"{study}/{name}"] = TrainedExperiment(
            index, root, **settings, full=reference, calibration=calibration
        )
    checks = {
        f"{study}/{name}": fidelity.theory_check_fidelity(options, name, full[study])
        for study, of_study in params["checks"].items()
        for name, options in of_study.items()
    }
    found = [read_findings(path) for path in findings]
    theory = pd.concat(found) if found else None
    comparisons = compare_with_published(experiments)
    evaluated = evaluate(params["claims"], experiments, theory, params["scale"], params["titles"], checks, comparisons)
    if "calibration" in output:
        write_csv(calibration_table.to_table(comparisons), output["calibration"])
    write_verdicts(evaluated, Path(output["csv"]))
    shown = claims_table(evaluated)
    text = caption(evaluated)
    write_html(shown, output["html"], text)
    write_long_latex(shown[list(PRINTED)], output["tex"], text, "claims", WIDTHS)
    if "png" not in output:
        return
    with theme():
        figure = draw(evaluated)
    save(figure, output["pdf"], output["png"])
    by_length = stability.by_length(evaluated, params["claims"], experiments)
    write_csv(by_length, output["stability_csv"])
    stability_figure.write(by_length, output["stability_pdf"], output["stability_png"])


def evaluate(
    claims: Mapping[str, Mapping[str, Claim | Mapping[str, Any]]],
    experiments: Mapping[str, TrainedExperiment],
    findings: pd.DataFrame | None,
    scale: str,
    titles: Mapping[str, str] | None = None,
    checks: Mapping[str, fidelity.Fidelity] | None = None,
    comparisons: Comparisons | None = None,
) -> pd.DataFrame:
    """Judge all claims, and return the table of their results with the reasons put into words.

    The arguments and errors are those of ``evaluation.judge_claims``.
    """
    results = []
    for result in judge_claims(claims, experiments, findings, scale, titles, checks, comparisons):
        experiment = experiments.get(f"{result.study}/{result.experiment}")
        with use_styles(experiment.styles if experiment else {}):
            results.append(with_sentences(result))
    return verdicts.to_table(results)


def write_verdicts(evaluated: pd.DataFrame, path: Path) -> None:
    """Write a table of results as ``claims.csv``, with their typed grounds in the JSON file beside it."""
    stored.write_grounds(verdicts.from_table(evaluated), stored.grounds_file(path))
    write_csv(evaluated[verdicts.COLUMNS], path)


def _by_experiment(indexes: Iterable[str]) -> dict[tuple[str, str], pd.DataFrame]:
    """Read the indexes and group their runs by study and experiment.

    The index of additional seeds comes last. It has the factor columns of all experiments, so each experiment takes
    only its own columns from it.
    """
    merged: dict[tuple[str, str], pd.DataFrame] = {}
    for path in indexes:
        for (study, name), rows in read_index(path).groupby(["study", "experiment"], sort=False):
            key = (str(study), str(name))
            merged[key] = pd.concat([merged[key], rows[merged[key].columns]]) if key in merged else rows
    return merged
