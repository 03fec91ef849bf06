"""The shipped evidence agrees with the pages that print it, with its own scores, and with the scale that repeats it."""

import html
import math
import re
import runpy
import shutil
from dataclasses import replace

import pandas as pd
import pytest
from statsmodels.stats.weightstats import DescrStatsW

from outagefl.__main__ import main
from outagefl.analysis.claims.outcomes import FAILS, HOLDS, UNDECIDED, outcome
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import NOT_RUN, from_table
from outagefl.analysis.measurements.runs import diverged
from outagefl.analysis.report import shipped as files
from outagefl.analysis.report.shipped import SHIPPED
from outagefl.analysis.report.summary.quote import recorded_findings
from outagefl.analysis.steps import theory
from outagefl.analysis.steps.stored.listings import read_listings
from outagefl.analysis.steps.stored.merge import merge
from outagefl.commands.verify import check
from outagefl.compat.answers import recorded_beside
from outagefl.errors import ConfigError
from outagefl.study.config import load, read_yaml
from outagefl.study.expand import experiment_runs
from outagefl.study.formats.result import NamedResult
from tests.support.simulated_cells import packaged_study
from tests.unit.study.test_config import CONFIG, main_config

SCRIPT = runpy.run_path(str(SHIPPED.parent / "write_evidence.py"))
RECORDED = SHIPPED.parents[1] / "recorded"
FULL_CPU = SHIPPED / "full_cpu"
README, SFG, DFLAA, FEDSWE, BENCHMARK = SCRIPT["PAGES"]


def unwrapped(page):
    """The text of a page on one line, so that a sentence is found wherever its lines break."""
    return " ".join(page.read_text().split())


@pytest.mark.parametrize("page", SCRIPT["PAGES"], ids=lambda page: page.stem)
def test_the_pages_print_the_recorded_numbers(page):
    assert "<!-- table:" in page.read_text()
    assert SCRIPT["filled"](page) == page.read_text(), "run `make evidence`"


def test_a_study_is_quoted_from_scale_paper_once_that_gives_a_verdict(tmp_path, monkeypatch):
    closer = tmp_path
    shutil.copytree(FULL_CPU, tmp_path / "full_cpu")
    monkeypatch.setattr(files, "SHIPPED", tmp_path)
    before, checksums = recorded_findings(), files.shipped_checksums()

    claims = pd.read_csv(FULL_CPU / "claims.csv").assign(ours=-7.5)
    claims.loc[claims["study"] == "dflaa", "verdict"] = NOT_RUN
    claims.to_csv(closer / "claims.csv", index=False)
    pd.read_csv(FULL_CPU / "origin.csv").assign(command="the longer one").to_csv(closer / "origin.csv", index=False)
    (closer / "fedswe-dynamics-accuracy_over_time.png").touch()

    quoted = {study: each for (study, _), each in recorded_findings().items()}
    assert (quoted["fedswe"].finding.lead.ours, quoted["fedswe"].command) == (-7.5, "the longer one")
    assert quoted["fedswe"].curves.parent == closer
    assert quoted["dflaa"].command == next(each.command for (study, _), each in before.items() if study == "dflaa")
    assert len(files.shipped_checksums()) == len(checksums) + 3
    by_the_old_function = recorded_beside(claims.assign(verdict=NOT_RUN))
    assert {study: each.command for study, each in by_the_old_function.items()} == {
        study: each.command for study, each in quoted.items()
    }


def as_recorded(spec):
    """The recorded runs on CIFAR-10 lack the normalisation and the draws of the released code."""
    if spec["study"] == "sfg" or spec["dataset"]["kind"] != "cifar10":
        return spec
    partition = {key: value for key, value in spec["partition"].items() if key != "draws"}
    dataset = {key: value for key, value in spec["dataset"].items() if key != "normalisation"}
    return spec | {"dataset": dataset, "partition": partition}


@pytest.mark.parametrize("folder", files.shipped_folders(), ids=lambda folder: folder.name)
def test_the_scale_repeats_the_recorded_runs(folder):
    recorded = read_yaml(folder / "config.yaml")
    keys = {key: recorded[key] for key in ("scale", "studies", "overrides")}
    today = load(main_config(**keys), CONFIG)["study_settings"]
    for (study, name), _ in pd.read_csv(folder / "scores.csv").groupby(["study", "experiment"]):
        then = recorded["study_settings"][study]
        assert then["title"] == today[study]["title"]  # or reports would not quote it
        specs = [as_recorded(run.spec) for run in experiment_runs(study, then, name)]
        assert [as_recorded(run.spec) for run in experiment_runs(study, today[study], name)] == specs


@pytest.mark.parametrize("scale", sorted(file.parent.name for file in RECORDED.glob("*/config.yaml")))
def test_the_recorded_runs_match_their_checksums(scale):
    checked, faults = check(RECORDED / scale)
    assert not faults
    assert any(path.startswith("results/runs/") for path in checked)


