"""Published curves: what is kept agrees with what was read from the figures, and mistakes are told."""

import pandas as pd
import pytest

from outagefl.analysis.claims import evidence
from outagefl.analysis.measurements.published import read_curves, read_published, stated
from outagefl.errors import DataError
from outagefl.study.config import read_yaml
from outagefl.study.formats.claim import Claim
from tests.paths import REPOSITORY

PUBLISHED = REPOSITORY / "config" / "published"


def facts_of(setting):
    """The dotted keys that a setting's words in the figures stand for."""
    word, *rest = setting.split(" ")
    if word == "alpha":
        return {"partition.alpha": rest[0].rstrip(","), "links.loss": "0.1"}
    if word == "links":
        return {"links.kind": "uniform", "links.low": "0.05", "links.high": "0.5", "links.loss": ""}
    if word == "ResNet-18,":
        return {"model.kind": "resnet18", "links.loss": "0.1"}
    return {"links.loss": f"{float(rest[0].rstrip('%')) / 100:g}", "partition.alpha": "0.1"}


def test_every_curve_is_kept_with_its_end_and_points_of_the_right_time(shared):
    kept = read_curves(PUBLISHED / "dflaa_curves.csv")
    points = pd.read_csv(shared / "papers" / "dflaa_curves.csv")
    points = points.query("metric == 'accuracy' and not (figure == 'fig6' and nodes == 20)")  # these repeat Figure 4
    assert kept.groupby([name for name in kept if name not in ("time", "time_error", "accuracy")]).ngroups == 90
    assert not kept["time_error"].any()
    for (dataset, nodes, setting, method), curve in points.groupby(["dataset", "nodes", "setting", "method"]):
        model, thin = ("mlp", 2) if dataset == "EMNIST" else ("residual_cnn", 5)
        wanted = {"model.kind": model, "clients": str(nodes), "method": method} | facts_of(setting)
        chosen = kept[(kept[list(wanted)] == wanted).all(axis=1)]
        expected = pd.concat([curve[::thin], curve[-1:]]).drop_duplicates()
        assert chosen[["time", "accuracy"]].to_numpy().tolist() == expected[["time", "value"]].to_numpy().tolist()


def test_the_values_are_those_of_the_figures(shared):
    facts = read_published(PUBLISHED / "dflaa.csv").query("table.str.match('III|Figure 6|repository')")
    ours = facts.astype({"clients": int, "links.loss": float})[
        ["dataset.kind", "clients", "links.loss", "method", "mean"]
    ]
    read = pd.read_csv(shared / "papers" / "dflaa_tables.csv").replace({"EMNIST": "emnist", "CIFAR-10": "cifar10"})
    theirs = read[["dataset", "nodes", "packet_loss", "method", "value"]]
    assert sorted(ours.to_numpy().tolist()) == sorted(theirs.to_numpy().tolist())
    assert list(facts["read_from"] == "") == list(facts["table"].str.contains("text"))


def test_the_claims_on_more_nodes_are_true_of_the_authors_own_runs():
    facts = read_published(PUBLISHED / "dflaa.csv").query("table.str.match('III|Figure 6') and metric == 'test'")
    facts = facts[facts["links.loss"] == "0.1"]
    tasks = (facts["dataset.kind"] + "_" + facts["clients"]).str.removesuffix("_20")
    values = pd.DataFrame({"task": tasks, "method": facts["method"], "seed": 0, "value": facts["mean"]})
    entries = read_yaml(REPOSITORY / "config" / "claims.yaml")["dflaa"].values()
    claims = [Claim(**each) for each in entries if each.get("experiment") == "nodes" and "measure" not in each]
    assert len(claims) == 7
    for claim in claims:
        bounds = evidence.bounds(claim, 0.5)
        for each in evidence.comparisons(claim, evidence.contrasts(claim, values)):
            assert bounds.smallest < each.value < bounds.high, claim.text


def test_numbers_of_the_text_are_as_printed(shared):
    text = (shared / "papers" / "dflaa.txt").read_text()
    facts = stated(read_published(PUBLISHED / "dflaa.csv"))
    for printed in ("73.19", "50.47", "49.39", "41.71", "74.89", "40.6", "40.4", "43.9", "49.7"):
        assert printed in text
        assert float(printed) in facts["mean"].to_list()
    losses = facts[facts["table"].str.startswith("III") & (facts["dataset.kind"] == "emnist")]
    means = losses.pivot(index="method", columns="links.loss", values="mean")
    assert (means["0.1"] - means["0.5"]).to_dict() == pytest.approx({"dflaa": 1.67, "swift": 4.75})


HEADER = "figure,links.loss,method,time,time_error,accuracy\n"


@pytest.mark.parametrize(
    ("text", "message"),
    [
        ("figure,method,time,accuracy\n", "lacks the column 'time_error'"),
        (HEADER + "4,0.1,swift,49,0,2O\n", "line 2: accuracy: '2O'"),
        (HEADER + "4,0.1,swift,49,0,20\n4,0.1,swift,,0,30\n", "line 3: time: ''"),
        (HEADER + "4,0.1,swift,49,0,20\n4,0.1,swift,49,0,30\n", "line 3: repeats an earlier line"),
        ("", "not a table of published curves"),
    ],
)
def test_a_mistake_names_its_line(tmp_path, text, message):
    file = tmp_path / "curves.csv"
    file.write_text(text)
    with pytest.raises(DataError, match=r"curves\.csv") as caught:
        read_curves(file)
    assert message in str(caught.value)
    with pytest.raises(DataError, match=r"none\.csv: no such file"):
        read_curves(tmp_path / "none.csv")
