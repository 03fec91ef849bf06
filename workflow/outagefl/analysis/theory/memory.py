"""How much a server must remember (FedSWE paper, section 7.1): O(d) for FedSWE, O(md) for MIFA and FedVARP."""

from collections.abc import Mapping
from functools import partial
from importlib import import_module
from typing import Any

import numpy as np
import pandas as pd
import torch

from outagefl import components
from outagefl.analysis.theory.panels import curves
from outagefl.analysis.theory.result import Checked, Finding, Several
from outagefl.data import checks
from outagefl.simulation.engines import server
from outagefl.study import display
from outagefl.study.spec import Count

SMALL = 0.1  # our choice: counters, a number for each client, may add so much of a model


def kept(rule: Mapping[str, Any], clients: int, parameters: int) -> tuple[float, float]:
    """What the server and each client keep between rounds, as multiples of the model's ``parameters``."""
    step, options = components.load("server rule", rule)
    model = torch.zeros(parameters)
    memory = import_module(step.__module__).memory(clients, model, **options)
    at_server, at_client = server.memory_of(server.start(model, memory, clients, 1))
    return at_server / parameters, at_client / parameters


def check(
    rng: np.random.Generator,
    *,
    methods: Mapping[str, Mapping[str, Any]],
    heavy: list[str],
    clients: Several[Count],
    parameters: Count,
) -> Checked:
    """Count what each of ``methods`` keeps for each number of ``clients``; ``heavy``: those said to need O(md).

    Values: method, clients, server, client, both as multiples of the model.
    """
    for method in heavy:
        checks.choice("theory.heavy", method, methods)
    rows = [(name, m, *kept(rule, m, parameters)) for name, rule in methods.items() for m in clients]
    values = pd.DataFrame(rows, columns=["method", "clients", "server", "client"])
    most = [row for row in rows if row[1] == clients[-1]]
    return Checked(values, [_finding(*row, expected=row[1] + 1 if row[0] in heavy else 1) for row in most])


def _finding(name: str, clients: int, at_server: float, at_client: float, expected: int) -> Finding:
    size = "one model, O(d)" if expected == 1 else "a model for every client, O(md)"
    beside = f"; each client keeps {at_client:g} × the model beside its data" if at_client else ""
    statement = f"The server keeps {size}: {display.label(name)}"
    note = f"in models, by the rule that the runs use, with {clients} clients{beside}"
    return Finding(statement, "Section 7.1", expected, at_server, abs(at_server / expected - 1) < SMALL, note)


LABELS = "clients", "models kept by the server"
draw = partial(curves, x="clients", y="server", labels=LABELS, by="method", log="xy")