def test_shared_runs_are_left_out_only_if_no_experiment_shows_them_and_count_once():
    """SWIFT has no decay time, so its five runs of Table III fill half of seven cells in the experiment ``tau``."""
    listings = {each.name: each for each in read_listings(RECORDED / "paper")}
    tau, loss = listings["dflaa/tau"], listings["dflaa/loss"]
    assert merge([tau], RECORDED).notes == ["Left out of dflaa/tau, until all cells have the same seeds: 5 runs."]
    assert merge([tau, loss], RECORDED).notes == []


@pytest.mark.parametrize("newest", ["sfg/main", "sfg/flash_stand_in"])
def test_a_local_source_keeps_its_checksum_beside_a_listing_that_has_not_used_it(newest):
    listings = {each.name: each for each in read_listings(RECORDED / "paper")}
    used, unused = "sha256:1234", "not used"
    chosen = []
    for name, checksum in (("sfg/flash_stand_in", used), ("sfg/main", unused)):
        listing = listings[name]
        local = {"flash_timers": checksum, "svhn": unused}
        setup = replace(listing.setup, settings=listing.setup.settings | {"local": local})
        chosen.append(replace(listing, setup=setup, written="2001" if name == newest else "2000"))
    assert merge(chosen, RECORDED).settings["local"] == {"flash_timers": used, "svhn": unused}


def test_every_recorded_finding_has_curves_and_a_command_for_its_own_runs():
    quoted = {study: each for (study, _), each in recorded_findings().items()}
    assert [quoted[study].curves.is_file() for study in ("dflaa", "fedswe", "sfg")] == [True] * 3
    assert quoted["sfg"].curves.name == "sfg-figure_2.png"  # only a part of its experiment is trained
    selected = re.search(r"--study sfg --only (\S+)", quoted["sfg"].command)[1].split(",")
    selections = ("sfg_bursty_cifar10.yaml", "sfg_further_cells.yaml", "sfg_synthetic_outages.yaml")
    assert set(selected) == {entry for name in selections for entry in read_yaml(SHIPPED / name)["only"]}
    assert "--scale paper --study dflaa --only dflaa/" in quoted["dflaa"].command


def test_the_findings_of_the_readme_have_the_recorded_outcomes_and_numbers():
    leads = {study: each.finding.lead for (study, _), each in recorded_findings().items()}
    sfg, dflaa, sine = leads["sfg"], leads["dflaa"], leads["fedswe"]
    staircase = next(each for each in from_table(read_claims(SHIPPED / "claims.csv")) if each.id == "F2-own-seeds")
    scores = pd.read_csv(SHIPPED / "scores.csv").query("experiment == 'soft_dsgd'")
    means = scores.groupby(["method", "setting"])["score"].mean()
    gains = means["dflaa"] - means["soft_dsgd"]
    page = unwrapped(README).replace("−", "-")
    for words in (
        f"stale models | **It {outcome(sfg)}** in the {sfg.settings_run:.0f} of its 24 settings that we ran",
        f"lossy links | **It {outcome(dflaa)}.**",
        f"packet loss | {dflaa.published:.1f} | {dflaa.ours:.1f} |",
        f"leads that by only {gains.min():.1f} to {gains.max():.1f} points",
        f"| {sine.published:.1f} and {staircase.published:.1f} | {sine.ours:.1f} and {staircase.ours:.1f} |",
    ):
        assert words in page
    assert all(0 < each.high < each.published for each in (sine, staircase))  # a smaller lead is possible


@pytest.mark.parametrize("study", ["sfg", "dflaa", "fedswe"])
def test_the_readme_names_and_links_each_paper(study):
    paper = packaged_study(study)["paper"]
    title = paper["title"].partition(":")[0]
    assert f"[{title}]({paper['url'].removesuffix('v1')})" in README.read_text()


def test_sfgs_gain_on_cifar10_is_stated_over_all_five_synthetic_processes():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("study == 'sfg' and method in ('dfedavg', 'sfg_cut')")
    processes = ("iid_0.6", "bursty_0.6", "bursty_0.8", "hetero_0.6", "hetero_0.77")
    runs = scores[scores["setting"].isin([f"task=cifar10 availability={each}" for each in processes])]
    assert len(runs) == 5 * 2 * 5  # processes, methods and seeds
    by_seed = runs.pivot_table(index="seed", columns="method", values=["score", "published"])
    gains, published = (by_seed[key, "sfg_cut"] - by_seed[key, "dfedavg"] for key in ("score", "published"))
    low, high = DescrStatsW(gains).tconfint_mean()
    ours = f"{gains.mean():.1f} points over DFedAvg (95 % interval: {low:.1f} to {high:.1f})"
    assert f"{ours}, and the published mean of the same five is {published.mean():.1f}" in unwrapped(SFG)
    assert f"all five synthetic outage processes | {published.mean():.1f} | {gains.mean():.1f} |" in unwrapped(README)


