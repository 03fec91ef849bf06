"""Comparisons and the study table, and the files they are written to."""

import io
import json
from html.parser import HTMLParser

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.measurements.runs import data_note, read_index, scores
from outagefl.analysis.stats.comparisons import ALL, comparisons
from outagefl.analysis.tables.engine.layout import signed, stars
from outagefl.analysis.tables.engine.writers import write_csv, write_html, write_latex
from outagefl.analysis.tables.standard.comparisons import comparison_table
from outagefl.errors import DataError
from tests.latex import compile_tables
from tests.support.synthetic_runs import write_runs

GAINS = {"dfedavg": 0.0, "sfg": 0.04, "aoi_received": 0.0}
SETTINGS = [{"availability": "diurnal"}, {"availability": "smartphone"}]


@pytest.fixture(scope="module")
def table(tmp_path_factory):
    root = tmp_path_factory.mktemp("results")
    index = read_index(write_runs(root, GAINS, settings=SETTINGS, seeds=8))
    return comparisons(scores(index, root), ["dfedavg"], margin=0.5)


@pytest.mark.slow
def test_every_method_in_every_setting_and_over_all(table):
    assert list(table["setting"]) == ["diurnal"] * 3 + ["smartphone"] * 3 + [ALL] * 3
    assert list(table["method"]) == list(GAINS) * 3
    assert table.loc[table["method"] == "dfedavg", "difference"].isna().all()
    assert (table["mean_low"] < table["mean"]).all()
    assert (table["mean"] < table["mean_high"]).all()


def test_known_gains_are_found(table):
    sfg = table[table["method"] == "sfg"]
    assert sfg["difference"].to_numpy() == pytest.approx([4, 4, 4], abs=0.3)
    assert (sfg["low"] < sfg["difference"]).all()
    assert (sfg["difference"] < sfg["high"]).all()
    assert (sfg["p_t_holm"] < 0.001).all()
    assert list(sfg["wins"]) == [8, 8, 16]
    same = table[table["method"] == "aoi_received"]
    assert (same["p_t_holm"] > 0.05).all()
    assert (same["p_equivalence"] < 0.05).all()


def test_the_family_is_all_methods_and_settings(table):
    single = table[table["setting"] != ALL].dropna(subset="p_t")
    smallest = single["p_t"].idxmin()
    assert single.loc[smallest, "p_t_holm"] == pytest.approx(4 * single.loc[smallest, "p_t"])
    pooled = table[table["setting"] == ALL].dropna(subset="p_t")
    assert pooled["p_t_holm"].min() == pytest.approx(2 * pooled["p_t"].min())


def test_a_comparison_of_tied_seeds_counts_in_the_family():
    values = {"baseline": [50.0, 52.0], "tied": [56.0, 58.0], "spread": [64.0, 68.0]}
    rows = [("s", method, seed, value) for method, own in values.items() for seed, value in enumerate(own)]
    runs = pd.DataFrame(rows, columns=["setting", "method", "seed", "value"])
    found = comparisons(runs, ["baseline"], 0.5).set_index("method")
    assert found.loc["tied", "p_t"] == 0.5  # the sign test of two seeds
    assert found.loc["spread", "p_t_holm"] == pytest.approx(2 * found.loc["spread", "p_t"])


def test_intervals_of_means_are_t_intervals_in_one_setting_and_over_all():
    scores = {("a", "x"): [60.0, 62.0, 67.0], ("b", "x"): [60.0, 62.0, 67.0], ("a", "y"): [1.0, 2.0, 3.0]}
    scores["b", "y"] = [3.0, 4.0, 5.0]
    rows = [(where, method, seed, x) for (where, method), own in scores.items() for seed, x in enumerate(own)]
    runs = pd.DataFrame(rows, columns=["availability", "method", "seed", "value"])
    found = comparisons(runs.assign(study="s", experiment="e", setting=runs["availability"]), ["x"], 0.5).set_index(
        ["setting", "method"]
    )
    half = 4.302653 * np.sqrt(13 / 3)
    for where in ("a", "b", ALL):  # the same runs under every outage, as always on: the same interval everywhere
        assert list(found.loc[(where, "x"), ["mean", "mean_low", "mean_high"]]) == pytest.approx(
            [63, 63 - half, 63 + half]
        )
    assert found.loc[(ALL, "y"), "mean_high"] == pytest.approx(3 + 4.302653 / np.sqrt(3))


