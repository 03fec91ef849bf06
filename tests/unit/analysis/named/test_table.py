"""The papers' tables from simulated runs: complete, partly trained and without any run."""

import re
import subprocess
import sys
from dataclasses import replace
from functools import cache
from operator import attrgetter

import pandas as pd
import pytest
from pydantic import ValidationError

from outagefl.analysis.measurements.cells import CellFinder, Cells
from outagefl.analysis.steps.checks.table_layout import check
from outagefl.analysis.tables.engine.named import tabulate
from outagefl.analysis.tables.engine.writers import BOLD, UNDERLINE, write_csv, write_html, write_latex
from outagefl.conversion import as_model
from outagefl.errors import ConfigError
from outagefl.study.config import read_study, read_yaml
from outagefl.study.expand import analysis_of
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ExperimentAnalysis
from tests.unit.study.test_config import CONFIG

STUDIES = {name: read_study(CONFIG / "studies" / f"{name}.yaml") for name in ("fedswe", "dflaa", "sfg")}
TABLES = [  # test_gains.py has those of sfg
    (study, name)
    for study in ("fedswe", "dflaa")
    for name, each in STUDIES[study]["results"].items()
    if "table" in each
]
LARGE = [*(("fedswe", f"table_{number}") for number in (2, 6, 7)), ("dflaa", "table_3"), ("dflaa", "table_4")]
ROUNDS = [10, 20, 1990, 2000]


def declared(study, name, **changes):
    return NamedResult.model_validate(STUDIES[study]["results"][name] | changes)


def own(experiment, table, **keys):
    return NamedResult.model_validate({"title": "A table", "experiment": experiment, "table": table, **keys})


@cache
def finder(study):
    return CellFinder(study, STUDIES[study])


def write_run(folder, accuracy, diverged):
    """Write a run that has half its final accuracy (in %) at first. Like a recorded run, it has only means."""
    share = accuracy / 100
    metrics = {
        "accuracy": [share / 2, share / 2, share, share],
        "train_accuracy": [share + 0.01] * 4,
        "loss": [1 - share] * 4,
        "age": [0.5, 0.5, 1.25, 1.25],
        "diverged": [float(diverged)] * 4,
    }
    rows = [
        {"round": number, "time": float(number), "client": -1, "metric": metric, "value": value}
        for metric, values in metrics.items()
        for number, value in zip(ROUNDS, values, strict=True)
    ]
    rows.append(rows[-1] | {"metric": "closing_age", "value": 1.5})
    folder.mkdir()
    pd.DataFrame(rows).to_parquet(folder / "metrics.parquet", index=False)
    (folder / "run.json").write_text('{"spec": {}}')


@pytest.fixture(scope="module")
def make(tmp_path_factory):
    """Make a table, given a function from a cell to the final accuracies of its seeds. Negative ones diverged."""
    root = tmp_path_factory.mktemp("runs")

    def run(accuracy):
        if not (root / str(accuracy)).exists():
            write_run(root / str(accuracy), abs(accuracy), accuracy < 0)
        return str(accuracy)

    def table(study, result, accuracies=lambda cell: []):
        check(result, STUDIES[study], "result")
        cells = [
            replace(cell, runs=list(enumerate(map(run, accuracies(cell))))) for cell in finder(study).cells(result)
        ]
        analysis = analysis_of(study, STUDIES[study], result.experiments[0])
        analysis = as_model(ExperimentAnalysis, analysis | {"content": analysis})
        return tabulate(result, Cells(study, STUDIES[study], analysis, cells, root))

    return table


def text(table):
    return table.shown.map(lambda field: field.replace("\u00a0", " "))


def whole(table):
    """Return the paper's grid, which a partly trained table folds away."""
    return replace(table, shown=table.full.shown, marks=table.full.marks)


def fields(table, row):
    return text(table).loc[row].to_list()


