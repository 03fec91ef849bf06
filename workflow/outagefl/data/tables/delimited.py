"""Tables in text: their encoding, their separator and their rows.

Arrow splits the rows, or Python's ``csv`` where quotes hide separators. ``pandas.read_csv`` would neither tell a short
row from one with empty cells, nor know its line.
"""

import codecs
import csv
import re
from collections import Counter
from collections.abc import Callable, Iterator, Sequence
from contextlib import suppress
from io import BytesIO, TextIOWrapper
from itertools import chain, islice
from pathlib import Path

from charset_normalizer import from_bytes

from outagefl.data.notes import Inference
from outagefl.data.recipes import unread_form
from outagefl.data.tables.grid import Grid, require_cells
from outagefl.errors import DataError, InputError

Score = Callable[[Sequence[str]], int]  # how many of the wanted columns a row names

TOP = 100  # rows among which the header is
SAMPLE = 1 << 20  # bytes
SEPARATORS = "\t;,|"  # where two fit, the earlier wins: commas may be decimal ones
NO_SEPARATOR = "\x1f"  # of a table with one column; no text has this control character
MARKS = {
    codecs.BOM_UTF32_LE: "utf-32",
    codecs.BOM_UTF32_BE: "utf-32",
    codecs.BOM_UTF16_LE: "utf-16",
    codecs.BOM_UTF16_BE: "utf-16",
}


def in_utf8(
    source: Path, content: bytes, encoding: str | None, notes: list[str], warnings: list[str], section: str = "trace"
) -> bytes:
    """The text in UTF-8 without byte order marks. An encoding that had to be guessed is noted.

    Messages name the option ``encoding`` of this ``section`` of the settings.
    """
    try:
        if encoding and _is_partly_utf8(content, encoding):
            notes.append(f"UTF-8 only in part, so other lines are read as {encoding}")
            text = _by_lines(content, encoding)
        else:
            text = content.decode(encoding or _unicode_form(content))
    except LookupError:
        raise InputError(f"{section}.encoding: {encoding!r} is not an encoding such as 'cp1252'") from None
    except UnicodeDecodeError as error:
        if encoding or error.encoding != "utf-8":
            found = f"{source}: byte {error.start}: not {encoding or error.encoding}"
            raise DataError(f"{found}; set {section}.encoding to the encoding of the file") from None
        guess = _code_page(content, error.start)
        if _is_partly_utf8(content, guess):
            warnings.append(
                f"UTF-8 only in part, so other lines are read as {guess}; set {section}.encoding, since a wrong guess "
                f"makes two {'devices' if section == 'trace' else 'users or classes'} of one name"
            )
            text = _by_lines(content, guess)
        else:
            notes.append(Inference(f"not UTF-8, so read as {guess} ({section}.encoding)", encoding=guess))
            text = content.decode(guess, "backslashreplace")
    if len(re.findall(r"[\x01-\x08\x0e-\x19]", text[:1000])) > 3 or text.startswith("%PDF-"):
        step = "table = pd.read_pickle(path)  # if you trust the file; or read_hdf, read_sql, read_stata"
        raise unread_form(source, "holds no text; expected a table such as CSV, xlsx or Parquet", step)
    if re.match(r"\W*<(!doctype|html|table|\?xml)", text[:1000], re.IGNORECASE):
        step = "table = pd.read_html(path)[0]  # or pd.read_xml(path); both need lxml"
        raise unread_form(source, "holds HTML or XML; expected a table, so save it as CSV or xlsx", step)
    return text.replace("\ufeff", "").replace("\0", "").removesuffix("\x1a").encode()


def _is_partly_utf8(content: bytes, page: str) -> bool:
    """As after one program has appended to another's file. Code pages of two bytes are UTF-8 by chance too often."""
    if not codecs.lookup(page).name.startswith(("cp125", "iso8859")) or content.decode(errors="ignore").isascii():
        return False
    kinds = {_as_utf8(line) is None for line in content.splitlines() if not line.isascii()}
    return len(kinds) == 2


def _by_lines(content: bytes, page: str) -> str:
    lines = content.splitlines(keepends=True)
    return "".join(_as_utf8(line) or line.decode(page, "backslashreplace") for line in lines)