def test_one_setting_has_no_rows_over_all(tmp_path):
    index = read_index(write_runs(tmp_path, GAINS))
    assert list(comparisons(scores(index, tmp_path), ["dfedavg"], 0.5)["setting"]) == ["Markov outages"] * 3


def test_shown_table(table):
    shown = comparison_table(table)
    assert list(shown.index) == ["DFedAvg", "SFG-L", "AoI"]
    assert list(shown.columns) == [
        (where, column) for where in ("diurnal", "smartphone", ALL) for column in ("accuracy (%)", "Δ (points)")
    ]
    assert shown.loc["DFedAvg", ("diurnal", "Δ (points)")] == "–"
    assert shown.loc["SFG-L", ("diurnal", "Δ (points)")].endswith("***")
    row = table.iloc[1]
    assert shown.loc["SFG-L", ("diurnal", "accuracy (%)")] == (f"{row['mean']:.2f}\u00a0±\u00a0{row['sd']:.2f}")


def test_plus_minus_is_the_standard_deviation_over_seeds():
    values = pd.DataFrame({"setting": "s", "method": "sfg", "seed": [1, 2, 3], "value": [40.0, 44.0, 48.0]})
    compared = comparisons(values, ["sfg"], 0.5)
    assert comparison_table(compared).iloc[0, 0] == "44.00\u00a0±\u00a04.00"
    assert compared["mean_high"].item() == pytest.approx(53.94, abs=0.01)
    assert comparison_table(compared.drop(columns="sd")).iloc[0, 0] == "44.00"


def test_a_single_seed_shows_no_interval_and_no_stars(tmp_path):
    index = read_index(write_runs(tmp_path, GAINS, seeds=1))
    shown = comparison_table(comparisons(scores(index, tmp_path), ["dfedavg"], 0.5))
    assert "±" not in shown.loc["SFG-L", ("Markov outages", "accuracy (%)")]
    assert shown.loc["SFG-L", ("Markov outages", "Δ (points)")].lstrip("+−").replace(".", "").isdigit()


@pytest.mark.parametrize(
    ("value", "text"), [(4.021, "+4.02"), (-0.5, "−0.50"), (0.0, "0.00"), (-0.001, "0.00"), (0.004, "0.00")]
)
def test_signed_numbers(value, text):
    assert signed(value) == text


@pytest.mark.parametrize(("p", "marks"), [(0.0009, "***"), (0.001, "**"), (0.049, "*"), (0.05, ""), (np.nan, "")])
def test_stars(p, marks):
    assert stars(p) == marks


def test_notes_on_the_data_are_read_the_same_whatever_the_encoding_of_the_system(tmp_path, monkeypatch):
    monkeypatch.setattr(io, "text_encoding", lambda encoding, _=2: encoding or "ascii")
    for run, note in (("a", "7 × 7 images"), ("b", ""), ("c", "7 × 7 images")):
        (tmp_path / run).mkdir()
        (tmp_path / run / "run.json").write_text(json.dumps({"data_note": note}, ensure_ascii=False), encoding="utf-8")
    assert data_note(pd.DataFrame({"run": ["a", "b", "c"]}), tmp_path) == "7 × 7 images"


def test_csv_keeps_every_digit(table, tmp_path):
    write_csv(table, tmp_path / "table.csv")
    back = pd.read_csv(tmp_path / "table.csv", float_precision="round_trip")
    assert list(back.columns) == list(table.columns)
    for column in ("mean", "difference", "low", "p_t", "p_sign_holm"):
        assert back[column].equals(table[column])