@pytest.mark.parametrize(
    ("study", "name"),
    [pytest.param(*each, marks=pytest.mark.slow if each in LARGE else ()) for each in TABLES],
)
def test_every_table_keeps_its_shape_and_published_values_whatever_is_trained(make, tmp_path, study, name):
    result = declared(study, name)
    cells = finder(study).cells(result)
    has_one_setting = all(cell.levels == cells[0].levels for cell in cells)
    part = attrgetter("method" if has_one_setting else "levels")
    empty = make(study, result)
    partial = make(study, result, lambda cell: [60] if part(cell) == part(cells[0]) else [])
    complete = make(study, result, lambda cell: [60, 62])
    assert set(empty.shown.columns.get_level_values(-1)) == {"paper"}
    assert complete.full is None
    assert "not trained" not in partial.shown.to_numpy()
    assert partial.shown.size < complete.shown.size
    for table in (empty, whole(partial), complete):
        assert table.shown.index.equals(empty.shown.index)
        assert table.shown[empty.shown.columns].equals(empty.shown)
        assert len(table.tidy) == len(table.shown)
        assert table.tidy.columns.is_unique
        assert table.tidy.columns.equals(empty.tidy.columns)
    assert "no value of ours" in empty.caption
    assert set(complete.tidy.filter(like="state").to_numpy().flat) == {"trained"}
    assert set(complete.tidy.filter(like="seeds").to_numpy().flat) == {2}
    assert set(partial.tidy.filter(like="state").to_numpy().flat) not in ({"trained"}, {"not trained"})
    write_html(partial.shown, tmp_path / "table.html", partial.caption, partial.marks)
    write_latex(partial.shown, tmp_path / "table.tex", partial.caption, name, partial.marks)
    assert not re.search(r"\bnan\b", (tmp_path / "table.html").read_text(), re.IGNORECASE)


@pytest.mark.slow
def test_table_2_has_the_rows_and_columns_of_the_paper(make):
    table = make("fedswe", declared("fedswe", "table_2"), lambda cell: [80, 82] * (cell.levels["task"] == "svhn"))
    assert table.shown.shape == (30, 4)
    table = whole(table)
    assert table.shown.shape == (30, 12)
    assert table.shown.columns[:3].to_list() == [
        ("SVHN", "train", "ours"),
        ("SVHN", "train", "paper"),
        ("SVHN", "test", "ours"),
    ]
    assert table.shown.index[1] == ("stationary availability", "FedSWE (k = m)")
    assert fields(table, ("sine availability", "FedAU"))[:8] == [
        *("82.0 ± 1.4", "82.5 ± 1.4", "81.0 ± 1.4", "82.5 ± 1.3"),
        *("not trained", "64.2 ± 2.3", "not trained", "63.0 ± 1.9"),
    ]


def test_the_csv_file_reads_as_the_table(make, tmp_path):
    accuracies = {"low": [74, 75], "medium": [], "high": [-2]}
    table = make("dflaa", declared("dflaa", "table_6"), lambda cell: accuracies[cell.levels["speeds"]])
    write_csv(table.tidy, tmp_path / "table.csv")
    assert (tmp_path / "table.csv").read_text().splitlines() == [
        "speeds,mean age,mean age paper,accuracy,accuracy paper,loss,AUC,AUC paper,mean age sd,mean age paper sd,"
        "accuracy sd,accuracy paper sd,loss sd,AUC sd,AUC paper sd,seeds,state,AUC paper read from",
        "low,1.5,1.09,74.5,74.86,0.255,111191,66195,0.0,,0.71,,0.007,1055,,2,trained,Figure 4",
        "medium,not trained,1.38,not trained,,not trained,not trained,,,,,,,,,0,not trained,",
        'high,1.5,1.96,2.0,73.05,0.98,2985,,,,,,,,,1,"trained, diverged",',
    ]
    assert table.shown.columns.get_level_values(1).to_list() == ["ours", "paper", "ours", "paper", "", "ours", "paper"]
    assert fields(table, "low")[-1].endswith("195‡")
    assert table.shown.index.to_list() == ["low", "high"]
    assert "‡ marks a value that was read from" in " ".join(table.notes)
    assert fields(table, "high")[2] == "2.00 (diverged)"
    assert "1 to 2 seeds" in table.caption
    assert "diverged" in table.notes[-1]


