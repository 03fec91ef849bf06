"""Tables and bars of gains: their metrics, and the published values beside whole and partly trained results."""

import json
import re
from dataclasses import replace
from functools import cache

import numpy as np
import pandas as pd
import pytest
from pydantic import ValidationError

from outagefl.analysis.measurements.cells import CellFinder, Cells
from outagefl.analysis.steps.checks.named_results import check_result
from outagefl.analysis.tables.engine.grid import TableGrid
from outagefl.analysis.tables.engine.named import tabulate
from outagefl.analysis.tables.engine.values import entries
from outagefl.analysis.tables.engine.writers import Grid, write_latex
from outagefl.analysis.wording.coverage import describe_rest, partial_title
from outagefl.conversion import as_model
from outagefl.errors import ConfigError
from outagefl.execution.provenance.records import WHOLE_METRICS
from outagefl.study.expand import analysis_of
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ExperimentAnalysis
from tests.support.simulated_cells import packaged_study

STUDY = packaged_study("sfg")
RESULTS = {name: as_model(NamedResult, each) for name, each in STUDY["results"].items()}  # as the jobs get them
ONLINE = np.array([0.8, 0.2, 0.6, 0.4])  # of four clients
BURSTY, IID, HETERO = (("cifar10", name) for name in ("bursty_0.8", "iid_0.6", "hetero_0.6"))
GAIN = "gain (points)"


@cache
def finder():
    return CellFinder("sfg", STUDY)


def write_run(folder, accuracy, *, steps=None, is_recorded=False):
    """Write a run with one final accuracy (in %) for all clients, or one for each."""
    metrics = {"accuracy": np.broadcast_to(accuracy, 4) / 100, "online": ONLINE}
    if steps:
        metrics["steps"] = steps * ONLINE
    rows = [
        {"round": 300, "time": 300.0, "client": client, "metric": metric, "value": value}
        for metric, values in metrics.items()
        for client, value in enumerate([values.mean(), *([] if is_recorded else values)], start=-1)
    ]
    folder.mkdir()
    pd.DataFrame(rows).to_parquet(folder / "metrics.parquet", index=False)
    record = {"spec": {"training": {"steps": 10}}} | ({WHOLE_METRICS: ""} if is_recorded else {})
    (folder / "run.json").write_text(json.dumps(record))


def cells_of(name, root, trained, **options):
    """Fill a result's cells. ``trained`` maps settings to the accuracies of each method's seeds."""
    cells = []
    for cell in finder().cells(RESULTS[name]):
        accuracies = trained.get(tuple(cell.levels.values()), {}).get(cell.method, [])
        runs = [f"{cell.method} {accuracy}" for accuracy in accuracies]
        for run, accuracy in zip(runs, accuracies, strict=True):
            if not (root / run).exists():
                write_run(root / run, accuracy, steps=25 * ("catch_up" in cell.method), **options)
        cells.append(replace(cell, runs=list(enumerate(runs))))
    analysis = analysis_of("sfg", STUDY, RESULTS[name].experiments[0])
    return Cells("sfg", STUDY, ExperimentAnalysis(**analysis, content=analysis), cells, root)


def table_of(name, root, trained, **options):
    def plain(shown):
        return shown.map(lambda field: field.replace("\u00a0", " "))

    table = tabulate(RESULTS[name], cells_of(name, root, trained, **options))
    return replace(table, shown=plain(table.shown), full=table.full and Grid(plain(table.full.shown)))


def sides(table, row, metric, column=""):
    """Return our field and the paper's, which is None if the table has no such column."""
    fields = table.shown.loc[row]
    heading = (column, metric) if fields.index.nlevels == 3 else (metric,)
    if fields.index.nlevels == 1:
        return [fields[metric], None]
    return [fields.get((*heading, "ours"), fields.get((*heading, ""))), fields.get((*heading, "paper"))]


def whole(table):
    return replace(table, shown=table.full.shown)


def everywhere(accuracies, without=""):
    factors = STUDY["experiments"]["main"]["factors"]
    return {(task, each): accuracies for task in factors["task"] for each in factors["availability"] if each != without}


