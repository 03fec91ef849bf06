"""The parts of the page: sections of groups of items, made from results and their records.

An item holds its figure or table whole, so that the page does not depend on any other file.
"""

import base64
import hashlib
import re
import struct
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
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
from outagefl.analysis.tables.engine.page import read_page, with_code
from outagefl.analysis.tables.engine.writers import html_table
from outagefl.analysis.tables.standard.contents import CONTENTS, NOT_TRAINED, OMITTED, PARTIAL, Entry, read_contents
from outagefl.analysis.theory.result import findings_table, read_findings
from outagefl.analysis.wording.coverage import training_command
from outagefl.analysis.wording.papers import in_order, short_name
from outagefl.analysis.wording.settings import listing as listed_names
from outagefl.conversion import accepts_mappings
from outagefl.errors import DataError
from outagefl.execution.cache.fingerprint import SCRIPT
from outagefl.execution.provenance.records import RUNS, Record, Records, cache_entry
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.study.display import label, symbol
from outagefl.study.folders import FULL_SCALE, REHEARSAL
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
    return read_page(path).table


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
    """A figure or a table on the page.

    Attributes:
        anchor: Its place on the page.
        title: Its heading.
        caption: The explanation below it.
        origin: How it was made.
        image: The attributes of a figure's ``img`` element.
        table: The HTML of a table.
        path: Its file.
        notes: The caveats below the caption, which must go wherever it is shown.
        is_folded: Whether only its title is visible at first.
        intro: What a table's own page says above the table.
        rest: The line on what else the paper has.
        full: The paper's whole grid, if the table has only a part of it.
    """

    anchor: str
    title: str
    caption: Markup
    origin: Mapping[str, Any]
    image: Mapping[str, Any] | None = None
    table: Markup | None = None
    path: str = ""
    notes: Sequence[Markup] = ()
    is_folded: bool = False
    intro: Markup = field(default_factory=Markup)
    rest: Markup = field(default_factory=Markup)
    full: Markup = field(default_factory=Markup)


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
    templates.filters |= {"listing": listed_names, "short_name": short_name}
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
    own = _file_item(file, anchor) if table is None else Item(anchor, "", Markup(), {}, table=table)
    # A caption looks into ``shown`` before it explains a mark or a sign that not every figure or table has.
    shown = read_legend(file) if own.image else own.table
    text = own.caption or caption(
        template or content["script"],
        settings=content["settings"],
        wildcards=content["wildcards"],
        path=path,
        shown=shown,
        score=score,
    )
    title = title or score.worded(title_of(file.stem))
    return replace(own, title=title, caption=text, origin=origin(tree, path), path=path)


def figure_item(file: Path, anchor: str) -> Item:
    """Return the figure in a PNG file with the title, caption and notes that the file holds, and without an origin."""
    image, words = read_image(file), read_caption(file)
    notes = [with_code(note) for note in words.notes]
    return Item(anchor, words.title, with_code(words.text), {}, image, notes=notes)


def _file_item(file: Path, anchor: str) -> Item:
    """Return a PNG, HTML or CSV file as an item with the words that the file itself holds."""
    if file.suffix == ".png":
        return figure_item(file, anchor)
    if file.suffix == ".csv":
        return Item(anchor, "", Markup(), {}, table=read_csv(file))
    page = read_page(file)
    table = Item(anchor, page.title.unescape(), Markup(), {}, table=page.table)
    return replace(table, notes=page.notes, intro=page.caption, rest=page.rest, full=page.full)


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
    for study in in_order(configuration.studies):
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
    """A named result at the scale that shows it. ``joined`` is its main file if other scales add cells to it."""

    entry: Entry
    configuration: RecordedSettings
    joined: Path | None = None

    @property
    def anchor(self) -> str:
        return f"{self.entry.study}/results/{self.entry.name}"

    @property
    def path(self) -> str:
        """The file that the page shows, at its scale."""
        return str(_shown_file(Path("results", self.configuration.scale, self.entry.file)))

    @property
    def file(self) -> str:
        """The main file, relative to the folder that has ``results``."""
        if self.joined:
            return "/".join(self.joined.parts[-3:])
        return f"results/{self.configuration.scale}/{self.entry.file}"

    @property
    def is_selected(self) -> bool:
        """Whether ``--only`` has named it."""
        names = {OnlyEntry.parse(entry).name for entry in self.configuration.only or ()}
        return f"{self.entry.study}/{self.entry.name}" in names


