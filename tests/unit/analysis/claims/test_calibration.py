"""Claims get a verdict only from runs whose baselines reach their published values, and whose tuning is complete."""

import json
import math
from dataclasses import replace

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims import calibration, registry
from outagefl.analysis.claims.calibration import matches_published_round
from outagefl.analysis.claims.evaluation import compare_with_published
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import from_table, to_table
from outagefl.analysis.figures import accuracy_over_time
from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.report.shipped import SHIPPED
from outagefl.analysis.steps.claims import evaluate
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.tables.standard import calibration as calibration_table
from outagefl.commands import claims as claims_command
from outagefl.compat import answers
from outagefl.errors import ConfigError
from outagefl.files import checksum
from outagefl.study.config import load, read_study, read_yaml
from outagefl.study.expand import analysis_of, check_declarations, experiment_runs
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.study import Calibration
from outagefl.study.validation.published_values import published_notes, replacement_notes
from tests.unit.analysis.claims.test_evaluation import TIMES, experiment, gain, of, table
from tests.unit.study.test_config import CONFIG, main_config

CLAIMS = read_yaml(CONFIG / "claims.yaml")
P_VALUES = ["p", "p_against", "p_size", "p_size_against"]
BACKWARDS = gain(**of("gain", method="aoi_received", baseline="sfg_cut"))


def published(folder, **means):
    file = folder / "published.csv"
    rows = "".join(f"1,{method},test,,{mean},\n" for method, mean in means.items())
    file.write_text(f"table,method,metric,target,mean,sd\n{rows}")
    return str(file)


@pytest.fixture(scope="module")
def runs(tmp_path_factory):
    """dfedavg has about 50 %, sfg_cut 54 %."""
    return experiment(tmp_path_factory.mktemp("runs"))


@pytest.mark.slow
@pytest.mark.parametrize("off", [-10, 10])
def test_uncalibrated_runs_get_no_verdict_in_either_direction(runs, tmp_path, off):
    claims = {"Holds": gain(), "Fails": BACKWARDS}
    near = table(claims, replace(runs, published=published(tmp_path, dfedavg=50, sfg_cut=54)))
    assert list(near["verdict"]) == ["reproduced", "not reproduced"]
    assert set(near["calibration"]) == {"passed"}
    far = table(claims, replace(runs, published=published(tmp_path, dfedavg=50 + off, sfg_cut=54 + off)))
    assert set(far["verdict"]) == {"uncalibrated"}
    assert far[P_VALUES].isna().all(axis=None)
    pd.testing.assert_frame_equal(far[["ours", "low", "high"]], near[["ours", "low", "high"]])
    assert "DFedAvg" in far.loc["Holds", "baselines"]
    assert f"published {50 + off:.1f} %" in far.loc["Holds", "baselines"]


def test_the_method_under_test_may_miss_its_own_value(runs, tmp_path):
    found = table({"S3": gain(20.0)}, replace(runs, published=published(tmp_path, dfedavg=50, sfg_cut=70)))
    assert (found.loc["S3", "calibration"], found.loc["S3", "verdict"]) == ("passed", "direction only")


def test_a_claim_rests_on_its_own_baselines_or_else_on_the_others(runs, tmp_path):
    values = published(tmp_path, dfedavg=50, aoi_received=80)
    claims = {"Own": gain(), "Others": gain(**of("gain", method="sfg_cut", baseline="same"))}
    assert list(table(claims, replace(runs, published=values))["calibration"]) == ["passed", "missed"]
    named = replace(runs, published=values, calibration=Calibration(baselines=["dfedavg", "same"]))
    assert list(table(claims, named)["calibration"]) == ["passed", "passed"]


def test_the_tolerance_is_the_studys(runs, tmp_path):
    found = replace(runs, published=published(tmp_path, dfedavg=55))
    assert table({"S3": gain()}, found).loc["S3", "calibration"] == "missed"
    assert table({"S3": gain()}, replace(found, calibration=Calibration(points=8))).loc["S3", "calibration"] == "passed"


