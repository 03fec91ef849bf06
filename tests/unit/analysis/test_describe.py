"""Tables and figures of data sets, partitions and traces: what they say and show."""

from __future__ import annotations

import re
from itertools import pairwise

import numpy as np
import pytest
from hypothesis import given
from hypothesis import strategies as st
from hypothesis.extra.numpy import arrays as matrices
from matplotlib.backends.backend_agg import FigureCanvasAgg

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.figures.standard import datasets, traces
from outagefl.data.catalog import sources
from outagefl.data.image_data import PreparedData
from outagefl.data.trace import OFFLINE, ONLINE, UNKNOWN, Trace
from outagefl.simulation.scenario.partitions import Partition
from tests.paths import REPOSITORY

pytestmark = pytest.mark.usefixtures("theme")

STATES = matrices(np.int8, st.tuples(st.integers(1, 12), st.integers(1, 4)), elements=st.integers(-1, 1))


def drawn(figure):
    """The figure after it was laid out; nothing may stick out of it."""
    canvas = FigureCanvasAgg(figure)
    with drawing.theme():
        canvas.draw()
    box, whole = figure.get_tightbbox(canvas.get_renderer()), figure.get_size_inches()
    assert box.x0 >= 0
    assert box.y0 >= 0
    assert box.x1 <= whole[0]
    assert box.y1 <= whole[1]
    return figure


# --- Data sets and partitions ---


def images(channels=3, classes=3, each=4):
    """Every image of class k is all of the value 10 · k; class 2 has one training image only."""
    labels = np.repeat(np.arange(classes), each)
    labels = np.delete(labels, np.flatnonzero(labels == 2)[1:])
    pictures = np.broadcast_to((10 * labels).astype(np.uint8)[:, None, None, None], (len(labels), 5, 5, channels))
    names = tuple(f"class {k}" for k in range(classes))
    return PreparedData(
        pictures, labels, pictures[:2], labels[:2], names, (0.25,) * channels, (0.5,) * channels, "made for the test"
    )


@pytest.mark.parametrize("channels", [2, 13])
def test_samples_of_any_channels_are_drawn_in_colour(channels):
    [sheet] = datasets.sample_sheet(images(channels)).axes[0].images
    assert sheet.get_array().shape == (15, 50, 3)


def test_images_are_counted_by_class_and_in_all():
    table = datasets.class_counts(images())
    assert table.to_dict("list") == {
        "class": ["class 0", "class 1", "class 2", "all"],
        "train": [4, 4, 1, 9],
        "test": [2, 0, 0, 2],
    }


@pytest.mark.parametrize("channels", [1, 3])
def test_a_sheet_shows_each_class_in_its_row(channels):
    [axes] = drawn(datasets.sample_sheet(images(channels))).axes
    shown = axes.images[0].get_array().reshape(15, 5 * datasets.SAMPLES, -1)
    for label, count in enumerate((4, 4, 1)):
        row = shown[5 * label : 5 * label + 5]
        assert (row[:, : 5 * count] == 10 * label).all()
        assert (row[:, 5 * count :] == 255).all()  # blank: there are no more
    assert [text.get_text() for text in axes.get_yticklabels()] == ["class 0", "class 1", "class 2"]


def test_a_sheet_of_many_classes_shows_some_from_the_first_to_the_last():
    [axes] = drawn(datasets.sample_sheet(images(classes=60, each=1))).axes
    names = [text.get_text() for text in axes.get_yticklabels()]
    assert len(names) == datasets.CLASSES
    assert (names[0], names[-1]) == ("class 0", "class 59")


TWO_CLIENTS = Partition((np.array([0, 1, 4]), np.array([5, 6, 7, 8])), (np.array([0]), np.array([0, 1])))


def test_clients_are_counted():
    table = datasets.client_counts(TWO_CLIENTS, images())
    assert table.drop(columns="largest_share").to_dict("list") == {
        "client": [0, 1],
        "train": [3, 4],
        "test": [1, 2],
        "classes": [2, 2],
    }
    assert table["largest_share"].tolist() == pytest.approx([2 / 3, 3 / 4])


def test_cells_are_what_clients_hold():
    axes, _ = drawn(datasets.classes_by_client(TWO_CLIENTS, images())).axes
    assert axes.images[0].get_array().T.tolist() == [[2, 1, 0], [0, 3, 1]]
    assert axes.get_ylim()[0] > axes.get_ylim()[1]  # the first class on top


def test_of_many_clients_the_first_are_shown_and_it_is_said():
    many = Partition((np.array([0]),) * 70, (np.array([0]),) * 70)
    axes, _ = drawn(datasets.classes_by_client(many, images())).axes
    assert axes.images[0].get_array().shape == (3, datasets.CLIENTS)
    assert axes.get_xlabel() == "client (the first 50 of 70)"


@pytest.mark.parametrize("name", ["custom", "flash_events", "cifar10"])
def test_a_source_from_a_local_path_does_not_go_by_the_catalogs_title(tmp_path, name):
    catalog = REPOSITORY / "config" / "sources.yaml"
    (tmp_path / "mine.bin").touch()
    for path, said in ((tmp_path / "mine.bin", "local file mine.bin"), (tmp_path, f"local folder {tmp_path.name}")):
        assert sources(catalog, {name: str(path)})[name].title == f"{name}, {said}"
    source = sources(catalog, {})[name]
    assert source.title == source.entry["title"]


# --- Statistics of traces ---


def by_hand(column, value):
    """Runs of a value in one device's states, counted one slot at a time."""
    lengths, before = [], None
    for state in column:
        if state == value:
            lengths = [*lengths[:-1], lengths[-1] + 1] if before == value else [*lengths, 1]
        before = state
    return lengths


