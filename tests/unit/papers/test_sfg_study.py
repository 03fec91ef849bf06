"""The SFG study as it is declared: the grid of its main claim, tasks, and factors that stand for several fields."""

import pytest
import yaml

from outagefl import plugins
from outagefl.analysis.measurements.cells import CellFinder
from outagefl.analysis.measurements.published import published_for, read_published
from outagefl.analysis.steps.planning import describe_experiment
from outagefl.analysis.tables.standard.contents import CONTENTS, Entry, write_contents
from outagefl.commands.results import selection_lines
from outagefl.data.catalog import sources
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import make_plan
from outagefl.study.config import complete_study, load
from outagefl.study.expand import analysis_of, check_declarations, experiment_runs
from outagefl.study.formats.result import NamedResult
from outagefl.study.resolve import assemble
from outagefl.study.theory_checks import declared_checks
from tests.paths import CONFIG
from tests.support.simulated_cells import packaged_study
from tests.unit.study.test_config import plan_at


def loaded(scale="paper", **changes):
    """The configuration of this study alone with overrides."""
    main = yaml.safe_load((CONFIG / "config.yaml").read_text())
    return load({**main, "scale": scale, "studies": ["sfg"], "overrides": {"sfg": changes}}, CONFIG)


def sfg(scale="paper", **changes):
    return loaded(scale, **changes)["study_settings"]["sfg"]


def specs(scale="paper", **experiment):
    """Factor levels → spec of sfg_cut, for one experiment of one seed."""
    mine = {"title": "Mine", "methods": ["sfg_cut"], "seeds": 1, **experiment}
    return {
        tuple(m.factors.values()): m.spec
        for m in experiment_runs("sfg", sfg(scale, experiments={"mine": mine}), "mine")
    }


@pytest.fixture(scope="module")
def plan():
    return plan_at("paper")


def test_the_main_claim_rests_on_120_pairs_of_different_runs(plan):
    experiment = plan.experiments["sfg/main"]
    runs = {}
    for run, member in experiment.members:
        runs.setdefault((*member.factors.values(), member.seed), {})[member.method] = run
    assert len(runs) == 120
    assert len({(of["sfg_cut"], of["dfedavg"]) for of in runs.values()}) == 120
    assert len({of["always_on"] for of in runs.values()}) == 15


def test_table_12_has_one_value_for_each_cell_and_gives_the_published_gain(plan):
    facts = read_published(CONFIG / "published" / "sfg.csv")
    firsts = [run for _, run in plan.experiments["sfg/main"].members if run.seed == 100]
    means = {
        method: [published_for(facts, run.spec, method)["mean"].item() for run in firsts if run.method == method]
        for method in ("dfedavg", "sfg_cut", "always_on")
    }
    assert means["dfedavg"][2] == 65.3
    assert set(means["always_on"]) == {73.7, 33.1, 86.7}
    assert (sum(means["sfg_cut"]) - sum(means["dfedavg"])) / 24 == pytest.approx(3.97, abs=0.02)


def test_the_cut_with_a_discount_has_no_published_value():
    facts = read_published(CONFIG / "published" / "sfg.csv")
    [spec] = specs(setting={"task": "cifar10"}).values()
    assert published_for(facts, spec, "sfg_cut")["mean"].item() == 71.8
    assert published_for(facts, spec | {"rule": spec["rule"] | {"gamma": 0.5}}, "sfg_cut").empty


def test_a_returning_client_mixes_the_model_that_it_froze_and_then_trains(plan):
    orders = {name: {m.spec["order"] for _, m in plan.experiments[name].members} for name in plan.experiments}
    both = orders.pop("sfg/order_of_a_round")
    assert both == {"mix_then_train", "train_then_mix"}
    assert {order for name in orders if name.startswith("sfg/") for order in orders[name]} == {"mix_then_train"}


@pytest.mark.parametrize(
    "name", ["smartphone_flash", "flash_events", "fedscale", "extrasensory", "custom", "smartphone_synthetic"]
)
def test_phones_that_never_take_part_are_left_out(name):
    [spec] = specs(setting={"availability": name}).values()
    assert spec["availability"]["drop_never_online"] is True


def test_an_age_reading_of_an_earlier_configuration_is_told():
    old = {
        "methods": {"aoi_received": {"rule": {"kind": "aoi_received", "gamma": 0.5, "age_reading": "after_training"}}}
    }
    with pytest.raises(ConfigError, match=r"age_reading.*before training"):
        list(experiment_runs("sfg", sfg(**old), "outages"))


def backwards(content):
    """The same configuration, the options of every component in another order."""
    if isinstance(content, list):
        return [backwards(each) for each in content]
    if not isinstance(content, dict):
        return content
    items = [(key, backwards(value)) for key, value in content.items()]
    return dict(reversed(items) if "kind" in content else items)


