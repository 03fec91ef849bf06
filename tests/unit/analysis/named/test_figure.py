"""The papers' figures: their panels, titles and axes, the published curves, and what is not trained."""

from __future__ import annotations

from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.figures.engine import inputs as figure_inputs
from outagefl.analysis.figures.engine import named as figure
from outagefl.analysis.figures.engine.captions import caption_of
from outagefl.analysis.figures.engine.input_specs import sample_specs
from outagefl.data.image_data import PreparedData
from outagefl.simulation.scenario import inputs
from outagefl.study.formats.result import NamedResult
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.support.simulated_cells import filled, packaged_figures, packaged_study, untrained_cells

FIGURES = packaged_figures()
ACCURACY, DISTANCE = "test accuracy (%)", "consensus distance"
LOSSES = [f"{data}\npacket loss = {loss}" for data in ("EMNIST", "CIFAR-10") for loss in (0.1, 0.2, 0.3, 0.5)]
NODES = [f"{data}, {nodes} nodes" for data in ("EMNIST", "CIFAR-10") for nodes in (20, 40, 80)]
WINDOWS = ["stationary windows", "staircase windows"]
BY_K = [f"FedSWE (k = {k}) · {windows}" for k in "0m" for windows in WINDOWS]
BOTH_MODELS = [f"accuracy of the {which} model (%)" for which in ("mean", "global")]
LINKS, RESNET = "links that lose 5 to 50 % of the packets", "ResNet-18, 10 % packet loss"
OUTAGES = [
    f"{data}\n{outages}\n{graph}"
    for data in ("CIFAR-10", "CIFAR-100", "FEMNIST")
    for outages in ("Markov outages", "outages of recorded\nphones")
    for graph in ("4 neighbours each", "small world")
]
# The titles of the panels, the label of the x axes, and the labels of the y axes.
EXPECTED = {
    ("sfg", "accuracy_over_time"): (OUTAGES, "round", ["mean personalized accuracy (%)"] * 3),
    ("sfg", "clients"): ([""], "clients", ["gain over DFedAvg (points)"]),
    ("dflaa", "figure_4"): (LOSSES, "virtual seconds", [ACCURACY] * 2),
    ("dflaa", "figure_5"): (LOSSES, "virtual seconds", [DISTANCE] * 2),
    ("dflaa", "figure_6"): (NODES * 2, "virtual seconds", [ACCURACY, ACCURACY, DISTANCE, DISTANCE]),
    ("dflaa", "figure_7"): (["α = 0.5"] * 2 + ["α = 1.0"] * 2, "virtual seconds", [ACCURACY, DISTANCE] * 2),
    ("dflaa", "figure_8"): ([LINKS, LINKS, RESNET, RESNET], "virtual seconds", [ACCURACY, DISTANCE] * 2),
    ("fedswe", "figure_3"): (["train accuracy", "test accuracy"], "γ", ["train accuracy (%)", ACCURACY]),
    ("fedswe", "figure_6"): (
        [f"{data} · {windows}" for data in ("SVHN", "CIFAR-10") for windows in WINDOWS],
        "round",
        ["consensus error"] * 2,
    ),
    ("fedswe", "figure_7"): (BY_K, "round", [ACCURACY] * 2),
    ("fedswe", "figure_8"): (WINDOWS, "k", [ACCURACY]),
    ("fedswe", "figure_9"): (WINDOWS, "k", ["rounds until 40 % test accuracy"]),
    ("fedswe", "figure_10"): (BY_K, "round", [ACCURACY] * 2),
    ("fedswe", "figure_11"): (WINDOWS, "k", [ACCURACY]),
    ("fedswe", "figure_12"): (WINDOWS, "k", ["rounds until 40 % test accuracy"]),
    ("fedswe", "figure_6_start"): ([""], "round", ["consensus error"]),
    ("fedswe", "figure_10_start"): (["k = 0", "k = 100"] * 2, "round", BOTH_MODELS),
    ("fedswe", "figure_10_windows"): (["k = 0", "k = 100"] * 2, "round", BOTH_MODELS),
    ("fedswe", "figure_10_fedavg"): (["k = 0", "k = 100"] * 2, "round", BOTH_MODELS),
    ("fedswe", "figure_12_start"): ([""], "k", ["rounds until 40 % test accuracy"]),
}
SAMPLES = [("fedswe", f"figure_{number}") for number in (14, 15, 16)]


def draw(key, root, final=lambda cell: None, result=None, **options):
    result = result or FIGURES[key]
    with drawing.theme():
        return figure.draw(result, filled(untrained_cells(key[0], result, root), final, **options))


