"""Any text as LaTeX that compiles with every engine and needs no package.

pdfLaTeX has Latin letters, Greek letters and mathematical symbols. Other scripts are written twice: as they are for
LuaLaTeX and XeLaTeX, and transliterated for pdfLaTeX.
"""

import re
import unicodedata
from itertools import groupby

from anyascii import anyascii
from pylatexenc.latexencode import get_builtin_uni2latex_dict

SPELLINGS: dict[int, str] = dict(get_builtin_uni2latex_dict())
GREEK = {  # those that look Latin have no command
    chr(code): re.sub(r"\\ensuremath\{(.*)\}", r"$\1$", SPELLINGS[code])
    for code in (*range(ord("Α"), ord("Ω") + 1), *range(ord("α"), ord("ω") + 1))
    if code in SPELLINGS
}
# Those of our own tables and claims. pylatexenc takes some from fonts that a small TeX has only as bitmaps.
SYMBOLS = dict(
    zip("±†‡·×≥≤≈→∞", ("pm", "dagger", "ddagger", "cdot", "times", "geq", "leq", "approx", "to", "infty"), strict=True)
)
LATEX = str.maketrans(
    {
        **GREEK,
        **{character: f"\\{character}" for character in "&%$#_{}"},
        **{symbol: f"$\\{name}$" for symbol, name in SYMBOLS.items()},
        **{"<": "$<$", ">": "$>$", "|": "$|$", "−": "$-$", "²": "$^2$", "ᵀ": "$^T$"},
        **{"\\": r"\textbackslash{}", "~": r"\textasciitilde{}", "^": r"\textasciicircum{}", "…": r"\ldots{}"},
        **{"[": "{[}", "]": "{]}", "`": r"\textasciigrave{}", '"': r"\texttt{\char34}"},
        **{"–": "--", "—": "---", "\u00a0": "~"},
        "\u0302": r"\textasciicircum{}",  # the hat of an estimate: it cannot stand over what is before it
    }
)
ACCENTED = re.compile(r"""\\[`'^"~=.]\{?(\\i|[A-Za-z])\}?|\\[cruvH]\{[A-Za-z]\}|\\(ss|ae|AE|oe|OE|[oOlLi])""")
MATHEMATICAL = re.compile(r"\\ensuremath\{(\\(?:acute|ddot))?(?P<command>\\[A-Za-z]+)\}")
# Without a package LaTeX defines these as error messages.
STUBS = re.compile(r"\\(mho|Join|Box|Diamond|leadsto|sqsu[bp]set|(un)?[lr]hd)\b")
IN_T1 = re.compile(r"(?P<command>\\(text[a-z]+|guil[a-z]+|quote[a-z]+|k|(?i:dh|dj|ng|th)))(\{[A-Za-z]\})?")
LIGATURE = re.compile(r"(?<=-)(?=-)|(?<=')(?=')|(?<=,)(?=,)")


def latex(text: str) -> str:
    """The text as it may stand in a caption or in any cell."""
    text = re.sub(r"[\x00-\x1f\x7f-\x9f]", " ", unicodedata.normalize("NFC", text))
    code = "{}".join(map(_encoded, LIGATURE.split(text)))
    return re.sub(r"^( *)\*", r"\1{*}", code)  # else the \\ of the row before would take it


def _encoded(text: str) -> str:
    parts = []
    for is_common, group in groupby(text, lambda character: bool(_for_all_engines(character))):
        run = "".join(group)
        if is_common:
            parts.append("".join(map(_for_all_engines, run)))
        else:
            parts.append(_if_defined(r"\Umathcode", run, "".join(map(_for_pdflatex, run))))
    return "".join(parts)


def _for_all_engines(character: str) -> str:
    """Empty for a character that has no such spelling."""
    if character.isascii() or ord(character) in LATEX:
        return character.translate(LATEX)
    spelling = SPELLINGS.get(ord(character), "")
    if ACCENTED.fullmatch(spelling):
        return f"{{{spelling}}}"
    symbol = MATHEMATICAL.fullmatch(spelling)
    if symbol and not STUBS.search(spelling):  # it may be one of a package, such as amssymb
        return _if_defined(symbol["command"], spelling, _transliterated(character))
    return ""


def _for_pdflatex(character: str) -> str:
    if letter := IN_T1.fullmatch(SPELLINGS.get(ord(character), "")):
        return _if_defined(letter["command"], rf"\fontencoding{{T1}}\selectfont{letter[0]}", _transliterated(character))
    return _transliterated(character)


def _transliterated(character: str) -> str:
    return anyascii(character).translate(LATEX)


def _if_defined(command: str, then: str, otherwise: str) -> str:
    return rf"{{\ifdefined{command}{{{then}}}\else{{{otherwise}}}\fi}}"