def test_a_whole_row_stands_beside_the_papers_row(tmp_path):
    table = table_of("table_3", tmp_path, everywhere({"dfedavg": [60, 60, 60], "sfg_cut_catch_up": [59, 62, 65]}))
    assert table.shown.loc["SFG-Cut+catch-up"].to_list() == [
        *("62.0 ± 3.0", "72.0", "62.0 ± 3.0", "31.0", "62.0 ± 3.0", "85.1"),
        *("+2.00 [−5.45, 9.45]", "+5.06 [4.88, 5.25]", "+2.00 [−5.45, 9.45]", "+6.18"),  # 4.303 × 3 / √3 = 7.45
        *("48", "120", "72", "120", "24", "24", "2.50", "1.71"),
    ]
    assert table.tidy[[f"{GAIN} low", f"{GAIN} paper high"]].iloc[-1].to_list() == [-5.45, 5.25]
    assert sides(table, "DFedAvg", "local steps") == ["1.00", "1.00"]
    assert table.shown.index.to_list() == ["DFedAvg", "SFG-Cut+catch-up"]
    assert sides(whole(table), "SFG-Cut", GAIN) == ["not trained", "+3.97 [3.79, 4.15]"]
    assert "averaged over 3 data sets and 8 kinds of availability, unless a heading names fewer" in table.caption
    assert "brackets are 95 % intervals" in table.caption
    assert "whose unit is the seed" in table.notes[0]


def test_one_cell_stands_beside_its_own_published_value_or_none(tmp_path):
    table = table_of("table_3", tmp_path, {BURSTY: {"dfedavg": [65], "sfg_cut": [72], "aoi_received": [66]}})
    assert sides(table, "SFG-Cut", "accuracy") == ["72.0", "71.8 ± 0.6"]
    assert sides(table, "SFG-Cut", GAIN) == ["+7.00", "+6.50"]
    assert sides(table, "AoI", GAIN) == ["+1.00", "–"]
    assert table.shown.columns.get_level_values(0).unique().to_list() == ["accuracy", GAIN, "p10"]
    counts = table.tidy.set_index("method").loc["SFG-Cut", ["cells", "cells paper", "wins"]]
    assert counts.to_list() == [1, 1, 1]


def test_the_whole_grid_has_only_values_of_all_the_papers_settings(tmp_path):
    table = whole(table_of("table_3", tmp_path, {BURSTY: {"dfedavg": [65], "sfg_cut": [72]}}))
    assert sides(table, "SFG-Cut", "accuracy", "CIFAR-10") == ["1 of 8 trained", "70.7"]
    assert sides(table, "SFG-Cut+catch-up", "accuracy", "CIFAR-10") == ["not trained", "72.0"]


def test_a_whole_data_set_stands_beside_the_papers_column(tmp_path):
    trained = everywhere({"dfedavg": [60], "sfg_cut": [64]})
    table = table_of("table_3", tmp_path, {key: each for key, each in trained.items() if key[0] == "cifar10"})
    assert sides(table, "SFG-Cut", "accuracy") == ["64.0", "70.7"]
    assert table.caption.endswith("and are averaged over 8 kinds of availability.")
    assert partial_title("Main results", table.coverage) == "Main results, for CIFAR-10"


def test_the_published_gain_is_of_the_cells_that_have_a_baseline(tmp_path):
    trained = everywhere({"sfg_cut": [64]}) | everywhere({"dfedavg": [60], "sfg_cut": [64]}, without="stunner")
    table = table_of("table_3", tmp_path, trained)
    of_all, _, with_baseline = table.shown.index
    assert of_all == ("mean of all 24 settings", "SFG-Cut")
    assert sides(table, of_all, "accuracy", "CIFAR-10") == ["64.0", "70.7"]
    assert sides(table, of_all, GAIN) == ["–", "–"]
    assert with_baseline[0].startswith("mean of 21 settings: i.i.d. 0.6, bursty 0.6")
    assert sides(table, with_baseline, GAIN) == ["+4.00", "+3.90"]


def test_cells_count_equally_whatever_their_numbers_of_seeds(tmp_path):
    trained = {BURSTY: {"dfedavg": [60] * 3, "sfg_cut": [65, 66, 67]}, IID: {"dfedavg": [60], "sfg_cut": [62]}}
    tidy = table_of("table_3", tmp_path, trained).tidy.set_index("method")
    assert tidy.loc["SFG-Cut", [GAIN, f"{GAIN} paper"]].to_list() == [4, 5.75]


