"""Run one theory check and write its files."""

import sys
from collections.abc import Mapping
from functools import lru_cache
from importlib import import_module
from pathlib import Path
from typing import Any

from outagefl import components
from outagefl.analysis.figures.engine.captions import add_data_note
from outagefl.analysis.figures.engine.drawing import save, theme
from outagefl.analysis.figures.engine.figure_text import drawn_by
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.theory.result import run, tabulate
from outagefl.randomness import generator
from outagefl.study.display import label


@lru_cache(1)
def computed_for(_project: Path) -> dict[str, Any]:
    """Return the checks that this process has computed for a project's folder, so that its scales can share them."""
    return {}


def write_check(
    output: Mapping[str, str],
    settings: Mapping[str, Any],
    study: str,
    check: str,
    *,
    computed: dict[str, Any] | None = None,
    data: str = "",
) -> None:
    """Run a theory check, and write its findings, its figure and the figure's values.

    Args:
        output: The paths to write, under the keys ``findings``, ``values``, ``pdf`` and ``png``.
        settings: The check's kind and options.
        study: The name of the study that declares the check.
        check: The name of the check in that study.
        computed: The outcomes of earlier calls, which this call uses and adds to.
        data: A note on its data, for the findings and the caption.
    """
    module = import_module(components.module_name("theory check", settings["kind"]))
    if torch := sys.modules.get("torch"):  # importing torch takes seconds, and many checks do not need it
        torch.set_num_threads(1)  # the models are tiny: several threads would mostly wait for each other
    computed = {} if computed is None else computed
    key = repr((settings, [label(method) for method in settings.get("methods", ())]))  # findings may name methods
    if key not in computed:
        computed[key] = run(settings, generator(0, f"theory {settings['kind']}"))
    checked = computed[key]
    findings = tabulate(checked.findings, study, check)
    if data:
        findings["note"] += f"; the check read {data}"
    write_csv(findings, output["findings"])
    write_csv(checked.values, output["values"])
    with theme(), drawn_by("theory check", settings["kind"]):
        figure = module.draw(checked.values.copy())
    add_data_note(figure, data)
    save(figure, output["pdf"], output["png"])
