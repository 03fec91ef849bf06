"""What the page takes from records: the runs behind it, and what an experiment is."""

from __future__ import annotations

import time
from pathlib import Path

import pandas as pd

from outagefl.analysis.report.sections import AUDIT, of_studies
from outagefl.analysis.report.sources import what_was_read
from outagefl.analysis.steps.planning import result_steps
from outagefl.analysis.tables.engine.writers import write_html
from outagefl.execution.cache.fingerprint import step_code
from outagefl.execution.project import Project
from outagefl.execution.provenance.records import Record, Records
from outagefl.execution.provenance.steps import write_record
from tests.support.recorded_results import CHOICE, make_project, run_folder, step_of, write


def test_a_page_tells_of_the_runs_behind_it_alone(tmp_path, monkeypatch):
    make_project(tmp_path / "project", monkeypatch)
    removed, index = "results/runs/sfg/removed/metrics.parquet", "results/quick/sfg/removed/runs.csv"
    write(removed, "metrics of an experiment that is no longer asked for")
    write(index, "study,run\n")
    write_record(step_of("index/quick/sfg/removed", [removed], [index], step_code((), ["analysis.py"])), time.time())
    behind = Records(Path("results")).behind(["results/quick/claims.csv"])
    runs = {f"results/{run_folder(method)}/metrics.parquet" for method in ("dfedavg", "sfg")}
    assert {path for path in behind if "/runs/" in path} == runs
    assert f"results/{CHOICE}" in behind
    assert index not in behind


def test_a_local_source_has_the_name_of_its_file_if_the_results_keep_it(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    file = tmp_path / "Zoë's phones.csv"
    file.write_text("device,start,end\na,0,9000\n")
    outages = {"factors": {"availability": ["custom"]}, "methods": ["dfedavg", "sfg"], "seeds": 2}
    overrides = {"sfg": {"experiments": {"outages": outages}}}
    project = Project.resolve({"studies": ["sfg"], "local": {"custom": str(file)}, "overrides": overrides})
    kept = result_steps(project.settings, project.plan(), project.folder)["config/quick"].params["settings"]
    assert str(tmp_path) not in str(kept)
    reading = {"summary": "1 device", "notes": [], "warnings": ["it is short"]}
    records = {"results/inputs/trace/custom-30-7-0.npz": Record({}, {}, {}, {"reading": reading})}
    for configuration, name in ((kept, file.name), ({"local": kept["local"]}, "custom")):
        lines = [f"{name}: 1 device"], [f"Check the source {name}: it is short."]
        assert what_was_read(Records(Path("results")), records, configuration) == lines


def test_an_experiment_with_single_quirks_of_released_code_is_an_audit_and_comes_last(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    protocols = {"quirks": ["paper", "released", "one_quirk"], "both": ["paper", "released"], "plain": None}
    for name in protocols:
        path = Path(f"results/quick/dflaa/{name}/comparison.html")
        path.parent.mkdir(parents=True)
        write_html(pd.DataFrame({"score": ["1"]}), path, name)
        settings = {"title": name, "ran": "all", "analysis": {"tail": 0.1}}
        code = step_code((), ["comparisons.py"])
        write_record(step_of(f"comparisons/quick/dflaa/{name}", [], [str(path)], code, **settings), time.time())
    experiments = {name: {"factors": {"protocol": own}} if own else {} for name, own in protocols.items()}
    configuration = {
        "scale": "quick",
        "studies": ["dflaa"],
        "study_settings": {"dflaa": {"title": "", "experiments": experiments}},
    }
    shown = {f"dflaa/{name}": {"figures": [], "tables": []} for name in protocols}
    [section] = of_studies(Records(Path("results")), configuration, shown, [])
    kinds = [(group.anchor.removeprefix("dflaa/"), group.kind) for group in section.groups]
    assert kinds == [("both", ""), ("plain", ""), ("quirks", AUDIT)]
