"""Let the methods and the outages of one packaged study join another study, in a call of ``compare``."""

from collections.abc import Collection, Mapping, Sequence
from typing import Any

from outagefl.errors import require_known
from outagefl.study.engines import engine_of
from outagefl.study.expand import StudyContent
from outagefl.study.styles import packaged_studies

ROUNDS = 20  # of the asynchronous study, whose own length is in seconds
# What a packaged study's setting must change, so that other engines start from its model and are scored in its rounds.
FOR_OTHER_ENGINES: dict[str, dict[str, Any]] = {
    "fedswe": {"head_init": "kaiming", "topology": "regular4"},
    "dflaa": {"horizon": None, "rounds": ROUNDS, "availability": "always"},
}


def borrowed_methods(study: StudyContent, names: Sequence[str], clients: Any) -> dict[str, dict[str, Any]]:
    """Return those of the named methods that only another packaged study has, with their engines.

    They leave their learning rates behind, which were chosen for another task and optimiser.

    Raises:
        ConfigError: No study has a method of one of the names.
    """
    packaged = {}
    for lender in packaged_studies().values():
        for name, method in lender["methods"].items():
            lent = {key: value for key, value in method.items() if key in ("rule", "availability")}
            packaged[name] = lent | {"engine": engine_of(lender, method)}
    require_known("method", names, {**study["methods"], **packaged}, "methods")
    borrowed = {name: packaged[name] for name in names if name not in study["methods"]}
    if with_k_of_m := borrowed.get("fedswe_km"):  # m is the number of clients
        with_k_of_m["rule"] = {**with_k_of_m["rule"], "k": clients}
    return borrowed


def joining_layer(name: str, engines: Collection[str], setting: Mapping[str, Any]) -> dict[str, Any]:
    """Return the overrides with which a packaged study can hold methods of these engines, and the user's setting."""
    own = packaged_studies()[name]["engine"]
    others = set(engines) - {own}
    fields = dict(FOR_OTHER_ENGINES.get(name, {})) if others else {}
    named = _names_of("dflaa", "links", "speeds", "channel") if "events" in others else {}
    if "gossip" in others or "topology" in fields:
        fields["topology"] = "regular4"
        named |= _names_of("sfg", "topology")
    if own == "events" and (others or setting.get("availability") or setting.get("rounds")):
        named |= _names_of("sfg", "availability", "trace", "communities")
        if not others:  # beside other engines, the length of a round decides the result, so the user must choose it
            fields |= {"round_seconds": 1.0, **({"horizon": None} if setting.get("rounds") else {})}
    return {"setting": fields, "named": named}


def _names_of(study: str, *families: str) -> dict[str, Any]:
    return {family: packaged_studies()[study]["named"][family] for family in families}
