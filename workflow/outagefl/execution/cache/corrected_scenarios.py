"""Select the scenario inputs of plug-ins that releases up to 0.3.0 stored in a form that trained wrongly.

Neither settings nor source code show what a plug-in returns, so its value is inspected. The inputs and runs of a
plug-in that kept its contract keep their keys.
"""

from contextlib import suppress
from pathlib import Path

from outagefl import components
from outagefl.errors import DataError, InputError
from outagefl.execution.cache.keys import Input, input_path
from outagefl.execution.cache.revisions import CORRECTION
from outagefl.execution.quiet import quietly
from outagefl.simulation.scenario.contracts.arrays import as_shares
from outagefl.simulation.scenario.contracts.graph import as_edges
from outagefl.simulation.scenario.contracts.values import numbers
from outagefl.simulation.scenario.inputs import drawn_by_component, load_array
from outagefl.study.resolve import walk_components
from outagefl.study.typed_run import Spec
from outagefl.study.validation.declarations import is_directed

MARK = f"{CORRECTION}scenario-contracts"


def scenario_mark(planned: Input, run: Spec, results: Path) -> str:
    """Return what sets the key of an input of this run apart from its earlier key, or an empty string."""
    what = planned.what
    if what == "topology" and run.get("links") and _is_own(planned):
        return MARK if _lists_surplus_edges(planned.spec) else ""
    if what in ("links", "probability") and _is_own(planned):
        return MARK if _holds_no_shares(results / input_path(planned)) else ""
    return ""


def _is_own(planned: Input) -> bool:
    parts = walk_components(planned.what, planned.spec[planned.what])
    return any(components.is_plugin(family, settings["kind"]) for family, settings in parts)


def _lists_surplus_edges(spec: Spec) -> bool:
    """Return whether a graph's rows are not its edges, so that loss rates were drawn for the wrong number of links.

    The graph is drawn for this, because the key must be the same wherever the run is stored.
    """
    with suppress(Exception, SystemExit), quietly():  # the job that draws the graph reports its error
        graph = drawn_by_component("topology", spec, spec["clients"])
        edges = as_edges(graph, spec["clients"], is_directed=is_directed(spec["topology"]["kind"]))
        return len(edges) != len(graph)
    return False


def _holds_no_shares(file: Path) -> bool:
    """Return whether a stored file has numbers outside 0 to 1. With a new key, they are drawn again and refused."""
    try:
        as_shares(numbers(load_array(file), "numbers").ravel(), "entry", "value")
    except InputError:
        return True
    except DataError:  # there is no such file
        return False
    return False
