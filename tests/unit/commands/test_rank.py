"""``outagefl rank``: the study that a trace gets, the statistics of a ranking, and its words."""

import os
import re
import shutil
import subprocess
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
from scipy import stats

from outagefl import components
from outagefl.__main__ import command_line
from outagefl.analysis.stats import ranking
from outagefl.analysis.wording.ranking import describe_ranking
from outagefl.commands.rank import execute, project_of
from outagefl.errors import OutageflError
from outagefl.execution.cache.plan import make_input, with_needs
from outagefl.execution.replayed_trace import read_replayed_trace
from outagefl.packaged import ROOT
from outagefl.rank.fleet_study import packaged_study
from outagefl.simulation.scenario.inputs import load_array
from outagefl.study import tuning
from outagefl.study.styles import packaged_studies
from tests.workflow import warm


@pytest.fixture(autouse=True)
def _folder_with_a_trace(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("my.csv").write_text("device,start,end\na,0,864000\nb,0,432000\nnever,0,0\n")


def project(*flags):
    return project_of(command_line().parse_args(["rank", "--trace", "my.csv", *flags]))


def test_runs_follow_the_whole_trace_and_are_scored_on_its_last_day():
    study = project("--clients", "7").settings["study_settings"]["fleet"]
    assert study["title"].endswith("2 of 3 devices, online in 75.0 % of 480 slots")
    assert (study["setting"]["rounds"], study["analysis"]["last_rounds"]) == (480, 48)
    assert [study["methods"][name]["rule"]["k"] for name in ("fedswe_k0", "fedswe_km")] == [0, 7]


@pytest.mark.parametrize(("flags", "left_out"), [([], {"fedavg_known", "fedbuff"}), (["--gossip"], set())])
def test_every_rule_is_ranked_or_left_out(flags, left_out):
    plan = project("--seeds", "2", *flags).plan()
    specs = [run.spec for run in plan.runs.values()]
    assert plan.experiments["fleet/rules"].analysis["left_out"].keys() == left_out
    kinds = components.signatures(f"{specs[0]['engine']} rule").keys()
    ablations = {"age_cut", "oracle_gls", "placebo_cut", "random_mixing", "receiver_kept", "self_only"}
    assert {spec["rule"]["kind"] for spec in specs} == kinds - left_out - ablations
    assert {search.most_runs for search in plan.searches.values()} == {120}


def test_gossip_rules_are_the_papers_and_keep_ipw_while_they_are_tuned():
    methods = packaged_study("gossip")["methods"]
    of_study = packaged_studies()["sfg"]["methods"]
    assert all(method["rule"] == of_study[name]["rule"] for name, method in methods.items())
    spec = first_specs("--gossip", "--methods", "dfedavg,sfg_cut_ipw")["sfg_cut_ipw"]
    assert spec["rule"] == {"kind": "sfg_cut", "margin": 1, "ipw": True}
    assert spec["tuning"]["axes"]["rule.margin"]["values"][:4] == [0.5, 1, 2, 4]


def searched_keys(*flags):
    experiment = project("--seeds", "2", *flags).plan().experiments["fleet/rules"]
    return {member.method: set(tuning.tuned_keys(member.spec)) for _, member in experiment.members}


def test_both_rates_and_each_rules_main_option_are_tuned():
    Path("mine.py").write_text(components.source_file("server rule", "fedprox").read_text())
    Path("mu.yaml").write_text("methods: {mine: {rule: {kind: mine, mu: 0.5}}}")
    keys = searched_keys("--rule", "mine.py", "--changes", "mu.yaml")
    rates = {"training.learning_rate", "server_learning_rate"}
    assert all(rates <= each for each in keys.values())
    assert {method: each - rates for method, each in keys.items() if each - rates} == {
        "fedprox": {"rule.mu"},
        "gfedavg": {"rule.amplification"},
        "fedau": {"rule.longest_interval"},
        "f3ast": {"rule.beta"},
        "fedswe_km": {"rule.k"},
        "fedavgm": {"rule.momentum"},
        "fedadam": {"rule.beta1"},
        "fedyogi": {"rule.beta1"},
        "mine": {"rule.mu"},
    }


def test_a_rule_of_ones_own_may_have_the_name_of_a_newer_packaged_rule():
    Path("fedadam.py").write_text(components.source_file("server rule", "mifa").read_text())
    keys = searched_keys("--rule", "fedadam.py", "--methods", "fedau")
    assert keys["fedadam"] == {"training.learning_rate", "server_learning_rate"}


def test_changes_with_lists_alone_ask_for_a_grid():
    tune = "{space: {server_learning_rate: [0.3, 1, 3], rule.mu: [0.01, 0.1]}, trials: 16}"
    Path("grid.yaml").write_text(f"experiments: {{rules: {{tune: {tune}}}}}")
    plan = project("--changes", "grid.yaml", "--methods", "mifa,fedprox", "--seeds", "2").plan()
    assert not plan.searches
    assert {len(choice.runs) for choice in plan.choices.values()} == {32}


def test_a_factor_is_not_tuned():
    Path("factor.yaml").write_text("experiments: {rules: {factors: {server_learning_rate: [1, 2]}}}")
    assert searched_keys("--changes", "factor.yaml", "--methods", "mifa,fedvarp")["mifa"] == {"training.learning_rate"}


def test_adaptive_servers_search_small_server_rates_unless_a_factor_sets_that_rate():
    members = project("--methods", "fedadam,fedyogi").plan().experiments["fleet/rules"].members
    assert {member.spec["server_learning_rate"] for _, member in members} == {0.02}
    Path("factor.yaml").write_text("experiments: {rules: {factors: {server_learning_rate: [1, 2]}}}")
    assert searched_keys("--changes", "factor.yaml", "--methods", "mifa,fedadam")["fedadam"] == {
        "training.learning_rate",
        "rule.beta1",
    }


def first_specs(*flags):
    experiment = project("--seeds", "2", *flags).plan().experiments["fleet/rules"]
    return {member.method: member.spec for _, member in experiment.members if member.seed == 100}


@pytest.mark.parametrize(
    ("flags", "original"),
    [
        ("--methods mifa,fedavg_active", "fedavg_active"),
        ("--methods fedprox,mifa", "fedprox"),
        ("--gossip --methods sfg,dfedavg", "dfedavg"),
    ],
)
def test_the_always_online_reference_differs_from_its_original_in_availability_alone(flags, original):
    specs = first_specs(*flags.split())
    assert specs["always_online"] == specs[original] | {"availability": {"kind": "always"}}


def test_no_reference_is_trained_without_the_table_of_outage_costs():
    Path("plain.yaml").write_text("analysis: {tables: [ranking]}")
    assert list(first_specs("--changes", "plain.yaml", "--methods", "mifa,fedau")) == ["mifa", "fedau"]


def test_rounds_that_end_before_the_trace_are_pointed_out(capsys):
    project("--methods", "mifa,fedau")
    assert "only the start" not in " ".join(capsys.readouterr().out.split())
    project("--methods", "mifa,fedau", "--rounds", "479")
    assert "only the start" not in " ".join(capsys.readouterr().out.split())
    project("--methods", "mifa,fedau", "--rounds", "4")
    assert "The 4 rounds see only the start of the " in " ".join(capsys.readouterr().out.split())


def test_the_difference_between_the_whole_trace_and_its_followed_part_is_explained(capsys):
    caveats = project("--methods", "mifa,fedau", "--cohort", "45").settings["study_settings"]["fleet"]["caveats"]
    assert re.search(r"whole trace has 3 devices.* 2 devices that are ever online", caveats)
    assert re.search(r"37\.5 of the 50 clients.*cohort of 45", caveats)
    assert caveats in " ".join(capsys.readouterr().out.split())


def test_cohort_deadline_and_speeds_reach_every_run():
    flags = "--methods mifa,fedau --cohort 5 --deadline 30 --speeds 40 --speeds-option upload_mbps=2"
    for spec in first_specs(*flags.split()).values():
        assert spec["cohort"] == {"kind": "uniform", "size": 5}
        assert spec["clock"] == {"kind": "synchronous", "deadline": 30, "interval": 1800}
        assert (spec["devices"]["samples_per_second"], spec["devices"]["upload_mbps"]) == (40, 2)


def test_flags_keep_the_other_keys_of_a_cohort_and_clock_in_the_changes():
    Path("late.yaml").write_text("setting: {cohort: {kind: by_samples, size: 9}, clock: {late: stale}}")
    Path("speeds.csv").write_text("samples_per_second,download_mbps,upload_mbps\n50,20,5\n")
    flags = "--methods mifa,fedbuff --changes late.yaml --cohort 5 --deadline 30 --speeds speeds.csv"
    spec = first_specs(*flags.split())["fedbuff"]
    assert spec["cohort"] == {"kind": "by_samples", "size": 5}
    assert spec["clock"] == {"kind": "synchronous", "deadline": 30, "late": "stale", "interval": 1800}
    assert spec["devices"]["kind"] == "table"


def write_sensors():
    rng = np.random.default_rng(0)
    table = pd.DataFrame(rng.normal(size=(240, 3)), columns=["tilt", "pressure", "pulse"])
    table.assign(subject=np.repeat(list("abcdef"), 40), activity=np.where(table["tilt"] > 0, "up", "down")).to_csv(
        "sensors.csv", index=False
    )
    return "--data sensors.csv --data-option label_column=activity"


def test_data_with_users_get_a_client_for_each_user():
    flags = f"{write_sensors()} --methods mifa,fedau"
    by_user = first_specs(*flags.split(), "--data-option", "user_column=subject")["mifa"]
    assert (by_user["partition"]["kind"], by_user["clients"]) == ("by_user", 6)
    pooled = first_specs(*flags.split(), "--data-option", "ignore_columns=subject")["mifa"]
    assert (pooled["partition"]["kind"], pooled["clients"]) == ("dirichlet_common_test", 50)


def test_texts_get_a_network_that_takes_tokens():
    Path("texts.csv").write_text("text,label\n" + "".join(f"word {i},{'ab'[i % 2]}\n" for i in range(40)))
    flags = "--data texts.csv --data-option text_column=text --methods mifa,fedau"
    assert first_specs(*flags.split())["mifa"]["model"]["kind"] == "lstm"


NETWORK = """from torch import nn

def build(sample_shape, classes, *, width=4):
    return nn.Sequential(nn.Linear(sample_shape[0], width), nn.Tanh(), nn.Linear(width, classes))
"""


@pytest.mark.parametrize(
    ("flags", "model"),
    [
        ("--model mlp", {"kind": "mlp", "hidden": [64]}),
        ("--model mlp --model-option hidden=32,16", {"kind": "mlp", "hidden": [32, 16]}),
        ("--model mlp --model-option hidden=[]", {"kind": "mlp", "hidden": []}),
        ("--model cnn.py --model-option width=8", {"kind": "own_cnn", "width": 8}),
    ],
)
def test_a_chosen_network_trains_without_gradient_clipping(flags, model):
    Path("cnn.py").write_text(NETWORK)
    spec = first_specs("--methods", "mifa,fedau", *flags.split())["mifa"]
    assert (spec["model"], spec["training"]["clip_norm"]) == (model, None)


def test_changes_can_clip_the_gradients_of_a_chosen_network():
    Path("clip.yaml").write_text("setting: {training: {clip_norm: 2}}")
    spec = first_specs("--methods", "mifa,fedau", "--model", "mlp", "--changes", "clip.yaml")["mifa"]
    assert spec["training"]["clip_norm"] == 2


@pytest.mark.slow
def test_few_seeds_and_a_network_that_does_not_fit_the_data_are_named_before_training(capsys):
    Path("net.py").write_text(NETWORK)
    line = "rank --trace my.csv --model net.py --methods mifa,fedau --seeds 2 --rounds 4 --cores 1"
    with pytest.raises(OutageflError, match=r"model 'net' on digits"):
        execute(command_line().parse_args(line.split()))
    assert re.search(r"2 seeds are too few.*--seeds\s4", capsys.readouterr().out, re.DOTALL)
    assert not Path("results/runs").exists()


def test_the_documented_changes_work_and_more_seeds_or_rules_keep_all_runs():
    Path("more.yaml").write_text(
        re.search(r"```yaml\n(.*?)```", (ROOT / "docs/how_to/rank.md").read_text(), re.DOTALL)[1]
    )
    few = project("--changes", "more.yaml", "--methods", "mifa,fedprox", "--seeds", "2").plan()
    more = project("--changes", "more.yaml", "--methods", "mifa,fedau,fedprox", "--seeds", "3").plan()
    assert {search.most_runs for search in more.searches.values()} == {200}
    assert few.searches.keys() < more.searches.keys()
    assert few.runs.keys() < more.runs.keys()


@pytest.mark.parametrize(
    ("file", "scale"),
    [("东京.csv", "rank-dongjing"), ("Zürich.CSV", "rank-zurich"), ("fleet.2024-01.csv", "rank-fleet_2024-01")],
)
def test_traces_with_different_names_have_different_results(file, scale):
    shutil.copy("my.csv", file)
    assert project("--trace", file).scale == scale


def test_other_formats_are_recognised():
    np.save("flash.npy", np.ones((241, 3)))
    Path("phones.csv").write_text("user,timestamp,charging,wifi\na,1440000000,1,1\n")
    flash = read_replayed_trace(Path("flash.npy"))
    assert (flash.source, flash.slots) == ("flash_matrix", 193)
    assert read_replayed_trace(Path("phones.csv")).source == "extrasensory"


@pytest.mark.parametrize(
    ("flags", "content", "message"),
    [
        ("--trace none.csv", "", "none.csv: no such file"),
        ("--trace bad", "who,from,to\na,0,5\n", "no column 'device'"),
        ("--trace bad", "device,start,end\na,0,0\n", "no device is online"),
        ("--trace bad", "device,start,end\na,0,86400000", "line 2.*Read as seconds"),
        ("--trace-option unit=weeks", "", "unit: unknown value 'weeks'"),
        ("--trace-option units=minutes", "", "did you mean 'unit'"),
        ("--trace-option minutes", "", "is not of the form key=value"),
        ("--format fedscal", "", "did you mean 'fedscale'"),
        ("--methods mifa,fedvar", "", "did you mean 'fedvarp'"),
        ("--methods mifa,fedavg_known", "", "two or more to rank.*fedavg_known needs"),
        ("--rule bad", "", "expected an existing Python file"),
        ("--gossip --cohort 5", "", "--cohort .*server.*--gossip"),
        ("--gossip --speeds 50", "", "--speeds .*server.*--gossip"),
        ("--gossip --deadline 9", "", "--deadline .*server.*--gossip"),
        ("--cohort 51", "", "--cohort: 51 .* 50 clients"),
        ("--deadline 30", "", "--deadline.*expected --speeds"),
        ("--speeds none.csv", "", "--speeds none.csv: expected a number.* table"),
        ("--speeds 0", "", "--speeds 0: expected a number"),
        ("--speeds 50 --speeds-option upload=2", "", "did you mean 'upload_mbps'"),
        ("--speeds 50 --speeds-option upload_mbps=-2", "", "--speeds-option.*upload_mbps: -2"),
        ("--speeds-option upload_mbps=2", "", "only together with --speeds"),
        ("--data bad --images bad", "", "--data and --images"),
        ("--data none.csv", "", "--data none.csv: no such file"),
        ("--data bad", "a,b\n1,2\n", "label_column"),
        ("--data bad --data-option label_colum=b", "", "did you mean 'label_column'"),
        ("--model mpl", "", "did you mean 'mlp'"),
        ("--model none.py", "", "--model none.py: expected an existing Python file"),
        ("--model mlp --model-option hidden=wide", "", "--model.*hidden.*wide"),
        ("--changes bad", "setting: {round: 3}", "bad: setting: unknown key 'round'"),
        ("--changes bad", "setting: {rounds: null}", "bad: .*rounds"),
        ("--changes bad", "methods: {mine: {}}", "bad: methods.mine: the key 'rule'"),
    ],
)
def test_mistakes_are_named(flags, content, message):
    Path("bad").write_text(content)
    with pytest.raises(OutageflError, match=message):
        project(*flags.split())


def test_intervals_are_paired_and_corrected_for_all_pairs():
    rng = np.random.default_rng(0)
    scores = pd.DataFrame(rng.normal([70, 80, 79.9, 60], 1, (8, 4)) + rng.normal(0, 20, (8, 1)), columns=list("abcd"))
    table = ranking.against_best(scores)
    expected = stats.ttest_rel(scores["a"], scores[scores.mean().idxmax()]).confidence_interval(1 - 0.05 / 6)
    assert list(table.loc["a", ["low", "high"]]) == pytest.approx(list(expected))
    assert table["tied"].to_dict() == {"a": False, "b": True, "c": True, "d": False}


@pytest.mark.slow
def test_equal_rules_are_rarely_told_apart():
    draws = np.random.default_rng(1).normal(size=(150, 12, 8))
    assert np.mean([not ranking.against_best(pd.DataFrame(each))["tied"].all() for each in draws]) <= 0.05


@pytest.mark.parametrize("tail", [4, 0.25])
def test_a_daily_swing_is_no_rise(tail):
    rounds = np.arange(1, 17)
    swing = pd.DataFrame({"round": rounds, "value": np.tile([1.0, 2, 3, 9], 4)})
    assert ranking.late_gain(swing, tail) == 0
    assert ranking.late_gain(swing.assign(value=swing["value"] + rounds), tail) == 4


def test_the_words_name_ties_and_every_caveat():
    rows = {"label": list("ABC"), "tied": [True, True, False], "rising": [False, False, True], "diverged": [0, 1, 0]}
    tidy = pd.DataFrame(rows).assign(setting="one", accuracy=90, n=5, tuned="mu 1", left_out="", edge="")
    tidy = tidy.assign(difference=[0, -1, -5], low=[0, -3, -7], high=[0, 1, -3])
    leader, rising, maybe_rising, diverged = describe_ranking(tidy.assign(late_gain=[0, 15, 15]))
    assert re.search(
        r"^A .*highest.*90\.0 %.*With 5 seeds, it is not significantly ahead of B\..*significantly ahead of C\.", leader
    )
    assert re.search(r"is still rising for C\b.*more rounds", rising)
    assert re.search(r"may still be rising for B\b.*too few", maybe_rising)
    assert re.search(r"of B diverged.*chance level", diverged)


@pytest.mark.parametrize(
    ("edges", "name", "ahead_of"),
    [(["lowest mu", "", ""], "A", []), (["", "", "lowest mu"], "C", ["B"])],
)
def test_no_winner_is_declared_while_a_best_value_is_not_enclosed(edges, name, ahead_of):
    tidy = pd.DataFrame({"label": list("ABC"), "tied": [True, False, False], "edge": edges})
    tidy = tidy.assign(
        setting="one", accuracy=90, n=5, tuned="mu 1", left_out="", rising=False, diverged=0, late_gain=0
    )
    tidy = tidy.assign(difference=[0, -4, -5], low=[0, -6, -7], high=[0, -2, -3])
    leader, caveat = describe_ranking(tidy)[:2]
    assert re.search(rf"^No winner.*may not have found.* {name}\. A .*highest.*equal tuning.*90\.0 %", leader)
    assert re.findall(r"significantly ahead of (.*)\.", leader) == ahead_of
    assert re.search(rf"of {name} .*edge of the search.*lowest mu.*more trials", caveat)


def outagefl(line):
    environment = {**os.environ, "PYTHONPATH": str(ROOT / "workflow")}
    command = [warm.python(), "-m", "outagefl", *line.split()]
    done = subprocess.run(command, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout + done.stderr
    return done.stdout


@pytest.mark.slow
def test_a_rule_of_ones_own_is_ranked_and_the_stored_results_open_without_it():
    shutil.copy(components.source_file("server rule", "mifa"), "mine.py")
    tune = "{space: {training.learning_rate: [0.001, 1]}, seeds: [7]}"
    Path("small.yaml").write_text(f"analysis: {{figures: []}}\nexperiments: {{rules: {{tune: {tune}}}}}")
    flags = "--rule mine.py --methods mifa,fedavg_known --changes small.yaml --rounds 8 --clients 4 --seeds 2"
    printed = outagefl(f"rank --trace my.csv {flags}")
    shutil.rmtree(".snakemake")
    outagefl("report results/rank-my --output again")
    page = Path("again/results/rank-my/report.html").read_text()
    for finding in ("No winner is declared", "highest learning rate", "Left out: FedAvg (known p) needs"):
        assert finding in printed
        assert finding in page
    assert 'id="fleet/rules/figures/sensitivity"' in page
    advice = ["ecommendation:", "Cost of the outages", "What to try next"]
    assert [printed.index(each) for each in advice] == sorted(printed.index(each) for each in advice)
    assert printed.index("report.html") < printed.index(advice[0])
    on_page = [
        advice[0],
        "<img",
        'id="fleet/rules/tables/ranking"',
        *advice[1:],
        'id="fleet/rules/tables/outage_cost"',
        'id="run"',
    ]
    assert [page.index(each) for each in on_page] == sorted(page.index(each) for each in on_page)
    table = ranking.read_ranking(Path("results/rank-my/fleet/rules/tables/ranking.csv")).set_index("method")
    parameters = 65 * 64 + 65 * 10
    assert table.loc["mine", "server_bytes"] == 4 * parameters * (1 + 4)


@pytest.mark.slow
def test_the_recommendation_states_every_setting_and_its_recipe_gives_the_stated_score():
    Path("small.yaml").write_text(
        "setting: {training: {clip_norm: 0.5, schedule: inverse_sqrt, weight_decay: 0.001}}\n"
        "analysis: {figures: [], tables: [ranking]}\n"
        "experiments: {rules: {tune: {space: {training.learning_rate: [0.4, 3.2]}, seeds: [7]}}}"
    )
    flags = "--methods fedavg_active,fedavg_all --changes small.yaml --rounds 12 --clients 4 --seeds 6 --offline"
    printed = " ".join(outagefl(f"rank --trace my.csv {flags}").split())
    page = Path("results/rank-my/report.html").read_text()
    for setting in ("clipped at the norm 0.5", "divided by √(t/10 + 1)", "weight decay 0.001"):
        assert setting in printed
        assert setting in page
    # Both devices are online in these rounds, so the two rules are the same.
    assert printed.index("This task does not separate the rules") < printed.index("accuracy (%)")
    assert page.index("This task does not separate the rules") < page.index("ecommendation:")
    assert "Try --seeds 10 first." in printed
    assert "add --dataset fashion_mnist --clients 100" in printed

    stated, command = re.search(r"and gives ([\d.]+) %: outagefl (reproduce .*config\.yaml)", printed).groups()
    outagefl(command)
    (comparisons,) = Path("results/recipe").glob("*/main/comparisons.csv")
    assert f"{pd.read_csv(comparisons)['mean'].item():.2f}" == stated

    study = Path(command.split()[-1]).with_name("study.yaml")
    study.write_text("my own notes")
    assert "_2/config.yaml" in outagefl(f"rank --trace my.csv {flags}")
    assert study.read_text() == "my own notes"


def write_matrix_that_begins_late():
    states = np.ones((48, 3))
    states[:18] = np.nan
    states[18:24, 0] = np.nan
    states[24:33, 1] = 0
    np.save("late.npy", states)


def test_time_before_the_recording_is_no_outage_and_unknown_states_are_named(capsys):
    write_matrix_that_begins_late()
    ranked = project(
        "--trace", "late.npy", "--trace-option", "layout=times_by_devices", "--clients", "3", "--seeds", "2"
    )
    study = ranked.settings["study_settings"]["fleet"]
    assert "online in 83.3 % of 30 slots, and unknown in 6.7 %" in study["title"]
    assert "6.7 % are unknown and count as offline" in study["caveats"]
    assert "Of the known states, 89.3 % are online" in study["caveats"]
    plan = ranked.plan()
    run = next(iter(plan.runs.values()))
    for path in with_needs(plan, run.inputs["availability"]):
        planned = plan.inputs[path]
        needs = {name: Path(need) for name, need in planned.needs.items()} or {"source": Path("late.npy")}
        make_input(planned.what, planned.spec, needs, Path(path))
    online = load_array(run.inputs["availability"])
    assert len(online) == 192
    assert online.any(axis=1).all()  # also each time that the trace repeats


def test_a_users_trace_can_be_tied_to_the_data():
    Path("tied.yaml").write_text("setting: {availability: {kind: tied}}")
    spec = first_specs("--methods", "mifa,fedau", "--changes", "tied.yaml")["mifa"]
    assert spec["availability"]["of"] == first_specs("--methods", "mifa,fedau")["mifa"]["availability"]


def test_changes_can_give_the_default_network_convolutions():
    Path("wider.yaml").write_text("setting: {model: {channels: [8]}}")
    assert first_specs("--changes", "wider.yaml", "--methods", "mifa,fedau")["mifa"]["model"]["channels"] == [8]


def test_a_published_data_set_is_read_offline_from_a_local_path():
    Path("clothes").mkdir()
    ranked = project("--dataset", "fashion_mnist", "--local", "fashion_mnist=clothes", "--offline")
    assert ranked.config.offline
    assert ranked.config.local["fashion_mnist"] == "clothes"
    assert ranked.settings["study_settings"]["fleet"]["setting"]["dataset"] == {"kind": "fashion_mnist"}
    with pytest.raises(OutageflError, match=r"--dataset.*'fashion_minst'.*fashion_mnist"):
        project("--dataset", "fashion_minst")
    with pytest.raises(OutageflError, match="--images and --dataset both give the data set"):
        project("--dataset", "fashion_mnist", "--images", "clothes")


def test_rules_of_all_engines_are_ranked_on_the_same_fleet_with_the_same_budget():
    methods = "fedavg_active,local,sfg_cut,dflaa"
    ranked = project("--engines", "events,gossip,server", "--methods", methods, "--cohort", "5", "--seeds", "2")
    plan = ranked.plan()
    experiment = plan.experiments["fleet/rules"]
    runs = {member.method: plan.runs[path] for path, member in experiment.members if member.method != "always_online"}
    assert ranked.results.name == "rank-my-server-gossip-events"
    assert list(experiment.analysis["left_out"]) == ["local"]
    assert {run.spec["engine"]: tuning.tuned_keys(run.spec) for run in runs.values()} == {
        "server": ["server_learning_rate", "training.learning_rate"],
        "gossip": ["rule.margin", "training.learning_rate"],
        "events": ["rule.tau", "training.learning_rate"],
    }
    assert len({(run.inputs["partition"], run.inputs["availability"]) for run in runs.values()}) == 1
    assert {search.most_runs for search in plan.searches.values()} == {120}


def test_an_asynchronous_round_lasts_one_slot():
    spec = first_specs("--engines", "events", "--slot-minutes", "60", "--methods", "swift,dflaa")["dflaa"]
    assert (spec["round_seconds"], spec["speeds"]["intervals"], spec["rule"]["tau"]) == (3600, [3600], 5 * 3600)


def test_a_rule_of_ones_own_joins_the_engine_whose_function_it_defines():
    Path("mifa.py").write_text(components.source_file("gossip rule", "dfedavg").read_text())
    specs = first_specs("--engines", "server,gossip", "--methods", "mifa", "--rule", "mifa.py")
    assert (specs["mifa"]["engine"], specs["mifa_gossip"]["engine"]) == ("server", "gossip")


@pytest.mark.parametrize(
    ("flags", "message"),
    [(["--speeds", "50"], "--speeds.*in seconds"), (["--methods", "mifa,fedau"], "method of the engine gossip")],
)
def test_flags_that_do_not_suit_all_engines_are_refused(flags, message):
    with pytest.raises(OutageflError, match=message):
        project("--engines", "server,gossip", *flags)
