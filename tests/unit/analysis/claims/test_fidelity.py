"""How far runs are from the paper, and what a claim may say then."""

import json
import re
from dataclasses import replace
from functools import cache

import numpy as np
import pytest

from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.measurements.differences import ChangedSetting, OwnSettings
from outagefl.analysis.measurements.fidelity import FullExperiment, theory_check_fidelity
from outagefl.analysis.measurements.runs import read_index, read_record
from outagefl.analysis.wording.differences import describe_differences
from outagefl.data.notes import Note, NoteKind
from outagefl.study.config import load, read_yaml
from outagefl.study.expand import LAST_ROUND, analysis_of, experiment_runs
from outagefl.study.formats.claim import Claim
from outagefl.study.unpublished import without_mark
from tests.paths import REPOSITORY
from tests.unit.analysis.claims.test_evaluation import TIMES, experiment, gain, table
from tests.unit.study.test_config import CONFIG, main_config

EXPERIMENTS = {"sfg": "outages", "fedswe": "nonstationarity", "dflaa": "ablation"}


@cache
def full(study, name):
    return FullExperiment(study, name, read_yaml(CONFIG / "studies" / f"{study}.yaml"))


def fidelity(study, scale="paper", about=None, note="", **override):
    config = main_config(scale=scale, studies=[study], overrides={study: override})
    settings = load(config, CONFIG)["study_settings"][study]
    name = EXPERIMENTS[study]
    runs = [run for run in experiment_runs(study, settings, name) if run.seed == 100]
    return full(study, name).fidelity(runs, about or {}, analysis_of(study, settings, name)["tail"], note)


@pytest.mark.slow
@pytest.mark.parametrize("study", EXPERIMENTS)
def test_the_scales(study):
    levels = [fidelity(study, scale).level for scale in ("quick", "laptop", "paper")]
    assert levels == ["demonstration", "reduced" if study == "fedswe" else "demonstration", "as published"]
    assert not fidelity(study).own_settings


def test_a_precision_that_the_device_did_not_use_is_no_difference():
    root = REPOSITORY / "recorded"
    index = read_index(root / "paper/dflaa/soft_dsgd/runs.csv")
    assert read_record(root / index["run"][0], "spec")["training"]["precision"] == "tf32"
    recorded = TrainedExperiment(index, root, LAST_ROUND, 0.5, full=full("dflaa", "soft_dsgd"))
    found = recorded.fidelity(Claim(None, "%", statistic={"kind": "value", "method": "dflaa"}), index, "paper")
    assert found.stand_in
    assert "precision" not in describe_differences(found.differences)


def test_own_settings_are_the_last_of_the_differences():
    found = theory_check_fidelity({"draws": 1}, "toy", {"own_settings": True, "theory": {"toy": {"draws": 2}}})
    assert found.own_settings
    assert found.differences == (ChangedSetting("reduced", "draws", "1", "2"), OwnSettings("as published"))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scale", "study", "offline"),
    [
        *(("workstation", study, False) for study in EXPERIMENTS),
        ("workstation", "sfg", True),
        ("laptop", "fedswe", False),
    ],
)
def test_these_scales_train_no_demonstration(scale, study, offline):
    settings = load(main_config(scale=scale, studies=[study], offline=offline), CONFIG)["study_settings"][study]
    names = [name for name, declared in settings["experiments"].items() if not declared.get("skip")]
    assert names
    for name in names:
        runs = list(experiment_runs(study, settings, name))
        assert len({run.seed for run in runs}) >= 5
        first = [run for run in runs if run.seed == runs[0].seed]
        found = full(study, name).fidelity(first, {}, analysis_of(study, settings, name)["tail"], "")
        assert found.level in ("reduced", "as published"), describe_differences(found.differences)


@pytest.mark.parametrize(("study", "name"), [("fedswe", "dynamics"), ("sfg", "outages"), ("dflaa", "loss")])
def test_full_cpu_trains_the_papers_own_runs(study, name):
    settings = load(main_config(scale="full_cpu", studies=[study]), CONFIG)["study_settings"][study]
    reference = full(study, name)
    for run in experiment_runs(study, settings, name):
        ours, papers = run.spec, reference.counterpart(run).spec
        assert {key for key in without_mark(papers) if ours[key] != papers[key]} <= {"seed", "evaluation"}


@pytest.mark.parametrize(
    ("override", "level", "words"),
    [
        ({"seeds": 1}, "as published", "precision bf16 instead of float32"),
        ({"setting": {"training": {"batch_size": 32}}}, "reduced", "batch size 32 instead of 128"),
        ({"presets": {"task": {"svhn": {"dataset": "digits"}}}}, "reduced", "data set digits instead of SVHN"),
        ({"named": {"model": {"cnn_svhn": {"hidden": [9], "channels": []}}}}, "reduced", "network dense (hidden [9])"),
        ({"analysis": {"tail": 20}}, "reduced", "scored on the last 20 rounds"),
        ({"note": "images JPEG-recompressed"}, "reduced", "images JPEG-recompressed"),
        ({"setting": {"rounds": 150}}, "demonstration", "rounds 150 instead of 2000"),
        ({"setting": {"clients": 20}}, "demonstration", "clients 20 instead of 100"),
        ({"setting": {"training": {"steps": 5}}}, "demonstration", "local steps 5 instead of 10"),
        (
            {"methods": {"fedau": {"training": {"learning_rate": 1}}}},
            "demonstration",
            "learning rate 1 instead of 0.05",
        ),
        ({"named": {"probability": {"sine": {"period": 4}}}}, "demonstration", "availability probability period 4"),
        ({"setting": {"partition": {"alpha": 9}}}, "demonstration", "partition alpha 9 instead of 0.1"),
    ],
)
def test_overrides_count(override, level, words):
    found = fidelity("fedswe", **override)
    assert found.level == level
    assert describe_differences(found.differences).startswith(words)


