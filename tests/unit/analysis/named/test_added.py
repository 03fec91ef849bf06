"""``add_to`` gives a method a place in a paper's result, and changes nothing else about the paper."""

import json
import re
from dataclasses import replace
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import yaml
from scipy import stats

from outagefl import packaged
from outagefl.analysis.claims.baseline_cells import baseline_cells
from outagefl.analysis.figures.engine.captions import read_caption
from outagefl.analysis.steps.added_methods import extended_result, extended_study
from outagefl.analysis.steps.checks.named_results import check_listed
from outagefl.analysis.steps.checks.table_layout import _declared_cells
from outagefl.analysis.steps.planning import plan_results, result_steps
from outagefl.analysis.tables.engine.grid import TableGrid
from outagefl.analysis.tables.engine.page import read_page
from outagefl.analysis.wording import added_methods
from outagefl.errors import ConfigError
from outagefl.execution.project import Project
from outagefl.execution.provenance.steps import CURRENT
from outagefl.study.config import read_study
from outagefl.study.formats.result import NamedResult
from tests.support import paper_study
from tests.support.synthetic_runs import CLIENTS, ROUNDS, metrics

MINE = {"rule": {"kind": "sfg", "gamma": 0.9}}
SCORES = {"dfedavg": [50, 52, 54], "sfg": [60, 61, 65], "local": [40, 44, 41], "mine": [61, 63, 68]}  # by seed


@pytest.fixture(autouse=True)
def folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    paper_study.write(tmp_path)


def small(result="table_1", method=MINE, only=(), **overrides):
    study = {"seeds": 3, "methods": {"mine": method}, "add_to": {result: ["mine"]}, **overrides}
    return Project.resolve({"scale": "paper", "studies": ["./small"], "only": [*only], "overrides": {"small": study}})


def steps_of(project, plan=None):
    return result_steps(project.resolved, plan or project.plan(), project.folder)


def write(project, name):
    """Store the ``SCORES`` as the planned runs, write one result, and return its files."""
    plan = project.plan()
    for path, run in plan.runs.items():
        stored = Path("results", path)
        stored.mkdir(parents=True, exist_ok=True)
        score = SCORES[run.method][run.spec["seed"] - 100]
        metrics(score / 100, np.ones((ROUNDS, CLIENTS), bool)).to_parquet(stored / "metrics.parquet")
        (stored / "run.json").write_text(json.dumps({"spec": run.spec, "data_note": ""}))
    steps = plan_results(project.resolved, plan, project.folder).values()
    (step,) = (each for each in steps if each.wildcards.get("result") == name)
    step.make(CURRENT)
    return {suffix: Path(path) for suffix, path in step.output.items()}


def test_the_table_has_the_row_and_only_the_trained_columns():
    files = write(small(only=["small/table_1:availability.probability=0.9"]), "table_1")
    table = pd.read_csv(files["csv"]).filter(regex="accuracy$")
    assert table.to_numpy().tolist() == [[52], [62], [41.7], [64]]
    assert "Stored runs were reused" not in files["tex"].read_text()


def test_the_latex_table_is_ready_for_a_paper_and_the_page_says_how_to_train_the_rest(monkeypatch):
    monkeypatch.setattr(added_methods, "is_reused", lambda _: True)
    files = write(small(only=["small/table_1:availability.probability=0.9"]), "table_1")
    text = files["tex"].read_text()
    (caption,) = re.findall(r"\\caption\{(.*)\}", text)
    assert "p = 0.9" in caption
    assert len(caption.split()) < 60
    assert "by 0.32 at most" in text.partition(r"\end{tabular}")[2]
    assert "outagefl" not in text
    page = read_page(files["html"])
    assert page.title.endswith("for p = 0.9")
    assert "<code>outagefl reproduce --scale paper --study ./small --only small/table_1</code>" in page.rest
    assert "not trained" not in page.table
    assert "not trained" in page.full


@pytest.mark.parametrize(
    ("overrides", "subject"),
    [
        ({}, None),
        ({"setting": {"training": {"steps": 3}}}, "The runs"),
        ({"methods": {"mine": MINE, "sfg": {"training": {"steps": 3}}}}, "Some runs"),
    ],
)
def test_a_table_says_whether_all_or_only_some_runs_differ_from_the_paper(overrides, subject):
    text = write(small(**overrides), "table_1")["tex"].read_text()
    assert re.findall(r"(\w+ runs) are not as in the paper", text) == ([subject] if subject else [])