def test_methods_are_ranked_without_the_aided_ones_and_only_when_all_are_trained(make):
    def accuracies(cell):
        if cell.levels["partition.alpha"] == "1.0" and cell.method == "f3ast":
            return []
        return [{"mifa": 90, "fedau": 70, "fedswe_k0": 65}.get(cell.method, 60)]

    marks = make("fedswe", declared("fedswe", "table_9"), accuracies).marks

    def marked(*column):
        return {method: mark for method, mark in marks[column].items() if mark}

    assert marked("α = 0.1", "test", "ours") == {"FedAU": BOLD, "FedSWE (k = 0)": UNDERLINE}
    assert marked("α = 0.1", "test", "paper") == {"FedSWE (k = 0)": BOLD, "FedAU": UNDERLINE}
    assert marked("α = 1.0", "test", "ours") == {}


def test_the_smallest_loss_is_the_best(make):
    table = make("dflaa", declared("dflaa", "table_4"), lambda cell: [70 if cell.method == "swift" else 60])
    assert table.marks.loc[("EMNIST", "SWIFT"), ("ring", "loss", "")] == BOLD


def test_table_7_has_the_targets_and_evaluation_interval_of_each_data_set(make):
    table = make("fedswe", declared("fedswe", "table_7"), lambda cell: [50, 54])
    row = text(table).loc["FedAvg (all)"]
    assert row["SVHN"].to_list() == ["20", "100", "2000", "420", "—", "960", "—", "—"]
    assert row["CIFAR-10"].to_list()[:4] == ["10", "20", "1990", "60"]
    assert row["CINIC-10", "10 %", "ours"] == "0"


@pytest.mark.slow
def test_table_6_has_our_best_rates_beside_those_of_the_paper(make):
    def accuracies(cell):
        rates = cell.levels["training.learning_rate"], cell.levels["server_learning_rate"]
        if cell.method != "fedswe_k0" or (cell.levels["task"] == "cifar10" and rates[0] != "0.1"):
            return []
        return [70 if rates == ("0.01", "5.0") else 60]

    table = make("fedswe", declared("fedswe", "table_6"), accuracies)
    assert text(table).loc["SVHN", "FedSWE (k = 0)"].to_list() == ["0.01", "0.1", "5.0", "1.0"]
    assert text(table).loc["CIFAR-10", "FedSWE (k = 0)"].iloc[0] == "0.1 (6 of 36 tried)"
    published = text(whole(table)).xs(("best learning rate", "paper"), axis=1, level=(1, 2))
    assert published.loc["CINIC-10"].to_list() == ["0.05", "0.1", "0.05", "0.05", "0.05", "0.1", "0.05"]


def under_outages(cell):
    """The baseline has no runs on FEMNIST, and nowhere the third seed of SFG-Cut."""
    if cell.method == "dfedavg":
        return [] if cell.levels["task"] == "femnist" else [50, 52]
    return {"sfg_cut": [56, 51, 90], "aoi_received": [51, 53], "aoi_inclusive": [52, 54]}[cell.method]


def test_gains_and_wins_count_only_runs_with_a_partner(make):
    gain, wins, best = (make("sfg", declared("sfg", name), under_outages) for name in ("gain", "wins", "aoi_gain"))
    assert gain.shown.index.to_list() == ["SFG-Cut"]
    assert fields(gain, "SFG-Cut") == ["+2.5 ± 4.9"]
    assert "averaged over 2 data sets, 2 kinds of availability and 2 graphs" in gain.caption
    assert gain.tidy[["seeds", "state"]].to_numpy().tolist() == [[2, "8 of 12 trained"]]
    assert fields(wins, "SFG-Cut") == ["8", "16"]
    assert fields(best, "all settings") == ["SFG", "+2.0 ± 0.0"]


