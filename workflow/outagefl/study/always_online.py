"""The reference method of ``outagefl rank``: one of the ranked rules on a fleet that has no outages."""

from collections.abc import Mapping
from copy import deepcopy
from typing import Any

ALWAYS_ONLINE = "always_online"  # the name of the method, which rankings leave out
TABLE = "outage_cost"  # the method is trained only for experiments that show this table
PLAIN_RULES = ("fedavg_active", "dfedavg", "soft_dsgd")
STYLE = {"label": "Always online", "colour": "#bbbbbb", "dash": [1, 1]}


def with_always_online(ranked_study: Mapping[str, Any]) -> dict[str, Any]:
    """Return the study with the reference method in every experiment that shows the cost of outages.

    The reference is a copy of plain averaging if that is ranked, and otherwise of the first method. It has the same
    search space and budget as the original. Only one rule is copied, because a round in which all clients train takes
    several times as long as a round under outages.
    """
    study = deepcopy(dict(ranked_study))
    shared_tables = study["analysis"].get("tables", [])
    experiments = [
        experiment
        for experiment in study["experiments"].values()
        if TABLE in experiment.get("analysis", {}).get("tables", shared_tables)
    ]
    if not experiments or ALWAYS_ONLINE in study["methods"]:
        return study
    ranked = [name for name in experiments[0]["methods"] if name in study["methods"]] or list(study["methods"])
    original = next((name for name in PLAIN_RULES if name in ranked), ranked[0])
    study["methods"][ALWAYS_ONLINE] = deepcopy(study["methods"][original]) | {"availability": "always"} | STYLE
    for experiment in experiments:
        experiment["methods"] = [*experiment["methods"], ALWAYS_ONLINE]
        for by_method in (experiment.get("method_settings", {}), experiment.get("tune", {}).get("method_spaces", {})):
            if original in by_method:
                by_method[ALWAYS_ONLINE] = deepcopy(by_method[original])
    return study
