"""The words that go with a figure without being drawn: its title, its caption and the notes below the caption.

They are stored in the figure's PNG file, from which the report and ``figures.tex`` take them.
"""

from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from weakref import WeakKeyDictionary

from matplotlib.figure import Figure
from PIL import Image
from PIL.PngImagePlugin import PngInfo

from outagefl.files import replacing

TITLE_KEY, CAPTION_KEY, NOTES_KEY, LEGEND_KEY = "Title", "Caption", "Description", "Legend"

_descriptions: WeakKeyDictionary[Figure, tuple[str, str]] = WeakKeyDictionary()


@dataclass(frozen=True)
class FigureCaption:
    """The words that go with a figure. All are plain text.

    Attributes:
        title: The title of a paper's figure as it is drawn, without its number. Empty for any other figure.
        text: What is shown, in two or three sentences. Empty if the figure's template in ``report/captions`` says it.
        notes: The caveats, to be shown below the caption. Earlier releases stored all of them as one.
        legend: The entries of the legend, so that a template explains only the marks that are drawn.
    """

    title: str = ""
    text: str = ""
    notes: tuple[str, ...] = ()
    legend: tuple[str, ...] = ()

    def as_metadata(self) -> PngInfo:
        """Return the words in the form that ``read_caption`` reads."""
        metadata = PngInfo()
        metadata.add_text(TITLE_KEY, self.title)
        metadata.add_text(CAPTION_KEY, self.text)
        metadata.add_text(NOTES_KEY, "\n".join(self.notes))
        metadata.add_text(LEGEND_KEY, "\n".join(self.legend))
        return metadata


def describe(figure: Figure, text: str, title: str = "") -> None:
    """Give a figure its caption, and a title if it has one."""
    _descriptions[figure] = (title, text)


def add_note(figure: Figure, note: str) -> None:
    """Add a note below a figure's caption, unless it is empty."""
    line = note.replace("\n", " ")
    figure.set_label(f"{figure.get_label()}\n{line}".strip())


def add_data_note(figure: Figure, note: str) -> None:
    """Add a note on the data, unless it is empty."""
    if note:
        add_note(figure, f"Data: {note}.")


def caption_of(figure: Figure) -> FigureCaption:
    """Return the words that a figure has been given."""
    title, text = _descriptions.get(figure, ("", ""))
    entries = [entry.get_text() for legend in figure.legends for entry in legend.get_texts()]
    return FigureCaption(title, text, tuple(str(figure.get_label()).splitlines()), tuple(entries))


def copy_with_note(source: Path, target: Path, note: str) -> None:
    """Copy a figure's PNG file, and put a further note before its own, unless that note is empty."""
    with Image.open(source) as image, replacing(target) as new:
        texts = {str(key): text for key, text in image.info.items() if isinstance(text, str)}
        texts[NOTES_KEY] = "\n".join([note.replace("\n", " "), texts.get(NOTES_KEY, "")]).strip()
        metadata = PngInfo()
        for key, text in texts.items():
            metadata.add_text(key, text)
        image.save(new, "png", optimize=True, pnginfo=metadata)


def read_caption(png: Path) -> FigureCaption:
    """Read the words of a figure from its PNG file. What the file lacks is empty."""
    stored = {}
    with suppress(OSError), Image.open(png) as image:
        stored = image.info
    return FigureCaption(
        title=stored.get(TITLE_KEY, ""),
        text=stored.get(CAPTION_KEY, ""),
        notes=tuple(stored.get(NOTES_KEY, "").splitlines()),
        legend=tuple(stored.get(LEGEND_KEY, "").splitlines()),
    )
