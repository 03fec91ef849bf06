"""The citations that components declare, and the methods paragraph of recorded runs."""

import pandas as pd
import pytest

from outagefl import components, plugins
from outagefl.analysis.measurements.runs import read_index, read_record
from outagefl.analysis.report.methods import ExperimentText
from outagefl.analysis.tables.engine.writers import write_latex
from outagefl.analysis.wording.citations import declared_entries
from outagefl.analysis.wording.markup import cite, to_latex, to_markdown
from outagefl.analysis.wording.settings import Phrases
from outagefl.conversion import as_model
from outagefl.errors import ConfigError
from outagefl.study.settings import ExperimentAnalysis
from tests.paths import REPOSITORY

RECORDED = REPOSITORY / "recorded"
ANALYSIS = as_model(ExperimentAnalysis, {"baseline": ["dflaa"], "tail": 0.1, "equivalence_margin": 0.5})


def test_packaged_components_have_citations_and_agree_on_each_key():
    entries, uncited = {}, set()
    for family in ("dataset", "trace", "cohort", "gossip rule", "server rule", "events rule"):
        for kind in components.signatures(family):
            declared = declared_entries(family, kind)
            uncited |= set() if declared else {kind}
            for key, entry in declared.items():
                assert entries.setdefault(key, entry) == entry
                assert entry.isascii()  # which BibTeX needs to sort and abbreviate names
    assert uncited == {
        *("own_data", "own_images", "torchvision", "custom", "uniform", "by_samples"),
        *("local", "metropolis", "freshest", "lag_received", "aoi_received"),
    }
    assert list(declared_entries("dataset", "usps")) == ["hull1994database"]


def entries_of(docstring, folder):
    (folder / "data/traces").mkdir(parents=True)
    (folder / "data/traces/mine.py").write_text(f"{docstring}\ndef read(source): ...\n")
    plugins.use([str(folder)])
    return declared_entries("trace", "mine")


@pytest.mark.usefixtures("no_plugins")
@pytest.mark.parametrize(("prefix", "backslash"), [("r", "\\"), ("", "\\"), ("", "\\\\")])
def test_an_entry_keeps_its_backslashes(tmp_path, prefix, backslash):
    docstring = prefix + '"""By me@home, @param {int, str} x.\n\n@misc{a:1, author = {' + backslash + 'v{C}}}\nMore."""'
    assert entries_of(docstring, tmp_path) == {"a:1": r"@misc{a:1, author = {\v{C}}}"}


@pytest.mark.usefixtures("no_plugins")
def test_an_entry_without_its_end_is_refused(tmp_path):
    with pytest.raises(ConfigError, match=r"mine\.py: the BibTeX entry 'a' does not end"):
        entries_of('"""@misc{a, title = {Open}"""', tmp_path)


def test_text_is_escaped_and_keys_are_not():
    text = "my_rule" + cite(["a_1", "b"])
    assert to_latex(text) == r"my\_rule~\cite{a_1,b}"
    assert to_markdown(text) == r"my\_rule [@a_1; @b]"


def test_components_of_one_kind_are_merged_and_folders_are_not_named():
    models = [{"kind": "bert", "weights": "/home/jane/w.pt", "rank": rank} for rank in (4, 8)]
    models.append({"kind": "cnn", "channels": [], "hidden": []})
    assert Phrases({}).values("model", models) == ("bert (weights: w.pt, rank = 4 or 8) or a linear model")


def test_a_part_of_an_experiment_is_described_by_its_own_runs():
    index = read_index(RECORDED / "full_cpu/dflaa/soft_dsgd/runs.csv")
    index = index[(index["method"] == "swift") & (index["links.loss"] == "0.5")]
    text = ExperimentText(index[:2], index[2:5], RECORDED, ANALYSIS, is_partial=True, phrases=Phrases({}))
    design = text.design()
    assert design["methods"] == "We ran SWIFT (own weight = 0.5)."
    assert design["links"] == "The links had equal loss rates (packet loss = 0.5)."
    assert "drawn from the test part of EMNIST ByMerge" in design["data"]
    assert "tests" not in design
    part, further = text.extent()
    assert part == "Only a part of this experiment was trained: 2 runs, with 2 seeds per trained method and setting."
    assert "added 3 runs, for up to 5 seeds" in further


def test_a_method_is_listed_with_the_settings_in_which_it_differs():
    index = read_index(RECORDED / "full_cpu/fedswe/dynamics/runs.csv")
    index = index[index["method"].isin(["fedswe_km", "fedau"])]
    design = ExperimentText(index, index[:0], RECORDED, ANALYSIS, is_partial=False, phrases=Phrases({})).design()
    assert "learning rate = 0.1)" in design["training"]
    assert "FedAU (longest interval = 50, learning rate = 0.05)" in design["methods"]
    assert design["evaluation"] == "Models were evaluated at intervals of 10 rounds (2 in the last 50)."
    assert design["score"].endswith("averaged over the evaluations in the last 10 % of the rounds.")
    renamed = index.replace({"method": {"fedau": "baseline"}})
    design = ExperimentText(renamed, index[:0], RECORDED, ANALYSIS, is_partial=False, phrases=Phrases({})).design()
    assert "baseline (rule: fedau, " in design["methods"]


def test_a_precision_that_the_hardware_did_not_use_is_not_stated():
    index = read_index(RECORDED / "paper/dflaa/soft_dsgd/runs.csv")
    assert read_record(RECORDED / index["run"][0], "spec")["training"]["precision"] == "tf32"
    design = ExperimentText(index, index[:0], RECORDED, ANALYSIS, is_partial=False, phrases=Phrases({})).design()
    assert "tf32" not in " ".join(design.values())


def test_a_rule_shows_which_columns_a_heading_spans(tmp_path):
    columns = pd.MultiIndex.from_tuples([("a & b", "x"), ("a & b", "y"), ("c", "x"), ("d", "x"), ("d", "y")])
    write_latex(pd.DataFrame("1", ["mine"], columns), tmp_path / "table.tex", "Caption", "name")
    assert r"\cmidrule(lr){2-3}\cmidrule(lr){5-6}" in (tmp_path / "table.tex").read_text().splitlines()
