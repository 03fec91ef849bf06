"""Tables of a server study: values by hand, marks, published values beside them, and what cannot be tabulated."""

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.measurements.runs import read_index, scores
from outagefl.analysis.stats.comparisons import ALL, comparisons
from outagefl.analysis.tables import accuracy_table, rounds_to_target
from outagefl.analysis.tables.engine.writers import write_html, write_latex
from outagefl.analysis.tables.standard.comparisons import comparison_table
from outagefl.errors import DataError
from tests.support.synthetic_runs import server_spec, write_runs, write_server_runs

FACTS = """table,dataset.kind,availability.probability.kind,method,metric,target,mean,sd
2,svhn,sine,fedavg_active,train,,82.1,1.1
2,svhn,sine,fedavg_active,test,,82.0,1.3
2,svhn,sine,fedau,test,,82.5,
2,svhn,sine,mifa,test,,84.1,0.4
7,svhn,sine,fedau,rounds,20,60,
7,svhn,sine,fedau,rounds,80,inf,
"""
SINE = ({"availability": "sine"}, server_spec("svhn"))
STATIONARY = ({"availability": "stationary"}, server_spec("svhn", kind="stationary"))
FINALS = {  # method → settings × seeds; differences are hundredths
    "fedswe_k0": [[0.80, 0.82, 0.87], [0.70, 0.70, 0.70]],
    "fedavg_active": [[0.79, 0.80, 0.81], [0.70, 0.71, 0.72]],
    "fedau": [[0.60, 0.61, 0.62], [0.50, 0.50, 0.50]],
    "mifa": [[0.90, 0.90, 0.90], [0.90, 0.90, 0.90]],
}


@pytest.fixture(scope="module")
def published(tmp_path_factory):
    path = tmp_path_factory.mktemp("published") / "study.csv"
    path.write_text(FACTS)
    return str(path)


@pytest.fixture(scope="module")
def two(tmp_path_factory):
    """An index of two settings, evaluated twice, and its root; the first evaluation is outside any small tail."""
    root = tmp_path_factory.mktemp("results")
    curves = {method: np.stack([np.full_like(last, 0.1), last], axis=-1) for method, last in _arrays(FINALS)}
    more = {"fedau": {"diverged": np.array([0.0, 1.0])}}
    index = write_server_runs(root, curves, rounds=[20, 40], settings=[SINE, STATIONARY], more=more)
    return read_index(index), root


def _arrays(finals):
    return [(method, np.array(values)) for method, values in finals.items()]


@pytest.fixture(scope="module")
def table(two, published):
    return accuracy_table.tabulate(*two, tail=0.1, aided=["mifa"], published=published)


def test_means_deviations_and_differences_to_what_is_published(table):
    cells = table.tidy.set_index(["setting", "method", "metric"])
    k0 = cells.loc["sine availability", "fedswe_k0", "test"]
    assert k0["mean"] == pytest.approx(83)
    assert k0["sd"] == pytest.approx(np.sqrt(13))
    assert (k0["n"], k0["diverged"]) == (3, 0)
    assert k0[["published_mean", "difference"]].isna().all()
    assert cells.loc["sine availability", "fedavg_active", "train"]["difference"] == pytest.approx(81 - 82.1)
    assert cells.loc["stationary availability", "fedavg_active", "train"][["published_mean"]].isna().all()
    assert cells.loc["sine availability", "fedau", "test"]["diverged"] == 3


def test_ours_and_theirs_stand_side_by_side(table):
    shown = table.shown
    assert list(shown.index) == ["FedSWE (k = 0)", "FedAvg (active)", "FedAU", "MIFA"]
    sine, stationary = "sine availability", "stationary availability"
    assert list(shown.columns) == [
        (sine, "train", "ours"), (sine, "train", "paper"), (sine, "test", "ours"), (sine, "test", "paper"),
        (stationary, "train", "ours"), (stationary, "test", "ours"),
    ]  # fmt: skip
    assert shown.loc["FedAvg (active)", ("sine availability", "test", "ours")] == "80.0\u00a0±\u00a01.0"
    assert shown.loc["FedAvg (active)", ("sine availability", "test", "paper")] == "82.0\u00a0±\u00a01.3"
    assert shown.loc["FedAU", ("sine availability", "test", "paper")] == "82.5"
    assert shown.loc["FedSWE (k = 0)", ("sine availability", "test", "paper")] == "–"
    assert shown.loc["FedAU", ("sine availability", "test", "ours")].endswith("(diverged)")


