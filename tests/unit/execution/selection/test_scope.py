"""A selection, typed or implied by a target's path, plans its own results and lists the others."""

import re
from pathlib import Path

import pytest

from outagefl.analysis.steps.planning import result_steps
from outagefl.analysis.tables.standard.contents import Entry, read_contents, write_contents
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.jobs import plan_jobs, require_sources
from outagefl.execution.project import RESULTS, Project
from tests.support import paper_study

SMALL = {"studies": ["./small"], "device": "cpu"}


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    paper_study.write(tmp_path, paper_study.WITH_THEORY)


def small(**keys):
    return Project.resolve({"scale": "paper", **SMALL, **keys})


def steps_of(project, *targets):
    return result_steps(project.resolved, project.plan(), project.folder, targets)


def drawn(steps):
    return {name.rpartition("/")[2] for name in steps if name.startswith(("named_", "theory/"))}


def entries(steps):
    return [Entry(**each) for each in steps["contents/paper"].params["entries"]]


def touch(*paths):
    for path in paths:
        path.parent.mkdir(parents=True, exist_ok=True)
        path.touch()


def finish(runs):
    touch(*(RESULTS / run / name for run in runs for name in ("metrics.parquet", "run.json")))


@pytest.mark.parametrize(
    ("only", "expected"),
    [
        ([], {"table_1", "table_2", "figure_1", "drain"}),
        (["small/table_2"], {"table_1", "table_2"}),  # its runs fill a part of Table 1
        (["headline"], {"table_1"}),
        (["small/figure_1"], {"figure_1", "drain"}),
        (["small/theory"], {"figure_1", "drain"}),
        (["papers:digits"], {"table_1", "table_2"}),
        (["audits"], set()),
    ],
)
def test_a_selection_writes_its_own_results_and_those_that_it_fills(only, expected):
    assert drawn(steps_of(small(only=only))) == expected


def test_the_other_results_are_listed_with_their_states():
    listed = entries(steps_of(small(only=["headline"])))
    assert [(each.name, each.state, each.is_written) for each in listed] == [
        ("table_1", "partial", True),
        ("table_2", "not trained", False),
        ("run_times", "omitted", False),
        ("figure_1", "not selected", False),
    ]
    write_contents("contents.csv", listed)
    assert read_contents(Path("contents.csv")) == listed


@pytest.mark.parametrize("name", ["small/table_2.csv", "small/figure_1.pdf", "small/theory/drain.csv", "findings.csv"])
def test_an_unselected_file_is_a_valid_target_that_the_report_does_not_wait_for(name):
    project, target = small(only=["headline"]), f"results/paper/{name}"
    steps = steps_of(project, target)
    assert any(target in step.output.values() for step in steps.values())
    assert steps["report/paper"] == steps_of(project)["report/paper"]


def test_what_an_earlier_selection_has_written_is_kept_up_to_date():
    records = RESULTS / "provenance"
    touch(records / "named_table/paper/small/table_2.json", records / "theory/paper/small/drain.json")
    assert drawn(steps_of(small(only=["audits"]))) == {"table_2", "drain", "figure_1"}


def test_another_study_is_planned_only_once_it_has_trained_runs():
    touch(Path("other/study.yaml"))
    Path("other/study.yaml").write_text(paper_study.STUDY)
    both = {"studies": ["./small", "./other"]}
    broken = {"other": {"setting": {"topology": "rign"}}}
    assert list(small(**both, only=["small/table_2"], overrides=broken).plan().experiments) == ["small/main"]
    with pytest.raises(ConfigError, match="rign"):
        small(**both, overrides=broken).plan()
    with pytest.raises(ConfigError, match="did you mean 'other/main'"):
        small(**both, only=["small/table_2", "other/mian"]).plan()
    finish(small(**both, only=["other/table_2"]).plan().runs)
    assert "named_table/paper/other/table_2" in steps_of(small(**both, only=["small/table_2"]))