def _as_utf8(line: bytes) -> str | None:
    try:
        return line.decode()
    except UnicodeDecodeError:
        return None


def _unicode_form(content: bytes) -> str:
    for mark, name in MARKS.items():
        if content.startswith(mark):
            return name
    for name, high in (("utf-16-le", content[1:20:2]), ("utf-16-be", content[:20:2])):
        if high.count(0) > 5:
            return name
    return "utf-8"


def _code_page(content: bytes, fault: int) -> str:
    """Western text has its accents one by one, and often too few for statistics. Other scripts come in runs."""
    sample = content[content.rfind(b"\n", 0, fault) + 1 : fault + SAMPLE]
    if not re.search(rb"[\x80-\xff]{3}|(?:[\x81-\x9f].){3}", sample):
        return "cp1252"
    pages = ["cp1250", "cp1251", "cp1252", "cp1253", "cp1255", "cp1256", "cp932", "cp949", "gb18030", "big5"]
    best = from_bytes(sample.rpartition(b"\n")[0] or sample, cp_isolation=pages).best()
    return best.encoding if best else "cp1252"


def separator_of(content: bytes, score: Score, texts: str | None = None) -> str:
    """The separator that gives the best header, then the most rows of one length; a blank if none does.

    There is none if the header is only the column of ``texts``, or one word in a file that lacks this name.
    """
    lines = [line.decode(errors="ignore") for line in islice(filter(None, content[:SAMPLE].splitlines()), TOP)]
    if lines and (declared := re.fullmatch(r'"?sep=(.)"?', lines[0], re.IGNORECASE)):
        return declared[1]
    header = next((line.strip(' "') for line in lines if not line.startswith("#")), "")
    if texts and (header == texts or (header.isidentifier() and not any(texts in line for line in lines))):
        return NO_SEPARATOR
    unquoted = [re.sub('"[^"]*"', "", line) for line in lines]
    fits = dict.fromkeys(SEPARATORS, (0, 0))
    for separator in SEPARATORS:
        with suppress(csv.Error):  # a long line is one field under the wrong separator
            rows = [row for line in lines for row in csv.reader([line], delimiter=separator) if len(row) > 1]
            widths = Counter(line.count(separator) for line in unquoted if separator in line)
            fits[separator] = (max(map(score, rows), default=0), max(widths.values(), default=0))
    best = max(fits, key=fits.__getitem__)
    return best if max(fits[best]) >= min(2, len(lines)) else " "


def split(source: Path, content: bytes, separator: str) -> Grid:
    """The cells of a text in UTF-8."""
    lines = max(content.count(b"\n"), content.count(b"\r"))
    require_cells(source, lines, lines + content.count(separator.encode()))
    if separator == " ":
        content = content.removeprefix(b"# ")  # before the header that numpy.savetxt writes
        if not re.match(rb"(?i).*date\b", content):  # else day and time have a column each
            content = re.sub(rb"(?<=\d{4}-\d\d-\d\d) (?=\d\d:)", b"T", content)
    elif grid := Grid.of_lines(content, separator):
        return grid
    return Grid.of_rows(_rows(source, content, separator))


def _rows(source: Path, content: bytes, separator: str) -> Iterator[tuple[int, list[str]]]:
    lines = TextIOWrapper(BytesIO(content), encoding="utf-8", newline="")
    # The added line is an empty row, unless an open quotation has swallowed it.
    reader = csv.reader(
        chain(lines, ["\n"]), delimiter=separator, skipinitialspace=True, strict=separator == NO_SEPARATOR
    )
    row: list[str] = []
    begins = 1
    ended = 0
    try:
        for row in reader:
            begins = ended + 1
            ended = reader.line_num
            if row:
                yield begins, row
    except csv.Error as error:
        if separator == NO_SEPARATOR and "limit" not in str(error):
            raise DataError(
                f"{source}: line {ended + 1}: a text begins with a quotation mark but does not end with it; expected "
                "CSV, which encloses such a text in quotation marks and doubles those within it"
            ) from None
        raise DataError(f"{source}: line {ended + 1}: {error}; is a quotation mark not closed?") from None
    if row:
        raise DataError(f"{source}: line {begins}: a quotation mark is never closed")