def test_the_order_in_which_options_are_written_changes_nothing():
    written, turned = loaded("quick"), backwards(loaded("quick"))
    assert repr(written) != repr(turned)
    one, two = (make_plan(settings, sources(CONFIG / "sources.yaml", {})) for settings in (written, turned))
    assert repr(one) == repr(two)
    assert repr(declared_checks(written)) == repr(declared_checks(turned))


def test_an_experiment_in_words(plan):
    assert (
        describe_experiment(plan.experiments["sfg/clients"])
        == "CIFAR-10; 50, 100, 200, 300 clients; 300 rounds; 5 seeds; 100 runs; "
        "each client's model on its own test samples"
    )


@pytest.mark.parametrize("scale", ["quick", "laptop", "workstation", "paper"])
def test_every_experiment_is_declared_at_every_scale_and_audits_have_local_or_published_values(scale):
    settings = sfg(scale)
    assert settings["experiments"].keys() == sfg()["experiments"].keys()
    check_declarations("sfg", settings)
    for name, declared in settings["experiments"].items():
        assert list(experiment_runs("sfg", settings, name))
        assert analysis_of("sfg", settings, name)
        if declared.get("audit"):
            assert "local" in declared["methods"] or declared.get("analysis", {}).get("published"), name


def test_a_task_is_data_network_and_partition():
    found = specs(factors={"task": ["cifar10", "cifar100", "femnist", "emnist"]})
    kinds = {task: (spec["dataset"]["kind"], spec["partition"]["kind"]) for (task,), spec in found.items()}
    assert kinds == {
        "cifar10": ("cifar10", "dirichlet_over_clients"),
        "cifar100": ("cifar100", "dirichlet_over_clients"),
        "femnist": ("femnist", "by_writer"),
        "emnist": ("emnist", "dirichlet_over_clients"),
    }
    assert [spec["training"]["augmentation"] for spec in found.values()] == ["flip", "flip", "none", "none"]


def test_the_length_of_outages_changes_and_the_share_online_does_not():
    found = specs(setting={"availability": "markov"}, factors={"rounds_offline": [2, 16, "64"]})
    assert {level: spec["availability"]["mean_off"] for (level,), spec in found.items()} == {"2": 2, "16": 16, "64": 64}
    assert {spec["availability"]["mean_on"] / spec["availability"]["mean_off"] for spec in found.values()} == {0.5}
    assert found["16",] == specs(setting={"availability": "markov"})[()]


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"factors": {"tsak": ["cifar10"]}}, "mine.factors: unknown factor 'tsak'; did you mean 'task'"),
        ({"factors": {"task": ["cifar11"]}}, "task: unknown preset 'cifar11'; did you mean 'cifar10"),
        ({"setting": {"availability": "regional_5", "topology": "ring"}}, "whose points k_means clusters"),
        ({"setting": {"availability": "always", "offline": "send"}}, "sends_and_mixes"),
        ({"factors": {"rounds_offline": [3]}}, "rounds_offline: unknown preset '3'"),
        (
            {"setting": {"availability": "bernoulli"}, "factors": {"rounds_offline": [4, 16]}},
            "factors.rounds_offline: '16' changes nothing here: no run has any of availability.mean_on",
        ),
        (
            {"setting": {"partition": {"kind": "by_writer", "min_images": 0}}},
            "min_images: 0 is less than 1",
        ),
        ({"setting": {"partition": {"kind": "by_writer"}}}, "partition 'by_writer' needs the option 'min_images'"),
    ],
)
def test_a_mistake_in_an_experiment_is_told(changes, message):
    with pytest.raises(ConfigError) as caught:
        specs(**changes)
    assert message in str(caught.value)


@pytest.mark.parametrize(
    ("analysis", "message"),
    [
        (
            {"levels": ["rule.gamma", "rule.margn"]},
            "analysis.levels: unknown factor 'rule.margn'; did you mean 'rule.margin'",
        ),
        (
            {"levels": ["rule.gamma"]},
            "levels: ['rule.gamma'] has fewer than 2 entries (expected: a list of two numeric factors",
        ),
        ({"levels": ["topology", "rule.margin"]}, "analysis.levels: topology: 'ring' is not a number"),
        ({"figures": ["gain_by_level"]}, "figure 'gain_by_level' needs the option 'level'"),
    ],
)
def test_a_mistake_in_an_analysis_is_told(analysis, message):
    experiment = {"analysis": analysis, "factors": {"topology": ["ring"]}}
    with pytest.raises(ConfigError) as caught:
        analysis_of("sfg", sfg(experiments={"gamma_margin": experiment}), "gamma_margin")
    assert message in str(caught.value)


