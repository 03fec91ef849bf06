"""Tell the user what was chosen for the values that a paper does not publish, and how to store it."""

from collections.abc import Iterator
from pathlib import Path

from outagefl.execution.cache.plan import Plan
from outagefl.simulation.scores import Choice, read_choice
from outagefl.study.formats.study import Choose
from outagefl.study.resolve import shared_setting
from outagefl.study.settings import Settings


def describe_choices(plan: Plan, settings: Settings, root: Path) -> Iterator[str]:
    """Yield a line for each finished choice that a method declares under ``choose``, and any warning about it.

    Args:
        plan: The planned runs.
        settings: The resolved configuration.
        root: The results folder.

    Raises:
        DataError: The file of a choice is damaged.
    """
    if settings.is_rehearsal:  # a few rounds say nothing about the candidates
        return
    files = {}
    for experiment in plan.experiments.values():
        for path, run in experiment.members:
            if shared_setting(run.spec):
                files[experiment.study, run.method] = root / plan.runs[path].inputs["choice"]
    for (study, method), file in files.items():
        declared = settings.study_settings[study].methods[method].choose
        if declared and file.is_file():
            yield from _describe(study, method, declared, read_choice(file))


def _describe(study: str, method: str, declared: Choose, choice: Choice) -> Iterator[str]:
    value = choice["value"][declared.key]
    scores = ", ".join(f"{each['value'][declared.key]}: {each['mean']:.1f} %" for each in choice["candidates"])
    yield (
        f"{study}: {method} takes {declared.key} {value} ({scores}). To store this, add `chosen: {value}` under "
        f"methods.{method}.choose in the study. Runs that were trained with the choice are then trained again."
    )
    below = [each for each in declared.grid if each < value == min(declared.candidates)]
    above = [each for each in declared.grid if each > value == max(declared.candidates)]
    if below or above:
        edge, untried = ("lowest", max(below)) if below else ("highest", min(above))
        yield (
            f"warning: {study}: {value} is the {edge} candidate for {declared.key} of {method}, but the paper's grid "
            f"goes on with {untried}; add that to methods.{method}.choose.candidates in the study to try it"
        )
