"""The report in a browser: complete, at home on a phone, usable by keyboard, in need of no network."""

import json
import shutil
import sys
from itertools import pairwise
from pathlib import Path

import pandas as pd
import pytest
import yaml
from selenium.webdriver.common.by import By
from selenium.webdriver.common.keys import Keys
from selenium.webdriver.support.ui import Select, WebDriverWait

from outagefl.analysis.figures.engine.drawing import PIXELS_PER_INCH
from outagefl.analysis.report.page import write_results
from outagefl.errors import OutageflError
from tests.workflow.browser import chromium
from tests.workflow.conftest import Project, made_once, outagefl

HOSTILE = """<b id="hostile">"it's" & more</b><script>document.title = "hostile"</script>"""
FIGURES = ["accuracy_over_time", "paired_differences", "self_weight", "effective_lag"]
EARLIER = {"title": "Earlier", "setting": {"rounds": 3}, "methods": ["dfedavg"], "factors": {"topology": ["ring"]}}
SHOWN = {"sfg/outages": {"figures": FIGURES, "tables": ["wins"]}}
OUTAGES = "results/tiny/sfg/outages"
TESTED = {"S3", "S3-wins"}
PAPER = "https://arxiv.org/abs/2610.28545v1"
NOT_TESTED = "not tested"


@pytest.fixture(scope="module")
def made(_finished, tmp_path_factory):
    """A finished tiny reproduction with settings from the command line, whose texts are hostile.

    An experiment was run and is no longer part of it.
    """

    def make(root: Path) -> None:
        project = Project(shutil.copytree(_finished.root, root, symlinks=True))
        (project.root / ".venv").symlink_to(sys.prefix)
        project.change(lambda study: study["experiments"].update(earlier=EARLIER))
        project.finish("--cores", "2", "results/tiny/sfg/earlier/comparison.html")
        project.change(lambda study: study["experiments"].pop("earlier"))
        registry = project.root / "config" / "claims.yaml"
        claims = yaml.safe_load(registry.read_text())
        claims["sfg"]["S3"]["text"] = HOSTILE
        registry.write_text(yaml.safe_dump(claims, sort_keys=False))
        project.change(lambda study: study["experiments"]["outages"].update(title=HOSTILE, audit=False))
        project.finish("--cores", "2", config="overrides={sfg: {setting: {rounds: 5}}}")

    return made_once(tmp_path_factory, "reported", make)


@pytest.fixture(scope="module")
def page(made):
    return made.root / "results" / "tiny" / "report.html"


@pytest.fixture(scope="module", params=[1200, 400])
def browser(request):
    with chromium(request.param) as driver:
        yield driver


@pytest.fixture
def opened(browser, page):
    browser.get("about:blank")
    browser.get(f"file://{page}")
    return browser


def script(browser, expression, *arguments):
    return browser.execute_script(f"return {expression}", *arguments)


def shown_claims(browser):
    """The claims to be seen, in their order."""
    return script(browser, "[...document.querySelectorAll('.claims tbody tr')].filter(r => !r.hidden).map(r => r.id)")


def test_everything_is_there_and_nothing_else_is_needed(opened):
    images = script(opened, "[...document.querySelectorAll('main img')].map(i => [i.complete, i.naturalWidth])")
    assert len(images) == 2 + len(FIGURES)  # with those of the claims and of their stability
    assert all(complete and width >= 780 for complete, width in images)
    links = script(opened, "[...document.links].map(link => link.getAttribute('href'))")
    ids = script(opened, "[...document.querySelectorAll('[id]')].map(each => each.id)")
    assert len(ids) == len(set(ids))
    assert {link for link in links if link.removeprefix("#") not in ids} == {PAPER}
    assert not script(opened, "performance.getEntriesByType('resource').filter(e => !e.name.startsWith('data:'))")
    source = script(opened, "document.documentElement.outerHTML.replace(/http-equiv/g, '')")
    assert "http" not in source.replace(f'<a href="{PAPER}"', "")
    assert opened.get_log("browser") == []


def test_the_page_never_scrolls_sideways_and_its_headings_are_in_order(opened):
    assert script(opened, "document.documentElement.scrollWidth <= innerWidth")
    levels = script(opened, "[...document.querySelectorAll('h1,h2,h3,h4')].map(each => +each.tagName[1])")
    assert levels[0] == 1
    assert levels.count(1) == 1
    assert all(below <= above + 1 for above, below in pairwise(levels))