def test_the_differences_are_paired_and_corrected_over_all_rows_and_settings():
    table = pd.read_csv(write(small(), "table_1_differences")["csv"])
    assert list(table["baseline"]) == ["dfedavg", "sfg", "local"] * 3
    assert list(table["n"]) == [6] * 3 + [3] * 6
    for row in table.itertuples():
        test = stats.ttest_rel(SCORES["mine"], SCORES[row.baseline])
        assert (row.low, row.high, row.p_t) == pytest.approx((*test.confidence_interval(), test.pvalue), rel=1e-4)
    for family in (table[:3], table[3:]):
        assert family["p_t_holm"].min() == pytest.approx(len(family) * family["p_t"].min())


def test_without_runs_of_the_added_method_there_are_no_differences():
    files = write(small(only=["small/table_1:method=sfg"]), "table_1_differences")
    assert pd.read_csv(files["csv"]).empty
    assert "learning rates" not in files["tex"].read_text()


def test_a_table_of_one_method_gets_columns_and_keeps_its_published_values():
    project = small("table_2", results={"table_2": {"table": {"published": {"test": [11, 22]}}}})
    table = pd.read_csv(write(project, "table_2")["csv"]).filter(regex="accuracy( paper)?$")
    assert table.to_numpy().tolist() == [[41.7, 11, 64], [41.7, 22, 64]]


@pytest.mark.slow
def test_a_figure_gets_a_line_and_the_notes():
    figure = {"title": "Curves", "experiment": "main", "figure": {"columns": ["availability.probability"]}}
    png = write(small("figure_1", results={"figure_1": figure}), "figure_1")["png"]
    assert "mine" in read_caption(png).legend
    assert "All methods use the paper's learning rates" in " ".join(read_caption(png).notes)


@pytest.mark.parametrize(
    ("changes", "sentence"),
    [
        ({}, "All methods use the paper's learning rates"),
        ({"method": MINE | {"training": {"learning_rate": 0.4}}}, "of mine (learning rate 0.4 instead of 0.2) are not"),
        ({"setting": {"training": {"learning_rate": 0.1}}}, "and mine (learning rate 0.1 instead of 0.2) are not"),
    ],
)
def test_the_caption_says_whose_learning_rates_are_the_papers(changes, sentence):
    text = write(small(**changes), "table_1")["tex"].read_text()
    assert sentence in text
    assert ("All methods use" in text) == (not changes)
    assert "settings of its own" not in text


@pytest.mark.parametrize("name", ["table_1", "table_1_differences"])
def test_the_caption_names_the_other_settings_that_only_the_added_method_has(name):
    method = MINE | {"label": "Mine", "training": {"steps": 100, "batch_size": 2, "learning_rate": 0.4}}
    text = write(small(method=method), name)["tex"].read_text()
    assert "has settings of its own, which may explain a difference: steps 100 and batch size 2." in text


@pytest.mark.parametrize(
    ("changes", "message"),
    [
        ({"result": "tabel_1"}, "add_to: unknown result 'tabel_1'.*table_1"),
        ({"result": "run_times"}, "add_to.run_times: it shows no trained runs"),
        ({"add_to": {"table_1": ["mien"]}}, "add_to.table_1: unknown method 'mien'.*mine"),
        ({"add_to": {"table_1": ["sfg"]}}, "it already shows 'sfg'"),
        ({"method": {"rule": "mifa", "engine": "server"}}, r"has the engine server \(expected: gossip"),
        ({"method": {"rule": "mifa"}}, "methods.mine: rule: unknown gossip rule 'mifa'"),
        ({"results": ["table_2"]}, "does not make the result table_1"),
        ({"experiments": {"main": {"skip": True}}}, "it has no runs at scale paper"),
        ({"experiments": {"table_1_main": {"title": "T", "methods": ["sfg"]}}}, "needs the name 'table_1_main'"),
    ],
)
def test_mistakes_are_refused_before_training(changes, message):
    with pytest.raises(ConfigError, match=message):
        steps_of(small(**changes))


def dflaa(only, *, with_row):
    row = {"methods": {"mine": {"rule": {"kind": "swift", "own_weight": 0.1}}}, "add_to": {"table_3": ["mine"]}}
    overrides = {"dflaa": row} if with_row else {}
    return Project.resolve({"scale": "paper", "studies": ["dflaa"], "only": only, "overrides": overrides})