def test_the_one_setting_in_which_sfg_cut_does_not_lead_the_best_baseline_is_named():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("study == 'sfg' and experiment == 'main'")
    means = scores.pivot_table(index="setting", columns="method", values=["score", "published"])
    for source in ("score", "published"):
        lead = (means[source, "sfg_cut"] - means[source, "aoi_ipw"]).round(1)
        assert list(lead.index[lead <= 0]) == ["task=cifar10 availability=hetero_0.6"]
    assert "Under `hetero_0.6`, SFG-Cut does not lead AoI+IPW, in our runs or in the paper." in unwrapped(SFG)


def test_sfgs_accuracies_are_as_close_to_the_published_ones_as_stated():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("study == 'sfg' and experiment == 'main'")
    rules = scores[scores["method"] != "always_on"]
    means = rules.groupby(["setting", "method"])[["score", "published"]].mean().dropna()
    gaps = means["score"] - means["published"]
    cifar10, cifar100 = (gaps[f"task={task} availability=bursty_0.8"] for task in ("cifar10", "cifar100"))
    assert len(cifar10) == 7
    assert f"all seven of ours lie within {math.ceil(10 * cifar10.abs().max()) / 10} points" in unwrapped(SFG)
    assert f"{cifar100.min():.1f} to {cifar100.max():.1f} points above the paper" in unwrapped(SFG)


def test_the_interval_of_k_0_includes_its_published_lead():
    claim = next(each for each in from_table(read_claims(SHIPPED / "claims.csv")) if each.id == "F2-own-seeds-k0")
    assert claim.low < claim.published < claim.high


def test_k_0_falls_as_far_short_as_k_m():
    cell = pd.read_csv(SHIPPED / "scores.csv").query("experiment == 'own_seeds'")
    means = cell.groupby("method")[["score", "published"]].mean()
    short = means["published"] - means["score"]
    assert short["fedswe_k0"] >= short["fedswe_km"] > 3


def test_the_staircase_costs_fedavg_over_all_clients_what_the_page_states():
    runs = pd.read_csv(SHIPPED / "scores.csv").query("experiment == 'dynamics' and method == 'fedavg_all'")
    by_seed = runs.pivot(index="seed", columns="setting", values="score")
    stationary, staircase = (by_seed[f"task=cifar10 availability={each}"] for each in ("stationary", "staircase"))
    losses = stationary - staircase
    published = runs["published"].mean()  # the same under both dynamics
    claim = next(each for each in from_table(read_claims(SHIPPED / "claims.csv")) if each.id == "F2-all-staircase")
    assert list(losses.index) == [3, 4, 6]
    assert outcome(claim) == FAILS
    assert (claim.low, claim.high) == pytest.approx(DescrStatsW(losses).tconfint_mean())
    for words in (
        f"The staircase costs it {losses.mean():.1f} points",
        f"Each seed loses {losses.min():.1f} to {losses.max():.1f} points",
        f"with float32 in both runs, loses {losses[6]:.1f} points",
        f"a standard deviation of {max(stationary.std(), staircase.std()):.1f} points",
        f"stationary accuracy is {stationary.mean() - published:.1f} points above",
    ):
        assert words in unwrapped(FEDSWE)
    assert f"[costs it {losses.mean():.1f} points]" in unwrapped(FEDSWE).partition("## Errata")[2]


def test_with_seed_4_fedswe_diverges_and_its_baselines_do_not():
    folders = RECORDED.glob("runs/fedswe/*-cifar10-independent-sta*-s4-*")
    outcomes = [(folder.name.partition("-")[0], diverged(folder)) for folder in folders]
    assert outcomes.count(("fedswe", True)) == 3
    assert set(outcomes) == {("fedswe", True), ("fedau", False), ("fedavg_all", False)}
    assert "All three runs of FedSWE with seed 4 diverge" in unwrapped(FEDSWE)


def stationary_scores(column="score"):
    """A column of FedSWE's stationary runs, with a row for each seed and a column for each method."""
    runs = pd.read_csv(SHIPPED / "scores.csv").query("setting == 'task=cifar10 availability=stationary'")
    return runs.pivot(index="seed", columns="method", values=column)


def of_seeds_3_and_6(values):
    return f"{values[3]:.1f} and {values[6]:.1f}"


@pytest.mark.parametrize(
    ("name", "method", "k"), [("F2-stationary-k0", "fedswe_k0", 0), ("F2-stationary", "fedswe_km", 100)]
)
def test_the_pages_state_the_stationary_leads_of_the_seeds_that_did_not_diverge(name, method, k):
    scores = stationary_scores()
    leads = of_seeds_3_and_6(scores[method] - scores["fedau"])
    claim = next(each for each in from_table(read_claims(SHIPPED / "claims.csv")) if each.id == name)
    assert (outcome(claim), claim.n) == ("undecided", 3)
    assert f"leads FedAU by {leads} points, where the paper has {claim.published:.1f}" in unwrapped(FEDSWE)
    row = next(line for line in README.read_text().splitlines() if line.startswith("| **[FedSWE]"))
    published, ours = row.split(" | ")[3:5]
    assert f"k = {k}: {claim.published:.1f}" in published
    assert f"k = {k}: {leads}" in ours
    lowered = scores.loc[[3, 6], method].mean() - scores[method].mean()
    assert f"our recorded mean of three by {lowered:.0f}." in unwrapped(README)


