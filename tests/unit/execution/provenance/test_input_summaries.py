"""What is said about users' files before training, and which of them get other cache keys than in a1b42fe."""

import re
from pathlib import Path

import numpy as np
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st
from PIL import Image

from outagefl.__main__ import command_line
from outagefl.commands import check
from outagefl.commands.common.file_options import trace_options
from outagefl.compat.misread_traces import as_released
from outagefl.data import trace
from outagefl.data.catalog import sources
from outagefl.data.traces import custom
from outagefl.execution.cache.plan import Plan
from outagefl.execution.cache.retrain_reasons import misreading
from outagefl.execution.provenance import input_summaries
from outagefl.execution.replayed_trace import read_replayed_trace
from outagefl.packaged import ROOT

PLAIN = "device,start,end\nphone-1,0,14400\nphone-1,86400,93600\nphone-2,3600,7200\n"
MINUTES = "device,start,end\na,0,240\nb,1700,2880\n"
SETTINGS = {"kind": "custom", "slot_minutes": 30, "days": 2}
IN_A_STUDY = "overrides={sfg: {experiments: {outages: {factors: {availability: [markov, custom]}}}}}"


@pytest.fixture(autouse=True)
def _in_a_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def main(words):
    return check.execute(command_line().parse_args(words))


def saved(text):
    Path("my.csv").write_text(text)
    return Path("my.csv")


def images(blue):
    """Two classes whose test images are their training images."""
    for part in ("train", "test"):
        for label in range(2):
            Path(f"pets/{part}/{label}").mkdir(parents=True)
            pixels = np.full((8, 8, 3), [label, label, blue * label], np.uint8) * 100
            Image.fromarray(pixels).save(f"pets/{part}/{label}/0.png")
    return Path("pets")


def planned(what, options, source):
    plan = Plan(sources(ROOT / "config/sources.yaml", {options["kind"]: str(source)}))
    return plan, plan.add_input(what, {what: options})


def test_check_says_of_a_trace_what_the_manual_shows(capsys):
    assert main(["check", "--trace", str(saved(PLAIN))]) == 0
    assert f"--trace my.csv\n{capsys.readouterr().out}```" in (ROOT / "docs/how_to/own_traces.md").read_text()


def test_check_reads_the_local_files_of_a_study(capsys):
    command = ["check", "--study", "sfg", "--local", f"custom={saved(MINUTES)}", "--config", IN_A_STUDY]
    assert main(command) == 0
    said = capsys.readouterr().out
    assert "note: my.csv: 2 devices over 7 days" in said
    assert re.search("warning: my.csv: .*48 minutes of 7 days.* seconds", said)
    assert said.endswith("No mistakes, but 1 warning.\n")
    assert not Path("results/inputs").exists()
    saved(MINUTES + "c,5,soon\n")
    assert main(command) == 1
    assert "line 4: end: 'soon'" in capsys.readouterr().out


def test_check_reads_images_with_their_options(capsys):
    assert main(["check", "--images", str(images(1)), "--images-option", "image_size=4"]) == 0
    said = capsys.readouterr().out
    assert re.search(r"note: pets: 2 classes \(0, 1\).* 2 training.*1 per class.* 2 test.* 4×4, colour", said)
    assert "warning: pets: 2 of 2 test images" in said


def test_options_of_the_command_line_reach_the_runs():
    flags = [f"--trace-option={pair}" for pair in ("unit=minutes", "decimal=,", "crop=true", "ignore_columns=a, b")]
    options = trace_options(command_line().parse_args(["rank", "--trace", "my.csv", *flags]))
    fleet = read_replayed_trace(saved("device,start,end,a,b\nx,0,2880,1,1\n"), options=options)
    expected = {"unit": "minutes", "decimal": ",", "crop": True, "ignore_columns": ["a", "b"]}
    assert fleet.availability["trace"] == SETTINGS | expected
    assert fleet.slots == 96


