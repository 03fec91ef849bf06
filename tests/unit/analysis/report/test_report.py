"""The parts of the page: figures and tables from files, what is told of runs and claims, captions."""

from __future__ import annotations

import base64
import html
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pandas as pd
import pytest
from markupsafe import Markup
from matplotlib.lines import Line2D
from PIL import Image

from outagefl import components
from outagefl.analysis.claims.outcomes import OUTCOMES
from outagefl.analysis.claims.verdicts import NOT_RUN
from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.measurements import fidelity
from outagefl.analysis.report import page, sections
from outagefl.analysis.report.repetitions import Shortener
from outagefl.analysis.report.sections import Item, commit_name, environment
from outagefl.analysis.tables.engine.page import read_page
from outagefl.analysis.tables.engine.writers import html_table, write_csv, write_html
from outagefl.analysis.tables.standard.claims import page_rows
from outagefl.analysis.wording.outcomes import MEANINGS
from outagefl.errors import DataError
from outagefl.execution.provenance.records import Record
from tests.support.recorded_results import REPOSITORY
from tests.unit.analysis.claims.test_table_and_figure import evaluated, with_errata

PIXEL = base64.b64decode(
    "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=="
)
HOSTILE = """<b>"it's" & more</b>"""
SHOWN = "&lt;b&gt;&quot;it&#x27;s&quot; &amp; more&lt;/b&gt;"
OPTIONS = {
    **{"score": "test accuracy", "baseline": ["dfedavg", "local"], "level": "rule.k", "levels": ["rule.k", "rule.b"]},
    **{"target": 20, "tail": 0.1, "control": "swift"},
}


def test_a_figure_is_embedded_with_its_size_and_shown_in_that_of_the_text(tmp_path):
    Image.new("L", (800, 320)).save(tmp_path / "one.png")
    image = sections.read_image(tmp_path / "one.png")
    assert (image["width"], image["height"]) == (450, 180)
    assert base64.b64decode(image["src"].removeprefix("data:image/png;base64,")) == (tmp_path / "one.png").read_bytes()


@pytest.mark.parametrize("damaged", [b"", b"<html>", PIXEL[:-4], PIXEL[1:]])
def test_a_damaged_figure_is_named(tmp_path, damaged):
    (tmp_path / "one.png").write_bytes(damaged)
    with pytest.raises(DataError, match=r"one\.png: .*PNG.*delete"):
        sections.read_image(tmp_path / "one.png")


@pytest.mark.parametrize("read", [sections.read_image, sections.read_html, sections.read_csv])
def test_a_missing_file_is_named(tmp_path, read):
    with pytest.raises(DataError, match=r"gone\.x: .*(no such|No such)"):
        read(tmp_path / "gone.x")


def test_a_written_table_is_taken_without_its_looks_and_its_text_stays_escaped(tmp_path):
    frame = pd.DataFrame({"style=a": [HOSTILE, 'x id="y" z']}, index=[HOSTILE, "row"])
    write_html(frame, tmp_path / "a.html", HOSTILE)
    table = sections.read_html(tmp_path / "a.html")
    assert table.startswith("<table>")
    assert table.endswith("</table>")
    assert table.count(SHOWN) == 2
    assert read_page(tmp_path / "a.html").caption.unescape() == HOSTILE
    assert "<b>" not in read_page(tmp_path / "a.html").caption
    assert "x id=&quot;y&quot; z" in table
    assert '="' not in table.replace('scope="', "")


def test_a_page_without_a_table_is_named(tmp_path):
    (tmp_path / "a.html").write_text("<p>α")
    with pytest.raises(DataError, match=r"a\.html: holds no table"):
        sections.read_html(tmp_path / "a.html")


