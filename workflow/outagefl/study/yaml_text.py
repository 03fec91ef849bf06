"""Read YAML as people type and save it. All files and flags are parsed here, with size limits checked first."""

import json
import logging
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from functools import cache, lru_cache
from itertools import accumulate
from pathlib import Path
from typing import Any

import yaml
from yaml.constructor import ConstructorError

from outagefl.errors import ConfigError, unknown
from outagefl.study.plain_data import copy_nested
from outagefl.study.validation import limits

TAG = "tag:yaml.org,2002:"
# Numbers in YAML 1.2 that YAML 1.1 reads as text: 1e-3, 1E3, 2.5e3, -.5
FLOAT = re.compile(r"[-+]?(([0-9]+\.?[0-9]*|\.[0-9]+)[eE][-+]?[0-9]+|\.[0-9]+)$")
THOUSANDS = re.compile(r"[-+]?[1-9]\d{0,2}(_\d{3})+(\.\d*)?")
ODD_SPACE = re.compile("[\u00a0\u2002-\u200a\u202f\u3000]")  # as in text from web pages and word processors
# A pattern in an invalid line → the likely cause. The parser itself only says which token it expected.
CAUSES = {
    r"^ *\t": "is indented with a tab: use spaces",
    r"^ *```": "is a code fence of Markdown: remove it",
    ODD_SPACE.pattern: "has a no-break or other special space: use plain ones",
    r"\{.*: *\d+,\d": "has a comma within a number: write it like 0.5 or 1000",
    r'"[^"]*\\': "has a backslash in double quotes: use single ones",
    r"^ *[\w.+-]+:[^\s]": "lacks a space after the colon",
    r"^ *[\w.+-]+: +[^\s{\['\"#][^#]*: ": "has a colon within its text: put the text into straight quotes",
}


class _Loader(yaml.CSafeLoader):  # written in C: ten times as fast as SafeLoader
    """A loader that requires keys to be text and unique. Plain YAML silently keeps the last of two equal keys."""

    def __init__(self, text: str) -> None:
        super().__init__(text)
        self._checked: set[yaml.Node] = set()

    def flatten_mapping(self, node: yaml.MappingNode) -> None:
        """Check a mapping's own keys before the keys from ``<<`` merges are added to them."""
        if node not in self._checked:
            self._checked.add(node)
            _check_keys([key for key, _ in node.value if key.tag != f"{TAG}merge"])
        super().flatten_mapping(node)
        # If this mapping is merged in turn, PyYAML 6.0.4 lets a replaced key of one letter, such as k, win again.
        node.value = list({key.value: (key, value) for key, value in node.value}.values())

    def construct_number(self, node: yaml.ScalarNode) -> int | float:
        """Construct a number, but refuse ambiguous ones: YAML reads 010 as 8, 1:30 as 90 and 2023_01 as 202301."""
        if re.search(r"[:_]|^[-+]?0[\dxb]", node.value) and not THOUSANDS.fullmatch(node.value):
            problem = f"{node.value} is not a plain number: write one such as 10 or 0.5, or put a name into quotes,"
            raise ConstructorError(None, None, problem, node.start_mark)
        limits.DIGITS.require(len(node.value), f"line {node.start_mark.line + 1}")
        return self.construct_yaml_float(node) if node.tag == f"{TAG}float" else self.construct_yaml_int(node)


class _Dumper(yaml.SafeDumper):
    """A dumper that quotes text which ``_Loader`` would read as a number."""


_Loader.add_constructor(f"{TAG}int", _Loader.construct_number)
_Loader.add_constructor(f"{TAG}float", _Loader.construct_number)
_Loader.add_constructor(f"{TAG}timestamp", lambda _, node: node.value)  # no key takes a date, other than as text
for _kind in (_Loader, _Dumper):
    _kind.add_implicit_resolver(f"{TAG}float", FLOAT, list("-+.0123456789"))


