"""The parts of the page: sections of groups of items, made from results and their records.

An item holds its figure or table whole, so that the page does not depend on any other file.
"""

import base64
import hashlib
import re
import shlex
import struct
from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime
from functools import cache
from pathlib import Path
from typing import Any

import pandas as pd
from jinja2 import Environment, FileSystemLoader, StrictUndefined
from markupsafe import Markup, escape

from outagefl.analysis.figures.engine.captions import read_caption
from outagefl.analysis.figures.engine.drawing import PIXELS_PER_INCH
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.measurements.runs import read_index, read_table
from outagefl.analysis.measurements.score import ACCURACY, Score
from outagefl.analysis.report import TEMPLATES
from outagefl.analysis.tables.audit import SWITCH
from outagefl.analysis.tables.engine.writers import html_table
from outagefl.analysis.tables.standard.contents import CONTENTS, NOT_TRAINED, OMITTED, Entry, read_contents
from outagefl.analysis.theory.result import findings_table, read_findings
from outagefl.conversion import accepts_mappings
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.fingerprint import SCRIPT
from outagefl.execution.provenance.records import RUNS, Record, Records, cache_entry
from outagefl.study.display import label, symbol
from outagefl.study.folders import FULL_SCALE, REHEARSAL, name_of
from outagefl.study.settings import RecordedSettings
from outagefl.study.styles import packaged_studies

AUDIT = "Audit of the released code"
OURS = "Not in the paper"
AUDITS = "our-audits"  # the group of the named results that show an audit
OPTIONS = ("options", "analysis", "settings")  # parameters of workflow rules that a reader may want to know
SPARSE = 0.05  # the share of trained cells below which a result is nearly empty
INDEX = "/runs.csv"
DIGITS = 12  # of checksums that are shown
PNG, PNG_END = b"\x89PNG\r\n\x1a\n", b"IEND\xaeB`\x82"
SHARPNESS = PIXELS_PER_INCH / 135  # how much smaller figures are shown, so that their letters fit the text

# Figures and tables from their files


def read_image(path: Path) -> dict[str, Any]:
    """The figure in a PNG file, as attributes of ``img``; DataError for one that is missing or damaged."""
    content = _read(path)
    if not (content.startswith(PNG) and content.endswith(PNG_END)):
        raise DataError(f"{path}: not a whole PNG image; delete it and start the workflow again")
    width, height = (round(pixels / SHARPNESS) for pixels in struct.unpack(">II", content[16:24]))
    return {"src": f"data:image/png;base64,{base64.b64encode(content).decode()}", "width": width, "height": height}


def read_legend(path: Path) -> list[str]:
    """Return the entries of a figure's legend. Figures of earlier releases do not list them."""
    return list(read_caption(path).legend)


def read_html(path: Path) -> Markup:
    """The table in a page of ``writers.write_html``; DataError where there is none."""
    page = _read(path).decode("utf-8", "replace")
    start, end = page.find("<table"), page.rfind("</table>")
    if start < 0:
        raise DataError(f"{path}: holds no table; delete it and start the workflow again")
    return Markup(page[start:end] + "</table>")


def read_csv(path: Path) -> Markup:
    """The values in a CSV file as a table, to five digits; DataError for a file that is none."""
    # The first column has names, which may look like numbers or like missing values.
    table = read_table(path, "a CSV file with a table", (), converters={0: str})
    return Markup(html_table(table.map(_short), names=False))


def _short(value: Any) -> str:
    if isinstance(value, float):
        return DASH if pd.isna(value) else f"{value:.0f}" if value.is_integer() else f"{value:.5g}"
    return str(value)


def _read(path: Path) -> bytes:
    try:
        return path.read_bytes()
    except OSError as error:
        raise DataError(f"{path}: cannot be read ({error.strerror}); start the workflow again") from None


# How they were made


def require_record(tree: Records, path: str) -> Record:
    """The record of a result of a job; DataError, which names the file, where it is missing or cannot be used."""
    if record := tree.record(path):
        return record
    for file, error in tree.unsound.items():
        raise DataError(f"{file}: {error}; delete it and what it is of, and start the workflow again")
    raise DataError(f"{path}: no record says how it was made; delete it and start the workflow again")