def test_values_in_a_csv_file_are_shown_to_five_digits_and_escaped(tmp_path):
    (tmp_path / "a.csv").write_text("name,value,count\n<b>,0.123456789,1234567\nb,,1\nc,1.5e-07,\n")
    table = sections.read_csv(tmp_path / "a.csv")
    for cell in ("&lt;b&gt;", "0.12346", "–", "1.5e-07", "1234567", "1"):
        assert f"<td>{cell}</td>" in table
    (tmp_path / "a.csv").write_text("")
    with pytest.raises(DataError, match=r"a\.csv: not a CSV file"):
        sections.read_csv(tmp_path / "a.csv")


NAMES = [["00", "01", "02"], ["NA", "None", "nan"], ['x id="y" z', 'a class="b"', "n"], ["1.50", "2.123456", "all"]]


@pytest.mark.parametrize("names", NAMES)
def test_names_in_a_table_are_shown_as_they_are(tmp_path, names):
    frame = pd.DataFrame({"class": names})
    write_csv(frame, tmp_path / "a.csv")
    for table in (sections.read_csv(tmp_path / "a.csv"), html_table(frame)):
        assert [html.unescape(cell) for cell in re.findall("<td>(.*)</td>", table)] == names


def run(seed, study="sfg", **more):
    told = {"spec": {"study": study, "seed": seed, "dataset": {"kind": "digits"}}, "data_note": "", "device": "cpu"}
    told |= {"commit": "a" * 40 + "+", "packages": {"torch": "2"}, "python": "3.11", "machine": "M", "packed_runs": 1}
    told |= {"started": f"2026-01-01T00:0{seed}:00+00:00", "seconds": 60, "seconds_before": 0, **more}
    return Record({}, {}, {}, told)


def test_the_facts_of_runs():
    runs = [run(0), run(1, data_note="recompressed"), run(2, packed_runs=4, seconds_before=20), run(9)]
    made = {f"results/runs/sfg/{place}/metrics.parquet": each for place, each in enumerate(runs)}
    told = dict(runs[0].content)
    made["results/choices/sfg/margin.json"] = Record({}, dict.fromkeys(list(made)[3:], ""), {}, told)
    configuration = {"scale": "quick", "studies": ["sfg", "dflaa"]}
    told = page.facts(made, set(list(made)[:3]), configuration)
    assert re.match(r"sfg: 3 runs\D+0, 1, 2\D+1 \D*validation", told["Runs"][0])
    assert told["Runs"][1] == "dflaa: none"
    assert told["Notes on the data"] == ["recompressed"]
    assert told["Data"] == ["digits"]
    assert told["Time"] == ["2026-01-01 00:00 UTC to 2026-01-01 00:10 UTC", "0:03:20 h of training"]
    assert told["Code"] == ["commit aaaaaaaaaaaa with uncommitted changes"]


def test_commits():
    assert commit_name(None) == "unknown (not a git repository)"
    assert commit_name("0123456789abcdef") == "0123456789ab"


@pytest.mark.slow
def test_the_commit_is_that_of_the_code_and_of_no_repository_around_it(tmp_path):
    root = tmp_path / "copy"
    shutil.copytree(REPOSITORY / "workflow", root / "workflow", ignore=shutil.ignore_patterns("__pycache__"))

    def commit_in(folder: Path) -> str:
        identity = ["-c", "user.name=nobody", "-c", "user.email=nobody@localhost"]
        for arguments in (["init"], ["add", "."], [*identity, "commit", "-m", "All"]):
            subprocess.run(["git", *arguments], cwd=folder, capture_output=True, check=True)
        head = ["git", "rev-parse", "HEAD"]
        return subprocess.run(head, cwd=folder, capture_output=True, text=True, check=True).stdout.strip()

    def recorded() -> str:
        code = "from outagefl.execution.provenance.records import environment; print(environment(0)['commit'])"
        command = [sys.executable, "-B", "-c", code]
        return subprocess.run(command, cwd=root / "workflow", capture_output=True, text=True, check=True).stdout.strip()

    commit_in(tmp_path)
    assert recorded() == "None"
    commit = commit_in(root)
    assert recorded() == commit


