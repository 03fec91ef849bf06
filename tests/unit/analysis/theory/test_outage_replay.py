"""Results that follow from graph and outages alone, and what a missing trace costs."""

from pathlib import Path

import numpy as np
import pytest

from outagefl.analysis.steps.planning import result_steps
from outagefl.analysis.tables.standard.theory import tabulate_check
from outagefl.analysis.theory.outage_replay import PUBLISHED_ROUNDING, measure, tolerance
from outagefl.analysis.theory.result import run
from outagefl.commands.common.missing_sources import Remaining
from outagefl.data import trace
from outagefl.errors import ConfigError, DataError
from outagefl.execution.project import Project
from outagefl.randomness import generator
from tests.paths import CONFIG
from tests.support import paper_study

PUBLISHED = str(CONFIG / "published/sfg_outages.csv")
STUDY = f"""{paper_study.STUDY}\
  table_9: {{title: Returns, theory: stale, quantities: {{returning: returning}}}}
  figure_6: {{title: Traces, theory: recorded}}
named:
  trace:
    stunner: {{kind: stunner, slot_minutes: 10, start: "2015-11-01", days: 2, longest_gap_minutes: 45}}
theory:
  stale: &replay
    {{kind: stale_models, published: {PUBLISHED}, topology: ring, clients: 4, rounds: 20, repetitions: 2,
     availabilities: {{iid_0.6: {{kind: bernoulli, probability: 0.4}}, flash_strict: flash_events, stunner: stunner}}}}
  recorded: {{<<: *replay, kind: recorded_outages, availabilities: {{flash_strict: flash_events, stunner: stunner}}}}
"""


def test_the_quantities_of_a_triangle():
    """In the last round, both ages and lags are 2, 1 and 0."""
    online = np.array([[0, 1, 1], [0, 0, 1], [1, 1, 1]], dtype=bool)
    expected = {"no_live_neighbour": 100 / 6, "returning": 40, "strictly_stalest": 50, "discrepancy": 0}
    expected |= {"age_spread": 6 / 5, "lag_spread": 6 / 5, "frozen_age": 5 / 4, "remembered_age": 6 / 4}
    expected |= {"frozen_within_2": 100, "remembered_within_2": 100}
    assert measure(~np.eye(3, dtype=bool), online) == pytest.approx(expected)


def test_a_lag_outlasts_the_return_and_equal_ages_are_not_strictly_stalest():
    measured = measure(~np.eye(2, dtype=bool), np.array([[0, 1], [1, 0], [1, 0], [0, 0], [1, 1]], dtype=bool))
    assert (measured["age_spread"], measured["lag_spread"], measured["discrepancy"]) == (2, 1, 0.5)
    assert measure(~np.eye(2, dtype=bool), np.array([[0, 0], [1, 1]], dtype=bool))["strictly_stalest"] == 0


def test_the_tolerance_covers_a_whole_correct_table_in_95_of_100_cases():
    ours, theirs = np.split(generator(0, "test").normal(size=(13, 4000, 20)), [10])
    allowed = tolerance(ours.std(axis=0, ddof=1), 10, 20) - PUBLISHED_ROUNDING
    assert (abs(ours.mean(axis=0) - theirs.mean(axis=0)) <= allowed).all(axis=1).mean() == pytest.approx(0.95, abs=0.01)


def checked(kind, **availabilities):
    graph = {"kind": "nearest_neighbours", "neighbours": 6}
    options = {"published": PUBLISHED, "topology": graph, "clients": 100, "rounds": 300, "repetitions": 5}
    return run({"kind": kind, "availabilities": availabilities} | options, generator(0, "test"))


@pytest.mark.slow
@pytest.mark.parametrize(("share", "holds"), [(0.6, True), (0.63, False)])
def test_the_published_row_tells_the_right_outages_from_similar_ones(share, holds, tmp_path):
    outcome = checked("stale_models", **{"iid_0.6": {"kind": "offline_share", "share": share}, "stunner": None})
    assert [finding.holds for finding in outcome.findings] == [holds, holds]
    assert [(each.expected, each.computed == each.expected) for each in outcome.findings] == [(4, holds), (6, holds)]
    outcome.values.to_csv(tmp_path / "values.csv")
    table = tabulate_check(tmp_path / "values.csv", {"returning": "back"}, "table_9")
    assert table.shown["back", "paper"].tolist() == ["59.9"]
    assert table.full.shown["back", "paper"].tolist() == ["59.9", "7.0"]
    assert table.tidy["back"].tolist() == pytest.approx([100 * share, np.nan], abs=1, nan_ok=True)
    assert "were not read" in table.notes[0]