def origin(tree: Records, path: str) -> dict[str, Any]:
    """How the result at ``path`` was made. The page ends with the main parts of this.

    files: all that was made with it; indexes and inputs: from what; runs: how many are in the indexes.
    """
    record = require_record(tree, path)
    content = record.content
    indexes = [source for source in record.inputs if source.endswith(INDEX)]
    runs = {cache_entry(source) for source in record.inputs if source.startswith(RUNS)}
    indexed = [read_index(tree.at(index))["run"] for index in indexes]
    others = [source for source in record.inputs if source not in indexes and not source.startswith(RUNS)]
    options = {key: value for name in OPTIONS for key, value in content["settings"].get(name, {}).items()}
    return {
        "files": list(record.made),
        "indexes": indexes,
        "runs": len(runs.union(*indexed)),
        "inputs": others,
        "options": options,
        "code": hashlib.sha256(repr(sorted(record.code.items())).encode()).hexdigest()[:DIGITS],
        "modules": [name.replace(SCRIPT, "workflow/scripts/") for name in record.code],
        "commit": commit_name(content["commit"]),
        "began": when(content["started"]),
        "seconds": content["seconds"],
        "machine": f"Python {content['python']} on {content['machine']}",
    }


def commit_name(commit: str | None) -> str:
    """The short name of a commit; ``+`` at its end means that the code had uncommitted changes."""
    if commit is None:
        return "unknown (not a git repository)"
    return commit[:DIGITS] + (" with uncommitted changes" if commit.endswith("+") else "")


def when(started: str) -> str:
    """A time for readers, to the minute, in UTC as in records."""
    return f"{datetime.fromisoformat(started):%Y-%m-%d %H:%M} UTC"


# What the page shows of them


@dataclass(frozen=True)
class Item:
    """A figure (``image``) or a table: its place on the page, title, caption (HTML), origin and file."""

    anchor: str
    title: str
    caption: Markup
    origin: Mapping[str, Any]
    image: Mapping[str, Any] | None = None
    table: Markup | None = None
    path: str = ""
    notes: str = ""  # the part of a figure's caption that must go wherever the figure is shown
    is_folded: bool = False


@dataclass(frozen=True)
class Group:
    """What belongs together, such as an experiment: ``ran`` says in words what was run."""

    anchor: str
    title: str
    items: list[Item]
    kind: str = ""
    ran: str = ""


@dataclass(frozen=True)
class Section:
    """A study, or a kind of input: its name, title, groups and an introduction (HTML)."""

    anchor: str
    title: str
    groups: list[Group]
    intro: Markup = field(default_factory=Markup)

    @property
    def items(self) -> list[Item]:
        """The tables and figures of all its groups."""
        return [each for group in self.groups for each in group.items]


@cache
def environment() -> Environment:
    """The templates of page and captions; text is escaped, and a name that has no value is an error.

    The filters ``label`` and ``symbol`` print names of methods and factors; ``slug`` makes a name for CSS.
    """
    loader = FileSystemLoader(TEMPLATES)
    templates = Environment(
        loader=loader, autoescape=True, undefined=StrictUndefined, trim_blocks=True, lstrip_blocks=True
    )
    templates.filters |= {"label": label, "symbol": symbol, "slug": lambda text: re.sub(r"\W+", "-", text)}
    templates.globals["score"] = ACCURACY
    return templates


def caption(name: str, **values: Any) -> Markup:
    """A caption from its template, escaped and ready to be shown."""
    return Markup(environment().get_template(f"captions/{name}.html.jinja").render(**values).strip())


def item(
    tree: Records,
    path: str,
    anchor: str,
    template: str = "",
    title: str = "",
    table: Markup | None = None,
    score: Score = ACCURACY,
) -> Item:
    """A PNG, HTML or CSV file, such as ``results/quick/claims.png``, as an item.

    ``template``: that of the caption, if not the workflow rule's. ``table``: shown in place of what is in the file.
    ``score``: that of its runs.
    Raises DataError, which names the file, for a result or record that is missing or damaged.
    """
    content, file = require_record(tree, path).content, tree.at(path)
    if file.suffix != ".png" and table is None:
        table = {".html": read_html, ".csv": read_csv}[file.suffix](file)
    image = read_image(file) if file.suffix == ".png" else None
    # A caption looks into ``shown`` before it explains a mark or a sign that not every figure or table has.
    shown = read_legend(file) if image else table
    text = caption(
        template or content["script"],
        settings=content["settings"],
        wildcards=content["wildcards"],
        path=path,
        shown=shown,
        score=score,
    )
    notes = " ".join(read_caption(file).notes) if image else ""
    text = (text + " " + notes).strip()
    return Item(anchor, title or score.worded(title_of(file.stem)), text, origin(tree, path), image, table, path, notes)