IN_BURSTY, IN_HETERO = (f"CIFAR-10 under {name} availability" for name in ("bursty 0.8", "hetero 0.6"))
UNEVEN = {BURSTY: {"dfedavg": [65], "sfg": [71], "sfg_cut": [72]}, HETERO: {"dfedavg": [60], "sfg_cut": [62]}}


def test_a_method_does_not_fall_behind_because_it_alone_is_trained_in_a_harder_setting(tmp_path):
    table = table_of("table_3", tmp_path, UNEVEN)
    gains = [sides(table, (IN_BURSTY, row), GAIN) for row in ("SFG-L", "SFG-Cut")]
    assert gains == [["+6.00", "+6.30"], ["+7.00", "+6.50"]]
    assert sides(table, (IN_BURSTY, "SFG-Cut"), "accuracy") == ["72.0", "71.8 ± 0.6"]
    assert table.shown.loc[IN_HETERO].index.to_list() == ["DFedAvg", "SFG-Cut"]
    states = table.tidy.set_index("method").loc[["SFG-L", "SFG-Cut"], "state"]
    assert states.to_list() == ["1 of 24 trained", "2 of 24 trained, 1 left out"]


def test_a_partly_trained_table_names_the_settings_behind_its_values(tmp_path):
    table = table_of("table_3", tmp_path, UNEVEN)
    assert partial_title("T", table.coverage) == "T, for CIFAR-10 under bursty 0.8 and hetero 0.6 availability"
    assert describe_rest(table.coverage, "train") == (
        "The paper also has 22 more settings and 9 more methods. `train` trains the rest."
    )
    pools = table.tidy.set_index("method")["CIFAR-10 pools only"]
    assert pools.dropna().to_dict() == dict.fromkeys(["DFedAvg", "SFG-L", "SFG-Cut"], "bursty 0.8 (availability)")


def test_a_setting_with_only_the_baseline_is_not_named_in_a_table_of_gains(tmp_path):
    table = table_of("table_19", tmp_path, {BURSTY: {"dfedavg": [60], "reset": [61]}, HETERO: {"dfedavg": [60]}})
    assert partial_title("T", table.coverage) == f"T, for {IN_BURSTY}"


def test_a_fully_trained_method_keeps_all_its_settings_and_also_stands_beside_a_partly_trained_one(tmp_path):
    trained = everywhere({"dfedavg": [60], "sfg_cut": [64]}) | {BURSTY: {"dfedavg": [60], "sfg_cut": [88], "sfg": [66]}}
    table = table_of("table_3", tmp_path, trained)
    assert sides(table, ("mean of all 24 settings", "SFG-Cut"), GAIN) == ["+5.00", "+3.97 [3.79, 4.15]"]
    assert [sides(table, (IN_BURSTY, row), GAIN)[0] for row in ("SFG-L", "SFG-Cut")] == ["+6.00", "+28.00"]


def test_methods_without_a_common_setting_stand_apart(tmp_path):
    trained = {BURSTY: {"dfedavg": [65], "sfg": [71]}, HETERO: {"dfedavg": [60], "sfg_cut": [62]}}
    gains = table_of("table_3", tmp_path, trained).shown[GAIN, "ours"]
    assert gains[gains != "–"].to_dict() == {(IN_BURSTY, "SFG-L"): "+6.00", (IN_HETERO, "SFG-Cut"): "+2.00"}


def test_a_sparse_table_gets_a_row_for_each_trained_cell(tmp_path):
    shown = table_of("table_12", tmp_path, {BURSTY: {"dfedavg": [65], "sfg": [71]}, HETERO: {"sfg_cut": [62]}}).shown
    assert shown["accuracy", "ours"].to_dict() == {
        ("bursty 0.8", "DFedAvg"): "65.0",
        ("bursty 0.8", "SFG-L"): "71.0",
        ("hetero 0.6", "SFG-Cut"): "62.0",
    }


BY_CLIENT = {HETERO: {"dfedavg": [(50, 60, 70, 80)], "sfg_cut": [(90, 61, 73, 82)]}}