def test_the_stationary_accuracies_compare_with_the_published_ones_as_stated():
    scores, published = stationary_scores(), stationary_scores("published").mean()
    behind = of_seeds_3_and_6(scores["fedswe_k0"] - scores["fedswe_km"])
    published_gain = published["fedswe_km"] - published["fedswe_k0"]
    page = unwrapped(FEDSWE)
    assert f"k = m is {behind} points behind k = 0, whereas the paper has it {published_gain:.1f} ahead" in page
    assert f"FedAU is {scores['fedau'].mean() - published['fedau']:.1f} points above" in page
    assert f"With {of_seeds_3_and_6(scores['fedswe_km'])} %, k = m is close to its published accuracy" in page
    excess = scores.loc[[3, 6]].mean() - published
    assert abs(excess["fedswe_km"]) < 0.5
    assert excess.drop("fedswe_km").min() > 1


def test_the_recorded_baselines_beside_the_batches_with_replacement_are_as_stated():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("method == 'dfedavg' and experiment == 'main'")
    cells = [scores[scores["setting"] == f"task={task} availability=bursty_0.8"] for task in ("cifar10", "cifar100")]
    rows = {
        "published, five seeds": [cell["published"].mean() for cell in cells],
        "recorded, five seeds": [cell["score"].mean() for cell in cells],
        "recorded, seed 100": [cell.query("seed == 100")["score"].item() for cell in cells],
    }
    page = (SHIPPED.parents[1] / "benchmarks/readings.md").read_text()
    for label, (cifar10, cifar100) in rows.items():
        assert f"| {label} | {cifar10:.1f} | {cifar100:.1f} |" in page
    for cell in cells:
        assert f"sfg_batches.py recorded/{cell.query('seed == 100')['run'].item()}" in page


def test_the_gain_under_the_stand_in_for_flash_has_the_stated_interval_and_judges_no_claim():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("experiment == 'flash_stand_in'")
    by_method = scores.pivot(index="seed", columns="method", values=["score", "published"])
    gains, published = (by_method[key, "sfg_cut"] - by_method[key, "dfedavg"] for key in ("score", "published"))
    low, high = DescrStatsW(gains).tconfint_mean()
    stated = f"{gains.mean():.1f} [{low:.1f}, {high:.1f}] points over DFedAvg, less than the published"
    assert f"{stated} {published.mean():.1f}" in unwrapped(SFG)
    assert high < published.mean()
    assert "flash_stand_in" not in set(pd.read_csv(SHIPPED / "claims.csv")["experiment"])


@pytest.mark.parametrize("names", ["sfg", "dflaa", "full_cpu/fedswe+fedswe"])
def test_coverage_has_a_filled_dot_for_each_setting_on_which_a_headline_claim_was_judged(names):
    results = [each for each in SCRIPT["_claims"](names) if each.headline]
    _, _, *rows = SCRIPT["coverage"](names)
    assert [row[0] for row in rows] == [each.headline for each in results]
    for result, (_, shown, dots) in zip(results, rows, strict=True):
        if shown == "not tested":
            assert "●" not in dots
        elif result.is_partial:
            assert (dots.count("●"), dots.count("●") + dots.count("○")) == (
                result.settings_run,
                result.settings_claimed,
            )
        else:
            assert "○" not in dots


def test_the_tables_show_the_claims_of_joined_folders_once(tmp_path):
    claims = pd.read_csv(FULL_CPU / "claims.csv").query("id == 'F2-fedau'").assign(scale="paper", ours=7.5)
    other = claims.assign(id="F2-staircase", headline="", role="", family="other", text="A lead")
    pd.concat([claims, other]).to_csv(tmp_path / "claims.csv", index=False)
    both = f"full_cpu/fedswe+{tmp_path}/fedswe"
    _, headline, named = SCRIPT["claims"](both, "F2-staircase")
    assert (headline[0], headline[3].split()[0]) == ("F2-fedau", "−0.48")
    assert (*named[:2], named[3].split()[0]) == ("F2-staircase", "A lead", "7.5")
    assert len(list(SCRIPT["claims"](both))) == 2
    with pytest.raises(ConfigError, match=r"table: claims .* 'F2-k0'"):
        list(SCRIPT["claims"](both, "F2-k0"))


def test_the_origin_says_how_many_runs_have_stand_in_data():
    notes = pd.read_csv(SHIPPED / "origin.csv", index_col="study")["data"]
    runs = pd.read_csv(SHIPPED / "scores.csv").query("study == 'fedswe'").drop_duplicates("run")
    assert set(runs.loc[runs["data"].isna(), "experiment"]) == {"dynamics", "own_seeds"}
    assert notes["fedswe"] == f"In 9 of {len(runs)} runs: images JPEG-recompressed"
    assert notes["dflaa"].startswith("drawn from the test part of EMNIST ByMerge")  # all runs


