"""Equal tuning: the trials of each method, what a choice can depend on, and how tuned results are shown and judged."""

from collections import Counter

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.figures import sensitivity
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.measurements.searches import Search, searches
from outagefl.analysis.report.summary.finding import findings
from outagefl.analysis.steps.claims import evaluate
from outagefl.analysis.tables import tuned_values
from outagefl.analysis.tables.standard import claims as verdict_table
from outagefl.analysis.wording.differences import describe_differences
from outagefl.data import holdout, image_data
from outagefl.data.catalog import sources
from outagefl.data.datasets import digits
from outagefl.errors import ConfigError
from outagefl.execution.cache.jobs import manifest, plan_jobs
from outagefl.execution.cache.plan import make_plan
from outagefl.execution.training.train_job import make_inputs, train_missing
from outagefl.files import checksum
from outagefl.packaged import CONFIG
from outagefl.study import expand, sequential, tuning
from outagefl.study.config import load
from outagefl.study.formats.claim import Claim

RATE = "training.learning_rate"
TUNE = {"space": {RATE: [1 / 256, 1 / 16, 1, 16, 256]}, "seeds": [1000]}
LEAD = Claim(
    text="Fast leads",
    source="made up",
    headline="Lead",
    role="lead",
    experiment="copies",
    says="effect",
    published=None,
    unit="points",
    statistic={"kind": "gain", "method": "fast", "baseline": "slow"},
)


def study(tune=TUNE, **experiment):
    """Two copies of FedAvg. With one local step, the step of one is exactly a sixteenth of the other's."""
    copies = {"title": "Copies", "methods": ["fast", "slow"], "seeds": 3, "analysis": {"baseline": "fast"}}
    own = {
        "setting": {
            "clients": 4,
            "rounds": 12,
            "training": {"steps": 1, "learning_rate": 1},
            "evaluation": {"every": 4, "last": 0},
        },
        "analysis": {"tail": 0.25},
        "methods": {
            "fast": {"rule": "fedavg_active"},
            "slow": {"rule": "fedavg_active", "server_learning_rate": 1 / 16},
        },
        "experiments": {"copies": {**copies, "setting": {"availability": "always"}, **experiment}},
    }
    if tune:
        own["experiments"]["copies"]["tune"] = tune
    asked = {"scale": "quick", "studies": ["fedswe"], "device": "cpu", "overrides": {"fedswe": own}}
    settings = load(asked, CONFIG)["study_settings"]["fedswe"]
    return {**settings, "looks": [], "experiments": {"copies": settings["experiments"]["copies"]}}


def planned(settings):
    return make_plan({"study_settings": {"fedswe": settings}}, sources(CONFIG / "sources.yaml", {}))


def members(settings):
    return list(expand.experiment_runs("fedswe", settings, "copies"))


def train(root):
    plan = planned(study())
    make_inputs(plan, root, "cpu", {})
    train_missing(plan.runs, root, "cpu")
    experiment = plan.experiments["fedswe/copies"]
    index = pd.DataFrame(experiment.rows(experiment.members)).astype({"seed": int})
    return index.assign(checksum=[checksum(root / run / "metrics.parquet") for run in index["run"]])


@pytest.fixture(scope="module")
def trained(tmp_path_factory):
    root = tmp_path_factory.mktemp("tuned")
    return train(root), root


def test_copies_of_a_rule_whose_steps_differ_tie_after_tuning(trained):
    fast, slow = searches(*trained)
    assert slow.chosen[RATE] == 16 * fast.chosen[RATE]
    scores = runs.scores(*trained).pivot_table("value", [tuning.FACTOR, "seed"], "method")
    lead = scores["fast"] - scores["slow"]
    assert lead["untuned"].min() > 20
    assert lead["tuned"].abs().max() < 0.3  # one image, for rounding


def test_other_test_images_change_no_trial_and_no_tuned_value(trained, tmp_path, monkeypatch):
    real = digits.read(None)
    other = (255 - real.test[0][:100], (real.test[1][:100] + 1) % 10)
    monkeypatch.setattr(digits, "read", lambda _: image_data.DataSplits(real.name, real.classes, real.train, other))
    index = train(tmp_path)
    assert searches(index, tmp_path) == searches(*trained)
    assert runs.scores(index, tmp_path)["value"].max() < 30 < runs.scores(*trained)["value"].max()