def notes(axes):
    return [" ".join(text.get_text().split()) for text in axes.texts]


def remarks(drawn):
    return " ".join(" ".join(caption_of(drawn).notes).split())


def legend(drawn):
    return [text.get_text() for text in drawn.legends[0].get_texts()]


def our_lines(axes):
    return [line for line in axes.lines if line.get_linewidth() == 1.5]


def published_lines(axes):
    return [line for line in axes.lines if line.get_markerfacecolor() == "white"]


def test_every_packaged_figure_is_tested():
    assert {key for key, result in FIGURES.items() if not result.figure.bars} == {*EXPECTED, *SAMPLES}


@pytest.mark.slow
@pytest.mark.parametrize("key", EXPECTED, ids="-".join)
def test_a_figure_has_the_panels_and_axes_of_the_paper(key, tmp_path):
    drawn = draw(key, tmp_path, lambda cell: 50, seeds=1)
    titles, x_label, y_labels = EXPECTED[key]
    assert [axes.get_title() for axes in drawn.axes] == titles
    assert {axes.get_xlabel() for axes in drawn.axes} - {""} == {x_label}
    assert [axes.get_ylabel().replace("\n", " ") for axes in drawn.axes if axes.get_ylabel()] == y_labels
    for axes in drawn.axes:
        assert our_lines(axes)
        assert not notes(axes)
        if "consensus" in axes.get_ylabel():
            assert axes.get_yscale() == "log"
    assert not remarks(drawn)
    assert caption_of(drawn).title == FIGURES[key].title
    assert "single" in caption_of(drawn).text
    assert_nothing_is_cut_off_or_overlaps(drawn)


def test_untrained_rows_and_columns_are_left_out_and_title_and_caption_name_what_is_shown(tmp_path):
    key = "dflaa", "figure_4"
    first = untrained_cells(key[0], FIGURES[key], tmp_path).cells[0]
    drawn = draw(key, tmp_path, lambda cell: 50 if cell.levels == first.levels else None, seeds=1)
    assert [axes.get_title() for axes in drawn.axes] == ["EMNIST · packet loss = 0.1"]
    assert not any(map(notes, drawn.axes))
    assert caption_of(drawn).title == f"{FIGURES[key].title}, for EMNIST with packet loss = 0.1"
    assert caption_of(drawn).text == (
        "Lines show the test accuracy during training, from a single seed. Thin lines with hollow dots are the "
        "published curves. The figure covers 1 of 8 settings: EMNIST with packet loss = 0.1."
    )


def test_a_panel_without_runs_is_left_out_even_if_its_row_and_column_have_some(tmp_path):
    trained = {("emnist", "0.1"), ("emnist", "0.5"), ("cifar10", "0.1")}

    def final(cell):
        return 50 if cell.method == "dflaa" and (cell.levels["task"], cell.levels["links.loss"]) in trained else None

    drawn = draw(("dflaa", "figure_4"), tmp_path, final, seeds=1)
    assert [(len(our_lines(axes)), len(published_lines(axes))) for axes in drawn.axes] == [(1, 1)] * 3
    assert [axes.get_xlabel() for axes in drawn.axes] == ["", "virtual seconds", "virtual seconds"]
    assert legend(drawn) == ["DFL-AA", "published"]


def test_baselines_alone_get_no_panel_with_the_name_of_an_untrained_method(tmp_path):
    drawn = draw(("fedswe", "figure_7"), tmp_path, lambda cell: 50 if cell.method == "mifa" else None, seeds=1)
    assert [axes.get_title() for axes in drawn.axes] == WINDOWS
    assert legend(drawn) == ["MIFA"]


def test_without_any_run_the_panels_have_the_published_curves_and_the_papers_length(tmp_path):
    drawn = draw(("dflaa", "figure_8"), tmp_path)
    assert [notes(axes) for axes in drawn.axes] == [[], ["not trained"]] * 2
    assert [len(published_lines(axes)) for axes in drawn.axes] == [5, 0, 5, 0]
    assert {axes.get_xticks()[-1] for axes in drawn.axes} == {4000}
    assert drawn.get_suptitle() == "Published values only"
    assert caption_of(drawn).title.endswith(": published values only")
    assert caption_of(drawn).text.startswith("This figure has no values of ours yet")
    assert legend(drawn)[0] == "DFL-AA"
    assert legend(drawn)[-1] == "published"
    assert published_lines(drawn.axes[2])[0].get_ydata()[-1] == pytest.approx(43.9, abs=0.3)