def test_readers_are_told_of_the_calibration(runs, tmp_path):
    lead = {"S3": gain(headline="Gain", role="lead")}
    without = table(lead, runs).reset_index()
    assert without["verdict"].item() == "reproduced"
    missed = table(lead, replace(runs, published=published(tmp_path, dfedavg=70))).reset_index()
    for show in (answers.format_answers, claims_command.format_claims):
        assert "could not be calibrated" in show(without, 999)
        text = show(missed, 999)
        assert "about our setting" in text
        assert "published 70.0 %" in text
        assert "reproduced" not in text
        assert "Does it hold" not in text


def test_stored_verdicts_without_calibration_are_not_presented_as_answers(runs, tmp_path):
    stored = table({"S3": gain(headline="Gain", role="lead")}, runs).reset_index()
    write_csv(stored.drop(columns=["calibration", "baselines", "cpu_minutes"]), tmp_path / "claims.csv")
    read = read_claims(tmp_path / "claims.csv")
    assert read["verdict"].item() == "reproduced"
    text = answers.format_answers(read, 999)
    assert "Do not cite" in text
    assert "Yes" not in text
    assert "CPU" not in text


@pytest.mark.parametrize(
    ("accuracies", "mark", "is_complete", "expected"),
    [
        ([21, 28, 31, 36], 20, False, True),  # a little late
        ([16, 18, 23, 23], 20, False, False),  # not near 30 % by twice the published round
        ([16, 18, 23], 20, False, None),  # it may still get there
        ([16, 18, 23], 20, True, False),
        ([40, 50, 55, 60], 100, False, False),  # far too early
        ([20, 25, 27, 27], 40, True, True),  # a flat curve that ends within the tolerance
        ([20, 25, 31, 32], math.inf, True, True),
        ([20, 25, 31, 32], math.inf, False, None),
        ([20, 25, 31, 40], math.inf, False, False),
        ([27, 30, 30, 30], 2, False, True),  # the first evaluation comes long after the mark
    ],
)
def test_marks_of_rounds_to_an_accuracy(accuracies, mark, is_complete, expected):
    curve = pd.DataFrame({"round": 10 * np.arange(1, len(accuracies) + 1), "value": accuracies})
    assert matches_published_round(curve, 30, mark, Calibration(points=4), is_complete=is_complete) is expected


def packaged_runs(root, study, settings, name, accuracy):
    """An experiment with the real specs of a packaged study; ``accuracy(member)``: round → test accuracy in %."""
    rows = []
    for number, member in enumerate(experiment_runs(study, settings, name)):
        folder = root / name / str(number)
        folder.mkdir(parents=True)
        curve = accuracy(member)
        frames = [
            pd.DataFrame({"round": list(curve), "time": list(curve), "client": -1, "metric": metric, "value": values})
            for metric, values in {"accuracy": np.array(list(curve.values())) / 100, "diverged": 0.0}.items()
        ]
        pd.concat(frames).astype({"metric": "category"}).to_parquet(folder / "metrics.parquet", index=False)
        (folder / "run.json").write_text(json.dumps({"spec": member.spec, "data_note": "", **TIMES}))
        run = {"run": f"{name}/{number}", "checksum": checksum(folder / "metrics.parquet")}
        rows.append({"study": study, "experiment": name, **member.factors, "method": member.method} | run)
        rows[-1]["seed"] = member.seed
    full = read_study(CONFIG / "studies" / f"{study}.yaml")
    options = registry.experiment_settings(
        {"study_settings": {study: settings}}, f"{study}/{name}", analysis_of(study, settings, name)
    )
    tolerance = Calibration(**full.get("calibration", {}))
    return TrainedExperiment(
        pd.DataFrame(rows), root, **options, full=FullExperiment(study, name, full), calibration=tolerance
    )