def test_the_percentile_ranks_clients_by_score_and_the_quartiles_by_availability(tmp_path):
    assert sides(table_of("table_3", tmp_path, BY_CLIENT), "SFG-Cut", "p10") == ["+11.60", None]  # 64.6 − 53
    row = table_of("table_34", tmp_path, BY_CLIENT).shown.loc["SFG-Cut"]
    assert row.to_list() == ["+1.00", "+2.00", "+3.00", "+40.00"]


def test_recorded_runs_have_a_gain_but_no_percentile(tmp_path):
    table = table_of("table_3", tmp_path, BY_CLIENT, is_recorded=True)
    assert [sides(table, "SFG-Cut", metric)[0] for metric in (GAIN, "p10")] == ["+11.50", None]
    assert "recorded runs do not keep" in table.notes[-1]


def test_each_row_may_have_its_own_baseline(tmp_path):
    trained = {BURSTY: {"dfedavg": [60], "neighbours_lag": [61], "lag_received": [62], "sfg": [65]}}
    shown = table_of("table_31", tmp_path, trained).shown
    assert shown.loc["lags"].to_list() == ["+1.00", "+5.00", "+6.30", "+4.00"]
    assert shown.loc["lags with the receiver pinned"].to_list() == ["+2.00", "+5.00", "+6.30", "+3.00"]


def test_groups_keep_their_order_in_a_table_with_gaps(tmp_path):
    published = table_of("table_20", tmp_path, {}).shown.xs("paper", axis=1, level=2)
    assert published.loc["lags"].to_list() == ["+3.97", "+3.81", "–", "+1.97", "–", "+3.49"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "name",
    ["figure_2", "figure_4", "figure_8", *(f"table_{n}" for n in (4, 5, 8, 13, 15, 18, 19, 20, 25, 27, 28, 29, 31))],
)
def test_the_stated_values_follow_from_table_12(name, tmp_path):
    result, cells = RESULTS[name], cells_of(name, tmp_path, {})
    compared = 0
    for block in result.table.blocks if result.table else result.figure.bars:
        bare = block.model_copy(update={"published": {}, "published_rows": {}})
        both = [entries(TableGrid(each, cells.cells, result.methods), cells) for each in (block, bare)]
        for stated, derived in zip(*both, strict=True):
            for one, other in zip(stated.values, derived.values, strict=True):
                if other.published:
                    rounding = 0.03 if stated.cells > 20 else 0.1  # Table 12 has one decimal, whose errors average out
                    assert one.published.mean == pytest.approx(other.published.mean, abs=rounding), stated
                    compared += 1
    assert compared


def test_every_layout_suits_the_study():
    for name, result in RESULTS.items():
        check_result(result, STUDY, name)


def test_every_result_of_the_paper_is_declared_and_the_main_text_needs_no_appendix():
    figures = [1, 2, "3a", "3b", "3c", "3d", *range(4, 10)]
    assert {*(f"table_{n}" for n in range(1, 36)), *(f"figure_{n}" for n in figures)} <= set(RESULTS)
    for name in ("table_3", "figure_2", "figure_3c", "figure_3d"):
        assert not any(STUDY["experiments"][each].get("appendix") for each in RESULTS[name].experiments)


POOLED = {"rows": ["method"], "mean_over": ["task", "availability"], "metrics": ["gain"], "baseline": "dfedavg"}