def test_a_claim_is_judged_untuned_and_tuned(trained):
    index, root = trained

    def judged(index):
        of_paper = FullExperiment("fedswe", "copies", {**study(), "own_settings": False})
        experiment = TrainedExperiment(index, root, 0.25, 0.5, full=of_paper)
        return evaluate({"fedswe": {"C1": LEAD}}, {"fedswe/copies": experiment}, None, "quick")

    table = judged(index)
    untuned, tuned = verdicts.from_table(table)
    assert (untuned.fidelity, untuned.verdict) == ("as published", verdicts.REPRODUCED)
    assert (tuned.fidelity, tuned.differences) == ("reduced", "learning rate tuned")
    assert tuned.ours == pytest.approx(0, abs=0.3)
    assert untuned.p == judged(index[index[tuning.FACTOR] == "untuned"])["p"].item()
    assert list(verdict_table.claims_table(table).index) == ["C1", "C1 (tuned)"]
    first, second, third = findings(table)["fedswe"].statements
    assert first.label == "Equal tuning removes the lead."
    assert "With equal tuning" in second.measured
    assert third.label == "Holds."


def test_tuning_the_local_steps_is_a_demonstration():
    settings = study({"space": {"training.steps": [1, 2]}, "keep_untuned": False})
    fidelity = FullExperiment("fedswe", "copies", settings).fidelity(members(settings), {}, 0.25, "")
    assert (fidelity.level, describe_differences(fidelity.differences)) == ("demonstration", "local steps tuned")


def test_table_and_figure_show_every_trial(trained):
    table = tuned_values.tabulate(*trained)
    assert table.shown["learning rate"].to_dict() == {("tuned", "fast"): "1", ("tuned", "slow"): "16"}
    assert "Warning" not in " ".join([table.caption, *table.notes])
    line = sensitivity.draw(*trained).axes[0].lines[0]
    assert list(line.get_ydata()) == list(table.tidy.query("method == 'fast'")["mean"])


@pytest.mark.parametrize(
    ("values", "best", "edge"),
    [([1, 2, 4], 1, "lowest"), ([1, 2, 4], 2, ""), ([1, 2, 4], 4, "highest"), ([0, 1], 0, ""), (["a", "b"], "a", "")],
)
def test_a_best_value_at_the_edge_is_warned_of(values, best, edge, monkeypatch):
    trials = [{"value": {RATE: value}, "mean": float(value == best), "scores": [0]} for value in values]
    monkeypatch.setattr(tuned_values, "searches", lambda *_: [Search("one", "mifa", {RATE: best}, trials)])
    table = tuned_values.tabulate(None, None)
    assert table.tidy.query("chosen")["edge"].item() == edge
    assert ("edge of the grid for MIFA" in " ".join(table.notes)) == bool(edge)


def test_methods_get_equally_many_trials_over_the_keys_that_they_have():
    tune = {"space": {RATE: [1, 2, 3, 4], "rule.mu": [0.1, 1]}, "keep_untuned": False}
    fast, prox = (run.spec["tuning"]["trials"] for run in members(study(tune, methods=["fast", "fedprox"], seeds=1)))
    assert fast == [{RATE: rate} for rate in (1, 2, 3, 4)]
    assert sorted(trial[RATE] for trial in prox) == [1, 2, 3, 4]
    assert Counter(trial["rule.mu"] for trial in prox) == {0.1: 2, 1: 2}


def test_a_best_mean_joins_the_search_and_so_leaves_the_test_images():
    mu = {"kind": "best_mean", "candidates": [0.1, 1], "seeds": [2000], "tail": 0.1}
    own = {"slow": {"rule": {"kind": "fedprox", "mu": mu}}}
    plan = planned(study({**TUNE, "keep_untuned": False}, method_settings=own))
    trials = [plan.runs[run] for choice in plan.choices.values() for run in choice.runs]
    assert {run.spec["rule"].get("mu") for run in trials} == {None, 0.1, 1}
    assert all("holdout" in run.inputs["dataset"] for run in trials)


def test_tuning_keeps_untuned_runs_and_a_wider_grid_keeps_trials():
    plan = planned(study())
    assert planned(study(None)).runs.keys() < plan.runs.keys()
    narrow = planned(study({**TUNE, "space": {RATE: [16, 1]}}))
    assert {run for choice in narrow.choices.values() for run in choice.runs} < plan.runs.keys()


def test_tuned_runs_wait_for_their_choice_and_that_for_its_trials(tmp_path):
    plan = planned(study())
    owner = {entry: job for job in plan_jobs(plan, tmp_path, 4).by_name.values() for entry in job.entries}
    path, _ = plan.experiments["fedswe/copies"].members[-1]
    choice = plan.runs[path].inputs["choice"]
    assert manifest(owner[choice].name) in owner[path].needs
    assert set(owner[choice].needs) == {manifest(owner[run].name) for run in plan.choices[choice].runs}