def test_the_origin_repeats_our_own_seeds_with_their_normalisation_and_no_other_runs_with_it():
    command = pd.read_csv(SHIPPED / "origin.csv", index_col="study").loc["fedswe", "command"]
    (call,) = (each for each in command.split(" && ") if "{dataset: cifar10}" in each)
    assert "--only fedswe/own_seeds --hours 0" in call
    assert command.count("fedswe/own_seeds") == 1


def test_the_methods_with_one_seed_under_the_sine_dynamics_have_the_stated_scores():
    scores = pd.read_csv(FULL_CPU / "scores.csv").query("experiment == 'first_seed'").set_index("method")["score"]
    stated = (
        "k = 0 has {fedswe_k0:.1f} %, FedAU {fedau:.1f} %, FedAvg (active) {fedavg_active:.1f} % "
        "and k = m {fedswe_km:.1f} %"
    )
    assert stated.format_map(scores) in unwrapped(FEDSWE)
    assert scores.idxmax() == "fedswe_k0"


def test_a_papers_table_shows_its_trained_rows_beside_the_published_values(tmp_path):
    (tmp_path / "mine-table_1.csv").write_text(
        "task,method,x accuracy,y accuracy,y accuracy paper,x accuracy sd,y accuracy sd\n"
        "small,fast,70.5,not trained,60,0.25,\n"
        "large,fast,not trained,not trained,50,,\n"
    )
    assert list(SCRIPT["result"](f"{tmp_path}/mine", "table_1", "method", "at_x", "at_y")) == [
        ["method", "at x", "at y"],
        ["fast", "70.50 ± 0.25", "not trained (paper: 60.00)"],
    ]
    without_y = SCRIPT["result"](f"{tmp_path}/mine", "table_1", "method", "at_x", "-")
    assert list(without_y) == [["method", "at x"], ["fast", "70.50 ± 0.25"]]


def test_the_scores_give_the_stated_gain_of_dflaas_weights_at_half_loss():
    scores = pd.read_csv(SHIPPED / "scores.csv")
    scores = scores.query("experiment == 'soft_dsgd' and setting == 'links.loss=0.5'")
    by_method = scores.pivot(index="seed", columns="method", values="score")
    gains = by_method["dflaa"] - by_method["soft_dsgd"]
    stated = f"ahead with {(gains > 0).sum()} of {len(gains)} seeds, by {gains.mean():.2f} points on average"
    assert stated in unwrapped(DFLAA)


def test_the_sentences_on_claims_outside_the_tables_have_the_recorded_outcomes():
    claims = {each.id: each for each in from_table(read_claims(SHIPPED / "claims.csv"))}
    stated = {
        "D4-ring": HOLDS,
        "D4-tiny": HOLDS,
        "D5-stable": HOLDS,
        "D5-large": FAILS,
        "D6-order": HOLDS,
        "D6-consensus": HOLDS,
        "D3-necessary": FAILS,
        "D3-product": FAILS,
        "D3-necessary-unequal": UNDECIDED,
    }
    assert {name: outcome(claims[name]) for name in stated} == stated
    staleness = pd.read_csv(SHIPPED / "dflaa-table_6.csv", index_col="speeds")
    ours, paper = staleness["accuracy"], staleness["accuracy paper"]
    page = unwrapped(DFLAA)
    assert f"from {ours['low']} to {ours['high']} % (paper: {paper['low']} to {paper['high']})" in page
    assert f"{-claims['D3-necessary'].ours:.2f} points behind inverse weighting alone" in page


@pytest.mark.parametrize(
    ("folder", "name"),
    [(SHIPPED, "fedswe/own_seeds"), (SHIPPED, "fedswe/dynamics"), (FULL_CPU, "fedswe/dynamics")],
    ids=["staircase", "the authors' seeds", "sine"],
)
def test_fedswes_cells_pass_calibration_as_stated(folder, name):
    cells = pd.read_csv(folder / "calibration.csv").query("experiment == @name")
    assert set(cells.loc[~cells["diverged"], "passed"]) == {True}
    assert set(cells.loc[cells["diverged"], "method"]) <= {"fedswe_k0", "fedswe_km"}  # which are no baselines


def test_the_runs_with_more_nodes_agree_with_figure_6_as_stated():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("setting in ('task=emnist_40', 'task=emnist_80')")
    means = scores.groupby(["setting", "method"])[["score", "published"]].mean()
    lead = means.loc["task=emnist_80", "dflaa"] - means.loc["task=emnist_80", "swift"]
    assert f"leads SWIFT by {lead.score:.1f} points (figure: {lead.published:.1f})" in unwrapped(DFLAA)
    gaps = means["score"] - means["published"]
    assert gaps.count() == 10
    page = unwrapped(DFLAA)
    assert f"within {math.ceil(10 * gaps.abs().max()) / 10} points of" in page


def test_the_further_seeds_of_table_5_score_lower_as_stated():
    scores = pd.read_csv(SHIPPED / "scores.csv").query("experiment == 'tau'").groupby("seed")["score"].mean()
    first, further = scores.loc[:104], scores.loc[105:]
    assert further.max() < first.min()
    assert round(first.mean() - further.mean()) == 2


