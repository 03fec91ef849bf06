"""The note on characters that no font had. A figure's PNG file lists them, as it may be drawn on another machine."""

import unicodedata
from contextlib import suppress
from pathlib import Path

from PIL import Image

KEY = "Characters without a font"  # in a PNG file


def font_note(characters: str) -> str:
    """Return a sentence that names the scripts, such as CJK or THAI."""
    names = [unicodedata.name(each, f"U+{ord(each):04X}") for each in characters]
    scripts = dict.fromkeys(name.split()[0] for name, each in zip(names, characters, strict=True) if each.isalpha())
    return (
        "Some characters are drawn as boxes, because no installed font contains them "
        f"({', '.join(scripts or names[:3])})."
    )


def note_on_figures(results: Path) -> str:
    """One note for all figures below a folder; empty if they lack nothing."""
    lacking = {}
    for file in sorted(results.rglob("*.png")):
        with suppress(OSError), Image.open(file) as image:  # ``outagefl verify`` tells of damaged files
            if KEY in image.info:
                lacking[str(file)] = image.info[KEY]
    if not lacking:
        return ""
    advice = (
        "Install a suitable font (Debian: fonts-noto-core, fonts-noto-cjk), delete these figures and run the command "
        "again:"
    )
    return "\n  ".join([f"{font_note(''.join(lacking.values()))} {advice}", *lacking])
