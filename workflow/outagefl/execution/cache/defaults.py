"""The part of a cache key that covers the defaults of ``study.spec`` which a spec leaves out.

Writing these defaults into specs would change the keys of all stored runs. So the tables below freeze what each omitted
key has meant, and a default enters a key only if it differs from that. Entries never change. A new field gets an entry
with the value under which runs train as they did without it.
"""

from collections.abc import Iterator, Mapping
from typing import Any

from pydantic import BaseModel

from outagefl.study.expand import canonical_json
from outagefl.study.spec import RUNS, WINDOW, DeviceWindow
from outagefl.study.typed_run import Spec

DEFAULT = "default:"  # the prefix of a changed default in a key

_OF_ALL_RUNS: dict[str, object] = {
    "objective": None,
    "keep": [],
    "backbone": None,
    "training.unit": "batches",
    "training.schedule": "constant",
    "training.clip_norm": None,
    "training.order": "fresh",
    "training.augmentation": "none",
    "training.flip": True,
    "training.optimiser": "sgd",
    "training.momentum": 0,
    "training.nesterov": False,
    "training.weight_decay": 0,
    "training.precision": "float32",
    "evaluation.images": None,
    "evaluation.after": 0,
    "evaluation.costs": False,
    "evaluation.consensus": False,
}
FROZEN_OF_RUNS: dict[str, dict[str, object]] = {
    "gossip": {**_OF_ALL_RUNS, "init": "kaiming", "evaluated": "personal", "links": None, "offline": "idle"},
    "server": {
        **_OF_ALL_RUNS,
        "init": "kaiming",
        "cohort": None,
        "devices": None,
        "clock": None,
        "slot_minutes": 30,
        "slots": 336,
        "topology": None,
        "evaluation.last": 0,
        "evaluation.last_every": 1,
        "evaluation.by_client": None,
        "evaluation.global_model": False,
    },
    "events": {
        **_OF_ALL_RUNS,
        "horizon": None,
        "rounds": None,
        "round_seconds": None,
        "availability": None,
        "evaluated": "clients",
        "evaluation.consensus": True,
    },
}
FROZEN_OF_WINDOWS: dict[str, object] = {
    f"trace.{WINDOW}.slot_minutes": None,
    f"trace.{WINDOW}.begins": "first_midnight",
    f"trace.{WINDOW}.min_online": 0,
    f"trace.{WINDOW}.min_coverage": 0,
}


def changed_defaults_of_run(spec: Spec) -> dict[str, str]:
    """Return the changed defaults that a run relies on, as JSON by ``default:<dotted key>``."""
    engine = spec["engine"]
    return _changed(_omitted(RUNS[engine], spec, ""), FROZEN_OF_RUNS.get(engine, {}))


def changed_defaults_of_input(spec: Spec) -> dict[str, str]:
    """Return the same for an input. The defaults of all options but a trace's window are in the component's code."""
    window = spec.get("trace", {}).get(WINDOW)
    if not isinstance(window, Mapping):
        return {}
    return _changed(_omitted(DeviceWindow, window, f"trace.{WINDOW}."), FROZEN_OF_WINDOWS)


def _omitted(model: type[BaseModel], given: Mapping[str, Any], prefix: str) -> Iterator[tuple[str, object]]:
    """Yield the dotted key and the default of each field that is not given, also in nested models."""
    for name, field in model.model_fields.items():
        nested = field.annotation
        if name not in given:
            if not field.is_required():
                yield prefix + name, field.get_default(call_default_factory=True)
        elif isinstance(nested, type) and issubclass(nested, BaseModel):
            yield from _omitted(nested, given[name], f"{prefix}{name}.")


def _changed(defaults: Iterator[tuple[str, object]], frozen: Mapping[str, object]) -> dict[str, str]:
    changed = {key: value for key, value in defaults if key not in frozen or frozen[key] != value}
    return {DEFAULT + key: canonical_json(value) for key, value in changed.items()}
