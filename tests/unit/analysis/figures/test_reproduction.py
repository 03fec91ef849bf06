"""Our values beside the published ones: which cells count, and their picture."""

from dataclasses import replace
from types import SimpleNamespace

import pytest

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.figures.standard import reproduction
from outagefl.analysis.measurements import reproduced
from outagefl.analysis.measurements.reproduced import ReproducedValue, reproduced_values
from outagefl.analysis.wording.reproduction import describe_reproduction
from outagefl.study.expand import analysis_of
from tests.paths import CONFIG
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.support.simulated_cells import packaged_study

PAPERS = {"sfg": "SFG", "dflaa": "DFL-AA", "fedswe": "FedSWE"}
OWN = ReproducedValue("sfg", "CIFAR-10, bursty", "sfg", "SFG", False, 70, {0: 70, 1: 72}, False, False)
BASELINE = ReproducedValue("dflaa", "EMNIST", "swift", "SWIFT", True, 60, {0: 58}, True, True)


@pytest.fixture
def judged(monkeypatch):
    """The recorded runs, with the part of a record of their claims that says how they were scored."""
    full = {study: packaged_study(study) for study in PAPERS}
    experiments = {}
    for study, content in full.items():
        for name in content["experiments"]:
            experiments[f"{study}/{name}"] = analysis_of(study, content, name) | {"styles": {}}
    record = SimpleNamespace(content={"settings": {"full": full, "experiments": experiments}})
    monkeypatch.setattr(reproduced.Records, "record", lambda *_: record)
    return CONFIG.parent / "recorded"


def test_each_paper_has_a_panel_with_its_differences_and_the_words_are_in_the_file(tmp_path):
    values = [BASELINE, OWN, replace(OWN, study="mine")]
    with drawing.theme():
        figure = reproduction.draw(values, PAPERS)
    assert [axes.get_title("left") for axes in figure.axes] == ["SFG", "DFL-AA"]
    marks = [(line.get_marker(), *line.get_xdata()) for axes in figure.axes for line in axes.lines[:1]]
    assert marks == [("o", 1), ("s", -2)]
    assert_nothing_is_cut_off_or_overlaps(figure, widths=(4.4,))  # it is made for a page, and must fit a phone
    reproduction.write(values, PAPERS, tmp_path / "a.pdf", tmp_path / "a.png")
    words = captions.read_caption(tmp_path / "a.png")
    assert words == captions.caption_of(figure)
    assert "from 60 to 70 %" in words.text
    assert words.notes[0].endswith("all of DFL-AA.")
    assert words.legend[-1] == "pale: one seed"
    captions.copy_with_note(tmp_path / "a.png", tmp_path / "b.png", "First.")
    assert captions.read_caption(tmp_path / "b.png") == replace(words, notes=("First.", *words.notes))


def test_a_mark_that_includes_a_diverged_run_is_named_below_the_picture_and_beside_its_distance():
    values = [replace(OWN, scores={0: 70, 1: 10, 2: 70}, diverged_seeds=frozenset({1})), BASELINE]
    with drawing.theme():
        figure = reproduction.draw(values, PAPERS)
    assert captions.caption_of(figure).notes[0].endswith("chance level: SFG on CIFAR-10, bursty (1 of 3 seeds).")
    sentence = describe_reproduction(values, PAPERS)[0]
    assert "below the published ones. That includes diverged runs, which score at chance level." in sentence
    assert sentence.endswith("Without them, all lie within 0.0\u00a0points of the published ones.")
    assert "diverged" not in describe_reproduction([OWN], PAPERS)[0]


def drawn_marks(values):
    """The figure, and the marker, face colour and position of each mark in its first panel."""
    with drawing.theme():
        figure = reproduction.draw(values, PAPERS)
    lines = [line for line in figure.axes[0].lines if line.get_marker() != "None"]
    return figure, [(line.get_marker(), line.get_markerfacecolor(), *line.get_xdata()) for line in lines]


