"""Which sources `reproduce` prepares before training, and what it does when they fail. Snakemake is never started."""

import argparse
from dataclasses import replace
from pathlib import Path

import pytest

from outagefl.commands.common.data_first import prepare_data
from outagefl.commands.common.launch import Attempt, Launch
from outagefl.execution.orchestration import events
from outagefl.execution.project import Project
from tests.support import own_study

DOWNLOAD_LOG = Path("results/logs/download/svhn/train_32x32.mat.log")


@pytest.fixture(autouse=True)
def started(tmp_path, monkeypatch):
    """The targets of each start of Snakemake, which reports that the download of SVHN has failed."""
    monkeypatch.chdir(tmp_path)
    starts = []

    def attempt(_launch, _plan, *first, **_):
        starts.append(first)
        return Attempt(1, [DOWNLOAD_LOG], is_interrupted=False)

    monkeypatch.setattr(Launch, "attempt", attempt)
    return starts


def launch_on(*datasets, main=""):
    factors = own_study.first(f"factors: {{dataset: [{', '.join(datasets)}]}}")
    own_study.write(main=f"{main}\noverrides: {{mine: {{{factors}}}}}")
    return Launch(Project.resolve({}), 1, [])


def prepared(launch):
    return prepare_data(launch, launch.project.plan())


@pytest.mark.parametrize("dataset", ["digits", "svhn"])
def test_snakemake_is_not_started_if_all_runs_need_the_same(started, dataset):
    result = prepared(launch_on(dataset))
    assert (started, result.status, result.warnings, len(result.plan.runs)) == ([], 0, [], 4)


def test_nothing_is_downloaded_for_a_target_of_the_users(started):
    parsed = argparse.Namespace(targets=["results/own/config.yaml"], until=None, omit_from=None)
    assert prepared(replace(launch_on("digits", "svhn"), parsed=parsed)).status == 0
    assert started == []


@pytest.mark.parametrize(
    ("log", "reason"),
    [
        ("12:00:00 trying\noutagefl: no mirror\n", "no mirror"),
        ("12:00:00 trying\n", f"its job failed; see {DOWNLOAD_LOG}"),
    ],
)
def test_a_source_that_fails_is_left_out(started, capsys, log, reason):
    DOWNLOAD_LOG.parent.mkdir(parents=True)
    DOWNLOAD_LOG.write_text(log)
    result = prepared(launch_on("digits", "svhn"))
    [(target, _)] = started
    assert target.startswith("results/.manifests/data/svhn-")
    assert (result.status, result.launch.project.config.unavailable) == (0, ["svhn"])
    assert [run.spec["dataset"]["kind"] for run in result.plan.runs.values()] == ["digits"] * 4
    [warning] = result.warnings
    assert all(part in warning for part in ("4 runs of mine/first", f"Reason: {reason}\n", "--local svhn=PATH"))
    assert warning in capsys.readouterr().out


def test_offline_the_missing_files_are_known_without_snakemake(started):
    [warning] = prepared(launch_on("digits", "svhn", main="offline: true")).warnings
    assert "resources/svhn/train_32x32.mat, resources/svhn/test_32x32.mat: missing" in warning
    assert started == []


def test_offline_without_any_data_snakemake_is_left_to_refuse():
    launch = launch_on("mnist", "svhn", main="offline: true")
    result = prepared(launch)
    assert (result.launch, result.warnings) == (launch, [])


def test_a_source_whose_job_has_not_even_failed_ends_the_command():
    result = prepared(launch_on("digits", "mnist", "svhn"))
    assert (result.status, result.warnings) == (1, [])


def test_a_job_that_succeeds_in_a_later_attempt_has_not_failed():
    failures = events.Failures()
    for job, kinds in enumerate([(events.FAILED, events.FINISHED), (events.FAILED,), ()]):
        for event in (
            events.Event(events.PLANNED, job, log=f"{job}.log"),
            *(events.Event(kind, job) for kind in kinds),
        ):
            failures.read(event.line())
    failures.read("another line")
    assert failures.logs == [Path("1.log")]