@pytest.mark.slow
def test_a_line_without_any_run_is_left_out_and_other_gaps_are_notes(tmp_path):
    def final(cell):
        is_missing = cell.method == "fedavg_drop" or (cell.method == "swift" and cell.experiment == "resnet")
        return None if is_missing else 50

    drawn = draw(("dflaa", "figure_8"), tmp_path, final, seeds=1)
    assert remarks(drawn) == f"Not trained ({RESNET}): SWIFT."
    assert legend(drawn) == ["DFL-AA", "SWIFT", "AD-PSGD", "Soft-DSGD", "published"]
    assert [len(published_lines(axes)) for axes in drawn.axes] == [4, 0, 3, 0]


def test_a_line_over_levels_has_the_means_and_breaks_where_a_level_is_not_trained(tmp_path):
    finals = {"0": 40, "1": 50, "50": 60}

    def final(cell):
        is_only_elsewhere = (cell.levels["availability"], cell.levels["rule.k"]) == ("periodic_staircase", "10")
        return 55 if is_only_elsewhere else finals.get(cell.levels["rule.k"])

    drawn = draw(("fedswe", "figure_8"), tmp_path, final)
    axes = drawn.axes[0]
    assert [tick.get_text() for tick in axes.get_xticklabels()] == ["0", "1", "10", "50"]
    assert [list(line.get_xdata()) for line in our_lines(axes)] == [[0, 1], [3]]
    assert np.concatenate([line.get_ydata() for line in our_lines(axes)]) == pytest.approx([40, 50, 60])
    assert remarks(drawn) == f"Not trained ({WINDOWS[0]}): k = 10."
    assert "Vertical bars are their 95 % t intervals." in caption_of(drawn).text
    assert legend(drawn) == ["FedSWE", "95 % interval"]


def test_a_target_that_is_never_reached_is_a_cross_and_not_a_gap(tmp_path):
    drawn = draw(("fedswe", "figure_9"), tmp_path, lambda cell: 30 if cell.levels["rule.k"] == "0" else 40, seeds=1)
    axes = drawn.axes[0]
    assert list(our_lines(axes)[0].get_ydata()) == [5000] * 7
    assert [line.get_xdata()[0] for line in axes.lines if line.get_marker() == "x"] == [0]
    assert not remarks(drawn)
    assert "never reached" in legend(drawn)


@pytest.mark.slow
def test_a_figure_in_which_no_run_reaches_the_target_has_only_crosses(tmp_path):
    drawn = draw(("fedswe", "figure_9"), tmp_path, lambda cell: 10, seeds=1)
    assert [line.get_marker() for line in drawn.axes[0].lines] == ["x"] * 8


def test_a_gain_is_paired_by_seed_and_needs_the_baseline(tmp_path):
    finals = {("dfedavg", "50"): 40, ("sfg", "50"): 44, ("sfg", "100"): 45}
    result = FIGURES["sfg", "clients"]
    cells = filled(
        untrained_cells("sfg", result, tmp_path), lambda cell: finals.get((cell.method, cell.levels["clients"]))
    )
    fewer_seeds = [replace(cell, runs=cell.runs[1:]) if cell.method == "dfedavg" else cell for cell in cells.cells]
    with drawing.theme():
        (axes,) = figure.draw(result, replace(cells, cells=fewer_seeds)).axes
    assert [list(line.get_ydata()) for line in our_lines(axes)] == [[pytest.approx(4)]]
    assert [tick.get_text() for tick in axes.get_xticklabels()] == ["50"]
    assert "as means over 2 seeds" in caption_of(axes.figure).text
    assert caption_of(axes.figure).text.endswith("1 of 4 settings: clients = 50.")


@pytest.mark.slow
def test_each_row_has_its_own_method_beside_the_baselines_sampled_as_in_the_paper(tmp_path):
    def final(cell):
        finals = {"fedswe_k0": 40, "fedswe_km": 60, "mifa": 50}
        return finals.get(cell.method) if cell.levels["availability"] == "periodic" else None

    drawn = draw(("fedswe", "figure_7"), tmp_path, final, seeds=1, evaluations=200)
    ends = [[line.get_ydata()[-1] for line in our_lines(axes)] for axes in drawn.axes]
    assert ends == [[40, 50], [60, 50]]
    assert list(our_lines(drawn.axes[0])[0].get_xdata()) == list(range(100, 10001, 100))


def test_published_values_stand_beside_final_values(tmp_path):
    layout = {"x": "partition.alpha"}
    result = NamedResult(title="by α", experiment="heterogeneity", methods=["fedau"], figure=layout)
    drawn = draw(("fedswe", ""), tmp_path, result=result)
    assert [line.get_xdata()[0] for line in published_lines(drawn.axes[0])] == [0, 1, 2]
    assert legend(drawn) == ["FedAU", "published value"]