def test_the_claims_on_more_nodes_count_the_settings_that_were_not_run():
    claims = pd.read_csv(SHIPPED / "claims.csv").query("experiment == 'nodes' and settings_run > 0").set_index("id")
    assert claims[["settings_run", "settings_claimed"]].to_dict("index") == {
        name: {"settings_run": 3, "settings_claimed": 6} for name in ("D6-order", "D6-consensus")
    }


def test_the_runs_of_sfg_have_the_papers_setting():
    claims = pd.read_csv(SHIPPED / "claims.csv").query("study == 'sfg' and n > 0")
    notes_on_cifar100 = (
        "10 of 10,000 test images also among the training images; 16 images repeated within a part; "
        "17 images under two or more labels; local copy of CIFAR-100 not verified"
    )
    assert set(claims["differences"]) == {
        "1 of the claim's 24 settings",
        "5 of the claim's 24 settings",
        f"6 of the claim's 24 settings; {notes_on_cifar100}",
    }


def test_limited_merging_reaches_the_accuracy_of_sfg_cut_as_stated():
    accuracies = pd.read_csv(SHIPPED / "sfg-table_3.csv", index_col="method")["CIFAR-10 accuracy"]
    assert accuracies["Limited(1)"] == accuracies["SFG-Cut"]
    assert f"limited merging ties SFG-Cut at {accuracies['SFG-Cut']} %" in unwrapped(SFG)


def test_the_table_of_scores_has_a_row_for_each_setting_and_counts_a_shared_run_once(tmp_path):
    (tmp_path / "scores.csv").write_text(
        "study,setting,method,seed,score,published,run\n"
        "mine,task=small outages=long,fast,0,70,71.5,a\n"
        "mine,task=small outages=long,fast,1,72,71.5,b\n"
        "mine,task=small outages=long,fast,1,72,71.5,b\n"
        "mine,task=small outages=brief,slow,0,50,,c\n"
        "other,task=small outages=long,slow,0,10,20,d\n"
    )
    assert list(SCRIPT["scores"](f"{tmp_path}/mine", "slow", "fast")) == [
        ["ours (published)", "slow", "fast"],
        ["small, long", "not trained", "71.0 (71.5)"],
        ["small, brief", "50.0 (–)", "not trained"],
    ]


def test_the_table_of_scores_joins_folders_and_gives_no_mean_of_fewer_seeds(tmp_path):
    (tmp_path / "scores.csv").write_text(
        "study,setting,method,seed,score,published,run\nfedswe,task=small,fedau,0,70,71.5,a\n"
    )
    _, sine, small = SCRIPT["scores"](f"full_cpu/fedswe+{tmp_path}/fedswe", "fedau", "fedswe_k0")
    assert sine[1:] == ["62.9 (63.0)", "1 of 3 seeds"]
    assert small[1:] == ["70.0 (71.5)", "not trained"]


def test_the_table_of_seeds_has_one_experiment_and_marks_a_diverged_run(tmp_path):
    (tmp_path / "scores.csv").write_text(
        "study,experiment,setting,method,seed,score,published,run,diverged\n"
        "fedswe,dynamics,task=small,fedau,3,70,71.5,a,False\n"
        "fedswe,dynamics,task=small,fedau,4,10,71.5,b,True\n"
        "fedswe,dynamics,task=small,fedswe_k0,4,60,72,c,False\n"
        "fedswe,own_seeds,task=small,fedau,100,50,71.5,d,False\n"
    )
    heading, fedau, fedswe = SCRIPT["by_seed"](f"{tmp_path}/fedswe:dynamics", "fedau", "fedswe_k0")
    assert heading[2:] == ["seed 3", "seed 4", "mean (published)"]
    assert fedau[2:] == ["70.0", "10.0\u00a0(diverged)", "40.0 (71.5)"]
    assert fedswe[2:] == ["not trained", "60.0", "1 of 2 seeds"]


def cyclic_curves(metric, experiment="cyclic_start_seeds", method="fedswe"):
    """The recorded curves of a method, with a row for each round and a column for each k and seed."""
    index = pd.read_csv(RECORDED / "paper/runs.csv").query("experiment == @experiment and method == @method")
    index = index.set_index(["rule.k", "seed"])
    tables = {key: pd.read_parquet(RECORDED / run / "metrics.parquet") for key, run in index["run"].items()}
    return pd.DataFrame({key: own[own["metric"] == metric].set_index("round")["value"] for key, own in tables.items()})


def test_the_runs_give_the_stated_effect_of_interpolation():
    last = 100 * cyclic_curves("accuracy").loc[901:].mean().groupby(level=0).mean()
    evidence = unwrapped(FEDSWE)
    assert f"k = 100 has {last[100]:.1f} % and k = 0 has {last[0]:.1f} %" in evidence
    assert (cyclic_curves("consensus_error")[0].loc[range(100, 1001, 100)].diff().dropna() > 0).all(axis=None)


