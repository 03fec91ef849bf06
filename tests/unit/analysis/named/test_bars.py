"""Figures of bars: a partial one has the bars that have runs, and those that stand together pool the same settings."""

import numpy as np
import pytest

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.figures.engine import named as figure
from outagefl.analysis.figures.engine.captions import caption_of
from outagefl.analysis.measurements.coverage import Coverage
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.unit.analysis.named.test_gains import BURSTY, HETERO, IID, RATES, RESULTS, cells_of

pytestmark = pytest.mark.slow


def draw(name, root, trained, rest=None, **options):
    with drawing.theme():
        return figure.draw(RESULTS[name], cells_of(name, root, trained, **options), rest)


def marks(axes):
    return [line.get_xydata()[0] for line in axes.lines if line.get_marker() == "D"]


def title(axes):
    return " ".join(axes.get_title().split())


def texts(artists):
    return [" ".join(each.get_text().split()) for each in artists]


def dashes(axes):
    return [line.get_ydata()[0] for line in axes.lines if line.get_linestyle() == "--"]


def test_a_partial_figure_has_only_trained_bars_each_with_the_published_mark_of_its_own_setting(tmp_path):
    trained = {BURSTY: {"dfedavg": [65], "sfg_cut": [72], "receiver_kept": [67], "always_on": [74]}}
    drawn = draw("figure_2", tmp_path, trained)
    _, by_data_set, ablations = drawn.axes
    assert [bar.get_width() for bar in ablations.patches] == pytest.approx([7, 2])
    assert [x for x, _ in marks(ablations)] == pytest.approx([6.5])
    assert texts(ablations.get_yticklabels()) == ["SFG-Cut", "Receiver kept"]
    assert all("bursty 0.8" in title(axes) for axes in drawn.axes)
    assert texts(by_data_set.get_xticklabels()) == ["CIFAR-10"]
    assert texts(by_data_set.get_legend().get_texts()) == ["SFG-Cut", "Always on"]
    assert (*dashes(by_data_set), marks(by_data_set)[-1][1]) == pytest.approx((9, 73.7 - 65.3))
    assert caption_of(drawn).legend == ("ours", "published value")
    assert "CIFAR-10 under bursty 0.8" in caption_of(drawn).title
    assert caption_of(drawn).text.startswith("Bars show the gain in accuracy over DFedAvg after the last round")
    assert "covers 1 of 24 settings: CIFAR-10 under bursty 0.8" in caption_of(drawn).text
    assert_nothing_is_cut_off_or_overlaps(drawn)


def test_bars_that_stand_together_pool_the_same_settings(tmp_path):
    trained = {
        BURSTY: {"dfedavg": [65], "sfg": [70], "sfg_cut": [72]},
        IID: {"dfedavg": [69], "sfg_cut": [71], "always_on": [73]},
        HETERO: {"dfedavg": [66], "aoi_ipw": [67]},
    }
    drawn = draw("figure_2", tmp_path, trained, rest=lambda cells: str(len(Coverage.of(cells).other_settings)))
    by_rule, by_data_set, ablations = drawn.axes
    assert [bar.get_width() for bar in ablations.patches] == pytest.approx([4.5])
    assert len({"SFG-L", "SFG-Cut"} & set(texts(by_rule.get_yticklabels()))) == len(by_rule.patches) == 2
    assert [bar.get_width() for bar in by_rule.patches] == pytest.approx([5, 7])
    assert not dashes(by_data_set)  # it has another setting than the bars
    left_out, *_, rest = caption_of(drawn).notes
    assert "pool only the settings that all of them have" in left_out
    assert "hetero 0.6" in left_out
    assert rest == "22"


def test_a_complete_figure_keeps_the_layout_and_the_published_means_of_the_paper(tmp_path):
    cells = cells_of("figure_3c", tmp_path, {}).cells
    accuracies = {cell.method: [60 + (cell.method != "dfedavg") * gain for gain in (1, 2, 3)] for cell in cells}
    drawn = draw("figure_3c", tmp_path, {tuple(cell.levels.values()): accuracies for cell in cells})
    (axes,) = drawn.axes
    assert (title(axes), caption_of(drawn).title) == ("", RESULTS["figure_3c"].title)
    assert [x for x, _ in marks(axes)] == pytest.approx([0.99, 1.05, 1.05, 2.48])
    assert "as means over 3 paired seeds, each averaged over 12 settings" in caption_of(drawn).text
    assert "95 % interval" in caption_of(drawn).legend
    assert not caption_of(drawn).notes
    assert drawn.get_figwidth() == drawing.WIDTH


@pytest.mark.parametrize(("name", "count"), [("figure_3c", 4), ("figure_3d", 24), ("figure_9", 56)])
def test_untrained_bars_show_the_published_values_and_say_so(name, count, tmp_path):
    drawn = draw(name, tmp_path, {})
    (axes,) = drawn.axes
    assert np.isfinite(marks(axes)).all(axis=1).sum() == count
    assert not axes.patches
    assert drawn.get_suptitle() == "Published values only"
    assert caption_of(drawn).title.endswith(": published values only")


@pytest.mark.parametrize(
    ("methods", "reason"), [(["sfg"], "needs runs of a method and of DFedAvg"), (["sfg", "dfedavg"], "single clients")]
)
def test_runs_that_give_no_gain_leave_the_published_values_and_a_reason(methods, reason, tmp_path):
    drawn = draw("figure_3d", tmp_path, {HETERO: {method: [60] for method in methods}}, is_recorded=True)
    assert np.isfinite(marks(drawn.axes[0])).all(axis=1).sum() == 24
    assert reason in caption_of(drawn).notes[-1]


def test_bars_may_come_from_different_experiments_and_each_cluster_names_its_settings(tmp_path):
    drawn = draw("figure_4", tmp_path, RATES | {("cifar10", "0.6"): {"dfedavg": [60], "sfg": [63]}})
    (protocols,) = drawn.axes
    assert [bar.get_height() for bar in protocols.patches] == pytest.approx([4, 3])
    tuned, failing = texts(protocols.get_xticklabels())
    assert tuned.startswith("tuned learning rates (")
    assert failing == "60 % of links fail (CIFAR-10)"
    assert not marks(protocols)  # the paper gives only means over all their settings
    assert_nothing_is_cut_off_or_overlaps(drawn)
