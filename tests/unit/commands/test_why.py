"""What sets a run apart from finished ones."""

import json
import re

import pytest

from outagefl.commands.why import differences, why_run
from outagefl.errors import DataError
from outagefl.execution.cache.keys import PlannedRun, run_revision

SPEC = {
    "study": "sfg",
    "engine": "gossip",
    "seed": 3,
    "training": {"steps": 5},
    "model": {"kind": "mlp"},
    "rule": {"kind": "sfg", "gamma": 0.5},
}
RUN = PlannedRun(SPEC, {"partition": "inputs/partition/a-1"})
FOLDER = "runs/sfg/sfg-digits-markov-s3-00000000"


def record(**changed):
    """The ``run.json`` of a finished run like RUN, with changes."""
    return {"spec": SPEC, "inputs": RUN.inputs, "code": run_revision(SPEC), "commit": "0123456789abcdef", **changed}


def finish(root, name, **changed):
    folder = root / "runs" / "sfg" / name
    folder.mkdir(parents=True)
    (folder / "run.json").write_text(json.dumps(record(**changed)))


def test_settings_that_differ_are_dotted_with_both_values():
    before = {**SPEC, "training": {"steps": 3, "flip": True}, "rule": {"kind": "sfg"}}
    assert differences(record(spec=before), RUN) == [
        "training.steps: 3 → 5",
        "training.flip: True → nothing",
        "rule.gamma: nothing → 0.5",
    ]


def test_code_and_inputs_that_differ_are_named():
    code = {**run_revision(SPEC), "outagefl.simulation.rules.gossip.sfg": "0", "outagefl.gone": "0"}
    assert differences(record(code=code, inputs={"partition": "inputs/partition/a-2"}), RUN) == [
        "other code since commit 01234567: outagefl.gone, outagefl.simulation.rules.gossip.sfg",
        "other inputs: partition",
    ]


def test_a_run_is_held_against_the_nearest_finished_one(tmp_path):
    assert why_run(FOLDER, RUN, tmp_path) == "new; no run with this setting has finished"
    finish(tmp_path, "sfg-digits-markov-s7-22222222")
    assert re.search(r"^new; .*this seed.*finished seeds: 7\)$", why_run(FOLDER, RUN, tmp_path))
    finish(tmp_path, "sfg-digits-markov-s3-33333333", spec={**SPEC, "training": {"steps": 1}, "rule": {"kind": "sfg"}})
    finish(tmp_path, "sfg-digits-markov-s3-44444444", spec={**SPEC, "training": {"steps": 4}})
    assert re.search(r"^new; .*nearest[^:]* training\.steps: 4 → 5$", why_run(FOLDER, RUN, tmp_path))
    (tmp_path / FOLDER).mkdir()
    assert why_run(FOLDER, RUN, tmp_path) == "its folder lacks metrics.parquet and run.json"


def test_a_damaged_record_is_named(tmp_path):
    finish(tmp_path, "sfg-digits-markov-s3-33333333")
    file = tmp_path / "runs/sfg/sfg-digits-markov-s3-33333333/run.json"
    file.write_text(file.read_text()[:40])
    with pytest.raises(DataError, match=f"{file}: not readable as JSON"):
        why_run(FOLDER, RUN, tmp_path)