def test_figures_can_be_read_on_a_phone(opened):
    scales = script(
        opened, "[...document.querySelectorAll('.study figure img')].map(i => i.clientWidth / i.naturalWidth)"
    )
    assert len(scales) == len(FIGURES)
    assert min(scales) * PIXELS_PER_INCH > 80  # screen pixels for an inch of the figure


def test_markup_in_titles_and_claims_is_shown_as_text(opened):
    assert opened.title == "What your run found"
    assert not opened.find_elements(By.ID, "hostile")
    for place in ("#sfg-S3 .text", "[id='sfg/outages'] h3", "nav"):
        assert HOSTILE in opened.find_element(By.CSS_SELECTOR, place).get_attribute("textContent")
    assert "cut margin was chosen after results" in " ".join(script(opened, "document.body.textContent").split())


def test_what_was_run_is_what_is_shown(opened):
    facts = script(opened, "[...document.querySelectorAll('#run .facts dd')].map(each => each.textContent)")
    assert facts[0] == "sfg: 8 runs, seeds 100, 101"


def test_no_table_is_cut_off_on_a_desk(opened):
    opened.execute_script("document.querySelectorAll('details').forEach(each => each.open = true)")
    choose(opened, "outcome", NOT_TESTED)
    spare = script(opened, "[...document.querySelectorAll('.wide')].map(each => each.clientWidth - each.scrollWidth)")
    assert len(spare) >= 4
    assert min(spare) >= 0 or script(opened, "innerWidth") < 500


def test_all_claims_are_printed(opened):
    opened.find_element(By.NAME, "words").send_keys("no such words")
    assert shown_claims(opened) == []
    opened.execute_cdp_cmd("Emulation.setEmulatedMedia", {"media": "print"})
    limits = script(opened, "[...document.querySelectorAll('.wide')].map(each => getComputedStyle(each).maxHeight)")
    assert set(limits) == {"none"}  # or a long table would be printed over what follows it
    rows = opened.find_elements(By.CSS_SELECTOR, ".claims tbody tr")
    assert rows
    assert all(row.is_displayed() for row in rows)
    opened.execute_cdp_cmd("Emulation.setEmulatedMedia", {"media": ""})


def test_search_and_filters_choose_rows(opened):
    tested = {f"sfg-{name}" for name in TESTED}
    assert set(shown_claims(opened)) == tested
    field = opened.find_element(By.NAME, "words")
    field.send_keys("WINS  pairs")
    found = set(shown_claims(opened))
    assert "sfg-S3-wins" in found
    assert "sfg-S3" not in found
    field.clear()
    field.send_keys("no such words")
    assert shown_claims(opened) == []
    assert opened.find_element(By.TAG_NAME, "output").text.startswith("0 of ")
    opened.find_element(By.CSS_SELECTOR, "button[type=reset]").click()
    assert set(shown_claims(opened)) == tested
    choose(opened, "outcome", NOT_TESTED)
    others = shown_claims(opened)
    assert tested < set(others)  # a demonstration tests no claim either


def choose(browser, name, text):
    Select(browser.find_element(By.NAME, name)).select_by_visible_text(text)


def test_claims_that_were_computed_are_chosen_apart_from_those_that_runs_decide(opened):
    choose(opened, "outcome", NOT_TESTED)
    everything = shown_claims(opened)
    parts = []
    for kind in ("by runs", "by computation"):
        choose(opened, "kind", kind)
        parts += shown_claims(opened)
    assert sorted(parts) == sorted(everything)


def test_the_first_screen_has_the_scores_and_the_curves_of_this_run(opened, page):
    names = ("#answers dd", ".study h2", ".idea", ".card img")
    parts = [opened.find_element(By.CSS_SELECTOR, name) for name in names]
    means = pd.read_csv(page.parent / "sfg/outages/comparisons.csv").groupby("method")["mean"].mean()
    assert f"SFG-Cut {means['sfg_cut']:.1f}" in parts[0].text
    assert parts[1].text.startswith("SFG: ")
    assert "every stale model" in parts[2].text
    for part in parts:
        assert 0 < part.rect["y"] < part.rect["y"] + part.rect["height"] < script(opened, "innerHeight")
    finding = opened.find_element(By.CLASS_NAME, "finding")
    assert " ".join(finding.text.split()) == "This run A demonstration (2 seeds on digits), not a test."
    assert not opened.find_elements(By.CSS_SELECTOR, ".card table")  # a second verdict beside the paper's claim


