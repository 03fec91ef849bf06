"""Cohorts, devices and clocks in a study's file: what is planned, and what is refused."""

import pytest
import yaml

from outagefl.errors import ConfigError, DataError
from tests.support import own_study

DEVICES = {"kind": "lognormal", "samples_per_second": 5, "download_mbps": 2, "upload_mbps": 1}
COHORT = {"kind": "uniform", "size": 4}
SETTING = {
    "clients": 10,
    "rounds": 20,
    "dataset": "digits",
    "partition": "iid",
    "availability": {"kind": "markov", "mean_on": 8, "mean_off": 4},
    "model": {"kind": "mlp", "hidden": []},
    "training": {"steps": 2, "batch_size": 16, "learning_rate": 0.1},
}


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def plan_of(methods=None, factors=None, **setting):
    methods = methods or {"fedavg": {"rule": "fedavg_weighted"}}
    experiment = {"title": "Main", "methods": list(methods), "factors": factors or {}}
    study = {"title": "Fleet", "engine": "server", "setting": SETTING | setting, "methods": methods, "seeds": 1}
    return own_study.project(yaml.safe_dump(study | {"experiments": {"main": experiment}})).plan()


def test_a_null_part_of_the_fleet_gives_the_run_without_it():
    assert plan_of(cohort=None, devices=None, clock=None).runs.keys() == plan_of().runs.keys()


def test_an_option_that_is_left_at_its_default_can_be_a_factor():
    plan = plan_of(
        factors={"clock.deadline": [None, 30], "cohort.size": [2]}, clock="synchronous", devices=DEVICES, cohort=COHORT
    )
    assert [(run.spec["clock"]["deadline"], run.spec["cohort"]["size"]) for run in plan.runs.values()] == [
        (None, 2),
        (30, 2),
    ]


def test_methods_with_other_clocks_and_numbers_of_rounds_share_all_inputs():
    methods = {
        "waiting": {"rule": "fedavg_weighted"},
        "buffering": {"rule": "fedavg_active", "clock": {"kind": "buffered", "buffer": 2}, "rounds": 90},
    }
    plan = plan_of(methods, devices=DEVICES, cohort=COHORT, clock={"kind": "synchronous", "deadline": 30})
    one, other = plan.runs.values()
    assert one.inputs == other.inputs
    assert plan.inputs[one.inputs["availability"]].spec["rounds"] == 336


def test_a_method_has_its_own_number_of_rounds_only_in_simulated_time():
    with pytest.raises(ConfigError, match=r"methods.longer.rounds: 90.*devices"):
        plan_of({"longer": {"rule": "mifa", "rounds": 90}})


def test_slots_follow_the_trace(tmp_path):
    (tmp_path / "trace.csv").write_text("device,start,end\na,0,600\n")
    trace = {"kind": "trace", "trace": {"kind": "custom", "slot_minutes": 10, "days": 2}}
    study = {"title": "T", "engine": "server", "setting": SETTING | {"availability": trace, "devices": DEVICES}}
    study |= {"methods": {"a": {"rule": "mifa"}}, "seeds": 1, "experiments": {"e": {"title": "E", "methods": ["a"]}}}
    own_study.write(yaml.safe_dump(study), "local: {custom: trace.csv}")
    [run] = own_study.Project.resolve({}).plan().runs.values()
    assert (run.spec["slot_minutes"], run.spec["slots"]) == (10, 288)


@pytest.mark.parametrize(
    ("setting", "message"),
    [
        ({"cohort": "uniform"}, "cohort.*size"),
        ({"cohort": {"kind": "unifrom", "size": 2}}, "did you mean 'uniform'"),
        ({"cohort": COHORT | {"size": 11}}, "cohort.size: 11.*number of clients, 10"),
        ({"cohort": COHORT | {"size": 0}}, "cohort.size: 0"),
        ({"cohort": 4}, "cohort: 4"),
        ({"cohort": {"kind": "power_of_choice", "size": 4, "candidates": 3}}, "cohort.candidates: 3.*cohort.size, 4"),
        ({"clock": "synchronous"}, "devices.*speeds that the clock synchronous needs"),
        ({"devices": DEVICES | {"upload_mbps": 0}}, "devices.upload_mbps: 0"),
        ({"devices": "table"}, "device_table.*samples_per_second"),
        ({"devices": DEVICES, "clock": {"kind": "buffered", "buffer": 11}}, "clock.buffer: 11.*clients, 10"),
        ({"devices": DEVICES, "clock": {"kind": "synchronous", "late": "partial"}}, "clock.deadline.*partial"),
        ({"devices": DEVICES, "clock": {"kind": "synchronous", "over_selection": 2}}, "over_selection: 2.*cohort"),
        ({"devices": DEVICES, "clock": {"kind": "synchronous", "quorum": 8}}, "clock.quorum: 8"),
        ({"devices": DEVICES, "clock": {"kind": "stragglers", "share": 0.5}}, "clock.kind.*synchronous or buffered"),
        ({"clock": {"kind": "stragglers", "share": 0.96}}, "clock.share: 0.96.*one of 10 clients"),
        ({"clock": {"kind": "stragglers", "share": 0.5, "late": "stale"}}, "clock.late.*drop or partial"),
        (
            {"clock": {"kind": "stragglers", "share": 0.5}, "training": SETTING["training"] | {"steps": 1}},
            "training.steps: 1.*at least 2",
        ),
        ({"devices": DEVICES, "availability": "flash_matrix", "slot_minutes": 5}, "slot_minutes: 5.*30"),
        ({"devices": DEVICES, "clients": 1000, "slots": 200_000}, "clients, slots.*past the limit"),
        ({"slot_minutes": 5}, "slot_minutes: 5.*devices"),
        ({"clients_per_round": 4}, "clients_per_round.*cohort.size"),
        ({"deadline": 4}, "deadline.*clock"),
    ],
)
def test_a_fleet_that_cannot_work_is_refused(setting, message):
    with pytest.raises((ConfigError, DataError), match=message):
        plan_of(**setting)