@pytest.mark.parametrize(
    ("text", "kind"),
    [
        ("USER;Timestamp;charging;wifi\na;1444028400;1;1\n", "extrasensory"),
        ("user,timestamp,online\na,1444028400,1\n", "custom"),
        ('[{"device": "a", "start": 0, "end": 5}]', "custom"),
    ],
)
def test_the_kind_of_a_trace_is_recognised_by_its_content(text, kind):
    assert read_replayed_trace(saved(text)).source == kind


def test_a_trace_that_an_earlier_release_prepared_is_summarised_too():
    plan, path = planned("trace", SETTINGS, saved(MINUTES))
    assert input_summaries.stored_summary(plan, path, Path("results")) is None
    trace.save(Path("results", path), trace.Trace(as_released(Path("my.csv"), 30, 2), 30, None, {}))
    (warning,) = input_summaries.warnings(plan, Path("results"))
    assert re.match("warning: my.csv: no device .*after.* 1 hour of 2 days", warning)


def test_many_options_still_make_a_file_name():
    _, path = planned("trace", SETTINGS | {"ignore_columns": ["столбец"] * 50}, saved(PLAIN))
    assert len(f"{Path(path).name}.json".encode()) < 255


# With the keys that a1b42fe gives them.
RELEASED = [
    (PLAIN, "d2dee4d7", True),
    ("device,start,end,model\na,0,9000,Pixel\n", "94abbd94", True),
    ("device,start,end,state\na,0,9000,online\n", "c10addb7", True),
    ("device,start,end,state\na,0,9000,online\na,9000,20000,offline\n", "77910a23", False),
    ("device,start,end,state\na,0,9000,online\na,9000,20000,asleep\n", "76ab3da9", False),
    ("device,start,end\na 1,0,9000\na\xa01,9000,20000\n", "85205fc1", False),
    (PLAIN + "Total,90000,115200\n", "b56e992b", False),
]


@pytest.mark.parametrize(("text", "key", "was_right"), RELEASED)
def test_only_traces_that_were_misread_get_new_keys(text, key, was_right):
    plan, path = planned("trace", SETTINGS, saved(text))
    assert misreading(plan.inputs[path], plan) == ("" if was_right else "earlier releases misread my.csv")
    assert (path == f"inputs/trace/custom-30-2-{key}.npz") == was_right


def test_a_trace_that_two_releases_misread_differently_gets_a_third_key(monkeypatch):
    source = saved("device,start,end,state\nKim's,0,9000,online\nKim’s,9000,20000,offline\n")
    plan, path = planned("trace", SETTINGS, source)
    assert misreading(plan.inputs[path], plan) == "earlier releases misread my.csv"
    monkeypatch.setattr("outagefl.execution.cache.legacy_keys._was_guessed_wrongly", lambda *_: False)
    of_fff6f82 = planned("trace", SETTINGS, source)[1]
    monkeypatch.setattr("outagefl.execution.cache.legacy_keys.MARK", "")
    assert len({path, of_fff6f82, planned("trace", SETTINGS, source)[1]}) == 3


@pytest.mark.parametrize("blue", [0, 1])
def test_only_images_that_were_misread_get_new_keys(monkeypatch, blue):
    source = images(blue)
    _, path = planned("dataset", {"kind": "own_images"}, source)
    monkeypatch.setattr("outagefl.execution.cache.legacy_keys.MARK", "")
    assert (path == planned("dataset", {"kind": "own_images"}, source)[1]) == bool(blue)


NAMES = st.sampled_from(["a", "B", "10", "9", "09", "1.0", "NA", "null", "#2", "é", "x y", "-", "device", "s", "time"])
SECONDS = st.integers(0, 96).map(lambda slot: 1800 * slot) | st.floats(0, 30_000)


@settings(max_examples=40, derandomize=True, deadline=None)
@given(st.lists(st.tuples(NAMES, SECONDS, SECONDS), min_size=1))
def test_plain_tables_give_the_matrix_that_they_always_gave(rows):
    file = saved("device,start,end\n" + "".join(f"{name},{min(times)},{max(times)}\n" for name, *times in rows))
    assert np.array_equal(custom.read(file, slot_minutes=30, days=2).state, as_released(file, 30, 2))