def test_whether_fedswe_leads_fedavg_depends_on_the_evaluated_model():
    mean, fedavg, server = (
        100 * cyclic_curves(metric, "cyclic_start", method)[100, 100]
        for metric, method in (
            ("accuracy", "fedswe"),
            ("accuracy", "fedavg_active"),
            ("global_model_accuracy", "fedswe"),
        )
    )
    assert ((mean > fedavg) & (fedavg > server)).loc[1000]
    mean, fedavg, server = (curve.loc[901:].mean() for curve in (mean, fedavg, server))
    assert mean > fedavg > server
    page = unwrapped(FEDSWE)
    for words in (
        f"has {fedavg:.1f} % in the last 100 rounds",
        f"ahead of it ({mean:.1f} %)",
        f"behind ({server:.1f} %)",
    ):
        assert words in page


def test_which_k_fluctuates_more_depends_on_the_evaluated_model():
    mean, server = (cyclic_curves(metric).diff().abs().mean() for metric in ("accuracy", "global_model_accuracy"))
    assert (server[0] > server[100]).all()
    assert (mean[0] < mean[100]).all()


def parts_from_runs(report):
    """The lines of a report without its pixels and the checks of theory, which may differ between machines."""
    others = (
        r"<img .*?>",
        r'<article [^>]*class="item computed[^"]*">.*?</article>',
        r'<p class="computed">.*?</p>',
        r'<tr [^>]*data-kind="by computation".*?</tr>',
        r'<section id="errata".*?</section>',
    )
    text = re.sub("|".join(others), "", report.read_text(encoding="utf-8"), flags=re.DOTALL)
    return [line.strip() for line in text.splitlines() if line.strip()]


@pytest.fixture
def short_theory(monkeypatch):
    """Shorten the simulations of the theory checks. They do not rest on runs, so their numbers are not compared."""
    limits = {"repetitions": 2, "rounds": 400}
    run = theory.run

    def shortened(settings, rng):
        return run(settings | {key: min(settings[key], most) for key, most in limits.items() if key in settings}, rng)

    monkeypatch.setattr(theory, "run", shortened)


def assert_all_scales_and_each_thing_once(report):
    page = report.read_text(encoding="utf-8")
    ids = re.findall(r' id="([^"]+)"', page)
    assert len(ids) == len(set(ids))
    assert set(re.findall(r'href="#([^"]+)"', page)) <= set(ids)
    for folder in files.shipped_folders():
        trained = pd.read_csv(folder / "contents.csv").query("trained > 0.05 * cells")
        assert set(trained["study"] + "/results/" + trained["name"]) <= set(ids)
    assert {"sfg/results/table_3", "sfg/results/figure_2", "fedswe/results/table_2"} <= set(ids)
    assert not [name for name in ids if name.startswith("fedswe/results/table_2/")]
    table = page.split('id="fedswe/results/table_2"')[1].split("<details>")[0]
    for words in ("under stationary and staircase", "are on CIFAR-10 under sine", "Some runs are not as in the paper"):
        assert words in table
    assert "sine availability. Their differences from the paper include: images normalised" in table
    assert 'Their data: <a href="#data-notes">see the notes</a>.' in table
    assert "fedswe/results/table_2_own_seeds" in ids  # the unfavourable runs stay beside those of Table 2
    assert "not trained" not in table
    assert (report.parent / "combined/fedswe/table_2.csv").is_file()
    assert 'class="notice"' not in page
    places = [page.index(f'id="{name}"') for name in ("reproduces", "summary-sfg", "summary-dflaa", "summary-fedswe")]
    assert places == sorted(places)
    for (study, _), recorded in recorded_findings().items():  # the terminal quotes the findings of the page
        summary = html.unescape(page.split(f'id="summary-{study}"')[1].split("</section>")[0])
        assert packaged_study(study)["paper"]["url"] in summary
        assert all(each.says in summary and each.details in summary for each in recorded.findings)
    first_screen = html.unescape(page[places[0] : places[1]])  # close accuracies alone would mislead
    for words in ("6 of the paper's 24 settings", "weakens one baseline", "may be our fault", "does not fit"):
        assert words in first_screen
    assert "no runs with availability staircase" not in page  # true at scale full_cpu alone
    assert "sfg/results/table_32" not in ids  # nearly empty, so it is only listed
    assert "paper/sfg/table_32.csv" in page
    findings = page.split('id="summary-dflaa"')[1].split("<section")[0]
    assert "Soft-DSGD discards most messages" in findings
    assert "Written as the paper describes it" in findings
    results, provenance = page.split('<section id="run"')
    for words in (", commit ", "356 to 2,400 per class", "also among the training images"):
        assert words not in results
        assert words in provenance


