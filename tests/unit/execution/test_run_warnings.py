"""What goes wrong in a run is kept in its record, from which the commands warn of it."""

from outagefl.execution.provenance.warnings import closing_lines, of_records
from outagefl.execution.store.run_record import RunRecord
from outagefl.execution.training.train_job import make_inputs, train_missing
from tests.unit.study.test_tuning import planned, study

SMALL = {"rounds": 3, "model": {"kind": "mlp", "hidden": [4]}, "availability": "always"}


def lines_after_training(root, tune=None, **setting):
    plan = planned(study(tune, methods=["fast"], seeds=1, setting=SMALL | setting))
    make_inputs(plan, root, "cpu", {})
    train_missing(plan.runs, root, "cpu")
    return closing_lines(plan, root)


def test_a_run_in_which_nobody_is_online_is_named(tmp_path):
    (line,) = lines_after_training(tmp_path, availability={"kind": "bernoulli", "probability": 1e-9})
    assert line.startswith("warning: availability 'bernoulli': for some seeds nobody is online in any round")


def test_a_diverged_run_is_named_but_not_a_diverged_trial(tmp_path):
    tune = {"space": {"server_learning_rate": [1, 1e38]}, "seeds": [1000]}
    (line,) = lines_after_training(tmp_path, tune, server_learning_rate=1e38)
    assert line.startswith("warning: fedswe: training diverged for fast (1 run)")


def test_runs_that_may_not_repeat_on_a_gpu_are_named_once():
    spec = {"model": {"kind": "mine"}, "dataset": {"kind": "digits"}}
    assert of_records(RunRecord(spec=spec, determinism=mode) for mode in ("strict", None)) == []
    (warning,) = of_records([RunRecord(spec=spec, determinism="warn_only")] * 2)
    assert warning.startswith("model 'mine' on digits: an operation is not deterministic")
