"""Prepare text for figures: draw it literally, wrap it to fit, and find fonts that have its characters."""

import logging
import os
import re
import textwrap
import warnings
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from contextvars import ContextVar
from functools import cache
from pathlib import Path

from matplotlib import font_manager, get_data_path
from matplotlib.figure import Figure
from matplotlib.ft2font import FT2Font
from matplotlib.mathtext import MathTextParser
from matplotlib.text import Text

from outagefl import components
from outagefl.plugins import PACKAGE

FAMILY = "DejaVu Sans"
AVERAGE = 0.55  # the average width of a character of running text in that font, in em
WIDE = 1.15  # the largest width of a character from another font, or of its placeholder box, in em
FORMULA = re.compile(r"\$(?!\s)[^$]+(?<!\s)\$(?!\d)")  # Pandoc's rule, which does not match two prices

_keeps_formulas = ContextVar("keeps_formulas", default=False)


@contextmanager
def drawn_by(family: str, kind: str) -> Iterator[None]:
    """Set the context in which a component draws, which decides whether ``literal`` keeps formulas.

    Plug-ins may pass formulas to ``drawing``, as they could in all releases. The package's own components draw all text
    literally.

    Args:
        family: The family of the component, such as ``figure``.
        kind: The name of the component.
    """
    file = components.source_file(family, kind)
    token = _keeps_formulas.set(file is None or not file.is_relative_to(PACKAGE))
    try:
        yield
    finally:
        _keeps_formulas.reset(token)


def _has_formulas(text: str) -> bool:
    """Return whether the text has formulas, no other dollar signs, and can be parsed by Matplotlib."""
    if not FORMULA.search(text) or "$" in FORMULA.sub("", text):
        return False
    with suppress(ValueError):
        for line in text.splitlines():
            MathTextParser("path").parse(line)
        return True
    return False


def literal(text: str, width: int | None = None) -> str:
    """Wrap a text and escape its dollar signs, so that Matplotlib does not read it as a formula.

    Every text that may contain a user's words must pass through this function exactly once.

    Args:
        text: The text to draw.
        width: The largest width of a line, in average characters. Without it the text is not wrapped.
    """
    if _keeps_formulas.get() and _has_formulas(text):
        return text
    if width is None:
        return text.replace("$", r"\$")
    lines: list[str] = []
    for characters in range(max(width, 1), 0, -1):
        lines = [line for part in text.splitlines() for line in textwrap.wrap(part, characters, break_on_hyphens=False)]
        if all(width_in_em(line) <= AVERAGE * width for line in lines):
            break
    return "\n".join(lines).replace("$", r"\$")


def width_in_em(text: str) -> float:
    """Return the width of a text's longest line, in units of the font size."""
    return max(sum(map(_advance, line)) for line in text.split("\n"))


def line_count(*texts: str) -> int:
    """Return the largest number of lines that any of the texts has."""
    return 1 + max((text.count("\n") for text in texts), default=0)


@cache
def _default_font() -> FT2Font:
    font = FT2Font(str(Path(get_data_path(), "fonts", "ttf", "DejaVuSans.ttf")))
    font.set_size(100, 72)
    return font


# A font keeps its file open, and forked processes would move each other's position in it.
os.register_at_fork(after_in_child=_default_font.cache_clear)


@cache
def _advance(character: str) -> float:
    """Return the width of a character, in em."""
    if not _default_font().get_char_index(ord(character)):
        return WIDE
    return _default_font().load_char(ord(character)).linearHoriAdvance / 65536 / 100


def choose_fonts(figure: Figure) -> tuple[list[str], str]:
    """Add installed fallback fonts to each text of a figure that the default font cannot draw.

    Returns:
        The families of the added fonts, and the characters that no installed font has.
    """
    lacking_by_text = {}
    for text in figure.findobj(Text):
        if lacking := _missing_characters(_default_font(), text.get_text()):
            lacking_by_text[text] = lacking
    missing: set[str] = set().union(*lacking_by_text.values())
    families = []
    for family, font in _installed_fonts() if missing else ():
        if (still_missing := _missing_characters(font, missing)) != missing:
            font_manager.fontManager.addfont(os.fsdecode(font.fname))
            families.append(family)
            missing = still_missing
    for text in lacking_by_text:
        text.set_fontfamily([*text.get_fontfamily(), *families])
    return families, "".join(sorted(missing))


def _missing_characters(font: FT2Font, characters: Collection[str]) -> set[str]:
    return {each for each in characters if each.isprintable() and not font.get_char_index(ord(each))}


def _installed_fonts() -> Iterator[tuple[str, FT2Font]]:
    """Yield the machine's outline fonts, regular sans-serif ones first.

    The system is searched anew, because Matplotlib's cached list would lack recently installed fonts.
    """
    ranked = []
    for file in font_manager.findSystemFonts():
        with suppress(OSError, RuntimeError, ValueError):  # damaged, or made of bitmaps
            entry = font_manager.ttfFontProperty(FT2Font(file))
            if "lastresort" not in entry.name.lower().replace(" ", ""):  # it has a box for every character
                ranked.append(
                    (entry.style != "normal", entry.weight != 400, "Sans" not in entry.name, entry.name, file)
                )
    seen = {FAMILY}
    for *_, family, file in sorted(ranked):
        if family not in seen:
            seen.add(family)
            yield family, FT2Font(file)


@contextmanager
def without_font_warnings() -> Iterator[None]:
    """Silence Matplotlib's warnings about missing glyphs and weights, which one note of ours replaces."""
    log = logging.getLogger(font_manager.__name__)
    level = log.level
    log.setLevel(logging.ERROR)
    try:
        with warnings.catch_warnings():
            warnings.filterwarnings("ignore", r"Glyph \d+ .*missing from|Matplotlib currently does not support")
            yield
    finally:
        log.setLevel(level)