def recorded_dflaa(root):
    """DFL-AA's experiments with the final accuracies of the recorded evidence."""
    settings = read_yaml(SHIPPED / "full_cpu" / "config.yaml")["study_settings"]["dflaa"]
    scores = pd.read_csv(SHIPPED / "full_cpu" / "scores.csv").query("study == 'dflaa'")
    experiments = {}
    for name, rows in scores.groupby("experiment"):
        by_run = rows.set_index(["setting", "method", "seed"])["score"]

        def accuracy(member, by_run=by_run):
            setting = " ".join(f"{factor}={level}" for factor, level in member.factors.items())
            return {20: by_run[setting, member.method, member.seed]}

        experiments[f"dflaa/{name}"] = packaged_runs(root, "dflaa", settings, name, accuracy)
    return experiments


@pytest.mark.slow
def test_the_recorded_runs_of_dflaa_pass_calibration(tmp_path):
    shipped = read_claims(SHIPPED / "full_cpu" / "claims.csv").query("study == 'dflaa' and n == 5").set_index("id")
    assert set(shipped["calibration"]) == {"passed"}
    claims = {name: CLAIMS["dflaa"][name] for name in shipped.index if "measure" not in CLAIMS["dflaa"][name]}
    found = evaluate({"dflaa": claims}, recorded_dflaa(tmp_path), None, "full_cpu").set_index("id")
    assert len(found) >= 5
    assert set(found["calibration"]) == {"passed"}
    assert list(found["baselines"]) == list(shipped.loc[found.index, "baselines"])
    assert list(found["ours"]) == pytest.approx(list(shipped.loc[found.index, "ours"]))
    assert "68.1 %, published 67.3 %" in found.loc["D3-order", "baselines"]


def fedswe(root, scale, accuracy, names=("dynamics",), **override):
    config = main_config(scale=scale, studies=["fedswe"], overrides={"fedswe": {"seeds": 2, **override}})
    settings = load(config, CONFIG)["study_settings"]["fedswe"]
    return {f"fedswe/{name}": packaged_runs(root, "fedswe", settings, name, accuracy) for name in names}


@pytest.mark.slow
@pytest.mark.parametrize(
    ("scale", "words"), [("workstation", "published 62.1 %"), ("laptop", "only for another data set or network")]
)
def test_small_stand_ins_do_not_judge_fedswe_in_any_experiment(tmp_path, scale, words):
    def accuracy(member):
        return {member.spec["rounds"]: 36 + member.seed % 2 * len(member.method) / 10}

    untuned = {"experiments": {"dynamics": {"tune": None}}}
    experiments = fedswe(tmp_path, scale, accuracy, ("dynamics", "periodic", "bias"), **untuned)
    claims = {name: CLAIMS["fedswe"][name] for name in ("F2-active", "F2-interpolation", "FP-interpolation", "F3")}
    found = evaluate({"fedswe": claims}, experiments, None, scale).set_index("id")
    assert set(found["verdict"]) == {"uncalibrated"}
    assert words in found.loc["F2-active", "baselines"]
    assert "another setting" in found.loc["FP-interpolation", "baselines"]


def test_a_short_run_is_compared_with_the_marks_that_it_covers(tmp_path):
    dynamics = {"factors": {"task": ["cifar10"], "availability": ["sine"]}, "methods": ["fedavg_active"]}
    override = {"setting": {"rounds": 40}, "experiments": {"dynamics": dynamics}}
    curve = {10: 21, 20: 28, 30: 31, 40: 36}
    experiments = fedswe(tmp_path, "paper", lambda _: curve, analysis={"baseline": "fedavg_active"}, **override)
    rows = calibration_table.to_table(compare_with_published(experiments))
    assert rows[["target", "published", "ours", "passed"]].to_numpy().tolist() == [
        [15, 10, 10, True],
        [30, 20, 30, True],
    ]
    (found,) = experiments.values()
    figure = accuracy_over_time.draw(found.index, tmp_path, score="accuracy", published=found.published)
    (marks,) = [line for line in figure.axes[0].lines if line.get_marker() == "D"]
    assert marks.get_xydata().tolist() == [[10, 15], [20, 30]]


