"""Read ``claims.csv`` back into results, and keep their typed grounds in ``claims.json`` beside it.

The table has the grounds of a verdict only as sentences. The JSON file has an entry for each row, with a digest of that
row's sentences, so an entry never applies to a row that another release has written since. A row without an entry gets
its grounds from ``hooks.Compatibility.claim_grounds``.
"""

import hashlib
import json
import math
from collections.abc import Iterable
from dataclasses import fields, is_dataclass
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd

from outagefl import hooks
from outagefl.analysis.claims import reasons, verdicts
from outagefl.analysis.claims.verdicts import ClaimResult, Grounds
from outagefl.analysis.measurements import differences
from outagefl.analysis.measurements.runs import read_table
from outagefl.errors import ConfigError, DataError
from outagefl.files import replacing

REQUIRED = ("id", "study", "verdict", "text", "says", "published", "unit", "ours", "n")  # written by all releases
_DIGESTED = ("study", "id", "protocol", "hyperparameters", "verdict", "note", "differences", "ran", "left_out")
_NOT_FINITE = "not finite"  # the kind of a number that JSON cannot express
_NAMESPACE = {**vars(differences), **vars(reasons), "Grounds": Grounds}
_KINDS: dict[str, Any] = {name: value for name, value in _NAMESPACE.items() if is_dataclass(value)}


def grounds_file(table: Path) -> Path:
    """Return the path of the JSON file that belongs to a table of claims."""
    return table.with_suffix(".json")


def read_claims(path: Path) -> pd.DataFrame:
    """Read a ``claims.csv`` of this or any earlier release, in the form that ``verdicts.from_table`` takes.

    Raises:
        ConfigError: If the file does not exist.
        DataError: If the file is not a table of claims, or the JSON file beside it is damaged.
    """
    if not path.is_file():
        raise ConfigError(f"{path}: no such file; `outagefl reproduce --scale {path.parent.name}` writes it")
    stored = read_table(path, "a table of claims", REQUIRED, texts=verdicts.TEXTS)
    upgraded: pd.DataFrame = hooks.compatibility().upgrade_claims_table(stored)
    table = upgraded.reindex(columns=verdicts.COLUMNS)
    by_digest = _read_grounds(grounds_file(path))
    grounds = [by_digest.get(_digest(result)) for result in verdicts.from_table(table)]
    return table.assign(**{verdicts.GROUNDS: pd.Series(grounds, table.index, dtype=object)})


def write_grounds(results: Iterable[ClaimResult], path: Path) -> None:
    """Write the grounds of results that have their sentences, with a line for each result."""
    entries = [{"id": each.id, "digest": _digest(each), "grounds": _encode(each.grounds)} for each in results]
    lines = [json.dumps(entry, ensure_ascii=False, allow_nan=False) for entry in entries]
    with replacing(path) as new:
        new.write_text("[\n" + ",\n".join(lines) + "\n]\n", encoding="utf-8")


def _read_grounds(path: Path) -> dict[str, Grounds]:
    """Return the stored grounds by the digests of their rows. Earlier releases wrote no such file."""
    if not path.is_file():
        return {}
    try:
        entries = json.loads(path.read_text(encoding="utf-8"))
        return {entry["digest"]: _decode(entry["grounds"]) for entry in entries}
    except (ValueError, TypeError, KeyError) as error:
        raise DataError(
            f"{path}: not the reasons for a table of claims ({error!r}); it is damaged or from a later release, so "
            "delete it"
        ) from error


def _digest(result: ClaimResult) -> str:
    texts = [getattr(result, column) for column in _DIGESTED]
    return hashlib.sha256(json.dumps(texts).encode()).hexdigest()[:16]


def _encode(value: Any) -> Any:
    """Convert a value to JSON's types. A dataclass becomes a mapping with the name of its class under ``kind``."""
    if is_dataclass(value):
        names = [each.name for each in fields(value) if each.metadata.get("stored", True)]
        return {"kind": type(value).__name__} | {name: _encode(getattr(value, name)) for name in names}
    if isinstance(value, tuple):
        return [_encode(each) for each in value]
    if isinstance(value, np.generic):
        return _encode(value.item())
    if isinstance(value, float) and not math.isfinite(value):
        return {"kind": _NOT_FINITE, "value": str(value)}
    return value


def _decode(value: Any) -> Any:
    """Undo ``_encode``."""
    if isinstance(value, list):
        return tuple(_decode(each) for each in value)
    if not isinstance(value, dict):
        return value
    if value["kind"] == _NOT_FINITE:
        return float(value["value"])
    arguments = {name: _decode(each) for name, each in value.items() if name != "kind"}
    return _KINDS[value["kind"]](**arguments)
