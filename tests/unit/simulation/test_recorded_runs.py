"""Released code gives what was recorded under the same cache key, so stored runs may stand for new ones."""

import json
import sys
from copy import deepcopy
from pathlib import Path

import pandas as pd
import pytest

from outagefl.execution.cache import revisions
from outagefl.execution.cache.fingerprint import closure
from outagefl.execution.cache.keys import CHOICE_MODULES, input_modules, run_code
from outagefl.simulation.run import execute
from tests.recorded import EVERY_RUN, RUNS, by_metric, new_plan, play, require_recorded
from tests.unit.simulation.engines.test_resumed_runs import Fragile, Killed


def test_the_simulator_is_declared():
    """Else every user would train again. After an edit, run `make declare`."""
    assert revisions.library_digests() == revisions.table("current")


def test_every_part_of_the_simulator_is_in_a_recorded_run():
    plan = new_plan()
    covered = set(CHOICE_MODULES)
    for spec in EVERY_RUN.values():
        plan.add_run(spec)
        covered.update(run_code(spec))
    for planned in plan.inputs.values():
        covered.update(closure(input_modules(planned)))
    others = {name for name in revisions.table("current") if name.startswith("outagefl.simulation")} - covered
    # These need other data than the digits, and have tests of their own. The search has its own recorded trials.
    with_other_data = {"resnet18", "torchvision", "lstm", "by_writer", "by_user", "regression", "next_token"}
    # The doubts about a scenario are only warnings.
    assert {name.rpartition(".")[2] for name in others} == {*with_other_data, "range_search", "doubts"}


@pytest.mark.parametrize("name", EVERY_RUN)
def test_a_run_gives_what_was_recorded(name: str, tmp_path: Path) -> None:
    require_recorded(name, play(EVERY_RUN[name], tmp_path))


def test_a_resumed_run_gives_what_was_recorded(tmp_path: Path) -> None:
    name = "events_nesterov"
    play(RUNS[name], tmp_path)
    made = tmp_path / "made"
    inputs = {what: made / path for what, path in json.loads((made / "run" / "run.json").read_text())["inputs"].items()}

    def go_on(offers: int) -> pd.DataFrame:
        checkpoint = Fragile(tmp_path / "run.pt", offers)
        return execute(RUNS[name], inputs, "cpu", lambda *_: None, checkpoint=checkpoint)

    with pytest.raises(Killed):
        go_on(12)
    require_recorded(name, by_metric(go_on(sys.maxsize)))


@pytest.mark.parametrize("name", ["gossip", "server_mifa", "events_adam"])
def test_a_slightly_other_learning_rate_is_noticed_on_every_machine(name: str, tmp_path: Path) -> None:
    spec = deepcopy(RUNS[name])
    spec["training"]["learning_rate"] *= 1 + 1e-4
    with pytest.raises(AssertionError, match=f"{name}: loss"):
        require_recorded(name, play(spec, tmp_path))


def test_every_correction_names_modules_that_a_run_can_use():
    named = {module for correction in revisions.corrections().values() for module in correction.modules}
    assert named <= revisions.table("current").keys()
