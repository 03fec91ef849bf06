"""The reference of the plug-in interface covers every family and every field of a view, and its examples run."""

import dataclasses
import inspect
import os
import re
import subprocess
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import torch
import yaml

from outagefl import api, components
from outagefl.simulation.fleet.fleet import Fleet
from outagefl.study.validation.declarations import FORMS
from tests.paths import REPOSITORY
from tests.workflow import warm

PAGE = (REPOSITORY / "docs/reference/plugins.md").read_text(encoding="utf-8")
BLOCKS = re.findall(r"```(?:python|yaml)\n# (\S+)\n(.*?)```", PAGE, re.DOTALL)
PLUGIN = REPOSITORY / "examples/plugins"
FILES = [*sorted(PLUGIN.rglob("*.py")), PLUGIN / "sources.yaml"]
EXAMPLES = {Path(path): code for path, code in BLOCKS}
EXAMPLES |= {file.relative_to(PLUGIN): file.read_text(encoding="utf-8") for file in FILES}
CLOSED_FAMILIES = ("engine", "speeds", "communities")

COMMON = """
own_settings: true
seeds: 2
setting:
  dataset: digits
  clients: 5
  partition: sorted_labels
  model: linear
  training: {steps: 2, batch_size: 8, learning_rate: 0.1}
  evaluation: {every: 1}
"""
STUDIES = {
    "with_gossip": """
engine: gossip
setting: {rounds: 4, topology: star, availability: {kind: blackouts, share: 0.3}}
methods: {noisy: {rule: noisy}, half_life: {rule: {kind: half_life, rounds: 2}}}
theory: {coin: {kind: fair_coin}}
experiments:
  main: {title: Gossip, methods: [noisy, half_life], analysis: {figures: [final_scores], tables: [worst_seed]}}
""",
    "with_server": """
engine: server
setting:
  rounds: 4
  dataset: saved_tensors
  availability: {kind: independent, probability: {kind: declining, base: spread}}
  cohort: {kind: longest_waiting, size: 3}
  devices: two_tiers
  clock: {kind: fixed_length, seconds: 10}
methods: {feddyn: {rule: {kind: feddyn, alpha: 0.1}}}
analysis: {figures: []}
experiments:
  main: {title: Drawn, methods: [feddyn]}
  recorded:
    title: Recorded
    methods: [feddyn]
    setting:
      devices: {kind: table, device_table: plain_speeds}
      availability: {kind: trace, trace: hourly, unknown: offline, start_slot: 0, min_coverage: 0,
                     drop_never_online: true, replacement: when_needed}
""",
    "with_events": """
engine: events
setting:
  horizon: 4
  objective: top_two
  topology: directed_complete
  links: some_bad
  backbone: {kind: clipped, limit: 0.1}
  channel: all_or_nothing
  speeds: {kind: classes, intervals: [1]}
methods: {by_completeness: {rule: by_completeness}}
analysis: {figures: []}
experiments:
  main: {title: Events, methods: [by_completeness]}
""",
}
CLAIM = """
C1:
  source: the page
  text: The accuracy drops less.
  experiment: main
  measure: {kind: deepest_drop}
  statistic: {kind: reduction, method: half_life, baseline: noisy}
  published: null
  unit: points
"""


def documented_members(name: str) -> set[str]:
    """Return the names in the first column of the table that has a class in its header."""
    rows = PAGE.partition(f"\n| `{name}` |")[2].partition("\n\n")[0].splitlines()[2:]
    return {member for row in rows for member in re.findall(r"`(\w+)", row.split("|")[1])}


@pytest.mark.parametrize("family", [family for family in components.FAMILIES if family not in CLOSED_FAMILIES])
def test_every_family_has_an_example_and_its_signature(family: str) -> None:
    place, function, given = components.FAMILIES[family]
    if function is None:
        assert any(path.match(f"analysis/*_{Path(place).name}.py") for path in EXAMPLES)
        return
    code = next(code for path, code in EXAMPLES.items() if path.parent == Path(place))
    arguments = re.findall(rf"def {function}\((.*)\)", code)[0].split(", ")[:given]
    assert f"`{function}({', '.join(arguments)}" in PAGE


def test_the_page_links_to_every_example() -> None:
    assert [file for file in FILES if f"{file.relative_to(REPOSITORY)})" not in PAGE] == []