def _check_keys(keys: list[yaml.Node]) -> None:
    seen: dict[str, yaml.Node] = {}
    for key in keys:
        if not isinstance(key, yaml.ScalarNode):
            raise ConstructorError(None, None, "a list or mapping is used as a key,", key.start_mark)
        if key.tag != f"{TAG}str":
            problem = (
                f"the key {key.value!r} is not read as a string by YAML: put it into quotes, or give it another name,"
            )
            raise ConstructorError(None, None, problem, key.start_mark)
        if first := seen.get(key.value):
            raise ConstructorError(f"the key {key.value!r} occurs twice,", first.start_mark, "and", key.start_mark)
        seen[key.value] = key


def read_yaml(path: Path, *, may_be_empty: bool = False) -> dict[str, Any]:
    """Read a YAML file that holds one mapping.

    Args:
        path: The file.
        may_be_empty: Whether a file without content is allowed. It gives an empty mapping.

    Raises:
        ConfigError: The file is missing or too large, has invalid syntax, or holds something other than a mapping.
    """
    try:
        with path.open("rb") as stream:
            data = stream.read(limits.BYTES.most + 1)  # the size of a pipe is not known in advance
    except FileNotFoundError:
        valid = sorted(p.stem for p in path.parent.glob("*.yaml"))
        raise ConfigError(f"{path}: no such file; {unknown('name', path.stem, valid)}") from None
    limits.BYTES.require(max(len(data), path.stat().st_size), str(path))
    content = parse(_decode(data, path), str(path))
    if content is None and may_be_empty:
        return {}
    if not isinstance(content, dict):
        found = "nothing" if content is None else type(content).__name__
        hint = "; a space must follow each colon" if isinstance(content, str) and ":" in content else ""
        raise ConfigError(f"{path}: expected a mapping of keys to values, found {found}{hint}")
    return content


def parse(text: str, where: str) -> Any:
    """Parse YAML text; raise ConfigError, beginning with ``where``, for invalid syntax or too much content."""
    try:
        return copy_nested(_load(text))
    except ConfigError as error:
        raise ConfigError(f"{where}: {error}") from None
    except (yaml.YAMLError, ValueError, LookupError) as error:  # the last two: a value contradicts its !!tag
        if "maximum nesting depth" in str(error):  # the scanner reads ahead, so it may fail before our limit does
            depths = accumulate((each in "[{") - (each in "]}") for each in text)
            limits.DEPTH.require(max(depths), where)
        problem = " ".join(str(error).split()).replace('in "<unicode string>", ', "in ")
        raise ConfigError(f"{where}: not valid YAML: {problem}{_likely_cause(text, error)}") from None


@lru_cache(256)  # a command reads the same files for each scale and override
def _load(text: str) -> Any:
    text = _with_plain_spaces(text)
    for _ in _limited_events(text):
        pass
    return yaml.load(text, _Loader)


def scalar(text: str) -> Any:
    """Return the number, truth value or null that a text spells, or else the text itself."""
    with suppress(ConfigError):
        read = parse(text, "")
        is_comment = "#" in text  # YAML reads a colour such as #0173b2 as a comment
        if not is_comment and (read is None or isinstance(read, int | float)):
            return read
    return text


def dump(content: Mapping[str, Any]) -> str:
    """Return YAML text that ``parse`` reads back as the same content."""
    return yaml.dump(dict(content), Dumper=_Dumper, sort_keys=False, allow_unicode=True)


def dump_line(content: object) -> str:
    """Like ``dump``, but write a mapping or list on one line."""
    return yaml.dump(content, Dumper=_Dumper, sort_keys=False, default_flow_style=True, width=10**6)


