"""The mean age of messages at the last evaluation of DFL-AA's released code, also for runs that did not record it."""

import math
from pathlib import Path

import numpy as np

from outagefl import components
from outagefl.analysis.measurements import runs
from outagefl.randomness import generator
from outagefl.simulation.engines.activations import activations_before, first_event_from
from outagefl.study.lookup import get_dotted
from outagefl.study.typed_run import Spec
from outagefl.study.validation.declarations import is_directed

CLOSING_AGE = "closing_age"
_DRAWN = ("topology", "speeds")


def closing_age(folder: Path) -> float:
    """Return a run's ``closing_age`` in seconds, or NaN if the run has no such evaluation."""
    if runs.has_metric(folder, CLOSING_AGE):
        return float(runs.curve(folder, CLOSING_AGE)["value"].item())
    spec = runs.spec_of(folder)
    if get_dotted(spec, "evaluation.clock") != "events":
        return math.nan
    return _replayed(spec) if all(spec[what]["kind"] in components.signatures(what) for what in _DRAWN) else math.nan


def _replayed(spec: Spec) -> float:
    """Compute the age from the seed's graph and speeds, which is all that it depends on."""
    loaded = {what: components.load(what, spec[what]) for what in _DRAWN}
    edges, intervals = (
        draw(spec["clients"], generator(spec["seed"], what), **options) for what, (draw, options) in loaded.items()
    )
    end, last_node = first_event_from(spec["horizon"], intervals)
    sent = (activations_before(spec["horizon"], intervals) - 1) * intervals
    sent[last_node] = end
    senders = edges[:, 0] if is_directed(spec["topology"]["kind"]) else edges.ravel()
    return float(end - np.mean(sent[senders])) if len(senders) else math.nan
