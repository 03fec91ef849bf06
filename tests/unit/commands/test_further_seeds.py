"""Further seeds are counted in hours of training, as a budget is, and go to the most urgent claims first."""

import math

import pytest

from outagefl.analysis.claims import verdicts
from outagefl.analysis.claims.registry import declared_claims
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.commands.common.further_seeds import affordable_seeds
from outagefl.execution.cache.jobs import seconds_of_runs
from outagefl.execution.project import Project
from tests.support import paper_study


@pytest.fixture
def device():
    return "cpu"


@pytest.fixture
def grant(tmp_path, monkeypatch, no_plugins, device):
    """Return a function from the verdicts of two open claims, and a number of runs to pay for, to the seeds granted."""
    monkeypatch.chdir(tmp_path)
    paper_study.write(tmp_path)
    project = Project.resolve({"scale": "paper", "studies": ["./small"], "device": device})
    plan, registry = project.plan(), declared_claims(project.resolved, project.folder)
    dearest = max(seconds_of_runs(project.resolved, plan).values()) / 3600

    def grant(main, other, runs):
        common = {"study": "small", "experiment": "main", "n": 2, "next_seeds": 3}
        claims = [
            ClaimResult(id="P2", verdict=other, **common),
            ClaimResult(id="P1", role="lead", verdict=main, **common),
        ]
        return affordable_seeds(claims, plan, project.resolved, registry, runs * dearest)

    return grant


def test_the_main_claim_comes_first_but_an_open_direction_before_an_open_size(grant):
    # A further seed takes two runs for P1 and four for P2. They share one.
    assert [each.id for each in grant(verdicts.UNRESOLVED, verdicts.UNRESOLVED, 3.3).left_out] == ["P2"]
    assert [each.id for each in grant(verdicts.SIZE_OPEN, verdicts.UNRESOLVED, 3.3).left_out] == ["P1"]


def test_no_hours_buy_no_seeds_and_enough_buy_all(grant):
    none = grant(verdicts.UNRESOLVED, verdicts.UNRESOLVED, 0)
    assert (none.wanted, len(none.left_out)) == ({}, 2)
    assert none.hours_for_all > 0
    everything = grant(verdicts.UNRESOLVED, verdicts.UNRESOLVED, math.inf)
    assert [request["seeds"] for request in everything.wanted["small/main"]] == [3, 3]
    assert not everything.left_out


@pytest.mark.parametrize(("device", "share"), [("cpu", 0), ("cuda", 1)])
def test_only_the_hours_of_a_gpu_are_modelled(grant, share):
    further = grant(verdicts.UNRESOLVED, verdicts.UNRESOLVED, 0)
    assert further.hours_for_all > 0
    assert further.modelled_hours == pytest.approx(share * further.hours_for_all)