@pytest.mark.slow
@pytest.mark.usefixtures("no_plugins", "short_theory")
def test_the_recorded_runs_give_the_evidence(tmp_path, monkeypatch):
    def outagefl(*arguments):
        monkeypatch.setattr("sys.argv", ["outagefl", *map(str, arguments)])
        assert main() == 0

    monkeypatch.chdir(tmp_path)
    remade = tmp_path / "remade"
    outagefl("report", RECORDED, "--output", remade)
    for scale, shipped in (("paper", SHIPPED), ("full_cpu", FULL_CPU)):
        outagefl("evidence", remade / "results" / scale, "--output", tmp_path / scale)
        assert_same_evidence(remade, scale, tmp_path / scale, shipped)
    assert_all_scales_and_each_thing_once(remade / "report.html")
    assert parts_from_runs(remade / "report.html") == parts_from_runs(SHIPPED / "report.html"), "run `make evidence`"
    assert_fleet_table_as_printed(remade / "results/emnist/one_fleet/main")


def assert_fleet_table_as_printed(experiment):
    comparisons = pd.read_csv(experiment / "comparisons.csv", index_col=["baseline", "method"]).fillna({"reason": ""})
    page = (RECORDED.parent / "examples/one_fleet/README.md").read_text().replace("−", "-")
    for baseline, baseline_label, method, label in (
        ("fedavg_active", "FedAvg", "fedswe_km", "FedSWE"),
        ("dfedavg", "DFedAvg", "sfg_cut", "SFG-Cut"),
        ("soft_dsgd", "Soft-DSGD", "dflaa", "DFL-AA"),
    ):
        plain, own = comparisons.loc[baseline, baseline], comparisons.loc[baseline, method]
        verdict = "undecided" if own["reason"].startswith("within tuning error") else own["verdict"]
        gain = f"{own['difference']:+.1f} [{own['low']:+.1f}, {own['high']:+.1f}], {verdict}"
        assert f"| {baseline_label} | {plain['mean']:.1f} | {plain['bytes_sent'] / 1e6:,.0f} | |" in page
        assert f"| {label} | {own['mean']:.1f} | {own['bytes_sent'] / 1e6:,.0f} | {gain} |" in page
    ranking = pd.read_csv(experiment / "tables/ranking.csv")
    assert list(ranking.query("not rising")["method"]) == ["fedavg_active"]


def assert_same_evidence(remade, scale, evidence, shipped):
    contents = pd.read_csv(remade / "results" / scale / "contents.csv", keep_default_na=False)
    assert set(zip(contents["study"], contents["name"], strict=True)) >= {
        (study, name)
        for study, settings in read_yaml(shipped / "config.yaml")["study_settings"].items()
        for name, result in settings["results"].items()
        if not NamedResult.model_validate(result).is_audit(packaged_study(study))
    }
    assert list(contents["file"] == "") == list(contents["state"] == "omitted")
    exists = [(remade / "results" / scale / file).is_file() for file in contents["file"]]
    assert exists == list(contents["is_written"]) == list(~contents["state"].isin(["omitted", "not trained"]))

    columns = ["id", "n", "ours", "low", "high", "verdict", "calibration", "fidelity", "differences"]
    for name in (
        "scores.csv",
        "calibration.csv",
        "origin.csv",
        "contents.csv",
        "claims.csv",
        *(file.name for file in shipped.glob("*-*.csv")),
    ):
        tables = [pd.read_csv(folder / name) for folder in (evidence, shipped)]
        if name == "claims.csv":  # the checks of theory do not rest on runs
            tables = [table.query("n > 0")[columns] for table in tables]
        pd.testing.assert_frame_equal(*tables, obj=f"{name} (run `make evidence`)")


def test_every_headline_claim_is_decided_or_says_what_it_needs():
    claims = pd.read_csv(SHIPPED / "claims.csv").query("n > 0")
    assert set(claims.query("experiment != 'nodes'")["fidelity"]) <= {"reduced", "as published"}
    has_three_seeds = claims["experiment"].isin(["nodes", "own_seeds", "dynamics"])  # Figure 6 and FedSWE's Table 2
    assert claims.loc[~has_three_seeds, "n"].min() >= 5
    assert set(claims.loc[has_three_seeds, "n"]) == {3}
    still_open = claims.query("family == 'headline' and verdict in ['unresolved', 'direction holds, size open']")
    assert still_open[["low", "high", "seeds_needed"]].notna().all(axis=None)


@pytest.mark.parametrize(
    ("folder", "claim", "setting", "method", "baseline"),
    [
        (FULL_CPU, "D3-emnist-50", "loss=0.5", "dflaa", "swift"),
        (SHIPPED, "D3-emnist-50", "loss=0.5", "dflaa", "swift"),
        (SHIPPED, "F2-own-seeds", "staircase", "fedswe_km", "fedau"),
        (SHIPPED, "S3", "iid|bursty|hetero", "sfg_cut", "dfedavg"),
    ],
)
def test_the_scores_give_the_claims_values(folder, claim, setting, method, baseline):
    row = pd.read_csv(folder / "claims.csv").query("id == @claim").iloc[0]
    scores = pd.read_csv(folder / "scores.csv")
    scores = scores[(scores["experiment"] == row["experiment"]) & scores["setting"].str.contains(setting)]
    scores = scores[scores["seed"] < scores["seed"].min() + row["n"]]
    means = scores.groupby("method")["score"].mean()
    assert means[method] - means[baseline] == pytest.approx(row["ours"])