def change_metrics(cells, change):
    for cell in cells.cells:
        for seed, run in cell.runs:
            file = cells.root / run / "metrics.parquet"
            change(pd.read_parquet(file), seed).to_parquet(file)


@pytest.mark.parametrize("value", [np.nan, np.inf, 0.0])
def test_diverged_runs_are_named_even_if_a_logarithmic_axis_can_show_none_of_their_values(value, tmp_path):
    layout = {"x": "time", "lines": "rule.k", "metrics": ["consensus_error"], "log": ["consensus_error"], "every": 7}
    where = {"task": "svhn_long", "availability": "periodic", "rule.k": ["0", "1"]}
    result = NamedResult(title="by k", experiment="interpolation", where=where, methods=["fedswe"], figure=layout)
    cells = filled(untrained_cells("fedswe", result, tmp_path), lambda cell: 50, evaluations=1)
    change_metrics(cells, lambda metrics, _: metrics.assign(value=np.where(metrics["metric"] == "diverged", 1, value)))
    with drawing.theme():
        drawn = figure.draw(result, cells)
    assert remarks(drawn) == "Diverged: k = 0; k = 1."
    assert_nothing_is_cut_off_or_overlaps(drawn)


def test_runs_with_devices_are_averaged_over_the_seconds_that_all_seeds_have(tmp_path):
    layout = {"columns": ["partition.alpha"]}
    result = NamedResult(title="by α", experiment="heterogeneity", methods=["fedau"], figure=layout)
    cells = untrained_cells("fedswe", result, tmp_path)
    with_devices = [replace(cell, spec={**cell.spec, "devices": {"kind": "lognormal"}}) for cell in cells.cells]
    cells = filled(replace(cells, cells=with_devices), lambda cell: 50 if cell is with_devices[0] else None)

    def slowed(metrics, seed):
        return metrics.replace({"metric": {"diverged": "bytes_sent"}}).assign(time=metrics["time"] * (2 + seed))

    change_metrics(cells, slowed)
    with drawing.theme():
        (trained,) = figure.draw(result, cells).axes
        untrained = figure.draw(result, replace(cells, cells=with_devices)).axes[0]
    assert trained.get_xlabel() == "simulated time (min)"
    assert list(our_lines(trained)[0].get_xdata()[[0, -1]]) == [400, 4000]
    assert not len(untrained.get_xticks())


@pytest.mark.parametrize("key", SAMPLES, ids="-".join)
def test_a_sample_of_inputs_needs_no_run_and_fits_its_page(key, tmp_path):
    assert not FIGURES[key].experiments
    assert_nothing_is_cut_off_or_overlaps(draw(key, tmp_path))


def test_the_samples_have_the_clients_and_dynamics_of_the_paper(tmp_path):
    classes, histogram, dynamics = (draw(key, tmp_path) for key in SAMPLES)
    circles = classes.axes[0].collections[0]
    area_by_client = np.bincount(circles.get_offsets()[:, 1].astype(int), circles.get_sizes())
    assert area_by_client == pytest.approx([area_by_client[0]] * 20)
    assert sum(bar.get_height() for bar in histogram.axes[0].patches) == 100
    assert [axes.get_title().split()[0] for axes in dynamics.axes[:3]] == ["stationary", "staircase", "sine"]
    assert sorted(set(dynamics.axes[1].lines[1].get_ydata())) == pytest.approx([0.2, 0.5])
    boxes = [len(client.get_paths()) for client in dynamics.axes[3].collections]
    assert boxes == pytest.approx([6, 30, 54], abs=8)


def test_class_sizes_give_each_client_the_classes_that_it_has_in_a_run(tmp_path, monkeypatch):
    sizes = [300, 200, 100, 400]
    labels = np.random.default_rng(0).permutation(np.repeat(np.arange(4), sizes))
    images = np.zeros((len(labels), 2, 2, 1), np.uint8)
    data = PreparedData(images, labels, images, labels, tuple("abcd"), (0.0,), (1.0,), "")
    monkeypatch.setattr(inputs.image_data, "load", lambda _: data)
    (spec,) = sample_specs(FIGURES["fedswe", "figure_14"].figure.inputs, packaged_study("fedswe"), "inputs")
    inputs.create_partition(spec, {"dataset": tmp_path}, tmp_path / "partition.npz")
    of_run = inputs.load_partition(tmp_path / "partition.npz")
    np.testing.assert_array_equal(figure_inputs.partition_of(spec, sizes).held, of_run.held)