@pytest.mark.slow
@pytest.mark.parametrize(
    ("only", "runs"),
    [(["dflaa/table_3:emnist:links.loss=0.5"], 5), (["dflaa/table_3", "dflaa/headline"], 40), (["dflaa/loss"], 0)],
)
def test_a_row_adds_only_its_own_runs_and_leaves_claims_and_comparisons_alone(only, runs):
    wanted = {"dflaa/loss": [{"methods": ["dflaa", "swift"], "levels": {}, "seeds": 10}]}
    projects = [dflaa(only, with_row=each) for each in (False, True)]
    plain, extended = plans = [project.plan(wanted) for project in projects]
    assert [run.method for path, run in extended.runs.items() if path not in plain.runs] == ["mine"] * runs
    assert all(extended.experiments[name] == each for name, each in plain.experiments.items())
    assert bool(plain.experiments["dflaa/loss"].more) == ("dflaa/headline" in only)
    first = [baseline_cells(each.resolved, plan, each.folder) for each, plan in zip(projects, plans, strict=True)]
    assert first[0] == first[1]
    # A step holds all that its files are made from, and that of the claims also writes the calibration.
    before, after = map(steps_of, projects, plans)
    changed = {step.script for name, step in before.items() if step != after[name]}
    assert changed <= {"runs", "named_table", "contents", "methods", "config", "report"}
    assert {after[name].script for name in after.keys() - before.keys()} <= {"index", "named_table"}


def places(result, study):
    cells = [replace(cell, is_added=cell.method == "mine") for cell in _declared_cells(result, study)]
    blocks = result.table.blocks if result.table else result.figure.bars
    return [place for block in blocks for place in TableGrid(block, cells, result.methods).places]


@pytest.mark.slow
@pytest.mark.parametrize(("study", "like"), [("sfg", "sfg"), ("fedswe", "fedswe"), ("dflaa", "swift")])
def test_the_packaged_results_take_a_method_and_keep_the_places_of_published_values(study, like):
    full = read_study(packaged.CONFIG / "studies" / f"{study}.yaml")
    add_to = {name: ["mine"] for name, result in full["results"].items() if "experiment" in result}
    overrides = {study: {"methods": {"mine": full["methods"][like]}, "add_to": add_to}}
    project = Project.resolve({"scale": "paper", "studies": [study], "overrides": overrides})
    declared = project.resolved.study_settings[study]
    for name in add_to:
        if study == "sfg" and name in ("table_20", "table_31", "aoi_gain"):
            with pytest.raises(ConfigError, match="has no place for 'mine'"):
                check_listed(study, name, declared, full)
            continue
        check_listed(study, name, declared, full)
        before = places(declared.results[name], full)
        after = places(
            NamedResult(**extended_result(study, name, declared, full)), extended_study(name, declared, full)
        )
        kept = [replace(place, column=()) for place in after if not place.is_added]
        assert kept == [replace(place, column=()) for place in before], name
        assert len(after) > len(before) or not before, name


FADING = """\
# mine/simulation/rules/server/fading.py
import torch


def memory(clients, model, *, decay):
    return {"updates": model.new_zeros(clients, len(model)), "weights": model.new_zeros(clients)}


def step(view, memory, *, decay):
    if len(view.clients) == 0:
        return view.model
    online = torch.from_numpy(view.clients)
    memory["updates"][online] = view.innovations
    memory["weights"] *= decay
    memory["weights"][online] = 1
    mean = memory["weights"] @ memory["updates"] / memory["weights"].sum()
    return view.model - view.learning_rate * mean
"""
WITH_FADING = """\
scale: paper
only: ["fedswe/table_2:cifar10:availability=sine"]
plugins: [mine]
overrides:
  fedswe:
    methods:
      fading: {rule: {kind: fading, decay: 0.7}, label: Fading}
    add_to: {table_2: [fading, fedprox], table_7: [fading]}
"""


@pytest.mark.slow
def test_an_own_and_a_packaged_server_rule_get_rows_in_two_tables():
    rule, config = FADING, WITH_FADING
    file = Path(rule.split()[1])
    file.parent.mkdir(parents=True)
    file.write_text(rule)
    steps = steps_of(Project.resolve(yaml.safe_load(config)))
    for name, added in {"table_2": ["fading", "fedprox"], "table_7": ["fading"]}.items():
        cells = steps[f"named_table/paper/fedswe/{name}"].params["rows"]
        assert [cell["method"] for cell in cells if cell["is_added"] and cell["runs"]] == added
