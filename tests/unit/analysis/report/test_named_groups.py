"""Which of a study's named results a page shows, and in which group."""

import pytest

from outagefl.analysis.report import sections
from outagefl.analysis.report.shipped import SHIPPED
from outagefl.analysis.tables.standard.contents import Entry
from outagefl.conversion import as_model
from outagefl.execution.provenance.records import Records
from outagefl.study.config import read_yaml
from outagefl.study.settings import RecordedSettings

TRAINED = {"table_3.csv": 2, "figure_2.pdf": 2, "table_4.csv": 4, "table_12.csv": 5, "gain.csv": 100}  # of 100 cells


@pytest.mark.parametrize(("is_brief", "further"), [(False, ["table_4"]), (True, [])])
def test_audits_stand_apart_and_a_brief_page_only_lists_further_sparse_tables(tmp_path, monkeypatch, is_brief, further):
    entries = [Entry("sfg", file[:-4], "", "", f"sfg/{file}", trained, 100, "") for file, trained in TRAINED.items()]
    monkeypatch.setattr(sections, "read_contents", lambda _: entries)
    monkeypatch.setattr(sections, "origin", lambda *_: {})
    monkeypatch.setattr(sections, "item", lambda _tree, _path, anchor, *_: anchor.removeprefix("sfg/results/"))
    settings = as_model(RecordedSettings, read_yaml(SHIPPED / "config.yaml"))
    paper, audits = sections.named_results(Records(tmp_path), [settings], "sfg", is_brief=is_brief)
    *shown, listing = paper.items
    assert shown == ["table_3", "figure_2", *further, "table_12"]
    assert (audits.title, audits.items) == ("Our audits", ["gain"])
    assert "sfg/table_4.csv" in listing.table
    assert ('href="#sfg/results/table_4"' in listing.table) == bool(further)


@pytest.mark.parametrize(
    ("trained", "expected"),
    [
        ({"full_cpu": 4, "paper": 1}, {"table_2": "full_cpu", "table_2/paper": "paper"}),
        ({"full_cpu": 4, "paper": 0}, {"table_2": "full_cpu"}),
        ({"full_cpu": 0, "paper": 1}, {"table_2": "paper"}),
        ({"paper": 1, "full_cpu": 4}, {"table_2": "paper"}),
    ],
)
def test_a_smaller_scale_does_not_hide_the_trained_cells_of_scale_paper(tmp_path, monkeypatch, trained, expected):
    def contents(file):
        return [
            Entry("fedswe", "table_2", "Table 2", "Accuracy", "fedswe/table_2.csv", trained[file.parent.name], 90, "")
        ]

    monkeypatch.setattr(sections, "read_contents", contents)
    monkeypatch.setattr(sections, "origin", lambda *_: {})
    monkeypatch.setattr(sections, "item", lambda _tree, path, anchor, _template, title: (path, anchor, title))
    settings = as_model(RecordedSettings, read_yaml(SHIPPED / "config.yaml"))
    scales = [settings.model_copy(update={"scale": scale}) for scale in trained]
    (paper,) = sections.named_results(Records(tmp_path), scales, "fedswe", is_brief=True)
    *shown, listing = paper.items
    for (path, anchor, title), (name, scale) in zip(shown, expected.items(), strict=True):
        label = f"Table 2 at scale {scale}" if len(expected) > 1 else "Table 2"
        assert path == f"results/{scale}/fedswe/table_2.html"
        assert (anchor, title) == (f"fedswe/results/{name}", f"{label}: Accuracy")
        assert f'<a href="#{anchor}">{label}</a>' in listing.table