def test_claims_are_linked_and_have_keys_to_be_sorted_by():
    table = evaluated()
    table["experiment"] = ["theory: slips" if says == "finding" else "outages" for says in table["says"]]
    rows = page_rows(table, {"sfg/theory/slips", "dflaa/outages"})
    assert len({row["anchor"] for row in rows}) == 40
    assert [row["verdict"] == NOT_RUN for row in rows] == [False] * 32 + [True] * 8
    assert [row["kind"] for row in rows].count("by computation") == 10
    assert {row["place"] for row in rows} == {"", "sfg/theory/slips", "dflaa/outages"}
    assert {row["group"] for row in rows} == {"sfg/theory", "dflaa/theory", "sfg/outages", "dflaa/outages"}
    for row in rows:
        _, key = row["numbers"]["ours"]
        assert (key == "") == (row["verdict"] == NOT_RUN)
        assert key == "" or key > 0


def test_a_row_shows_its_numbers_and_what_it_rests_on():
    row = page_rows(evaluated()[:1].assign(p=0.5, p_against=0.25, experiment="e"), [])[0]
    assert row["remarks"] == "protocol: released; digits; JPEG"
    assert list(row["numbers"].items())[-4:] == [
        ("p", ("0.500", 0.5)),
        ("p against", ("0.250", 0.25)),
        ("p size", ("–", "")),
        ("seeds", ("3", 3)),
    ]


def test_outcomes_are_sorted_in_their_order():
    assert {(row["rank"], row["outcome"]) for row in page_rows(with_errata().assign(experiment="e"), [])} == set(
        enumerate(OUTCOMES)
    )


def test_the_page_lists_errata_apart_from_the_claims(tmp_path):
    claims = with_errata().assign(experiment="theory: slips")
    page.write_page(tmp_path / "a.html", page.Content(["quick"], [], [], claims, [], {}, [], []), is_stored=False)
    before, _, errata = (tmp_path / "a.html").read_text().partition('<section id="errata"')
    errata = errata.partition("</section>")[0]
    assert before.count('<tr id="') == 39
    assert 'id="dflaa-X3-claim"' not in before
    [entry] = re.findall("<li (.*?)</li>", errata, re.DOTALL)
    assert entry.startswith('id="dflaa-X3-claim"')
    assert re.search(r"elsewhere\W+\(5\)", entry)
    assert before.count('<span class="unit">headline</span>') == 1


def test_the_manual_says_of_verdicts_what_the_page_says():
    """Both sides are read here, so a rewording only has to be made in both. The table's layout is free."""
    manual = (REPOSITORY / "docs/explanation/verdicts.md").read_text()
    tables = [
        [tuple(cell.strip(" `*") for cell in row.strip("|").split("|")) for row in table.splitlines()[2:]]
        for table in re.findall(r"(?:^\|.*\n)+", manual, re.MULTILINE)
    ]
    assert list(MEANINGS.items()) in tables
    assert list(fidelity.LEVELS) in [[row[0] for row in table] for table in tables]


@pytest.mark.parametrize(("family", "rule"), [("figure", "figure"), ("table", "table"), ("theory check", "theory")])
def test_every_figure_table_and_check_has_a_caption(family, rule):
    template = environment().get_template(f"captions/{rule}.html.jinja")
    general = template.render(settings={"options": OPTIONS, "settings": {"kind": ""}}, wildcards={rule: ""}).strip()
    for kind in components.signatures(family):
        settings = {"options": OPTIONS, "settings": {"kind": kind}}
        own = template.render(settings=settings, wildcards={rule: kind}).strip().removesuffix(general)
        assert len(own) > 80, kind