@given(STATES, st.sampled_from([OFFLINE, ONLINE]))
def test_runs_are_those_counted_by_hand(state, value):
    expected = [length for column in state.T.tolist() for length in by_hand(column, value)]
    assert traces.runs(state, value).tolist() == expected


@given(STATES)
def test_autocorrelation_is_that_of_known_pairs(state):
    for found, column in zip(traces.autocorrelation(state), state.T, strict=True):
        pairs = np.array([pair for pair in pairwise(column) if UNKNOWN not in pair])
        if len(pairs) and np.ptp(pairs, axis=0).all():
            assert found == pytest.approx(np.corrcoef(pairs.T)[0, 1])
        else:
            assert np.isnan(found)


def test_unknown_slots_count_nowhere():
    state = np.array([[1, 0, -1], [-1, 0, -1], [0, 0, -1], [0, 0, -1]], np.int8)
    found = traces.statistics(Trace(state, 30, None, {}))
    assert found["share online"] == pytest.approx(1 / 7)
    assert found["share unknown"] == pytest.approx(5 / 12)
    assert found["share never online"] == 1 / 2  # of the two devices that are known at all
    assert found["largest device mean"] == pytest.approx(1 / 3)
    assert "hourly share" not in found


@pytest.mark.parametrize("start", ["22:30", "2020-01-29T22:30"])
def test_hours_begin_at_the_traces_time_of_day(start):
    state = np.array([[1, 1], [1, 0], [0, 0], [1, -1], [1, 1]], np.int8)  # 22:30, 23:00, 23:30, 00:00, 00:30
    share = traces.hourly_share(Trace(state, 30, start, {}))
    assert share[[22, 23, 0]].tolist() == pytest.approx([1, 1 / 4, 1])
    assert np.isnan(share[1:22]).all()


def test_a_trace_in_which_all_are_always_online_is_drawn():
    drawn(traces.draw(Trace(np.ones((3, 2), np.int8), 10, "00:00", {})))


def test_a_trace_of_which_nothing_is_known_has_no_statistics_but_a_figure():
    trace = Trace(np.full((3, 2), UNKNOWN, np.int8), 10, None, {})
    table = traces.summary(trace).set_index("statistic")["value"]
    assert table["share unknown"] == 1
    assert table.drop(["slots", "devices", "minutes of a slot", "share unknown"]).isna().all()
    drawn(traces.draw(trace))


# --- Traces in a table and a figure ---


def phones(slots=96, devices=80, slot_minutes=30, start="00:00", counts=None):
    """Device i is online in the first i slots of every 100; the first slot of all but device 0 is unknown."""
    state = (np.arange(slots)[:, None] % 100 < np.arange(devices)).astype(np.int8)
    state[0, 1:] = UNKNOWN
    return Trace(state, slot_minutes, start, counts or {})


def test_the_table_has_every_statistic_and_what_was_counted():
    recorded = traces.summary(phones(counts={"malformed lines": 7})).set_index(["statistic", "at"])["value"]
    assert recorded["slots", ""] == 96
    assert recorded["devices", ""] == 80
    assert recorded["online run", "p50"] == 39.5  # runs of 1, 2, …, 78, their first slot unknown
    assert recorded["hourly share", "00:00"] > recorded["hourly share", "12:00"]
    assert recorded["read: malformed lines", ""] == 7


@pytest.mark.slow
@pytest.mark.parametrize(("slots", "slot_minutes"), [(2, 1), (7, 1440), (96, 30)])
def test_run_lengths_are_labelled_in_one_way(slots, slot_minutes):
    figure = drawn(traces.draw(phones(slots, 9, slot_minutes)))
    panels = [axes for axes in figure.axes if axes.get_xscale() == "log"]
    assert len(panels) == 2
    for axes in panels:
        hours, shares = (
            [label.get_text() for label in axis.get_ticklabels(which="both") if label.get_text()]
            for axis in (axes.xaxis, axes.yaxis)
        )
        assert hours
        assert all(re.fullmatch(r"[0-9.]+", hour) for hour in hours)
        assert all(share.endswith(" %") for share in shares)


def test_a_figure_shows_hours_devices_runs_and_a_raster():
    figure = drawn(traces.draw(phones()))
    titles = [axes.get_title() for axes in figure.axes]
    assert titles == [
        "Share online by time of day",
        "Online at a stretch",
        "Offline at a stretch",
        "60 of 80 devices",
    ]
    hours, online, *_ = figure.axes
    assert np.array_equal(hours.lines[0].get_ydata(), traces.hourly_share(phones()))
    assert online.get_xscale() == "log"
    x, y = online.lines[0].get_data()
    assert y[0] == 1
    assert x[0] == pytest.approx(0.5)  # hours
    assert (np.diff(y) < 0).all()
    raster = figure.axes[3].collections[0].get_array()
    assert raster.shape == (60, 96)
    assert (np.diff((raster == ONLINE).sum(axis=1)) <= 0).all()  # from most to least online
    [legend] = figure.legends
    assert [text.get_text() for text in legend.get_texts()] == ["online", "offline", "unknown"]


def test_without_a_start_there_are_no_hours():
    figure = drawn(traces.draw(phones(slot_minutes=60, start=None, slots=400, devices=5)))
    assert [axes.get_title() for axes in figure.axes] == [
        "Online at a stretch",
        "Offline at a stretch",
        "5 of 5 devices",
    ]
    assert figure.axes[-1].collections[0].get_array().shape == (5, 24 * traces.RASTER_DAYS)