@pytest.mark.slow
def test_one_packaged_table_needs_its_own_data_and_nothing_of_the_other_papers():
    project = Project.for_targets({}, ["results/paper/dflaa/table_6.csv"])
    plan, steps = project.plan(), steps_of(project)
    assert (len(plan.runs), list(plan.sources)) == (15, ["emnist"])
    assert [name for name in steps if re.search("theory|sfg|fedswe", name)] == []
    everything = entries(steps_of(project.without_implied_selection()))
    assert [(each.name, each.cells) for each in entries(steps)] == [(each.name, each.cells) for each in everything]
    with pytest.raises(DataError, match=r"missing files \(emnist: [^;]*\)"):
        require_sources(plan, RESULTS)
    finish(plan.runs)
    require_sources(plan, RESULTS)


@pytest.mark.parametrize(
    ("targets", "scale", "only"),
    [
        (["results/paper/small/table_2.csv", "./results/paper/small/table_2.tex"], "paper", ["small/table_2"]),
        (["results/paper/small/longer/tables/wins.csv"], "paper", ["small/longer"]),
        (["results/paper/small/theory/drain.png"], "paper", ["small/theory"]),
        (["results/paper-rehearsal/small/table_2.csv"], "paper-rehearsal", ["small/table_2"]),
        (["results/paper/small/table_2.csv", "results/paper/report.html"], "paper", ["papers"]),
        (["results/paper/small/table_2.csv", "all"], "paper", ["papers"]),
        (["results/paper/small/table_7.csv"], "paper", ["papers"]),
        (["results/paper/manuscript.pdf"], "quick", []),
        (["results/runs/small/sfg-s100/metrics.parquet"], "quick", []),
    ],
)
def test_paths_imply_their_scale_and_selection(targets, scale, only):
    project = Project.for_targets(SMALL, targets)
    assert (project.scale, project.resolved.only) == (scale, only)


@pytest.mark.parametrize("limit", [{"only": ["headline"]}, {"budget": 1}])
def test_a_path_does_not_replace_a_configured_limit(limit):
    assert Project.for_targets(SMALL | limit, ["results/paper/small/table_2.csv"]) == small(**limit)


def test_a_path_that_contradicts_the_scale_is_refused():
    with pytest.raises(ConfigError, match="scale: quick, but a target lies in results/paper; expected"):
        Project.for_targets(SMALL | {"scale": "quick"}, ["results/paper/report.html"])
    with pytest.raises(ConfigError, match="different scales"):
        Project.for_targets(SMALL, ["results/paper/report.html", "results/quick/report.html"])


@pytest.mark.parametrize(
    ("size", "seeds", "expected"),
    [
        (1, 1, {"dfedavg-s100", "sfg-s100"}),
        (12, 6, {"dfedavg+sfg-s100+s101+s102+s103+2_more"}),
    ],
)
def test_a_training_job_is_named_after_its_experiment_methods_and_seeds(size, seeds, expected):
    plan = small(only=["audits"], overrides={"small": {"seeds": seeds}}).plan()
    names = {name[:-9] for name in plan_jobs(plan, RESULTS, size).by_name if name.startswith("train/")}
    assert names == {f"train/small-digits-longer-{each}" for each in expected}


@pytest.mark.parametrize(
    ("keys", "experiments"),
    [
        ({}, {"main"}),
        ({"only": ["small"]}, {"main"}),
        ({"only": ["appendix"]}, {"longer"}),
        ({"only": ["small/table_9"]}, {"longer"}),
        ({"overrides": {"small": {"experiments": {"longer": {"seeds": 1}}}}}, {"main", "longer"}),
    ],
)
def test_an_appendix_is_trained_only_on_request(tmp_path, keys, experiments):
    table = "  table_9: {title: Longer, experiment: longer, table: {rows: [method], metrics: [test]}}\n"
    paper_study.write(tmp_path, paper_study.STUDY.replace("audit: true", "appendix: true") + table)
    project = small(**keys)
    assert {each.name for each in project.plan().experiments.values()} == experiments
    assert ("table_9" in drawn(steps_of(project))) == ("longer" in experiments)