AWKWARD = pd.DataFrame(
    {
        ("50 % loss & <more>", "accuracy (%)"): ["61\u00a0± 2", "~0^1"],
        ("α_0.1 · γ", "Δ (points)"): [r"a\b{c}$#", "−1.0"],
    },
    index=pd.Index(["SFG_cut", "<b>"], name="method"),
)


def test_latex_compiles(table, tmp_path):
    write_latex(comparison_table(table), tmp_path / "study.tex", "Accuracy & gains (50 % of seeds_1).", "study")
    write_latex(AWKWARD, tmp_path / "awkward.tex", r"All of & % $ # _ { } ~ ^ \ < >", "awkward")
    assert "Overfull" not in compile_tables([tmp_path / "study.tex", tmp_path / "awkward.tex"], tmp_path)


def test_latex_escapes_and_uses_booktabs(tmp_path):
    write_latex(AWKWARD, tmp_path / "table.tex", "100 % of runs_x", "table")
    text = (tmp_path / "table.tex").read_text()
    for part in (r"\toprule", r"\bottomrule", r"\label{tab:table}", r"\caption{100 \% of runs\_x}", r"SFG\_cut"):
        assert part in text
    assert r"61~$\pm$ 2 & a\textbackslash{}b\{c\}\$\#" in text
    assert r"50 \% loss \& $<$more$>$" in text
    assert text.isascii()


class Page(HTMLParser):
    """Counts a page's elements and keeps its text."""

    def __init__(self):
        super().__init__()
        self.tags, self.text = [], ""

    def handle_starttag(self, tag, attrs):
        self.tags.append(tag)
        assert not {"src", "href"} & dict(attrs).keys()

    def handle_data(self, data):
        self.text += data


def test_html_is_one_page_with_escaped_text(tmp_path):
    write_html(AWKWARD, tmp_path / "table.html", "Rates < 5 % & <script>")
    page = Page()
    page.feed((tmp_path / "table.html").read_text())
    assert page.tags.count("html") == page.tags.count("table") == page.tags.count("p") == 1
    assert page.tags.count("td") == 4
    assert not {"b", "script", "link"} & set(page.tags)
    for text in ("Rates < 5 % & <script>", "50 % loss & <more>", "<b>", "61 ± 2", "−1.0"):
        assert text in page.text


@pytest.mark.parametrize(
    "write", [write_csv, lambda f, p: write_html(f, p, "c"), lambda f, p: write_latex(f, p, "c", "n")]
)
def test_files_are_repeatable_and_never_half_written(write, table, tmp_path):
    shown = comparison_table(table)
    write(shown, tmp_path / "one")
    write(shown, tmp_path / "two")
    assert (tmp_path / "one").read_bytes() == (tmp_path / "two").read_bytes()

    class Unprintable:
        def __str__(self):
            raise DataError("cannot be printed")

    with pytest.raises(DataError, match="cannot be printed"):
        write(pd.DataFrame({"x": [Unprintable()]}), tmp_path / "one")
    assert (tmp_path / "one").read_bytes() == (tmp_path / "two").read_bytes()
    assert sorted(path.name for path in tmp_path.iterdir() if path.is_file()) == ["one", "two"]


def test_a_large_latex_table_spans_both_columns_and_continues_on_further_pages(tmp_path):
    large = pd.DataFrame([[f"cell {row}/{column}." for column in range(14)] for row in range(60)])
    write_latex(large, tmp_path / "large.tex", "Large", "large")
    text = (tmp_path / "large.tex").read_text()
    assert (text.count(r"\begin{table*}"), text.count("Continued"), text.count(r"\label")) == (4, 3, 1)
    assert all(text.count(cell) == 1 for cell in large.to_numpy().flat)
    write_latex(large.iloc[:3, :3], tmp_path / "small.tex", "Small", "small")
    assert r"\begin{table}" in (tmp_path / "small.tex").read_text()