def test_best_and_second_best_are_marked_without_the_aided(table):
    marks = table.marks
    assert list(marks["sine availability", "test", "ours"]) == ["bold", "underline", "", ""]
    assert list(marks["sine availability", "test", "paper"]) == [""] * 4  # the unpublished one may be the best
    assert list(marks["stationary availability", "test", "ours"]) == ["underline", "bold", "", ""]


def test_the_caption_says_what_was_run(table, two):
    for words in ("last 10 % of the rounds", "from 3 seeds"):
        assert words in table.caption
    for words in ("except MIFA", "Diverged: training diverged", "full-size"):
        assert words in " ".join(table.notes)
    index, root = two
    plain = accuracy_table.tabulate(index[index["method"] != "fedau"], root, tail=1.0)
    for words in ("except", "iverged", "Paper"):
        assert words not in " ".join([plain.caption, *plain.notes])
    assert "Bold and underlined: the best and the second best of the methods shown." in plain.notes


def test_equal_accuracies_share_a_mark_and_a_single_seed_has_no_deviation(tmp_path):
    curves = {"fedau": [[0.7]], "f3ast": [[0.7001]], "gfedavg": [[0.6]]}
    index = read_index(write_server_runs(tmp_path, curves, rounds=[20], settings=[SINE]))
    table = accuracy_table.tabulate(index, tmp_path, tail=0.1)
    assert list(table.marks["sine availability", "test"]) == ["bold", "bold", "underline"]
    assert list(table.shown["sine availability", "test"]) == ["70.0", "70.0", "60.0"]
    assert "from 1 seed." in table.caption
    assert "±" not in table.caption


def test_a_single_run_is_not_ranked_against_means_over_seeds(tmp_path):
    curves = {"fedau": [[0.70], [0.71], [0.72]], "f3ast": [[0.9], [0.9], [0.9]]}
    index = read_index(write_server_runs(tmp_path, curves, rounds=[20], settings=[SINE]))
    is_kept = (index["method"] == "fedau") | (index["seed"] == index["seed"].min())
    table = accuracy_table.tabulate(index[is_kept], tmp_path, tail=0.1)
    assert list(table.marks["sine availability", "test"]) == ["", ""]


def test_a_table_of_only_unrecorded_metrics_is_refused(tmp_path):
    index = read_index(write_runs(tmp_path, {"dfedavg": 0.0}, seeds=1))
    with pytest.raises(DataError, match=r"analysis.metrics: \['train'\], expected a metric that these runs record"):
        accuracy_table.tabulate(index, tmp_path, tail=0.1, metrics=["train"])


def test_other_factors_make_blocks_of_rows(tmp_path):
    settings = [
        ({"task": task, "availability": kind}, server_spec(task, kind=kind))
        for task in ("svhn", "cifar10")
        for kind in ("stationary", "staircase", "sine")
    ]
    curves = {"fedau": np.arange(6).reshape(6, 1, 1) / 10, "f3ast": [[0.9]]}
    index = read_index(write_server_runs(tmp_path, curves, rounds=[20], settings=settings))
    shown = accuracy_table.tabulate(index, tmp_path, tail=0.1).shown
    assert list(shown.index)[:3] == [
        ("stationary availability", "FedAU"),
        ("stationary availability", "F3AST"),
        ("staircase availability", "FedAU"),
    ]
    assert list(shown.columns.get_level_values(0)) == ["SVHN", "SVHN", "CIFAR-10", "CIFAR-10"]
    assert list(shown.loc[("staircase availability", "FedAU")]) == ["11.0", "10.0", "41.0", "40.0"]
    write_latex(shown, tmp_path / "t.tex", "c", "n")
    assert r"\cline{1-6}" in (tmp_path / "t.tex").read_text()


