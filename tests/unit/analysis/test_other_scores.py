"""Verdicts, rankings, tables and claims follow the runs' score, whatever its unit, direction and size."""

import json

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims.calibration import matches_published_round
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.figures import accuracy_over_time, paired_differences, sensitivity
from outagefl.analysis.measurements import measures, runs
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.report.summary.methods import read_methods
from outagefl.analysis.stats import advice, judge, ranking
from outagefl.analysis.steps.claims import evaluate
from outagefl.analysis.steps.comparisons import write_comparisons
from outagefl.analysis.steps.stored.agreement import Agreement
from outagefl.analysis.tables import accuracy_table, outage_cost, tuned_values
from outagefl.analysis.tables import ranking as ranking_table
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.tables.standard.ranking import rank
from outagefl.analysis.wording.advice import advise
from outagefl.analysis.wording.ranking import describe_ranking
from outagefl.errors import DataError
from outagefl.files import checksum
from outagefl.simulation.metric_info import MetricInfo
from outagefl.study.formats.study import Calibration
from tests.support.tuned_runs import choice, write_experiment

ERROR_RATE, RMSE = MetricInfo("error_rate", "%", False), MetricInfo("rmse", "kW", False)
NOISE = np.array([0.3, -0.2, 0.1, -0.3, 0.2, -0.1, 0.0, 0.15])
ACCURACIES = {
    "base": 70 + NOISE,
    "ahead": 76 + NOISE[::-1],
    "same": 70 + 1.1 * NOISE,
    "noisy": 71 + 20 * NOISE,
    "behind": 60 - NOISE,
}


def scored(root, metric=None, size=1.0, accuracies=ACCURACIES, diverged=()):
    """Write a tuned experiment whose score is the accuracy, or else 100 minus it times ``size``; return its index."""
    file = write_experiment(root, {"tuned": accuracies}, dict.fromkeys(("base", "same"), choice((79.8, 80, 10))))
    index = runs.read_index(file)
    for row in index.itertuples() if metric else ():
        path = root / row.run / "metrics.parquet"
        table = pd.read_parquet(path).astype({"metric": str})
        own = table[table["metric"] == "accuracy"]
        parts = [own.assign(metric=metric.name, value=(1 - own["value"]) * size * (1 if metric.is_percent else 100))]
        parts.append(own.assign(metric="diverged", value=float(row.method in diverged)))
        pd.concat(parts).to_parquet(path)
        record = json.loads(path.with_name("run.json").read_text())
        about = {"unit": metric.unit, "higher_is_better": metric.higher_is_better}
        record["objective"] = {"score": metric.name, "metrics": {metric.name: about}}
        for trial in record["choice"]["candidates"]:
            trial["mean"] = (100 - trial["mean"]) * size
        path.with_name("run.json").write_text(json.dumps(record))
    index["checksum"] = [checksum(root / run / "metrics.parquet") for run in index["run"]]
    index.to_csv(file, index=False)
    return index


@pytest.fixture(scope="module")
def by_accuracy(tmp_path_factory):
    root = tmp_path_factory.mktemp("accuracy")
    return scored(root), root


@pytest.fixture(scope="module", params=[(ERROR_RATE, 1.0), (RMSE, 1e-12), (RMSE, 1e9)], ids=str)
def by_error(request, tmp_path_factory):
    root = tmp_path_factory.mktemp("error")
    return scored(root, *request.param), root, request.param[1]


@pytest.fixture(scope="module")
def by_rmse(tmp_path_factory):
    root = tmp_path_factory.mktemp("rmse")
    return scored(root, RMSE, 0.01), root


