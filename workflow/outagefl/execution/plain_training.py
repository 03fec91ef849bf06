"""Tell, for the price of a run, whether its clients train with plain PyTorch and how often. PyTorch is not imported."""

import ast
from functools import cache
from pathlib import Path

from outagefl import components
from outagefl.plugins import parse_module
from outagefl.simulation.objective import DEFAULT
from outagefl.study.typed_run import AnyRun


def is_plain(spec: AnyRun) -> bool:
    """Return whether a run's rule, backbone or loss makes its clients train one by one, with plain PyTorch.

    This follows ``simulation.training.stacked.why_plain``, but takes every objective of a user to have its own loss.
    """
    objective = (spec.objective or DEFAULT)["kind"]
    has_fast_loss = objective == DEFAULT["kind"] and components.is_packaged("objective", objective)
    return not has_fast_loss or _owner_of_training(spec) is not None


def passes(spec: AnyRun) -> int:
    """Return how often a client goes through its batches in a round: once for each ``fit`` in ``local_training``."""
    owner = _owner_of_training(spec)
    file = components.source_file(*owner) if owner else None
    return max(_fits_in_file(file), 1) if file else 1


def _owner_of_training(spec: AnyRun) -> tuple[str, str] | None:
    """Return the family and kind of the component that has its own local training, if there is one."""
    for field, family in (("rule", f"{spec.engine} rule"), ("backbone", "backbone")):
        settings = getattr(spec, field, None)  # released callers may price a spec without a rule
        if settings and components.defines(family, settings["kind"], components.LOCAL_TRAINING):
            return family, settings["kind"]
    return None


@cache
def _fits_in_file(file: Path) -> int:
    for statement in parse_module(file).body:
        if isinstance(statement, ast.FunctionDef) and statement.name == components.LOCAL_TRAINING:
            return _fits(statement)
    return 0


def _fits(*nodes: ast.AST) -> int:
    """Count the calls of a method ``fit``. Of two branches the longer one counts, and a loop counts once."""
    count = 0
    for node in nodes:
        match node:
            case ast.If(_, body, orelse):
                count += max(_fits(*body), _fits(*orelse))
            case ast.Call(ast.Attribute(_, "fit")):
                count += 1
            case _:
                count += _fits(*ast.iter_child_nodes(node))
    return count
