"""Replace what a page would repeat with a link to the one place that says it."""

import html
import re
from collections.abc import Iterable

from markupsafe import Markup, escape

from outagefl.analysis.report.sections import Item
from outagefl.data.notes import SEPARATOR, phrases

_NOTES_LINK = '<a href="#data-notes">see the notes</a>'
_SHORT_CAPTION = 15  # words that are quicker to read again than to look up


class Shortener:
    """Shortens the texts of one page. The files of tables and figures keep theirs whole, since they are used alone.

    Args:
        notes: The joined notes of each data set, which the page lists at its end.
    """

    def __init__(self, notes: Iterable[str]) -> None:
        # Tables and templates escape quotation marks differently.
        plain = [text for note in notes for text in phrases(note)]
        texts = {form for text in plain for form in (html.escape(text), str(escape(text)))}
        one = f"(?:{'|'.join(map(re.escape, sorted(texts, key=len, reverse=True)))})"
        self._notes = re.compile(rf"(?<=[:;] ){one}(?:{SEPARATOR}{one})*(?=[.;)<]|$)") if texts else None
        self._first_with_caption: dict[str, str] = {}

    def text(self, text: str) -> Markup:
        """Return text or markup with a link in place of each series of notes on the data."""
        return Markup(self._notes.sub(_NOTES_LINK, escape(text))) if self._notes else escape(text)

    def caption(self, item: Item) -> Markup:
        """Return an item's caption. If an earlier item had the same explanation, refer to that one."""
        explanation = str(item.caption).strip()
        if item.is_folded:  # a reader who opens it has not seen the others, and a link into it would lead nowhere
            return self.text(item.caption)
        first = self._first_with_caption.setdefault(explanation, item.anchor)
        if first == item.anchor or len(explanation.split()) <= _SHORT_CAPTION:
            return self.text(item.caption)
        return Markup('<a href="#{}">Explained above</a>.').format(first)