def _decode(data: bytes, path: Path) -> str:
    encoding = json.detect_encoding(data)  # YAML distinguishes UTF-8, UTF-16 and UTF-32 in the same way as JSON
    try:
        return data.decode(encoding)
    except UnicodeDecodeError as error:
        line = data.count(b"\n", 0, error.start) + 1
    # Western text has few such bytes in a row. Other alphabets, and files that are partly UTF-8, would be garbled.
    is_western = not re.search(rb"[\x80-\x9f\xa1-\xff]{4}|[\xc3\xe2][\x80-\xbf]|\x00", data)
    if encoding == "utf-8" and is_western:
        with suppress(UnicodeDecodeError):
            text = data.decode("cp1252")
            _warn_once(f"{path}: line {line} is not UTF-8, so the file is read as Windows-1252")
            return text
    raise ConfigError(f"{path}: line {line} is in an unknown encoding; save the file as UTF-8 text")


@cache
def _warn_once(text: str) -> None:
    logging.getLogger(__name__).warning("outagefl: note: %s", text)


def _with_plain_spaces(text: str) -> str:
    """Replace special spaces that indent or separate by plain ones. Those inside a value are kept."""
    if not ODD_SPACE.search(text):
        return text
    text = re.sub(r"(?m)^\s+", lambda indent: ODD_SPACE.sub(" ", indent[0]), text)
    spaced = ODD_SPACE.sub(" ", text)
    characters = list(spaced)
    try:
        for event in _limited_events(spaced):
            if isinstance(event, yaml.ScalarEvent) and event.start_mark and event.end_mark:
                within = slice(event.start_mark.index, event.end_mark.index)
                characters[within] = text[within]
    except yaml.YAMLError:
        return text
    return "".join(characters)


def _likely_cause(text: str, error: Exception) -> str:
    """Return a hint to append to the parser's message if a line that it points to has a common typing error."""
    if not isinstance(error, yaml.MarkedYAMLError) or "occurs twice" in str(error.context):
        return ""
    lines = text.splitlines()
    numbers = [mark.line for mark in (error.problem_mark, error.context_mark) if mark and mark.line < len(lines)]
    for pattern, cause in CAUSES.items():
        for number in numbers:
            if re.search(pattern, lines[number][:500]):
                return f"; line {number + 1} {cause}"
    return ""


@dataclass
class _Size:
    """The size of a node with its aliases expanded. ``is_open`` is true until the parser reaches the node's end."""

    values: int = 1
    characters: int = 0
    depth: int = 0
    is_open: bool = False


def _limited_events(text: str) -> Iterator[yaml.Event]:
    """Yield the parser's events, and raise ConfigError at a limit. It neither expands aliases nor recurses."""
    anchors: dict[str, _Size] = {}
    open_nodes = [_Size(values=0)]  # the document, and the nested collections that have not ended yet
    for event in yaml.parse(text, yaml.CSafeLoader):
        yield event
        where = f"line {event.start_mark.line + 1}" if event.start_mark else ""
        if isinstance(event, yaml.AliasEvent):
            size = anchors.get(str(event.anchor), _Size())  # the loader reports an alias without an anchor
            if size.is_open:
                raise ConfigError(
                    f"{where}: the alias *{event.anchor} is used inside its own anchor, so it would expand forever"
                )
        elif isinstance(event, yaml.NodeEvent):
            size = _Size(characters=len(event.value)) if isinstance(event, yaml.ScalarEvent) else _Size(is_open=True)
            if event.anchor:
                anchors[event.anchor] = size
        elif isinstance(event, yaml.CollectionEndEvent):
            size = open_nodes.pop()
            size.is_open = False
        else:
            continue
        limits.DEPTH.require(len(open_nodes) - 1 + size.depth, where)
        if size.is_open:
            open_nodes.append(size)
            continue
        parent = open_nodes[-1]
        parent.values += size.values
        parent.characters += size.characters
        parent.depth = max(parent.depth, size.depth + 1)
        limits.VALUES.require(parent.values, where)
        limits.CHARACTERS.require(parent.characters, where)
