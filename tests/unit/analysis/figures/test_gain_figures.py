"""Figures of gains by one and by two factors: what they show, and that all of it is seen."""

import pytest
from matplotlib.collections import LineCollection, PathCollection
from scipy import stats

from outagefl.analysis.figures import gain_by_level, gain_by_two_factors
from outagefl.analysis.measurements.runs import read_index, scores
from outagefl.analysis.stats.effects import pair
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.support.synthetic_runs import write_runs

pytestmark = pytest.mark.usefixtures("theme")

GAINS = {"local": 0.05, "dfedavg": 0.0, "sfg": 0.03, "sfg_cut": 0.04}
LEVELS = ["10", "2", "30"]  # in the order of numbers: 2, 10, 30
BOTH = ["rule.gamma", "rule.margin"]


def runs(root, settings, seeds=4, gains=GAINS):
    return read_index(write_runs(root, gains, settings=settings, seeds=seeds))


def by_level(index, root, level="clients"):
    return gain_by_level.draw(index, root, baseline=["dfedavg", "sfg"], tail=0.1, level=level)


@pytest.fixture
def sweep(tmp_path):
    """An experiment of one numeric factor and two topologies."""
    settings = [{"topology": where, "clients": level} for where in ("ring", "complete") for level in LEVELS]
    return runs(tmp_path, settings), tmp_path


@pytest.mark.slow
def test_a_gain_is_the_mean_over_pairs_with_its_interval(sweep):
    index, root = sweep
    figure = by_level(index, root)
    assert [axes.get_title() for axes in figure.axes] == ["ring", "complete"]
    pairs = pair(scores(index, root, 0.1), "dfedavg")
    for axes in figure.axes:
        assert [tick.get_text() for tick in axes.get_xticklabels()] == ["2", "10", "30"]
        own = pairs[(pairs["topology"] == axes.get_title()) & (pairs["method"] == "sfg_cut")]
        by_clients = [own.loc[own["clients"] == level, "value"] for level in ("2", "10", "30")]
        [line] = [line for line in axes.get_lines() if line.get_color() == "#d55e00"]
        assert line.get_ydata() == pytest.approx([values.mean() for values in by_clients])
        dots = axes.findobj(PathCollection)[-1].get_offsets()
        assert len(set(dots[:, 0])) == len(own)
        for place, values in enumerate(by_clients):
            assert list(dots[dots[:, 0].round() == place, 1]) == pytest.approx(list(values))
        ends = {end[1] for lines in axes.findobj(LineCollection) for piece in lines.get_segments() for end in piece}
        expected = stats.t.interval(0.95, 3, by_clients[0].mean(), stats.sem(by_clients[0]))
        assert all(any(abs(end - one) < 1e-9 for one in ends) for end in expected)
    assert figure.axes[0].get_ylabel() == "gain over DFedAvg (points)"
    assert [text.get_text() for text in figure.legends[0].get_texts()] == [
        "Local",
        "SFG-L",
        "SFG-Cut",
        "a seed",
        "95 % interval",
    ]


@pytest.mark.slow
def test_no_gain_is_always_in_the_picture_and_panels_are_alike(sweep):
    figure = by_level(*sweep)
    assert len({axes.get_ylim() for axes in figure.axes}) == 1
    assert figure.axes[0].get_ylim()[0] < 0
    assert_nothing_is_cut_off_or_overlaps(figure)


def grid(root, gammas=("0.5", "1"), margins=("0", "3", "16"), seeds=3):
    """An experiment of two factors that only sfg_cut has; the other methods have the same runs in all cells."""
    index = runs(root, [dict(zip(BOTH, (g, m), strict=True)) for g in gammas for m in margins], seeds)
    first = index.drop_duplicates(["method", "seed"]).set_index(["method", "seed"])
    for column in ("run", "checksum"):
        same = [first.loc[key, column] for key in zip(index["method"], index["seed"], strict=True)]
        index[column] = index[column].where(index["method"] == "sfg_cut", same)
    return index


def heat_map(index, root):
    return gain_by_two_factors.draw(index, root, baseline=["dfedavg"], tail=0.1, levels=BOTH)


@pytest.mark.slow
def test_a_heat_map_tells_the_gain_of_every_cell(tmp_path):
    index = grid(tmp_path)
    figure = heat_map(index, tmp_path)
    pairs = pair(scores(index, tmp_path, 0.1), "dfedavg")
    axes = figure.axes[0]
    assert axes.get_title() == "SFG-Cut"
    assert (axes.get_xlabel(), axes.get_ylabel()) == ("margin", "γ")
    cells = {tuple(map(int, text.get_position())): text.get_text() for text in axes.texts}
    assert len(cells) == 6
    for column, margin in enumerate(["0", "3", "16"]):
        own = pairs[(pairs["method"] == "sfg_cut") & (pairs["rule.gamma"] == "1") & (pairs["rule.margin"] == margin)]
        assert cells[column, 1] == f"{own['value'].mean():+.1f}\n±{stats.tstd(own['value']):.1f}"
        assert axes.collections[0].get_array()[1, column] == pytest.approx(own["value"].mean())
    assert_nothing_is_cut_off_or_overlaps(figure)


def test_a_heat_map_shows_every_seed_in_its_cell_on_one_scale(tmp_path):
    index = grid(tmp_path)
    axes = heat_map(index, tmp_path).axes[0]
    pairs = pair(scores(index, tmp_path, 0.1), "dfedavg").query("method == 'sfg_cut'")
    dots = [dot for strip in axes.findobj(PathCollection) for dot in strip.get_offsets()]
    assert len(dots) == len(pairs)
    assert axes.get_ylim() == (0, 2)
    own = pairs.loc[(pairs["rule.gamma"] == "1") & (pairs["rule.margin"] == "16"), "value"]
    shown = [(x - 2.5) / gain_by_two_factors.STRIP for x, y in dots if x > 2 and y > 1]
    assert shown == pytest.approx(list(own / pairs["value"].abs().max()))


def test_a_heat_map_of_what_changes_nothing_shows_every_method(tmp_path):
    index = grid(tmp_path)
    first = index.drop_duplicates(["method", "seed"]).set_index(["method", "seed"])
    keys = list(zip(index["method"], index["seed"], strict=True))
    index = index.assign(**{column: [first.loc[key, column] for key in keys] for column in ("run", "checksum")})
    assert len(heat_map(index, tmp_path).axes) == 4


@pytest.mark.slow
def test_a_heat_map_of_one_seed_has_no_deviations(tmp_path):
    figure = heat_map(grid(tmp_path, seeds=1), tmp_path)
    assert not any("±" in text.get_text() for text in figure.axes[0].texts)


def test_a_heat_map_of_a_single_cell_shows_every_method(tmp_path):
    index = grid(tmp_path, gammas=("0.5",), margins=("3",))
    titles = [axes.get_title() for axes in heat_map(index, tmp_path).axes[:-1]]
    assert titles == ["Local", "SFG-L", "SFG-Cut"]