def test_the_page_names_the_families_that_plugins_cannot_extend() -> None:
    [sentence] = re.findall(r"Plug-ins cannot add .*", PAGE)
    assert all(family in sentence for family in CLOSED_FAMILIES)


@pytest.mark.parametrize("name", ["GossipView", "ServerRound", "InboxView", "CohortView", "PeerView", "PeerMessage"])
def test_the_table_of_a_view_has_exactly_its_fields_and_methods(name: str) -> None:
    view = getattr(api, name)
    methods = {member for member in vars(view) if not member.startswith("_")}
    assert documented_members(name) == {field.name for field in dataclasses.fields(view)} | methods


def test_the_table_of_the_fleet_has_all_that_is_not_for_the_engine() -> None:
    attributes = set(re.findall(r"self\.([a-z]\w*)", inspect.getsource(Fleet.__init__)))
    methods = {member for member in vars(Fleet) if not member.startswith("_")}
    assert documented_members("Fleet") == (attributes | methods) - {"clients_of", "staleness", "metrics"}


def test_the_table_of_a_client_has_exactly_its_attributes_and_methods() -> None:
    attributes = set(re.findall(r"self\.([a-z]\w*) =", inspect.getsource(api.ClientView.__init__)))
    methods = {member for member in vars(api.ClientView) if not member.startswith("_")}
    assert documented_members("ClientView") == attributes | methods


def test_every_declaration_is_listed() -> None:
    assert set(re.findall(r"^\| `([A-Z_]+)\b", PAGE, re.MULTILINE)) >= FORMS.keys() - {"METRICS"}  # only for engines


def write_project(folder: Path) -> None:
    """Write the page's examples as a plug-in, the files that its readers need, and a study for each engine."""
    for path, code in EXAMPLES.items():
        file = folder / "my_rules" / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(code, encoding="utf-8")
    rng = np.random.default_rng(0)
    torch.save((torch.from_numpy(rng.normal(size=(200, 6))).float(), torch.arange(200) % 2), folder / "tensors.pt")
    np.savetxt(folder / "hourly.txt", rng.random((48, 8)) < 0.7, fmt="%d")
    np.savetxt(folder / "speeds.txt", [[50, 5, 1], [500, 50, 10]])
    for name, text in STUDIES.items():
        common, study = yaml.safe_load(COMMON), yaml.safe_load(text)
        study = common | study | {"title": name, "setting": common["setting"] | study["setting"]}
        (folder / name).mkdir()
        (folder / name / "study.yaml").write_text(yaml.safe_dump(study, sort_keys=False))
    (folder / "with_gossip" / "claims.yaml").write_text(CLAIM)
    local = {"saved_tensors": "tensors.pt", "hourly": "hourly.txt", "plain_speeds": "speeds.txt"}
    settings = {"plugins": ["my_rules"], "studies": [f"./{name}" for name in STUDIES], "local": local}
    (folder / "config").mkdir()
    (folder / "config" / "local.yaml").write_text(yaml.safe_dump(settings))


def test_every_example_runs_in_the_workflow(tmp_path: Path) -> None:
    assert len(BLOCKS) == PAGE.count("```python")
    used = "".join([COMMON, CLAIM, *STUDIES.values()])
    for path, code in EXAMPLES.items():
        kinds = re.findall(r"^def (\w+)", code, re.MULTILINE) if path.parent.name == "analysis" else [path.stem]
        assert path.suffix != ".py" or all(re.search(rf"\b{kind}\b", used) for kind in kinds), path

    write_project(tmp_path)
    command = [warm.python(), "-m", "outagefl", "reproduce", "--cores", "2"]
    environment = os.environ | {"PYTHONPATH": str(REPOSITORY / "workflow")}
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-4000:]

    results = tmp_path / "results" / "quick"
    gossip = results / "with_gossip"
    assert (gossip / "main/figures/final_scores.png").exists()
    assert set(pd.read_csv(gossip / "main/tables/worst_seed.csv")["method"]) == {"noisy", "half_life"}
    assert list(pd.read_csv(gossip / "theory/coin.csv")["holds"]) == ["yes"]
    assert pd.read_csv(results / "claims.csv")["ours"].notna().all()
    for experiment in ("main", "recorded"):
        for run in pd.read_csv(results / "with_server" / experiment / "runs.csv")["run"]:
            assert api.runs.curve(tmp_path / "results" / run, "updates")["value"].sum() > 0