def test_another_scoring_window_is_named_with_that_of_the_paper():
    assert re.search(
        r"last 20 rounds\D+last 50 rounds", describe_differences(fidelity("fedswe", analysis={"tail": 20}).differences)
    )


def test_a_part_of_the_settings_is_reduced_unless_the_claim_is_about_that_part():
    emnist = {"ablation": {"factors": {"task": ["emnist"]}}}
    found = fidelity("dflaa", experiments=emnist)
    assert (found.level, found.coverage) == ("reduced", (4, 8))
    assert re.match(r"4 of \D*8 settings", describe_differences(found.differences))
    assert fidelity("dflaa", about={"task": ["emnist"]}, experiments=emnist).level == "as published"


def test_a_level_that_the_paper_lacks_is_another_scenario():
    assert fidelity("dflaa", experiments={"ablation": {"factors": {"links.loss": [0.9]}}}).level == "demonstration"


def test_theory_checks_have_a_fidelity():
    options = {"kind": "toy", "repetitions": 100, "rounds": 50}
    changes = ({}, {"repetitions": 10}, {"rounds": 5})
    levels = [theory_check_fidelity(options | change, "toy", {"theory": {"toy": options}}).level for change in changes]
    assert levels == ["as published", "reduced", "demonstration"]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("change", "lead", "level", "verdict"),
    [
        ({}, 0.04, "as published", "reproduced"),
        ({"dataset": {"kind": "digits"}}, -0.04, "reduced", "not reproduced"),
        ({"rounds": 20}, 0.04, "demonstration", "demonstration"),
        ({"rounds": 20}, -0.04, "demonstration", "demonstration"),
    ],
)
def test_the_records_of_runs_decide_what_a_claim_may_say(tmp_path, change, lead, level, verdict):
    reference = full("sfg", "outages")
    levels = reference.members[0].factors
    specs = {run.method: run.spec for run in reference.members if run.factors == levels}
    runs = replace(
        experiment(tmp_path, {"dfedavg": 0, "sfg_cut": lead}, settings=[levels]), full=reference, tail=LAST_ROUND
    )
    for run in runs.index.itertuples():
        record = {"spec": specs[run.method] | change, "data_note": "", **TIMES}
        (tmp_path / run.run / "run.json").write_text(json.dumps(record))
    found = table({"C": gain(where=levels), "Full": gain(where=levels, scale="paper")}, runs, scale="paper")
    assert list(found.loc["C", ["fidelity", "verdict"]]) == [level, verdict]
    assert found.loc["C", "ours"] == pytest.approx(100 * lead, abs=0.3)
    assert np.isnan(found.loc["C", "p"]) == (level == "demonstration")
    assert found.loc["Full", "verdict"] == ("not run at this scale" if level == "reduced" else verdict)
    elsewhere = table({"Full": gain(where=levels, scale="paper")}, runs, scale="workstation")
    assert elsewhere.loc["Full", "verdict"] == (verdict if level == "as published" else "not run at this scale")


@pytest.mark.parametrize(
    ("option", "level"),
    [
        ({"unit": "minutes", "device_column": "who"}, "as published"),
        ({"online": ["busy"]}, "demonstration"),
        ({"slot_minutes": 5}, "demonstration"),
    ],
)
def test_saying_how_a_file_is_written_is_no_difference_unless_the_study_says_otherwise(option, level):
    trace = {"kind": "custom", "online": ["idle"]}
    study = {"theory": {"check": {"availability": {"trace": trace}}}}
    assert theory_check_fidelity({"availability": {"trace": trace | option}}, "check", study).level == level


def test_stand_in_data_judge_a_comparison_at_the_full_setting_but_no_accuracy_of_one_method(tmp_path):
    reference = full("sfg", "outages")
    levels = reference.members[0].factors
    specs = {run.method: run.spec for run in reference.members if run.factors == levels}
    runs = replace(
        experiment(tmp_path, {"dfedavg": 0, "sfg_cut": 0.04}, settings=[levels]), full=reference, tail=LAST_ROUND
    )
    note = {"kind": NoteKind.STAND_IN.value, "text": "recompressed images"}
    for run in runs.index.itertuples():
        record = {"spec": specs[run.method], "data_note": note["text"], "data_notes": [note], **TIMES}
        (tmp_path / run.run / "run.json").write_text(json.dumps(record))
    value = {"says": "about", "within": 3, "unit": "%", "statistic": {"kind": "value", "method": "sfg_cut"}}
    claims = {"Gain": gain(where=levels, scale="paper"), "Value": gain(54.0, where=levels, scale="paper", **value)}
    found = table(claims, runs, scale="paper")
    assert list(found.loc["Gain", ["fidelity", "verdict"]]) == ["reduced", "reproduced"]
    assert found.loc["Value", "verdict"] == "not run at this scale"
    assert "recompressed images" in found.loc["Value", "note"]


@pytest.mark.parametrize("kind", NoteKind)
def test_only_one_kind_of_note_makes_the_data_a_stand_in(kind):
    assert fidelity("sfg", note=Note(kind, "features: a, b")).stand_in == (kind is NoteKind.STAND_IN)