@pytest.mark.parametrize(("rounds", "metrics"), [(2000, {"test", "rounds"}), (500, {"rounds"})])
def test_an_added_experiment_is_compared_with_the_papers_nearest_run(tmp_path, rounds, metrics):
    mine = {"title": "Mine", "methods": ["fedau"], "setting": {"rounds": rounds}, "analysis": {"baseline": "fedau"}}
    curve = {10: 18, 20: 30, 100: 45, rounds: 62}
    experiments = fedswe(tmp_path, "paper", lambda _: curve, ("mine",), experiments={"mine": mine})
    rows = calibration_table.to_table(compare_with_published(experiments))
    assert set(rows["metric"]) == metrics
    assert rows["passed"].all()


def test_a_value_with_a_diverged_run_says_so_and_a_file_without_that_column_still_opens(tmp_path, monkeypatch):
    mine = {"title": "Mine", "methods": ["fedau"], "analysis": {"baseline": "fedau"}}
    experiments = fedswe(tmp_path, "paper", lambda _: {2000: 10}, ("mine",), experiments={"mine": mine})
    monkeypatch.setattr(calibration.runs, "diverged", lambda folder: folder.name == "0")
    rows = calibration_table.to_table(compare_with_published(experiments)).query("metric == 'test'")
    file = tmp_path / "calibration.csv"
    write_csv(rows, file)
    assert [row["ours"] for row in calibration_table.page_rows(file)] == ["10.0\u00a0(diverged)"]
    write_csv(rows.drop(columns="diverged"), file)
    assert [row["ours"] for row in calibration_table.page_rows(file)] == ["10.0"]


def test_no_override_changes_the_tolerance():
    with pytest.raises(ConfigError, match=r"fedswe\.calibration: .*30.* expected it only in the study's own file"):
        load(main_config(studies=["fedswe"], overrides={"fedswe": {"calibration": {"points": 30}}}), CONFIG)


def test_an_unknown_baseline_is_refused():
    study = read_study(CONFIG / "studies" / "dflaa.yaml") | {"calibration": {"baselines": ["swfit"]}}
    with pytest.raises(ConfigError, match=r"calibration\.baselines.*'swfit'.*'swift'"):
        check_declarations("dflaa", study)


@pytest.mark.parametrize(
    ("content", "words"),
    [
        ("table,method,metric,target,mean,sd\n2,fedua,test,,60,\n", ["method 'fedua'", "'fedau'"]),
        ("table,partition.alhpa,method,metric,target,mean,sd\n2,1,fedau,test,,60,\n", ["alhpa", "'partition.alpha'"]),
    ],
)
def test_rows_that_can_match_no_run_are_named_before_training(tmp_path, content, words):
    file = tmp_path / "published.csv"
    file.write_text(content)
    overrides = {"fedswe": {"analysis": {"published": str(file)}}}
    study = load(main_config(studies=["fedswe"], overrides=overrides), CONFIG)["study_settings"]["fedswe"]
    (note,) = published_notes("fedswe", study, [run.spec for run in experiment_runs("fedswe", study, "dynamics")])
    assert all(each in note for each in (str(file), *words))


@pytest.mark.parametrize(("name", "experiment"), [("fedswe", "bias"), ("dflaa", "loss")])
def test_the_packaged_tables_give_no_note_and_calibration_needs_a_table(name, experiment):
    study = load(main_config(studies=[name]), CONFIG)["study_settings"][name]
    specs = [run.spec for run in experiment_runs(name, study, experiment)]
    assert not list(published_notes(name, study, specs))
    study["analysis"]["published"] = None
    assert "analysis.published" in next(published_notes(name, study, specs))


@pytest.mark.parametrize(("skip", "warnings"), [(True, 1), (False, 0)])
def test_an_experiments_own_table_gives_calibration_an_effect_unless_it_is_skipped(skip, warnings):
    study = read_study(CONFIG / "studies" / "fedswe.yaml")
    experiments = study["experiments"] | {"own_seeds": study["experiments"]["own_seeds"] | {"skip": skip}}
    without_table = {**study, "analysis": study["analysis"] | {"published": None}, "experiments": experiments}
    notes = list(published_notes("fedswe", without_table))
    assert ["calibration: has no effect" in note for note in notes] == [True] * warnings


