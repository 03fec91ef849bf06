"""Put citations into plain text, and convert such text to Markdown and LaTeX."""

import re
from collections.abc import Callable, Collection

from outagefl.analysis.wording.latex import latex

MARK = "\0"  # stands on both sides of the keys of a citation


def cite(keys: Collection[str]) -> str:
    """Return a citation to append to a name. Empty if there are no keys."""
    return f"{MARK}{','.join(keys)}{MARK}" if keys else ""


def to_latex(text: str) -> str:
    """Escape a text for LaTeX, and write its citations with ``cite``."""
    return _convert(text, latex, lambda keys: rf"~\cite{{{keys}}}")


def to_markdown(text: str) -> str:
    """Escape a text for Markdown, and write its citations in Pandoc's syntax."""
    return _convert(text, _escape_markdown, lambda keys: f" [@{keys.replace(',', '; @')}]")


def _escape_markdown(text: str) -> str:
    return re.sub(r"[\\`*_\[\]<>$@~^&]", r"\\\g<0>", re.sub(r"[\r\n]+", " ", text))


def _convert(text: str, escape: Callable[[str], str], citation: Callable[[str], str]) -> str:
    return "".join(citation(part) if place % 2 else escape(part) for place, part in enumerate(text.split(MARK)))