@pytest.mark.parametrize(
    ("text", "shown"),
    [
        ("Data: shrunk; it's grey.", "Data: LINK."),
        (Markup("<caption>5 seeds; it&#x27;s grey</caption>"), "<caption>5 seeds; LINK</caption>"),
        ("<b>; shrunk; 3 rounds", "&lt;b&gt;; LINK; 3 rounds"),
        ("Networks: shrunk to fit; not shrunk.", "Networks: shrunk to fit; not shrunk."),
    ],
)
def test_only_whole_notes_on_the_data_give_way_to_a_link(text, shown):
    link = '<a href="#data-notes">see the notes</a>'
    assert Shortener(["shrunk; it's grey"]).text(text) == shown.replace("LINK", link)


def test_a_repeated_explanation_is_linked_but_each_figure_keeps_its_own_notes(tmp_path):
    explanation, image = Markup("Lines are means. " * 6), {"width": 400}
    first = Item("a", "", explanation, {}, image)
    second = Item("b", "", explanation, {}, image, notes=["B's run diverged."])
    study = sections.Section("mine", "Mine", [sections.Group("mine/main", "Main", [first, second])])
    content = page.Content(["quick"], [study], [], evaluated()[:0], [], {}, [], [])
    page.write_page(tmp_path / "a.html", content, is_stored=False)
    captions = re.findall("<figcaption>(.*?)</figcaption>", (tmp_path / "a.html").read_text(), re.DOTALL)
    assert captions[0].strip() == explanation.strip()
    assert captions[1].startswith('<a href="#a">Explained above</a>.')
    assert "<li>B&#39;s run diverged.</li>" in captions[1]


def test_captions_are_escaped():
    template = environment().get_template("captions/figure.html.jinja")
    settings = {"options": OPTIONS | {"level": HOSTILE}}
    told = template.render(settings=settings, wildcards={"figure": "gain_by_level"})
    assert HOSTILE not in told
    assert "&lt;b&gt;" in told


@pytest.mark.parametrize("entry", ["95 % interval", "published", "published first round"])
def test_a_caption_names_a_mark_only_if_the_figure_has_it(tmp_path, entry):
    words = {"95 % interval": "intervals", "published": "published curves", "published first round": "diamonds"}
    figure, _ = drawing.panels([""], "", "")
    drawing.legend(figure, [Line2D([], [], label=entry)])
    drawing.save(figure, tmp_path / "a.pdf", tmp_path / "a.png")
    shown = sections.read_legend(tmp_path / "a.png")
    caption = sections.caption(
        "figure", settings={"options": OPTIONS}, wildcards={"figure": "accuracy_over_time"}, shown=shown
    )
    assert [name for name, word in words.items() if word in caption] == [entry]


@pytest.mark.parametrize("method", ["Always on", "FedAvg"])
def test_a_caption_explains_the_upper_bound_only_if_the_table_has_it(method):
    caption = sections.caption("comparisons", settings={"analysis": {"tail": 0.1}}, shown=f"<th>{method}</th>")
    assert ("Always on" in caption) == (method == "Always on")


def test_a_table_of_many_plain_columns_continues_below(tmp_path):
    write_html(pd.DataFrame([list("abcdefghijklmn")], ["method"]), tmp_path / "a.html", "")
    tables = sections.read_html(tmp_path / "a.html").split("</table>")[:-1]
    assert ["".join(re.findall("<td>(.*)</td>", table)) for table in tables] == ["abcdefghijk", "lmn"]


def test_a_wide_table_continues_below_with_whole_groups_of_columns(tmp_path):
    columns = pd.MultiIndex.from_product([list("abcde"), ["x", "y", "z"]])
    frame = pd.DataFrame([[f"{one}{other}" for one, other in columns]], ["method"], columns)
    write_html(frame, tmp_path / "a.html", "Caption", frame.map(lambda cell: "bold" if cell == "ez" else ""))
    page = sections.read_html(tmp_path / "a.html")
    parts = [re.findall("<td>(.*)</td>", table) for table in page.split("</table>")[:-1]]
    assert [len(cells) for cells in parts] == [6, 6, 3]
    assert [cell for cells in parts for cell in cells] == [*frame.iloc[0][:-1], "<b>ez</b>"]
    assert (tmp_path / "a.html").read_text().count("Caption") == 1
