"""Headline effects by the length of training, on curves whose truth is known."""

import pandas as pd
import pytest

from outagefl.analysis.claims.stability import by_length, read_stability
from outagefl.analysis.figures.standard import stability as stability_figure
from outagefl.analysis.steps.claims import evaluate
from outagefl.analysis.tables.engine.writers import write_csv
from tests.unit.analysis.claims.test_evaluation import experiment, gain, of

CLAIMS = {
    "Lead": gain(headline="Lead"),
    "Least": gain(2.2, headline="Least", **of("ordering", order=["sfg_cut", ["aoi_received", "aoi_inclusive"]])),
    "Secondary": gain(),
    "Area": gain(headline="Area", measure={"kind": "area", "metric": "accuracy"}),
}


@pytest.fixture(scope="module")
def tables(tmp_path_factory):
    """The claims close with six of the seven seeds."""
    runs = {"sfg/outages": experiment(tmp_path_factory.mktemp("runs"), seeds=7, looks=[6, 12], note="JPEG images")}
    evaluated = evaluate({"sfg": CLAIMS}, runs, None, "long")
    return evaluated, by_length(evaluated, {"sfg": CLAIMS}, runs)


def test_an_effect_follows_the_curves_and_ends_at_the_claims_value(tables):
    evaluated, table = tables
    assert set(table["id"]) == {"Lead", "Least"}
    for name, rows in table.groupby("id"):
        final = evaluated.set_index("id").loc[name, "ours"]
        assert list(rows["percent"]) == list(range(10, 101, 10))
        assert list(rows["ours"]) == pytest.approx([final * min(1, percent / 50) for percent in rows["percent"]])
        assert (rows["low"] < rows["ours"]).all()
        assert (rows["ours"] < rows["high"]).all()


def test_results_without_the_table_give_their_full_length(tables, tmp_path, theme):
    evaluated, table = tables
    write_csv(evaluated[:1].assign(scale="short", fidelity="demonstration", data=""), tmp_path / "claims.csv")
    old = read_stability(tmp_path)
    assert old[["percent", "ours"]].to_numpy().tolist() == [[100, pytest.approx(evaluated["ours"][0])]]
    both = pd.concat([table, old], ignore_index=True)
    figure = stability_figure.draw(both)
    assert [axes.get_title() for axes in figure.axes] == ["sfg, Lead: Lead", "sfg, Least: Least"]
    assert [text.get_text() for text in figure.legends[0].texts[:-1]] == ["long", "short (demonstration)"]
    assert stability_figure.data_note(both) == "sfg at long: JPEG images"


def test_without_claims_the_figure_says_so():
    table = by_length(evaluate({}, {}, None, "long"), {}, {})
    assert stability_figure.draw(table).texts[0].get_text().startswith("No headline claim")
    assert stability_figure.data_note(table) == ""