def test_a_claim_unfolds_its_differences_from_the_paper(opened):
    claim = opened.find_element(By.ID, "sfg-S3")
    assert "clients 5 instead of 100" not in claim.text
    claim.find_element(By.TAG_NAME, "summary").send_keys(Keys.ENTER)
    assert "clients 5 instead of 100" in claim.text
    assert "digits; 5 clients; 5 rounds" in claim.text


def test_a_link_leads_to_a_claim_that_is_not_shown_yet(opened, page):
    opened.get(f"file://{page}#sfg-S1")
    assert "sfg-S1" in shown_claims(opened)
    head = script(opened, "document.querySelector('.claims thead th').getBoundingClientRect().bottom")
    assert head <= script(opened, "document.getElementById('sfg-S1').getBoundingClientRect().top") < 900


@pytest.mark.parametrize("place", ["100%", "%E4", "nowhere"])
def test_a_link_that_leads_nowhere_stops_no_script(opened, page, place):
    opened.get("about:blank")
    opened.get(f"file://{page}#{place}")
    assert set(shown_claims(opened)) == {f"sfg-{name}" for name in TESTED}
    assert opened.find_elements(By.CSS_SELECTOR, "figure button")
    assert opened.get_log("browser") == []


def test_the_place_on_the_page_is_marked_in_the_contents_whatever_it_is_called(page, tmp_path):
    renamed = tmp_path / "report.html"
    renamed.write_text(page.read_text().replace("sfg/outages", "sfg/äöü 100%"))
    with chromium(1280) as browser:
        browser.get(f"file://{renamed}")
        browser.execute_script("document.getElementById('sfg/äöü 100%').scrollIntoView()")
        WebDriverWait(browser, 20).until(lambda _: browser.find_elements(By.CSS_SELECTOR, "nav ul ul [aria-current]"))
        assert browser.get_log("browser") == []


def test_columns_are_sorted_by_numbers_or_text_and_what_is_missing_comes_last(opened):
    choose(opened, "outcome", NOT_TESTED)
    heads = opened.find_elements(By.CSS_SELECTOR, ".claims thead th")
    for column, head in enumerate(heads):
        cells = f"[...document.querySelectorAll('.claims tbody tr')].map(r => r.cells[{column}])"
        values = {}
        for direction in ("ascending", "descending"):
            opened.execute_script("arguments[0].click()", head.find_element(By.TAG_NAME, "button"))
            assert [each.get_attribute("aria-sort") for each in heads].count(direction) == 1
            assert head.get_attribute("aria-sort") == direction
            keys = script(opened, f"{cells}.map(cell => cell.dataset.key ?? cell.textContent.trim())")
            values[direction] = [key for key in keys if key]
            assert keys == values[direction] + [""] * (len(keys) - len(values[direction]))
        if head.get_attribute("data-sort") == "number":
            numbers = [float(key) for key in values["ascending"]]
            assert numbers == sorted(numbers)
            assert [float(key) for key in values["descending"]] == numbers[::-1]
    ids = script(opened, "[...document.querySelectorAll('.claims tbody tr')].map(r => r.id)")
    opened.execute_script("arguments[0].click()", heads[0].find_element(By.TAG_NAME, "button"))
    named = script(opened, "[...document.querySelectorAll('.claims tbody tr')].map(r => r.id)")
    assert named != ids
    assert named.index("sfg-S2") < named.index("sfg-S3")


def press_until(browser, key, selector, most=150):
    """Press a key until what the selector names has the focus."""
    for _ in range(most):
        focused = browser.switch_to.active_element
        if focused.tag_name != "body" and script(browser, f"document.activeElement.matches({json.dumps(selector)})"):
            return focused
        focused.send_keys(key)
    raise AssertionError(f"{selector}: not reached by keyboard")