def test_a_table_may_show_the_baseline_beside_the_gains(make):
    layout = {"rows": ["task", "method"], "metrics": ["test", "gain"], "baseline": "dfedavg"}
    where = {"availability": "markov", "topology": "regular4"}
    table = make("sfg", own("outages", layout, where=where, methods=["dfedavg", "aoi_received"]), under_outages)
    assert table.shown.columns.to_list() == ["accuracy", "gain (points)"]
    assert fields(table, ("CIFAR-10", "DFedAvg")) == ["51.0 ± 1.4", "–"]
    assert fields(table, ("FEMNIST", "AoI")) == ["52.0 ± 1.4", "–"]
    assert fields(whole(table), ("FEMNIST", "AoI")) == ["52.0 ± 1.4", "not trained"]


def test_a_table_may_join_experiments_with_different_factors(make):
    layout = {"rows": ["experiment", "links"], "columns": ["method"], "metrics": ["test"]}
    table = make("dflaa", own(["links", "resnet"], layout, methods=["swift"]), lambda cell: [40])
    assert text(table)["SWIFT", "accuracy", "paper"].to_dict() == {
        ("links", "equal links"): "41.7",
        ("links", "unequal links"): "40.6",
        ("resnet", ""): "40.4",
    }


def test_the_numbers_in_the_layouts_are_those_of_the_claims():
    claims = read_yaml(CONFIG / "claims.yaml")["sfg"]
    row = declared("sfg", "table_3").table.published_rows["sfg_cut"]
    assert row["gain"] == claims["S3"]["published"]
    assert round(100 * row["wins"] / row["pairs"], 1) == claims["S3-wins"]["published"]


BY_SPEED = {"rows": ["speeds", "method"], "metrics": ["test"]}


@pytest.mark.parametrize(
    ("changes", "keys", "message"),
    [
        ({"rows": ["speed", "method"]}, {}, "table.rows: unknown factor 'speed'; did you mean 'speeds'"),
        ({"best_of": ["rule.tau"]}, {}, "table.best_of: unknown factor 'rule.tau'"),
        ({"rows": ["speeds"]}, {}, "'method' has several levels but no place"),
        ({"rows": ["method"]}, {"where": {"speeds": ["low", "high"]}}, "'speeds' has several levels but no place"),
        ({"columns": ["rule.tau"]}, {"experiment": ["staleness", "tau"]}, "'experiment' has several levels"),
        ({"metrics": ["train"]}, {}, "table.metrics: 'train' (expected: a metric that the engine events records"),
        ({"metrics": ["gain"], "baseline": "swift"}, {"methods": ["dflaa"]}, "table.baseline: unknown method 'swift'"),
        ({"metrics": ["gain"], "baseline": "swift"}, {"methods": ["swift"]}, "'swift' is the only method"),
        ({"published": {"test": [70, 71]}}, {"methods": ["dflaa"]}, "table.published.test: [70"),
    ],
)
def test_a_layout_that_does_not_suit_the_study_is_refused(changes, keys, message):
    result = own(**{"experiment": "staleness", "table": BY_SPEED | changes, **keys})
    with pytest.raises(ConfigError, match=re.escape(message)):
        check(result, STUDIES["dflaa"], "results.mine")


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"metrics": ["tset"]}, "'test'"),
        ({"metrics": []}, "'metrics' is missing"),
        ({"columns": ["method"]}, "not in rows too"),
        ({"metrics": ["wins"]}, "'baseline' is missing"),
        ({"baseline": "swift"}, "no baseline without"),
        ({"metrics": ["rounds"], "mean_over": ["task"]}, "no pooled factors"),
        ({"published": {"loss": 1}}, "one of the table's metrics"),
    ],
)
def test_a_layout_that_contradicts_itself_is_refused(changes, message):
    with pytest.raises(ValidationError, match=message):
        own("staleness", BY_SPEED | changes)


@pytest.mark.slow
def test_the_check_imports_no_library_for_drawing_or_training():
    code = "import sys, outagefl.analysis.steps.checks.table_layout; print(*sys.modules)"
    loaded = subprocess.run(
        [sys.executable, "-c", code], capture_output=True, text=True, check=True, cwd=CONFIG.parent / "workflow"
    )
    assert not {"matplotlib", "seaborn", "torch"}.intersection(loaded.stdout.split())