@pytest.mark.parametrize("table", ["config/published/dflaa.csv", None])
def test_a_replaced_table_is_named(table):
    full = read_study(CONFIG / "studies" / "fedswe.yaml")
    assert not list(replacement_notes("fedswe", full, full))
    config = main_config(studies=["fedswe"], overrides={"fedswe": {"analysis": {"published": table}}})
    notes = list(replacement_notes("fedswe", load(config, CONFIG)["study_settings"]["fedswe"], full))
    assert "fedswe/dynamics" in notes[0]
    assert f"against {table or 'nothing'}" in notes[0]


def test_the_method_under_test_cannot_be_named_as_a_baseline():
    study = read_study(CONFIG / "studies" / "fedswe.yaml") | {"calibration": {"baselines": ["fedswe_km"]}}
    with pytest.raises(ConfigError, match=r"'fedswe_km'.*calibration\.baselines"):
        registry.check_claim(Claim(**CLAIMS["fedswe"]["F2-km"]), study, [], "F2-km")


def tuned_runs(folder, best_rates, **more):
    """Untuned and tuned runs; each method's best trial is the given one of the rates 0.1, 1 and 10."""
    settings = [{"hyperparameters": "untuned"}, {"hyperparameters": "tuned"}]
    found = experiment(folder, settings=settings, **more)
    for row in found.index.query("hyperparameters == 'tuned'").to_dict("records"):
        best = best_rates.get(row["method"], 1)
        trials = [{"value": {"training.learning_rate": rate}, "mean": 50 + (rate == best)} for rate in (0.1, 1, 10)]
        file = folder / row["run"] / "run.json"
        choice = {"value": {"training.learning_rate": best}, "candidates": trials}
        file.write_text(json.dumps(json.loads(file.read_text()) | {"choice": choice}))
    return found


@pytest.mark.slow
@pytest.mark.parametrize(
    ("best_rates", "verdict"),
    [
        ({}, "reproduced"),
        ({"aoi_received": 10}, "reproduced"),  # the claim does not compare it
        ({"dfedavg": 10}, "tuning incomplete"),
        ({"sfg_cut": 0.1}, "tuning incomplete"),
    ],
)
def test_a_tuned_comparison_with_a_winner_on_the_edge_gets_no_verdict(tmp_path, best_rates, verdict):
    untuned, tuned = from_table(table({"S3": gain()}, tuned_runs(tmp_path, best_rates)).reset_index())
    assert (untuned.verdict, tuned.verdict) == ("reproduced", verdict)
    assert tuned.low < tuned.ours < tuned.high
    is_withheld = verdict == "tuning incomplete"
    assert math.isnan(tuned.p) == is_withheld
    assert ("learning rate" in tuned.note) == is_withheld
    assert ("more trials" in claims_command.format_claims(to_table([tuned]), 999)) == is_withheld


def test_tuned_runs_are_calibrated_too(tmp_path):
    found = tuned_runs(tmp_path, {}, published=published(tmp_path, dfedavg=80))
    assert list(table({"S3": gain()}, found)["verdict"]) == ["uncalibrated", "uncalibrated"]
    only_tuned = replace(found, index=found.index.query("hyperparameters == 'tuned'"))
    assert list(table({"S3": gain()}, only_tuned)["verdict"]) == ["uncalibrated"]


@pytest.mark.slow
@pytest.mark.parametrize(("change", "expected"), [(+0.2, "passed"), (-0.2, "missed")])
def test_a_tuned_baseline_may_exceed_its_published_value_but_not_fall_short(tmp_path, change, expected):
    found = tuned_runs(tmp_path, {}, published=published(tmp_path, dfedavg=50))
    for place, run in found.index.query("hyperparameters == 'tuned'")["run"].items():
        file = tmp_path / run / "metrics.parquet"
        metrics = pd.read_parquet(file)
        metrics.loc[metrics["metric"] == "accuracy", "value"] += change
        metrics.to_parquet(file, index=False)
        found.index.loc[place, "checksum"] = checksum(file)
    assert list(table({"S3": gain()}, found)["calibration"]) == ["passed", expected]