@pytest.mark.slow
def test_a_trace_is_described_with_unknown_states_as_offline(tmp_path):
    state = np.array([[1, 0, -1, 0], [0, 1, 1, 1]], np.int8).T
    trace.save(tmp_path / "trace.npz", trace.Trace(state, 60, "00:00", {}))
    follow = {"kind": "trace", "trace": tmp_path / "trace.npz", "unknown": "offline", "start_slot": 0}
    follow |= {"min_coverage": 0, "drop_never_online": True, "replacement": "always"}
    outcome = checked("recorded_outages", flash_strict=follow, stunner=None)
    assert [finding.computed for finding in outcome.findings[1:]] == [2, 0.5, 2, 2]
    assert not any(finding.holds for finding in outcome.findings)
    assert outcome.values.query("panel == 'outage'")[["x", "share"]].to_numpy().tolist() == [[1, 1], [3, 0.5]]


@pytest.fixture
def project(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    paper_study.write(tmp_path, STUDY)

    def resolve(levels=("always", "flash_events", "stunner"), changes=None, **keys):
        experiment = {"title": "Traces", "factors": {"availability": list(levels)}, "methods": ["dfedavg", "sfg"]}
        overrides = {"small": {"experiments": {"traces": experiment}, **(changes or {})}}
        return Project.resolve({"scale": "paper", "studies": ["./small"], "overrides": overrides, **keys})

    return resolve


def read_by_checks(project):
    steps = result_steps(project.resolved, project.plan(), project.folder).values()
    return {step.wildcards["check"]: set(step.input) - {"published"} for step in steps if step.script == "theory"}


def test_without_stunner_only_its_cells_are_lost_with_one_note(project):
    plan = project().plan()
    levels = {run.factors["availability"] for _, run in plan.experiments["small/traces"].members}
    assert levels == {"always", "flash_events"}
    [note] = [note for note in plan.notes if "stunner" in note]
    assert "(4 runs)" in note
    assert "--local stunner=PATH" in note
    assert not project(only=["small/table_1"]).plan().notes
    with pytest.raises(DataError, match="'custom' has no download"):
        project(["always", "custom"]).plan()


def test_checks_read_the_traces_that_the_scale_has_and_that_can_be_had(project):
    Path("stunner.csv").touch()
    assert read_by_checks(project()) == {"stale": {"trace flash_strict"}, "recorded": {"trace flash_strict"}}
    assert read_by_checks(project(["always"])) == {"stale": set()}
    offline = project(only=["small/table_9"], offline=True, local={"stunner": "stunner.csv"})
    assert read_by_checks(offline) == {"stale": {"trace stunner"}}
    assert "flash_events is missing" in offline.plan().notes[0]


def test_a_failed_download_costs_a_check_only_its_rows(project):
    asked = project(only=["small/table_9"])
    needs = asked.source_needs(asked.plan())
    assert list(needs.unprepared) == ["flash_events"]
    assert not needs.is_all_or_nothing
    remaining = Remaining(asked, asked.plan()).without({"flash_events": "no network"})
    assert read_by_checks(remaining.project) == {"stale": set()}


def test_a_layer_keeps_the_results_that_it_lists(project):
    assert list(project(changes={"results": ["table_9"]}).resolved.study_settings["small"].results) == ["table_9"]
    with pytest.raises(ConfigError, match="unknown result 'table_99'"):
        project(changes={"results": ["table_99"]})


@pytest.mark.parametrize(
    ("options", "message"),
    [
        ({"availabilities": ["always"]}, "expected a mapping of names"),
        ({"availabilities": {"mine": {"kind": "offline_share", "share": 2}}}, r"availabilities\.mine\.share: 2"),
        ({"published": "none.csv"}, "'none.csv': no such file"),
    ],
)
def test_mistakes_are_named_before_anything_runs(project, options, message):
    with pytest.raises(ConfigError, match=message):
        project(changes={"theory": {"stale": options}}).plan()