def test_experiments_that_ship_switched_off_need_not_suit_an_override():
    few = {"setting": {"clients": 6}}  # too few for the graphs of Table 16
    catalog = sources(CONFIG / "sources.yaml", {})
    assert list(make_plan(loaded("quick", **few), catalog).experiments) == ["sfg/main", "sfg/outages"]
    with pytest.raises(ConfigError, match="degree"):
        make_plan(loaded("quick", **few, experiments={"variations": {"seeds": 1}}), catalog)
    with pytest.raises(ConfigError, match=r"age_cut.*margin"):
        make_plan(loaded("quick", methods={"age_cut": {"rule": {"margin": -1}}}), catalog)


def test_the_runs_of_the_main_text_fill_the_tables_of_the_appendix(plan):
    study = packaged_study("sfg")
    finder = CellFinder("sfg", study, [plan.experiments["sfg/main"]])
    # Both experiments of Table 4 have DFedAvg.
    for name, filled in {"table_12": 7 * 24 + 3, "table_4": 14 * 24, "table_20": 7 * 24}.items():
        cells = finder.cells(NamedResult.model_validate(study["results"][name]))
        assert [len(cell.runs) for cell in cells if cell.runs] == [5] * filled


def test_the_additions_are_factors_of_a_rule_that_does_not_set_them():
    runs = specs(factors={"rule.ipw": [False, True], "rule.catch_up": [2]})
    assert [(spec["rule"]["ipw"], spec["rule"]["catch_up"]) for spec in runs.values()] == [(False, 2), (True, 2)]


def test_varying_a_plugins_own_ipw_changes_no_other_rule(tmp_path, no_plugins):
    folder = tmp_path / "simulation/rules/gossip"
    folder.mkdir(parents=True)
    (folder / "mine.py").write_text("def scores(view, *, ipw=1):\n    return view.candidates * ipw\n")
    plugins.use([str(tmp_path)])
    rules = [{"kind": "dfedavg"}, {"kind": "mine"}, {"kind": "mine", "ipw": 1}]
    changed = [assemble({"engine": "gossip"}, {"rule": rule}, {"rule.ipw": 2}, "")[0]["rule"] for rule in rules]
    assert changed == [*rules[:2], {"kind": "mine", "ipw": 2}]


def test_an_addition_beside_the_rule_gets_a_hint():
    with pytest.raises(ConfigError, match="belongs under rule"):
        check_declarations("sfg", sfg(methods={"sfg_cut": {"ipw": True}}))


def test_the_summary_points_to_tables_that_need_no_training(tmp_path):
    write_contents(tmp_path / CONTENTS, [Entry("sfg", "table_6", "Table 6", "Ages", "sfg/table_6.csv", 0, 0, "")])
    assert list(selection_lines(tmp_path, [])) == [f"{tmp_path}/sfg/table_6.csv: Table 6, computed without training"]
    assert not list(selection_lines(tmp_path, ["sfg/table_3"]))
    (tmp_path / "config.yaml").write_text("studies: [mine]")  # a later run of a study without named results
    assert not list(selection_lines(tmp_path, []))


def test_a_study_from_before_the_papers_experiments_may_replace_the_packaged_file():
    def without_main(study, where):
        experiments = {name: each for name, each in study["experiments"].items() if name != "main"}
        return complete_study({**study, "experiments": experiments} if where.endswith("sfg.yaml") else study, where)

    main = yaml.safe_load((CONFIG / "config.yaml").read_text()) | {"scale": "full_cpu", "studies": ["sfg"]}
    assert "main" not in load(main, CONFIG, without_main)["study_settings"]["sfg"]["experiments"]


@pytest.mark.parametrize(
    ("name", "own"), [("outage_structures", 240), ("outage_modes", 180), ("full_model", 30), ("link_failures", 180)]
)
def test_the_appendix_shares_its_plain_runs_with_the_main_text(name, own, plan):
    runs, of_main = ({run for run, _ in plan.experiments[f"sfg/{each}"].members} for each in (name, "main"))
    assert len(runs - of_main) == own


@pytest.mark.parametrize(
    "change", [{"offline": "sends"}, {"backbone": "personal_head"}, {"links": {"kind": "homogeneous", "loss": 0.3}}]
)
def test_table_12_does_not_describe_other_modes_backbones_or_links(change):
    [spec] = specs(setting={"task": "cifar10", **change}).values()
    assert published_for(read_published(CONFIG / "published" / "sfg.csv"), spec, "sfg_cut").empty


def test_a_backbone_need_not_suit_a_method_that_no_experiment_runs():
    study = sfg("quick", setting={"backbone": {"kind": "ditto", "pull": 0.2}})
    check_declarations("sfg", study)
    with pytest.raises(ConfigError, match=r"amplify.*local_training"):
        list(experiment_runs("sfg", study, "model_rules"))