def test_the_keyboard_alone_searches_sorts_opens_and_looks_closer(opened):
    assert press_until(opened, Keys.TAB, "a").get_attribute("href").endswith("#main")
    press_until(opened, Keys.TAB, "input[type=search]").send_keys("wins")
    assert shown_claims(opened) == ["sfg-S3-wins"]
    button = press_until(opened, Keys.TAB, "th:nth-child(5) button")
    button.send_keys(Keys.ENTER)
    head = opened.find_element(By.CSS_SELECTOR, ".claims th:nth-child(5)")
    assert head.get_attribute("aria-sort") == "ascending"
    summary = press_until(opened, Keys.TAB, "#headlines summary")
    summary.send_keys(Keys.ENTER)
    assert summary.find_element(By.XPATH, "..").get_attribute("open")
    press_until(opened, Keys.TAB, "figure button").send_keys(Keys.ENTER)
    large = opened.find_element(By.CSS_SELECTOR, "dialog[open] img")
    assert large.size["width"] == script(opened, "document.querySelector('#zoom img').naturalWidth")
    opened.switch_to.active_element.send_keys(Keys.ESCAPE)
    assert not opened.find_elements(By.CSS_SELECTOR, "dialog[open]")


def test_without_scripts_everything_is_to_be_seen(page):
    with chromium(1280, scripts=False) as browser:
        browser.get(f"file://{page}")
        rows = browser.find_elements(By.CSS_SELECTOR, ".claims tbody tr")
        assert len(rows) == len(pd.read_csv(page.parent / "claims.csv"))
        assert all(row.is_displayed() for row in rows)
        assert not browser.find_element(By.CLASS_NAME, "filters").is_displayed()


def test_a_figure_tells_how_it_was_made(opened):
    rows = script(opened, "[...document.querySelectorAll('.origin tr')].map(r => [...r.cells].map(c => c.textContent))")
    assert [FIGURE, "8"] in rows


def test_the_report_is_verified_with_all_else_and_written_again_after_a_change_of_its_style(finished):
    assert outagefl(finished, "verify", "results/tiny").returncode == 0
    style = finished.root / "report" / "page.css"
    style.write_text(style.read_text() + "\n")
    assert finished.planned() == {"report": 1}
    (finished.root / "results" / "tiny" / "report.html").write_text("<p>")
    assert "edited" in outagefl(finished, "verify", "results/tiny").stdout


FIGURE = f"{OUTAGES}/figures/self_weight.png"
RECORD = "results/provenance/figure/tiny/sfg/outages/self_weight.json"


@pytest.mark.parametrize(
    ("path", "content", "message"),
    [
        (FIGURE, None, f"{FIGURE}: cannot be read"),
        (FIGURE, "<html>", f"{FIGURE}: not a whole PNG image"),
        (RECORD, None, f"{FIGURE}: no record"),
        (RECORD, "{", f"{RECORD}: damaged"),
        (f"{OUTAGES}/comparison.html", "<p>", f"{OUTAGES}/comparison.html: holds no table"),
        (f"{OUTAGES}/runs.csv", "study\nsfg\n", f"{OUTAGES}/runs.csv: not an index of runs"),
        ("results/tiny/claims.csv", "id\nS3\n", "results/tiny/claims.csv: not a table of claims"),
        ("results/tiny/config.yaml", "[", "results/tiny/config.yaml: not valid YAML"),
    ],
)
def test_what_is_missing_or_damaged_is_named(finished, monkeypatch, path, content, message):
    monkeypatch.chdir(finished.root)
    Path(path).unlink() if content is None else Path(path).write_text(content)
    with pytest.raises(OutageflError) as caught:
        write_results(Path("again.html"), Path("results"), "tiny", SHOWN, [])
    assert str(caught.value).startswith(message)
    assert not Path("again.html").exists()


def test_a_damaged_record_of_a_run_is_named(finished, monkeypatch):
    monkeypatch.chdir(finished.root)
    record = next(Path("results/runs/sfg").glob("*/run.json"))
    record.write_text(record.read_text().replace('"cpu"', '"gpu"'))
    with pytest.raises(OutageflError, match=f"{record}: edited"):
        write_results(Path("again.html"), Path("results"), "tiny", SHOWN, [])
