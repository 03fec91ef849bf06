"""Read the BibTeX entries that components have in their docstrings.

Docstrings are no part of a cache key, so adding or correcting a citation trains nothing again.
"""

import ast
import re
import textwrap
from collections.abc import Iterable
from itertools import accumulate
from pathlib import Path

from outagefl import components
from outagefl.errors import ConfigError
from outagefl.plugins import PACKAGE, parse_module
from outagefl.study.typed_run import Spec
from outagefl.study.validation.declarations import components_of

Entries = dict[str, str]  # citation key → its BibTeX entry
Citations = dict[str, Entries]  # by ``component_name``, in the form in which a step records them

ENTRY_START = re.compile(r"[ \t]*@[A-Za-z]+\s*(?P<brace>\{)\s*(?P<key>[^\s,{}]+)\s*,(?=\s*\w+\s*=)")


def component_name(family: str, kind: str) -> str:
    """Name a component, such as ``gossip rule sfg``."""
    return f"{family} {kind}"


def citations_of(specs: Iterable[Spec]) -> Citations:
    """Return the entries of every component that some runs use. A component without a citation has none."""
    used = {(family, settings["kind"]) for spec in specs for _, family, settings in components_of(spec)}
    return {component_name(*each): declared_entries(*each) for each in sorted(used) if each[0] in components.FAMILIES}


def declared_entries(family: str, kind: str) -> Entries:
    """Return the entries in the docstrings of a component's file and of its function. Nothing is imported.

    Raises:
        ConfigError: An entry lacks a closing brace.
    """
    file, function = components.source_file(family, kind), components.FAMILIES[family][1]
    if components.is_fallback(family, kind):
        file, function = PACKAGE / f"{components.FALLBACKS[family]}.py", kind
    source = file.read_text(encoding="utf-8") if file and file.is_file() else ""  # stored runs outlive plug-ins
    if file is None or not ENTRY_START.search(source):
        return {}
    module = parse_module(file)
    owners: list[ast.Module | ast.FunctionDef] = [module]
    owners += [node for node in module.body if isinstance(node, ast.FunctionDef) and node.name == function]
    # The source text keeps LaTeX's backslashes, which Python would interpret unless the docstring is a raw string.
    docstrings = [ast.get_source_segment(source, node.body[0]) or "" for node in owners if ast.get_docstring(node)]
    return _parse("\n".join(docstrings).replace("\\\\", "\\"), file)


def _parse(text: str, file: Path) -> Entries:
    entries = {}
    for start in ENTRY_START.finditer(text):
        opening = start.start("brace")
        depths = list(accumulate({"{": 1, "}": -1}.get(character, 0) for character in text[opening:]))
        if 0 not in depths:
            raise ConfigError(f"{file}: the BibTeX entry {start['key']!r} does not end; expected a }} for every {{")
        entries[start["key"]] = textwrap.dedent(text[start.start() : opening + depths.index(0) + 1])
    return entries


def bibliography(citations: Citations) -> str:
    """Return a BibTeX file with each key once. Comments name the rules, data sets and traces without a citation."""
    entries = {key: entry for of_component in citations.values() for key, entry in of_component.items()}
    uncited = [name for name in citations if not citations[name] and re.match(r"(\w+ rule|dataset|trace) ", name)]
    comments = "".join(f"% The {name} declares no citation.\n" for name in uncited)
    return "\n".join(filter(None, [comments, *(entries[key] + "\n" for key in sorted(entries))]))