def test_a_diverged_run_does_not_stretch_the_axis():
    diverged = replace(OWN, scores={0: 71, 1: 10, 2: 72}, diverged_seeds=frozenset({1}))
    figure, (arrow, hollow) = drawn_marks([diverged, BASELINE])
    assert figure.axes[0].get_xlim() == pytest.approx((-2.2, 2.2))
    assert arrow[0] == "<"
    assert [text.get_text() for text in figure.axes[0].texts] == ["−19.0"]
    assert hollow == ("o", "white", 1.5)
    assert captions.caption_of(figure).legend[-2:] == ("arrow: with diverged runs", "hollow: without diverged runs")
    assert_nothing_is_cut_off_or_overlaps(figure, widths=(4.4,))


def test_the_numbers_of_two_arrows_in_one_setting_do_not_overlap():
    diverged = replace(OWN, scores={0: 71, 1: 10, 2: 72}, diverged_seeds=frozenset({1}))
    variant = replace(diverged, scores={0: 69, 1: 10, 2: 70})
    figure, _ = drawn_marks([diverged, variant, BASELINE])
    figure.draw_without_rendering()
    first, second = (text.get_window_extent() for text in figure.axes[0].texts)
    assert not first.overlaps(second)


def test_a_cell_that_diverges_with_every_seed_has_only_its_arrow():
    diverged = replace(OWN, scores={0: 10, 1: 10}, diverged_seeds=frozenset({0, 1}))
    figure, marks = drawn_marks([diverged])
    assert [mark[0] for mark in marks] == ["<"]
    assert captions.caption_of(figure).legend[-1] == "arrow: with diverged runs"
    assert describe_reproduction([diverged], PAPERS)[0].endswith("which score at chance level.")


@pytest.mark.slow
def test_a_cell_knows_the_seeds_with_which_it_diverged(judged, monkeypatch):
    monkeypatch.setattr(reproduced.runs, "diverged", lambda folder: "-s4-" in folder.name)
    diverged = [value for value in reproduced_values(judged, ["paper"]) if value.diverged_seeds]
    assert {(value.study, *value.diverged_seeds) for value in diverged} == {("fedswe", 4)}


@pytest.mark.slow
def test_a_recorded_cell_counts_once_with_all_its_seeds(judged):
    values = reproduced_values(judged, ["paper"])
    cells = {(value.study, value.setting, value.method): value for value in values}
    assert len(cells) == len(values)
    bursty = [value for value in values if value.setting == "CIFAR-10, bursty 0.8"]
    assert len(bursty) == 7
    assert max(abs(value.difference) for value in bursty) < 0.3
    assert not any(value.is_stand_in for value in bursty)
    assert cells["sfg", "CIFAR-10, stand-in for FLASH strict", "dfedavg"].is_stand_in
    own, read = (cells["dflaa", "EMNIST, packet loss = 0.1", method] for method in ("dflaa", "soft_dsgd"))
    assert (own.seeds, own.is_baseline, own.is_read_from_figure) == (10, False, False)  # five are of another table
    assert (read.seeds, read.is_baseline, read.is_read_from_figure) == (5, True, True)
    assert read.ours < 60  # the audit that mends this rule does not count
    assert reproduced_values(judged, ["paper", "paper"]) == values


@pytest.mark.slow
def test_an_audit_with_the_studys_own_table_counts_and_is_no_stand_in(judged):
    values = reproduced_values(judged, ["paper"])
    staircase = {value.method: value for value in values if value.setting.startswith("CIFAR-10, staircase")}
    for method in ("fedau", "fedswe_km", "fedswe_k0"):
        assert {100, 101, 102} <= staircase[method].scores.keys()
        assert not staircase[method].is_stand_in


@pytest.mark.slow
@pytest.mark.parametrize("change", [{"rounds": 30, "horizon": 30}, {"model": {"kind": "other"}}, {"order": "other"}])
def test_shorter_or_other_runs_do_not_count(judged, change, monkeypatch):
    spec_of = reproduced.runs.spec_of
    monkeypatch.setattr(reproduced.runs, "spec_of", lambda folder: spec_of(folder) | change)
    assert reproduced_values(judged, ["paper"]) == []