def title_of(name: str) -> str:
    """The title of a figure, table or check: ``Self weight`` for ``self_weight``."""
    return name.replace("_", " ").capitalize()


@accepts_mappings(configuration=RecordedSettings)
def of_studies(
    tree: Records,
    configuration: RecordedSettings,
    shown: Mapping[str, Mapping[str, Sequence[str]]],
    checks: Iterable[str],
) -> list[Section]:
    """A section for each study of the resolved ``configuration``.

    ``shown``: experiment → its ``figures`` and ``tables``; ``checks``: the theory checks, ``<study>/<check>``.
    """
    folder, sections = f"results/{configuration.scale}", []
    for study in configuration.studies:
        settings = configuration.study_settings[study]
        groups = []
        audits = _audits(configuration, study)
        for name in [name for name in shown if name.startswith(f"{study}/")]:
            experiment = settings.experiments[name.split("/")[1]]
            protocols = set(experiment.factors.get(SWITCH, []))
            is_of_code = bool(protocols - set(settings.protocols)) and not protocols.isdisjoint(settings.protocols)
            badge = AUDIT if is_of_code else OURS if name.split("/")[1] in audits else ""
            groups.append(_experiment(tree, f"{folder}/{name}", name, shown[name], badge))
        of_study = [check.split("/")[1] for check in checks if check.startswith(f"{study}/")]
        if settings.results:
            lacks_theory = len(of_study) < len(settings.theory)
            groups[:0] = named_results(tree, [configuration], study, lacks_theory=lacks_theory)
        groups.sort(key=lambda group: bool(group.kind))
        if of_study:
            groups.append(_theory(tree, folder, study, of_study))
        sections.append(Section(study, settings.title, groups, escape(settings.caveats.strip())))
    return sections


def _experiment(tree: Records, folder: str, name: str, shown: Mapping[str, Sequence[str]], badge: str) -> Group:
    """An experiment, ``<study>/<name>``; its ``badge`` is AUDIT where some of its protocols decide no claim."""
    settings = require_record(tree, f"{folder}/comparison.html").content["settings"]
    score = _score(tree.at(f"{folder}/comparisons.csv"))
    items = [item(tree, f"{folder}/comparison.html", f"{name}/comparison", title="Methods compared", score=score)]
    for kind, suffix in (("tables", "html"), ("figures", "png")):
        items += [
            item(tree, f"{folder}/{kind}/{each}.{suffix}", f"{name}/{kind}/{each}", score=score) for each in shown[kind]
        ]
    return Group(name, settings["title"], items, badge, settings["ran"])


def _score(comparisons: Path) -> Score:
    """Read an experiment's score from its comparisons, because a kept report has no runs beside it."""
    if not comparisons.is_file():
        return ACCURACY
    return Score.of_table(runs.read_table(comparisons, "a table of comparisons", ()), "mean")


def _audits(configuration: RecordedSettings, study: str) -> set[str]:
    """Return a study's experiments that are not the paper's, including those marked so after the runs were stored."""
    settings, today = configuration.study_settings[study], packaged_studies().get(study, {})
    declared = today["experiments"] if today.get("title") == settings.title else {}
    return {name for name, each in settings.experiments.items() if each.audit or declared.get(name, {}).get("audit")}


@dataclass(frozen=True)
class _NamedResult:
    """A named result at one scale, with its anchor and label on the page."""

    entry: Entry
    configuration: RecordedSettings
    anchor: str
    label: str


