"""Labels, colours and dashes as studies declare them.

A name that a study does not style looks as in the packaged studies. So a baseline is the same in every report, also in
one of results that were stored before studies had styles.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import cache
from typing import Any

from outagefl import packaged
from outagefl.errors import ConfigError
from outagefl.study.config import read_yaml

Styles = Mapping[str, Mapping[str, Any]]  # name of a method or level → label, colour and dash

_in_use: ContextVar[Styles] = ContextVar("styles")


@cache
def packaged_styles() -> Styles:
    """The styles of all packaged studies."""
    styles: dict[str, Any] = {}
    for file in sorted(packaged.CONFIG.glob("studies/*.yaml")):
        with suppress(ConfigError, AttributeError):  # a mistake in a study is told when that study is run
            styles |= {name: dict(style.items()) for name, style in read_yaml(file).get("styles", {}).items()}
    return styles


def styles_of(studies: Iterable[Mapping[str, Any]]) -> Styles:
    """The styles of resolved studies, and the packaged ones of the names that they mention."""
    styles: dict[str, Mapping[str, Any]] = {}
    for study in studies:
        words = set(re.findall(r"\w+", json.dumps(study, default=str)))
        styles = {name: style for name, style in packaged_styles().items() if name in words} | styles
        for name in study.get("methods") or {}:
            if packaged_styles().get(name, {}).keys() == {"label"}:  # a packaged level happens to have its name
                styles[name] = {"label": name.replace("_", " ")}
        for name, style in study.get("styles", {}).items():
            styles[name] = {**styles.get(name, {}), **style}
    return styles


@contextmanager
def styled(styles: Styles) -> Iterator[None]:
    """Within this context tables and figures have these styles."""
    token = _in_use.set(styles)
    try:
        yield
    finally:
        _in_use.reset(token)


def style_of(name: str) -> Mapping[str, Any]:
    """As much of label, colour and dash as is declared for a name."""
    in_use: Styles = _in_use.get({})
    return in_use.get(name) or packaged_styles().get(name, {})