def test_an_error_gets_the_verdicts_of_the_accuracy(by_accuracy, by_error):
    index, root, size = by_error
    expected = judge.judged_comparisons(*by_accuracy, 0.1, ["base"], 0.5)
    found = judge.judged_comparisons(index, root, 0.1, ["base"], 0.5 * size)
    assert list(expected["verdict"]) == ["baseline", "better", "equivalent", "undecided", "worse"]
    assert found[["verdict", "wins", "losses"]].equals(expected[["verdict", "wins", "losses"]])
    np.testing.assert_allclose(found[["difference", "low"]] / size, expected[["difference", "low"]], atol=1e-6)
    np.testing.assert_allclose(found["mean"] / size, 100 - expected["mean"])


def test_an_error_gets_the_ranking_and_the_recommendation_of_the_accuracy(by_accuracy, by_error):
    index, root, size = by_error
    expected = rank(*by_accuracy, 0.1, 0.5, 65)
    found = rank(index, root, 0.1, 0.5 * size, 35 * size)
    same = ["method", "verdict", "tied", "rounds", "rising", "tuned"]
    assert found[same].equals(expected[same])
    chosen = [advice.recommend(rows) for rows in (found, expected)]
    assert [(each.rule["method"], each.is_supported) for each in chosen] == [("ahead", True)] * 2


@pytest.mark.parametrize(
    "statistic",
    [
        {"kind": "gain", "method": "ahead", "baseline": "base"},
        {"kind": "gain", "method": "same", "baseline": "base"},
        {"kind": "ordering", "order": ["ahead", "base", "behind"]},
        {"kind": "best_gain", "method": ["behind", "ahead"], "baseline": "base"},
    ],
)
def test_a_claim_about_the_score_has_the_verdict_that_it_has_with_accuracy(statistic, by_accuracy, by_rmse):
    def result(experiment, margin, unit):
        claim = {"experiment": "main", "published": None, "unit": unit, "statistic": statistic}
        return evaluate(
            {"mine": {"C": claim}}, {"mine/main": TrainedExperiment(*experiment, 0.1, margin)}, None, ""
        ).iloc[0]

    expected, found = result(by_accuracy, 0.5, "points"), result(by_rmse, 0.005, "kW")
    assert found["verdict"] == expected["verdict"] != "unresolved"
    assert [100 * found["ours"], 100 * found["within"]] == pytest.approx([expected["ours"], 0.5], abs=1e-6)


def test_the_summary_names_the_score_and_lists_the_lowest_error_first(by_rmse):
    folder = by_rmse[1] / "quick/mine/main"
    files = {"comparisons": "comparisons.csv", "tex": "comparison.tex", "html": "comparison.html"}
    analysis = {"baseline": ["base"], "tail": 0.1, "equivalence_margin": 0.005}
    output = {key: str(folder / name) for key, name in files.items()}
    write_comparisons(output, folder / "runs.csv", by_rmse[1], analysis=analysis, experiment="mine/main", title="T")
    methods = read_methods(folder, "T")
    assert methods.headings[1] == "RMSE (kW)"
    assert (methods.overall[0].method, methods.overall[0].accuracy) == ("ahead", "0.240")
    assert methods.overall[0].differences[0].startswith("+0.0600 [")
    page = (folder / "comparison.html").read_text()
    assert "gain (kW)" in page
    assert "a positive gain means a lower RMSE" in page
    assert "accura" not in page
    assert "points" not in page