def named_results(
    tree: Records,
    configurations: Sequence[RecordedSettings],
    study: str,
    *,
    lacks_theory: bool = False,
    is_brief: bool = False,
) -> list[Group]:
    """Return a group with the paper's tables and figures and a list of them all, and one with those of our audits.

    The results come from the scales' ``configurations`` as ``_choose_scales`` says. If ``is_brief``, only the first of
    the nearly empty tables is shown, and likewise of the figures. All are listed.
    """
    listed = list(_choose_scales(tree, configurations, study))
    paper = Group(f"{study}/results", "The paper's tables and figures", [])
    remark = "These runs have settings of our own, so their numbers are not those of the paper's experiments."
    ours = Group(f"{study}/{AUDITS}", "Our audits", [], OURS, remark)
    shown = [each for each in listed if _is_shown(each.entry)]
    if is_brief:
        further = _further_sparse([each.entry for each in shown])
        shown = [each for each in shown if each.entry not in further]
    for each in sorted(shown, key=lambda each: not each.entry.trained):
        entry, configuration = each.entry, each.configuration
        path = Path("results", configuration.scale, entry.file)
        path = path.with_suffix(".html" if path.suffix == ".csv" else ".png")
        result = configuration.study_settings[study].results[entry.name]
        group = ours if _audits(configuration, study).intersection(result.experiments) else paper
        group.items.append(item(tree, str(path), each.anchor, "named", f"{each.label}: {entry.title}"))
    closest = min(configurations, key=lambda each: each.scale != FULL_SCALE)
    command = _command(closest, study)
    template = environment().get_template("contents.html.jinja")
    listing = Markup(template.render(results=listed, shown={each.anchor for each in shown}, command=command))
    text = caption("contents", command=command, lacks_theory=lacks_theory)
    made = origin(tree, f"results/{closest.scale}/{CONTENTS}")
    title = "All its results, and how to train what is missing"
    paper.items.append(Item(f"{study}/results/contents", title, text, made, table=listing, is_folded=True))
    return [group for group in (paper, ours) if group.items]


def _choose_scales(tree: Records, configurations: Sequence[RecordedSettings], study: str) -> Iterator[_NamedResult]:
    """Take each result from the first scale at which it has something to show, and from scale ``paper`` if trained.

    Otherwise a smaller scale would hide the runs that are closest to the paper's.
    """
    by_name: dict[str, list[tuple[Entry, RecordedSettings]]] = {}
    for configuration in configurations:
        for entry in read_contents(tree.at(f"results/{configuration.scale}/{CONTENTS}")):
            if entry.study == study:
                by_name.setdefault(entry.name, []).append((entry, configuration))
    for name, versions in by_name.items():
        first, *others = sorted(versions, key=lambda each: not _is_shown(each[0]))
        chosen = [first, *((entry, own) for entry, own in others if own.scale == FULL_SCALE and entry.trained)]
        for place, (entry, configuration) in enumerate(chosen):
            anchor = f"{study}/results/{name}" + (f"/{configuration.scale}" if place else "")
            heading = f"{entry.label} at scale {configuration.scale}" if len(chosen) > 1 else entry.label
            yield _NamedResult(entry, configuration, anchor, heading)


def _is_shown(entry: Entry) -> bool:
    return entry.is_written and entry.state not in (NOT_TRAINED, OMITTED)


def _further_sparse(entries: Sequence[Entry]) -> list[Entry]:
    """Return the nearly empty tables and figures after the first of each kind, which mostly repeat its few cells."""
    sparse = [entry for entry in entries if entry.trained < SPARSE * entry.cells]
    first = {Path(entry.file).suffix: entry.name for entry in reversed(sparse)}
    return [entry for entry in sparse if entry.name not in first.values()]


def _command(configuration: RecordedSettings, study: str) -> str:
    """Return the command that makes a result of a study, up to the result's name."""
    own = "" if study in packaged_studies() else f" --study {study}"
    for folder in configuration.plugins:
        with suppress(ConfigError):  # a plug-in without a study may have any name
            if name_of(folder) == study:
                own = f" --study {shlex.quote(f'./{folder}')}"
    return f"outagefl reproduce --scale {configuration.scale.removesuffix(REHEARSAL)}{own} --only {study}/"


def _theory(tree: Records, folder: str, study: str, checks: Iterable[str]) -> Group:
    """The theory of a study: its findings and the figure of each check."""
    findings = read_findings(tree.at(f"{folder}/findings.csv"))
    table = Markup(html_table(findings_table(findings[findings["study"] == study])))
    items = [item(tree, f"{folder}/findings.csv", f"{study}/theory/findings", table=table)]
    items += [item(tree, f"{folder}/{study}/theory/{check}.png", f"{study}/theory/{check}") for check in checks]
    return Group(f"{study}/theory", "Theory", items, ran="Computed, nothing is trained.")


def of_descriptions(tree: Records, described: Mapping[str, Mapping[str, Sequence[str]]]) -> list[Section]:
    """A section for each kind of input. ``described``: kind → name → paths of CSV and PNG files."""
    sections = []
    for what, names in described.items():
        groups = []
        for name, paths in names.items():
            items = [item(tree, path, f"{what}/{name}/{Path(path).stem}", "describe") for path in paths]
            groups.append(Group(f"{what}/{name}", name, items))
        sections.append(Section(what, f"{title_of(what)}s", groups))
    return sections
