"""Write the tables and figures of a scale's claims, from its indexes of runs and its theory findings."""

from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.claims import stability
from outagefl.analysis.claims.evaluation import Experiment, compare_with_published, evaluate
from outagefl.analysis.figures.engine.drawing import save, theme
from outagefl.analysis.figures.standard import stability as stability_figure
from outagefl.analysis.figures.standard.claims import draw
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.measurements.runs import read_index
from outagefl.analysis.tables.engine.writers import write_csv, write_html, write_long_latex
from outagefl.analysis.tables.standard import calibration as calibration_table
from outagefl.analysis.tables.standard import claims as verdict_table
from outagefl.analysis.theory.result import read_findings
from outagefl.study.formats.study import Calibration


def write_claims(
    output: Mapping[str, str], indexes: Iterable[str], findings: Iterable[str], root: Path, params: Mapping[str, Any]
) -> None:
    """Evaluate the claims and write all their files.

    Args:
        output: The paths to write, under the keys ``csv``, ``html``, ``tex`` and, optionally, ``calibration``. The
            keys ``pdf``, ``png``, ``stability_csv``, ``stability_pdf`` and ``stability_png`` may be left out together.
        indexes: The paths of the experiments' indexes of runs.
        findings: The paths of the theory checks' findings.
        root: The folder that the runs' paths are relative to.
        params: ``claims``, ``scale`` and ``titles`` are passed to ``evaluation.evaluate``. ``experiments`` and
            ``checks`` hold the settings at this scale. ``full`` maps each study to the content of its file.
    """
    full = params["full"]
    experiments = {}
    for (study, name), index in _by_experiment(indexes).items():
        settings = params["experiments"][f"{study}/{name}"]
        reference = fidelity.FullExperiment(study, name, full[study])
        calibration = Calibration.model_validate(full[study].get("calibration", {}))
        experiments[f"{study}/{name}"] = Experiment(index, root, **settings, full=reference, calibration=calibration)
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
    write_csv(evaluated, output["csv"])
    shown = verdict_table.claims_table(evaluated)
    caption = verdict_table.caption(evaluated)
    write_html(shown, output["html"], caption)
    write_long_latex(shown[list(verdict_table.PRINTED)], output["tex"], caption, "claims", verdict_table.WIDTHS)
    if "png" not in output:
        return
    with theme():
        figure = draw(evaluated)
    save(figure, output["pdf"], output["png"])
    by_length = stability.by_length(evaluated, params["claims"], experiments)
    write_csv(by_length, output["stability_csv"])
    stability_figure.write(by_length, output["stability_pdf"], output["stability_png"])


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