@pytest.mark.parametrize(
    ("kind", "changes", "message"),
    [
        ("table", {"methods": ["rest"]}, "table.methods: unknown method 'rest'"),
        ("table", {"methods": ["dfedavg"]}, "table: shows nothing"),
        ("table", {"groups": {"kind": {"a": ["reset"]}}}, "a name that is in rows or columns"),
        ("table", {"groups": {"method": {"a": ["reset"]}}}, "a name that no factor has"),
        ("table", {"groups": {"kind": {"a": ["rest"]}}, "rows": ["kind"]}, "groups.kind.a: unknown method or level"),
        ("table", {"groups": {"kind": {"a": ["reset", "self_only"]}}, "rows": ["kind"]}, "'method' has several"),
        ("table", {"baseline": {"reset": "self_only"}}, "a method for every row"),
        ("table", {"metrics": ["wins"], "interval": True}, "no interval without a gain"),
        ("table", {"published_rows": {"rest": {"gain": 1}}}, "published_rows: unknown row 'rest'"),
        ("table", {"published_rows": {"reset": {"gain": [1, 2]}}}, "published_rows.reset.gain: [1"),
        ("table", {"tuned": ["rate"]}, "table.tuned: unknown factor 'rate'"),
        ("table", {"tuned": ["experiment"]}, "a factor of the experiment"),
        ("table", {"beside": [POOLED]}, "beside[0].title"),
        ("table", {"beside": [POOLED | {"baseline": "reset"}]}, "beside[0].rows: unknown row 'dfedavg'"),
        ("figure", {"line": "always_on"}, "bars[0].line: unknown row 'always_on'"),
        ("figure", {"metrics": ["wins"]}, "some of gain"),
        ("figure", {"rows": []}, "one name"),
    ],
)
def test_a_layout_with_a_mistake_is_refused(kind, changes, message):
    layout = POOLED | changes
    content = {"title": "Gains", "experiment": "halves", kind: layout if kind == "table" else {"bars": [layout]}}
    with pytest.raises((ConfigError, ValidationError), match=re.escape(message)):
        check_result(NamedResult.model_validate(content), STUDY, "results.mine")


def test_table_3_has_no_empty_heading_and_does_not_average_over_one_round(tmp_path):
    table = table_of("table_3", tmp_path, {})
    write_latex(table.shown, tmp_path / "table.tex", table.caption, "table")
    text = (tmp_path / "table.tex").read_text()
    assert "{c}{}" not in text
    assert "Accuracies are in \\%, after the last round." in text
    assert "over the last round" not in text


def at_rates(setting, **accuracies):
    """Give each method one seed at each of the first rates of Table 32."""
    by_rate = zip(("0.02", "0.05", "0.1", "0.2"), *accuracies.values(), strict=False)
    return {(*setting, rate): {m: [a] for m, a in zip(accuracies, row, strict=True)} for rate, *row in by_rate}


RATES = (
    at_rates(BURSTY, dfedavg=[50, 61, 60, 40], sfg=[66, 64, 62, 40])
    | at_rates(HETERO, dfedavg=[50, 57, 62, 40], sfg=[66, 64, 62, 40])
    | at_rates(("femnist", "bursty_0.8"), dfedavg=[70, 70, 70, 80], sfg=[70, 82, 70, 70])
    | at_rates(("cifar10", "stunner"), dfedavg=[10, 99], sfg=[10, 99])  # two rates are missing, so it must not count
)


def test_each_method_and_the_baseline_have_their_own_best_level_for_a_data_set(tmp_path):
    table = table_of("table_32", tmp_path, RATES)
    assert table.shown.columns.to_list() == [("", "accuracy"), ("Difference", GAIN)]  # Table 12 is not of tuned rates
    assert table.shown["", "accuracy"].xs("DFedAvg", level=1).to_list() == ["60.0", "62.0", "80.0"]
    assert table.shown["", "accuracy"].xs("SFG-L", level=1).to_list() == ["66.0", "66.0", "82.0"]
    assert table.shown["Difference", GAIN].xs("SFG-L", level=1).to_list() == ["+6.00", "+4.00", "+2.00"]
    assert table.tidy.set_index("method").loc["SFG-L", GAIN] == 4
    chosen = "CIFAR-10: 0.1 for DFedAvg, 0.02 for SFG-L. Our best on FEMNIST: 0.2 for DFedAvg, 0.05 for"
    assert chosen in " ".join(table.notes)


def test_a_metric_must_suit_the_engine_of_each_method_that_it_reads():
    study = STUDY | {"methods": STUDY["methods"] | {"reset": {"engine": "server", "rule": "fedavg_active"}}}

    def check(**changes):
        content = {"title": "Gains", "experiment": "halves", "table": POOLED | {"metrics": ["gain_q1"]} | changes}
        check_result(NamedResult.model_validate(content), study, "results.mine")

    check(methods=["self_only"])
    for changes in ({}, {"methods": ["self_only"], "baseline": "reset"}):
        with pytest.raises(ConfigError, match="that the engine server records"):
            check(**changes)