def named_results(
    tree: Records,
    configurations: Sequence[RecordedSettings],
    study: str,
    *,
    lacks_theory: bool = False,
    is_brief: bool = False,
    joined: Mapping[str, tuple[Path, int]] | None = None,
) -> list[Group]:
    """Return a group with the paper's tables and figures and a list of them all, and one with those of our audits.

    Args:
        tree: The records of the results folder.
        configurations: The scales. Each result is taken from the first at which it has something to show.
        study: The study.
        lacks_theory: Whether some checks of the theory were not computed.
        is_brief: Whether to fold all but the paper's first table and figure that have runs, and to only list the
            nearly empty results after those. Otherwise a partial result is folded if it repeats the runs of others.
        joined: The main file and the number of trained cells of each ``<study>/<result>`` that joins several scales.
    """
    listed = list(_choose_scales(tree, configurations, study, joined or {}))
    is_own = configurations[0].study_settings[study].own_settings
    paper = Group(f"{study}/results", "Tables and figures" if is_own else "The paper's tables and figures", [])
    remark = "These runs have settings of our own, so their numbers are not those of the paper's experiments."
    ours = Group(f"{study}/{AUDITS}", "Our audits", [], OURS, remark)
    shown = [each for each in listed if _is_shown(each.entry)]
    shown.sort(key=lambda each: not each.entry.trained)
    if is_brief:
        further = _further_sparse([each.entry for each in shown])
        shown = [each for each in shown if each.entry not in further]
    of_audits = [each for each in shown if _is_audit(each)]
    of_paper = [each for each in shown if each not in of_audits]
    unfolded = _first_of_each_kind(of_paper) if is_brief else _without_repetitions(tree, shown)
    for each in sorted(shown, key=lambda each: each not in unfolded):
        group = ours if each in of_audits else paper
        group.items.append(replace(_named_item(tree, each), is_folded=each not in unfolded))
    closest = min(configurations, key=lambda each: each.scale != FULL_SCALE)
    command = training_command(study, "", closest.plugins, closest.scale.removesuffix(REHEARSAL))
    template = environment().get_template("contents.html.jinja")
    listing = Markup(template.render(results=listed, shown={each.anchor for each in shown}, command=command))
    text = caption("contents", command=command, lacks_theory=lacks_theory)
    made = origin(tree, f"results/{closest.scale}/{CONTENTS}")
    title = "All its results, and how to train what is missing"
    paper.items.append(Item(f"{study}/results/contents", title, text, made, table=listing, is_folded=True))
    return [group for group in (paper, ours) if group.items]


def _named_item(tree: Records, result: _NamedResult) -> Item:
    """Return a named result under the title that its file gives it, which names the trained settings."""
    entry = result.entry
    made = item(tree, result.path, result.anchor, "named")
    own = _file_item(_shown_file(result.joined) if result.joined else tree.at(result.path), result.anchor)
    title = (own.title or entry.title).removeprefix(f"{entry.label}: ")
    text = own.caption or made.caption
    return replace(own, title=f"{entry.label}: {title}", caption=text, origin=made.origin, path=made.path)


def _shown_file(main: Path) -> Path:
    return main.with_suffix(".html" if main.suffix == ".csv" else ".png")


def _is_audit(result: _NamedResult) -> bool:
    study = result.entry.study
    declared = result.configuration.study_settings[study].results[result.entry.name]
    return not _audits(result.configuration, study).isdisjoint(declared.experiments)


def _first_of_each_kind(results: Sequence[_NamedResult]) -> list[_NamedResult]:
    """Return the first table and the first figure among the results that have runs."""
    first = {Path(each.entry.file).suffix: each for each in reversed(results) if each.entry.trained}
    return list(first.values())


def _without_repetitions(tree: Records, results: Sequence[_NamedResult]) -> list[_NamedResult]:
    """Leave out the partial results whose runs are all in earlier ones of their kind, unless they were asked for."""
    seen: dict[str, set[str]] = {}
    kept = []
    for each in results:
        inputs = _runs_behind(tree, each.path)
        earlier = seen.setdefault(Path(each.entry.file).suffix, set())
        if each.entry.state != PARTIAL or each.is_selected or not inputs <= earlier:
            kept.append(each)
        earlier |= inputs
    return kept


def _runs_behind(tree: Records, path: str) -> set[str]:
    return {source for source in require_record(tree, path).inputs if source.startswith(RUNS)}


def _choose_scales(
    tree: Records, configurations: Sequence[RecordedSettings], study: str, joined: Mapping[str, tuple[Path, int]]
) -> Iterator[_NamedResult]:
    """Take each result from the first scale at which it has something to show, or from its file in ``joined``."""
    by_name: dict[str, list[_NamedResult]] = {}
    for configuration in configurations:
        for entry in read_contents(tree.at(f"results/{configuration.scale}/{CONTENTS}")):
            if entry.study == study:
                by_name.setdefault(entry.name, []).append(_NamedResult(entry, configuration))
    for name, versions in by_name.items():
        first = min(versions, key=lambda each: not _is_shown(each.entry))
        if f"{study}/{name}" in joined:
            file, trained = joined[f"{study}/{name}"]
            first = replace(first, entry=replace(first.entry, trained=trained), joined=file)
        yield first


def _is_shown(entry: Entry) -> bool:
    return entry.is_written and entry.state not in (NOT_TRAINED, OMITTED)


def _further_sparse(entries: Sequence[Entry]) -> list[Entry]:
    """Return the nearly empty tables and figures after the first of each kind, which mostly repeat its few cells."""
    sparse = [entry for entry in entries if entry.trained < SPARSE * entry.cells]
    first = {Path(entry.file).suffix: entry.name for entry in reversed(sparse)}
    return [entry for entry in sparse if entry.name not in first.values()]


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