def test_an_open_tuned_claim_gets_more_seeds_of_tuned_runs_alone():
    more = sequential.with_more_seeds(members(study()), [sequential.request(LEAD, "", 4, "tuned")])
    assert [(run.seed, "tuning" in run.spec) for run in more] == [(103, True)] * 2


@pytest.mark.parametrize(
    ("tune", "experiment", "message"),
    [
        ({"space": {"training.learning_rat": [1, 2]}}, {}, "did you mean 'training.learning_rate'"),
        ({"space": {"partition.alpha": [1, 2]}}, {}, "partition.alpha cannot be tuned"),
        ({"space": {"rule.kind": ["mifa", "fedvarp"]}}, {}, "rule.kind cannot be tuned"),
        ({"space": {RATE: [-1, 2]}}, {}, "tune, method fast: training.learning_rate: -1"),
        ({"space": {"rule.mu": [1, 2]}}, {"methods": ["fast", "fedprox"]}, "the grid of fast has size 1"),
        ({"trials": 6}, {}, "size 5.* 6 trials"),
        ({"seeds": [101]}, {}, "tune.seeds: 101 is among the seeds"),
        ({"holdout": 1}, {}, "tune.holdout"),
        ({"method_spaces": {"fast": {"rule.mu": [1]}}}, {}, "method_spaces.fast: unknown key 'rule.mu'"),
        ({}, {"factors": {RATE: [1, 2]}}, "tune overrides training.learning_rate"),
    ],
)
def test_mistakes_are_refused(tune, experiment, message):
    with pytest.raises(ConfigError, match=message):
        members(study(TUNE | tune, **experiment))


def test_held_out_images_are_a_share_of_each_writer_and_are_not_trained_on(tmp_path):
    writers = np.repeat([0, 1, 2], [20, 2, 1])
    split = (np.arange(23, dtype=np.uint8).reshape(-1, 1, 1, 1), np.zeros(23, dtype=np.int64))
    images = image_data.DataSplits(
        "made up", ["a"], split, split, "", image_data.Writers(tuple("xyz"), writers, writers)
    )
    image_data.save(tmp_path / "whole", images)
    holdout.create({"dataset": {"kind": "femnist"}, "holdout": 0.2}, {"dataset": tmp_path / "whole"}, tmp_path / "held")
    data = image_data.load(tmp_path / "held")
    assert sorted([*data.x_train.ravel(), *data.x_test.ravel()]) == list(range(23))
    assert list(data.writers.test) == list(writers[data.x_test.ravel()]) == [0, 0, 0, 0, 1]


def test_a_field_with_a_default_can_be_a_factor():
    found = members(study(None, factors={"training.momentum": [0, 0.5]}))
    assert {run.spec["training"]["momentum"] for run in found} == {0, 0.5}


@pytest.mark.parametrize("availability", ["custom", {"kind": "trace", "trace": "custom"}])
def test_a_trace_needs_no_options(availability):
    followed = members(study(None, setting={"availability": availability}))[0].spec["availability"]
    assert followed["trace"] == {"kind": "custom", "slot_minutes": 30, "days": 7}
    assert followed["unknown"] == "offline"


def test_a_rule_that_the_setting_cannot_serve_is_refused_only_where_it_is_used():
    settings = study(None, setting={})
    settings["setting"] |= {"availability": "always"}
    assert len(planned(settings).runs) == 6
    settings["experiments"]["copies"]["methods"].append("fedavg_known")
    with pytest.raises(ConfigError, match="copies, method fedavg_known: availability"):
        planned(settings)


@pytest.mark.parametrize("rate", [0.03, 0.1, 0.3])
def test_a_thin_search_tries_the_studys_own_values(rate):
    spec = next(member.spec for member in members(study()) if "tuning" not in member.spec)
    spec = {**spec, "training": {**spec["training"], "learning_rate": rate, "momentum": 0.5}}
    space = {"training.learning_rate": [0.03, 0.1, 0.3], "training.momentum": [0, 0.5, 0.9]}
    trials = tuning.tuned_specs(tuning.Tune(space=space, trials=2), {"a": spec}, 0.1, "")["a"]["tuning"]["trials"]
    assert {"training.learning_rate": rate, "training.momentum": 0.5} in trials
