"""The functions with which copies of the scripts of 9b3bc0dc make a whole step."""

from pathlib import Path

from outagefl.analysis.steps.kinds.methods import MethodsStep
from outagefl.analysis.steps.kinds.named import NamedFigureStep, NamedTableStep
from outagefl.analysis.steps.kinds.theory import TheoryStep
from outagefl.execution.provenance.steps import CURRENT, ProjectFolder, Step


def write_named_result(step: Step, root: Path) -> None:
    """Write a paper's table or figure into a results folder."""
    kind = NamedTableStep if step.script == NamedTableStep.KIND else NamedFigureStep
    kind.from_step(step).make(ProjectFolder(Path(), root))


def write_methods(step: Step, root: Path) -> None:
    """Write a study's methods paragraphs into a results folder."""
    MethodsStep.from_step(step).make(ProjectFolder(Path(), root))


def write_planned_check(step: Step) -> None:
    """Run a theory check and write its files."""
    TheoryStep.from_step(step).make(CURRENT)