def test_marks_are_written_and_the_rest_is_escaped(table, tmp_path):
    shown = table.shown.rename(index={"FedSWE (k = 0)": "<k_0>"})
    marks = table.marks.rename(index={"FedSWE (k = 0)": "<k_0>"})
    write_html(shown, tmp_path / "t.html", table.caption, marks)
    page = (tmp_path / "t.html").read_text()
    for part in ("<b>83.0 ±\u00a03.6</b>", "<u>80.0 ±\u00a01.0</u>", "&lt;k_0&gt;"):
        assert part in page
    write_latex(shown, tmp_path / "t.tex", table.caption, "t", marks)
    text = (tmp_path / "t.tex").read_text()
    for part in (r"\textbf{83.0~$\pm$~3.6}", r"\underline{80.0~$\pm$~1.0}", r"$<$k\_0$>$", "~(diverged)"):
        assert part in text
    assert text.isascii()


@pytest.fixture
def rounds(tmp_path, published):
    """The table of first rounds of curves sampled every 20 rounds, in one setting on a data set."""

    def of(curves, targets, dataset="svhn", **options):
        evaluated = [20 * (place + 1) for place in range(len(next(iter(curves.values()))[0]))]
        settings = [({"availability": "sine"}, server_spec(dataset))]
        index = read_index(write_server_runs(tmp_path, curves, rounds=evaluated, settings=settings))
        options = {"chance": 10, "targets": targets, "published": published} | options
        return rounds_to_target.tabulate(index, tmp_path, **options)

    return of


def test_the_first_round_at_which_the_mean_over_seeds_reaches_a_target(rounds):
    table = rounds(
        {"fedau": np.array([[0.1, 0.5, 0.3, 0.9], [0.1, 0.1, 0.5, 0.5]]), "f3ast": [[0.2, 0.2, 0.2, 0.2]]},
        {"svhn": {"every": 20, "accuracy": [10, 20, 40, 80]}},
    )
    by_method = table.tidy.pivot(index="method", columns="target", values="rounds")
    assert list(by_method.loc["fedau"]) == [0, 40, 60, np.inf]
    assert list(by_method.loc["f3ast"]) == [0, 20, np.inf, np.inf]
    assert list(table.shown.columns)[-3:] == [
        ("sine availability", "40 %", "ours"),
        ("sine availability", "80 %", "ours"),
        ("sine availability", "80 %", "paper"),
    ]
    assert list(table.shown.loc["FedAU"]) == ["0", "40", "60", "60", "—", "—"]
    assert list(table.shown.loc["F3AST"]) == ["0", "20", "–", "—", "—", "–"]
    assert "every 20 (svhn) rounds" in table.notes[0]


def test_only_multiples_of_every_are_looked_at(rounds):
    curve = {"fedau": [[0.1, 0.9, 0.9, 0.5, 0.9, 0.9]]}
    table = rounds(curve, {"svhn": {"every": 40, "accuracy": [60]}})
    assert list(table.tidy["rounds"]) == [40]


def test_a_look_at_no_evaluated_round_is_an_error(rounds):
    with pytest.raises(DataError, match=r"svhn: no .*round .*multiple of 500"):
        rounds({"fedau": [[0.1, 0.9]]}, {"svhn": {"every": 500, "accuracy": [60]}})


def test_a_data_set_without_targets_is_looked_at_in_every_evaluated_round(rounds):
    table = rounds({"fedau": [[0.3, 0.6, 0.86]], "f3ast": [[0.1, 0.1, 0.2]]}, {}, dataset="digits", chance=20)
    assert list(table.tidy["target"][:4]) == [20, 40, 60, 80]
    assert list(table.tidy["rounds"][:4]) == [0, 40, 40, 60]
    assert "Paper" not in " ".join([table.caption, *table.notes])


@pytest.mark.slow
def test_every_baseline_has_its_own_differences_and_families(two):
    index, root = two
    runs = scores(index, root, 0.1)
    found = comparisons(runs, ["fedswe_k0", "mifa"], 0.5)
    assert list(found["baseline"].unique()) == ["fedswe_k0", "mifa"]
    alone = comparisons(runs, ["mifa"], 0.5)
    pd.testing.assert_frame_equal(found[found["baseline"] == "mifa"].reset_index(drop=True), alone)
    shown = comparison_table(found)
    assert list(shown["sine availability"]) == ["accuracy (%)", "Δ to FedSWE (k = 0)", "Δ to MIFA"]
    assert shown.loc["FedAU", ("sine availability", "Δ to FedSWE (k = 0)")].startswith("−22.00")
    assert shown.loc["FedAU", ("stationary availability", "Δ to MIFA")].startswith("−40.00")
    assert shown.loc["MIFA", (ALL, "Δ to MIFA")] == "–"
