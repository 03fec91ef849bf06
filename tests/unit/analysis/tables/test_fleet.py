"""The table of time, traffic, wasted work and accuracy by client."""

import numpy as np
import pytest

from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.tables.engine.writers import write_html, write_latex
from outagefl.analysis.tables.fleet import tabulate
from outagefl.errors import DataError
from tests.support.fleet_runs import write_experiment

RISING = [30, 60, 70, 80]  # reaches 60 % in round 4 of 8
SLOW = [{"accuracy": RISING, "seconds": seconds} for seconds in (10, 11, 12)]


def fleet(root, methods, baseline=("slow",), target=60):
    return tabulate(write_experiment(root, methods), root, tail=0.1, baseline=baseline, target=target)


def entry(table, measure, method):
    return table.tidy.set_index(["measure", "method"]).loc[measure, method]


def test_values_and_paired_differences_are_those_worked_out_on_paper(tmp_path):
    fast = [{"accuracy": RISING, "seconds": 5, "wasted": wasted} for wasted in (40, 50, 60)]
    table = fleet(tmp_path, {"slow": SLOW, "fast": fast})
    time = entry(table, "time_to_accuracy", "fast")  # 20 s against 40, 44 and 48 s
    half_width = 4.302653 * 4 / np.sqrt(3)
    assert list(time[["value", "difference", "low", "high"]]) == pytest.approx(
        [20, -24, -24 - half_width, -24 + half_width]
    )
    assert list(table.shown.loc["time to 60 % accuracy (s)"]) == [
        "44.0\xa0±\xa04.0",
        "20.0\xa0±\xa00.0",
        "−24.0** [−33.9,\xa0−14.1]",
    ]
    assert entry(table, "wasted_share", "fast")["difference"] == 25
    assert entry(table, "bytes_to_accuracy", "fast")["value"] == 8
    assert entry(table, "worst_tenth_accuracy", "slow")["value"] == 40
    # The shortest run ends after 40 s. By then the slow runs were last evaluated in rounds 4, 2 and 2.
    assert list(entry(table, "accuracy_at", "slow")[["at", "value"]]) == [40, 40]
    write_html(table.shown, tmp_path / "table.html", table.caption)
    write_latex(table.shown, tmp_path / "table.tex", table.caption, "fleet")


def test_runs_that_miss_the_target_are_counted_and_shown(tmp_path):
    stuck = [{"accuracy": RISING, "seconds": 20}, *[{"accuracy": [30] * 4, "seconds": 20}] * 2]
    table = fleet(tmp_path, {"slow": SLOW, "stuck": stuck})
    assert list(table.shown.loc["time to 60 % accuracy (s)", "stuck"]) == ["not reached (1 of 3 runs reach it)", "+∞"]
    assert list(entry(table, "time_to_accuracy", "stuck")[["reached", "pairs", "test"]]) == [1, 3, "sign"]
    assert "sign test" in " ".join(table.notes)


def test_a_run_that_ends_before_its_partner_reaches_the_target_is_not_called_slower(tmp_path):
    table = fleet(tmp_path, {"slow": SLOW, "short": [{"accuracy": [30] * 4, "seconds": 1}] * 3})
    assert list(table.shown.loc["time to 60 % accuracy (s)", "short"]) == ["not reached", "unknown"]
    assert entry(table, "bytes_to_accuracy", "short")["difference"] == np.inf  # it has sent 16 MB, its partner 8


def test_a_method_without_a_cohort_has_dashes_and_each_baseline_a_column(tmp_path):
    plain = [{"accuracy": RISING, "seconds": None, "fleet": False}] * 3
    table = fleet(tmp_path, {"slow": SLOW, "plain": plain}, baseline=["slow", "plain"], target=None)
    assert list(table.shown.loc["total traffic (MB)"]) == ["16.0\xa0±\xa00.0", DASH, DASH, DASH]
    assert not any("60 %" in heading for heading in table.shown.index)


def test_two_seeds_give_no_interval_and_long_times_are_in_hours(tmp_path):
    lengths = {"slow": 3600, "fast": 1800}
    runs = {name: [{"accuracy": RISING, "seconds": size * n} for n in (1, 2)] for name, size in lengths.items()}
    assert list(fleet(tmp_path, runs).shown.loc["total time (h)"]) == [
        "12.00\xa0±\xa05.66",
        "6.00\xa0±\xa02.83",
        "−6.00",
    ]


def test_runs_without_any_metric_of_fleets_are_refused(tmp_path):
    with pytest.raises(DataError, match=r"fleet needs.*'cohort', 'devices' or 'clock'"):
        fleet(tmp_path, {"slow": [{"accuracy": RISING, "seconds": None, "fleet": False}]})
