"""The study of docs/how_to/fleets.md and the selection of the plug-in reference, exactly as they are printed."""

import json
import re

import pandas as pd
import pytest
import yaml

from tests.workflow.conftest import REPOSITORY, outagefl
from tests.workflow.test_ones_own import printed

PAGE = "docs/how_to/fleets.md"


@pytest.fixture
def study(project):
    folder = project.root / "buffering"
    (folder / "simulation" / "cohorts").mkdir(parents=True)
    (folder / "study.yaml").write_text(printed("yaml", PAGE, "A complete study"))
    selection = (REPOSITORY / "examples/plugins/simulation/cohorts/longest_waiting.py").read_text()
    (folder / "simulation" / "cohorts" / "longest_waiting.py").write_text(selection)
    return folder


def edit(study, change):
    content = yaml.safe_load((study / "study.yaml").read_text())
    change(content)
    (study / "study.yaml").write_text(yaml.safe_dump(content))


def test_a_study_with_measured_devices_and_its_own_selection_reaches_its_report(project, study):
    def add_selection(content):
        content["setting"]["devices"] = "table"
        content["methods"]["fair"] = content["methods"]["fedavg"] | {"cohort": {"kind": "longest_waiting", "size": 20}}
        content["experiments"]["main"]["methods"].append("fair")

    edit(study, add_selection)
    (project.root / "phones.csv").write_text("samples_per_second,download_mbps,upload_mbps\n8,5,1\n2,5,1\n0.5,2,1\n")
    arguments = ["--study", "./buffering", "--scale", "quick", "--local", "device_table=phones.csv"]
    done = outagefl(project, "reproduce", *arguments, "--cores", "2")
    assert done.returncode == 0, done.stdout + done.stderr
    assert "speeds of 3 devices" in done.stdout + done.stderr
    [table] = project.root.glob("results/*/buffering/main/tables/fleet.csv")
    assert set(pd.read_csv(table)["method"]) == {"fedavg", "fedbuff", "fair"}
    records = [json.loads(file.read_text()) for file in project.root.glob("results/runs/buffering/*/run.json")]
    assert len(records) == 9
    assert len({json.dumps(record["inputs"]) for record in records}) == 3  # one scenario for each seed


def test_check_says_how_long_rounds_take(project, study):
    checked = outagefl(project, "check", "--study", "./buffering", "--scale", "quick")
    assert checked.returncode == 0, checked.stdout
    assert re.search(r"9\.8 kB, and a client needs .* s for a round.*; \d+ % of the devices meet", checked.stdout)


def test_check_names_a_deadline_that_no_device_can_meet_and_a_faulty_selection(project, study):
    def spoil(content):
        content["methods"]["fedavg"]["clock"]["deadline"] = 0.5
        content["methods"]["fedbuff"]["cohort"] = {"kind": "longest_waiting", "size": 20}

    edit(study, spoil)
    selection = study / "simulation" / "cohorts" / "longest_waiting.py"
    selection.write_text(selection.read_text().replace("[: view.count]", ""))
    checked = outagefl(project, "check", "--study", "./buffering", "--scale", "quick")
    assert checked.returncode == 1
    output = checked.stdout + checked.stderr
    assert "methods.fedavg: clock.deadline: 0.5 s, which no device can meet" in output
    assert "longest_waiting.py): selection in round 1: expected at most view.count = 3 clients" in output
    assert not list(project.root.glob("results/runs/*/*"))
