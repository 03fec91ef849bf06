"""Which of a study's named results a page shows, and in which group."""

from dataclasses import make_dataclass
from itertools import product

import pytest

from outagefl.analysis.report import sections
from outagefl.analysis.report.shipped import SHIPPED
from outagefl.analysis.steps.stored.combined import parts_by_scale
from outagefl.analysis.tables.standard.contents import Entry
from outagefl.conversion import as_model
from outagefl.execution.provenance.records import Records
from outagefl.study.config import read_yaml
from outagefl.study.settings import RecordedSettings

Step = make_dataclass("Step", ["scale", "rows"])
TRAINED = {"table_3.csv": 2, "figure_2.pdf": 2, "table_4.csv": 4, "table_12.csv": 5, "gain.csv": 100}  # of 100 cells


@pytest.fixture(scope="module")
def settings():
    return as_model(RecordedSettings, read_yaml(SHIPPED / "config.yaml"))


@pytest.fixture(autouse=True)
def _without_files(monkeypatch):
    """An item has the name of its file as its title. Table 4 has no runs beyond those of Table 3."""
    monkeypatch.setattr(sections, "origin", lambda *_: {})
    monkeypatch.setattr(sections, "item", lambda _tree, path, anchor, *_: sections.Item(anchor, "", "", {}, path=path))
    monkeypatch.setattr(sections, "_file_item", lambda file, anchor: sections.Item(anchor, str(file), "", {}))
    monkeypatch.setattr(sections, "_runs_behind", lambda _tree, path: {path.replace("table_4", "table_3")})


def folded(items):
    return {each.anchor.rpartition("/")[2]: each.is_folded for each in items}


@pytest.mark.parametrize(
    ("is_brief", "only", "further"),
    [
        (False, [], {"table_12": False, "table_4": True}),
        (False, ["sfg/table_4:cifar10"], {"table_4": False, "table_12": False}),
        (True, [], {"table_12": True}),
    ],
)
def test_audits_stand_apart_and_repetitions_are_folded_or_only_listed(
    tmp_path, monkeypatch, settings, is_brief, only, further
):
    entries = [Entry("sfg", file[:-4], "", "", f"sfg/{file}", trained, 100, "") for file, trained in TRAINED.items()]
    monkeypatch.setattr(sections, "read_contents", lambda _: entries)
    selected = settings.model_copy(update={"only": only})
    paper, audits = sections.named_results(Records(tmp_path), [selected], "sfg", is_brief=is_brief)
    *shown, listing = paper.items
    assert list(folded(shown).items()) == [("table_3", False), ("figure_2", False), *further.items()]
    assert (audits.title, folded(audits.items)) == ("Our audits", {"gain": is_brief})
    assert "sfg/table_4.csv" in listing.table
    assert ('href="#sfg/results/table_4"' in listing.table) == ("table_4" in further)


@pytest.mark.parametrize(
    ("trained", "is_joined", "file"),
    [
        ({"paper": 1, "full_cpu": 4}, True, "combined/fedswe/table_2"),
        ({"paper": 0, "full_cpu": 4}, False, "full_cpu/fedswe/table_2"),
        ({"paper": 1, "full_cpu": 0}, False, "paper/fedswe/table_2"),
    ],
)
def test_a_result_appears_once_whichever_scales_trained_it(tmp_path, monkeypatch, settings, trained, is_joined, file):
    def contents(file):
        return [
            Entry("fedswe", "table_2", "Table 2", "Accuracy", "fedswe/table_2.csv", trained[file.parent.name], 90, "")
        ]

    monkeypatch.setattr(sections, "read_contents", contents)
    scales = [settings.model_copy(update={"scale": scale}) for scale in trained]
    joined = {"fedswe/table_2": (tmp_path / f"{file}.csv", 5)} if is_joined else {}
    (paper,) = sections.named_results(Records(tmp_path), scales, "fedswe", is_brief=True, joined=joined)
    table, listing = paper.items
    assert (table.anchor, table.title) == ("fedswe/results/table_2", f"Table 2: {tmp_path / file}.html")
    assert '<a href="#fedswe/results/table_2">Table 2</a>' in listing.table
    assert f"{sum(trained.values())} of 90 cells trained" in listing.table
    assert f"{file}.csv" in listing.table


def test_each_setting_of_a_joined_result_comes_from_the_first_scale_that_trained_it():
    def step(scale, trained):
        cells = product(("sine", "staircase", "stationary"), "ab")
        rows = [
            {"experiment": "e", "levels": {"availability": level}, "method": method, "runs": ()}
            for level, method in cells
        ]
        for place in trained:
            rows[place]["runs"] = [(0, scale)]
        return Step(scale, rows)

    parts = parts_by_scale([step("paper", [2]), step("full_cpu", [0, 1, 2, 3]), step("laptop", [0])])
    trained = {part.scale: [place for place, row in enumerate(part.rows) if row["runs"]] for part in parts}
    assert trained == {"paper": [2], "full_cpu": [0, 1]}