@pytest.mark.slow
def test_tables_figures_and_advice_name_the_score(by_rmse, tmp_path):
    table = accuracy_table.tabulate(*by_rmse, tail=0.1, metrics=["test"])
    assert table.marks.loc["ahead"].item() == "bold"
    tuned = tuned_values.tabulate(*by_rmse).shown.iloc[0]
    assert (tuned["best trial"], tuned["worst trial"]) == ("0.2000", "0.9000")
    ranked = ranking_table.tabulate(*by_rmse, tail=0.1, equivalence_margin=0.005)
    write_csv(ranked.tidy, tmp_path / "ranking.csv")
    stored = ranking.read_ranking(tmp_path / "ranking.csv")
    text = " ".join(
        [table.caption, *table.notes, ranked.caption, *ranked.notes, *describe_ranking(stored), *advise(stored)]
    )
    assert "ahead has the lowest mean RMSE after equal tuning, 0.240 kW" in text
    assert "accura" not in text.lower()
    assert "points" not in text
    assert "rounds to 0.264 kW" in ranked.shown
    assert accuracy_over_time.draw(*by_rmse, score="test accuracy").axes[0].get_ylabel() == "test RMSE (kW)"
    assert sensitivity.draw(*by_rmse).axes[0].get_ylabel() == "validation RMSE (kW)"
    gains = paired_differences.draw(*by_rmse, baseline=["base"], tail=0.1)
    assert gains.axes[0].get_xlabel() == "gain in RMSE over base (kW)"


def test_outages_cost_a_higher_error(tmp_path):
    index = scored(tmp_path, RMSE, 0.01, {"always_online": ACCURACIES["ahead"], "base": ACCURACIES["base"]})
    table = outage_cost.tabulate(index, tmp_path, tail=0.1)
    assert table.shown["cost (kW)"].iloc[1] == "+0.0600"
    assert list(table.tidy["reached"]) == [8, 8]


def test_a_target_is_reached_from_above(by_rmse):
    index, root = by_rmse
    folder = root / index["run"].iloc[0]
    assert [measures.first_round(folder, 0.1, target=target) for target in (0.9, 0.5, 0.2)] == [2, 8, np.inf]
    curve, tolerance = runs.curve(folder, "score"), Calibration(points=0.02)
    agree = [
        matches_published_round(curve, 0.5, published, tolerance, is_complete=True, score=Score.of(RMSE))
        for published in (2, 8, 20)
    ]
    assert agree == [False, True, False]


def test_a_diverged_run_wins_nothing_even_if_guessing_has_the_lowest_error(tmp_path):
    index = scored(tmp_path, RMSE, 0.01, {"ahead": ACCURACIES["ahead"], "base": ACCURACIES["base"]}, ["ahead"])
    judged = judge.judged_comparisons(index, tmp_path, 0.1, ["base"], 0.005).set_index("method")
    assert judged.loc["ahead", "wins"] == 0
    ranked = rank(index, tmp_path, 0.1, 0.005, None)
    assert list(ranked["method"]) == ["base", "ahead"]
    assert advice.recommend(ranked).rule["method"] == "base"
    assert list(accuracy_table.tabulate(index, tmp_path, tail=0.1).marks.iloc[:, 0]) == ["", "bold"]


def test_runs_with_different_scores_are_refused(by_accuracy, by_rmse):
    parts = [index.assign(run=[str(root / run) for run in index["run"]]) for index, root in (by_accuracy, by_rmse)]
    with pytest.raises(DataError, match=r"different scores .* rmse \(kW, lower is better\) in .* accuracy \(%, high"):
        runs.scores(pd.concat(parts), by_rmse[1])


@pytest.mark.parametrize(
    ("best", "value", "text"),
    [
        (0.35, 0.35, "0.3500"),
        (25.3, 25.314, "25.31"),
        (25300, 25314.2, "25314"),
        (3e-9, 3.1234e-9, "3.123e−09"),
        (25.3, 1e30, "1.000e+30"),
        (0.01, 12345.678, "12345.7"),
        (0.5, -0.25, "−0.2500"),
    ],
)
def test_numbers_have_as_many_digits_as_an_accuracy(best, value, text):
    assert Score.of(RMSE, [best, 1e30]).number(value, 2) == text


def test_a_repetition_is_described_in_the_unit_of_the_score():
    agreement = Agreement(0.5, 0.502, 0.005, 0.01, False, (), Score.of(RMSE, [0.5]))
    assert "0.5000 kW recorded" in str(agreement)
    assert "RMSE differs by 0.0020 kW" in str(agreement)
