"""The analysis of methods with different engines: what it says was scored, what they spent, and ``compare``."""

import json
import shutil
from types import SimpleNamespace

import pandas as pd
import pytest
from matplotlib.text import Text

import outagefl
from outagefl.analysis.claims.registry import check_measure
from outagefl.analysis.measurements import measures, runs
from outagefl.analysis.report.methods import ExperimentText
from outagefl.analysis.report.summary.methods import read_methods
from outagefl.analysis.stats import advice, judge
from outagefl.analysis.stats.reasons import Cause, Reason
from outagefl.analysis.steps.comparisons import write_comparisons
from outagefl.analysis.tables import fleet, ranking
from outagefl.analysis.wording.scores import describe_scoring, unequal_conditions
from outagefl.analysis.wording.settings import Phrases
from outagefl.errors import ConfigError
from outagefl.interactive import compare
from outagefl.simulation.metric_info import BY_ACCURACY
from outagefl.study.formats.claim import Claim
from tests.support import tuned_runs

METHODS = ["dfedavg", "fedavg_active", "dflaa"]
LOSSY = {"kind": "homogeneous", "loss": 0.2}
SCORED = "the global or mean model on common test samples"
ONLY_GOSSIP = "Links are lossy only in gossip."
SERVER_BYTES = 2 * 5 * 2 * 650 * 4  # rounds, clients, directions, parameters, bytes


@pytest.mark.parametrize(
    ("spec", "words"),
    [
        ({"engine": "gossip"}, "each client's model on its own test samples"),
        ({"engine": "events"}, "each client's model on common test samples"),
        ({"engine": "server"}, "the global model on common test samples"),
        ({"engine": "gossip", "evaluated": "client_mean"}, "the clients' mean model on common test samples"),
        ({"engine": "server", "evaluated": "client_mean"}, SCORED),
    ],
)
def test_the_scored_model_and_samples_follow_from_the_spec(spec, words):
    assert describe_scoring([spec, spec]) == words


def test_only_conditions_that_differ_between_engines_are_named():
    gossip, server = {"engine": "gossip", "links": LOSSY}, {"engine": "server", "evaluated": "client_mean"}
    events = {"engine": "events", "links": LOSSY, "round_seconds": 2, "speeds": {"intervals": [2]}}
    assert unequal_conditions([gossip, events]) == ""
    assert unequal_conditions([gossip | {"links": LOSSY | {"loss": 0}}, server]).startswith("A mean model includes")
    assert unequal_conditions([gossip, server]).startswith("Links are lossy only in synchronous gossip. A mean")
    assert "own pace only in asynchronous" in unequal_conditions([gossip, events | {"round_seconds": 1}])
    assert "current global model" in unequal_conditions([gossip, server | {"evaluated": "clients"}])


@pytest.mark.parametrize("order", [1, -1])
def test_each_method_must_tune_the_step_sizes_of_its_own_engine(tmp_path, order):
    choices = dict.fromkeys(["peers", "server"][::order], tuned_runs.choice(keys=[tuned_runs.RATE]))
    index = runs.read_index(tuned_runs.write_experiment(tmp_path, {"tuned": {name: [80] for name in choices}}, choices))
    file = tmp_path / "runs/mine/tuned-peers-0/run.json"
    record = json.loads(file.read_text())
    file.write_text(json.dumps(record | {"spec": record["spec"] | {"engine": "gossip"}}))
    flaws = {method: each.flaw for method, each in judge.tuning_by_method(index, tmp_path).items()}
    assert flaws == {"peers": None, "server": Reason(Cause.STEP_SIZE_FIXED, "server learning rate")}


def test_a_claim_may_use_the_metrics_that_all_of_its_methods_record():
    def check(baseline):
        statistic = {"kind": "gain", "method": "a", "baseline": baseline}
        claim = Claim(
            statistic=statistic,
            measure={"kind": "final", "metric": "lag"},
            unit="lag",
            text="",
            source="",
            published=None,
        )
        check_measure(claim, {"c": "server", "a": "gossip", "b": "gossip"}, BY_ACCURACY, "claim")

    check("b")
    with pytest.raises(ConfigError, match="unknown server metric 'lag'"):
        check("c")


@pytest.mark.parametrize(("sent", "expected"), [([1, 2], "server"), ([2, 1], "peers")])
def test_traffic_decides_between_a_server_and_gossip_that_are_tied(sent, expected):
    rows = pd.DataFrame({"method": ["server", "peers"], "server_bytes": [100, None], "bytes_sent": sent})
    assert advice.recommend(rows.assign(tied=True, accuracy=80, low=-1, high=1, n=5)).rule["method"] == expected


class PlannedError(Exception):
    """Ends ``compare`` before it trains, with the specs of its runs."""


def planned(monkeypatch, **arguments):
    def stop(members, *_):
        raise PlannedError([run.spec for run in members])

    monkeypatch.setattr(compare, "_train", stop)
    with pytest.raises(PlannedError) as stopped:
        outagefl.compare(seeds=1, **arguments)
    return stopped.value.args[0]


@pytest.mark.parametrize("study", ["sfg", "fedswe", "dflaa"])
def test_every_packaged_study_takes_the_methods_of_the_others(study, monkeypatch):
    specs = planned(monkeypatch, study=study, methods=METHODS, round_seconds=1)
    assert [spec["engine"] for spec in specs] == ["gossip", "server", "events"]
    for key in ("partition", "model", "init", "availability", "rounds", "evaluated", "training"):
        assert all(spec[key] == specs[0][key] for spec in specs)


@pytest.mark.parametrize("length", [{}, {"rounds": 4}])
def test_the_asynchronous_study_takes_a_trace(length, monkeypatch, tmp_path):
    (tmp_path / "my.csv").write_text("device,start,end\nphone,1800,86400\n")
    spec, _ = planned(monkeypatch, study="dflaa", trace=tmp_path / "my.csv", **length)
    assert (spec["availability"]["kind"], spec["round_seconds"]) == ("trace", 1)
    assert ("horizon" in spec) != bool(length)


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"methods": METHODS}, "round_seconds: None .expected: the virtual seconds"),
        ({"methods": METHODS, "study": "dflaa"}, "round_seconds: None .expected: the virtual seconds"),
        ({"methods": ["fedavg_active"], "links": LOSSY}, "links: .* would have no effect"),
        ({"methods": METHODS[:2], "evaluated": "global"}, "only a server has a global model"),
        ({"methods": ["fedavg_activ"]}, "did you mean 'fedavg_active'"),
        ({"trace": "my.csv", "availability": "markov"}, "expected: no availability beside it"),
    ],
)
def test_compare_refuses_before_training(arguments, message):
    with pytest.raises(ConfigError, match=message):
        outagefl.compare(**arguments)


@pytest.fixture(scope="module")
def mixed(tmp_path_factory):
    """A call of ``compare`` with all engines, and a copy of its runs."""
    kept = SimpleNamespace(root=tmp_path_factory.mktemp("mixed"))
    results = compare._results

    def keeping(index, root, analysis):
        shutil.copytree(root, kept.root, dirs_exist_ok=True)
        kept.index, kept.analysis = index.assign(study="sfg"), analysis
        return results(index, root, analysis)

    setting = {"clients": 5, "rounds": 2, "round_seconds": 2, "availability": "always", "links": LOSSY}
    setting |= {"model": {"kind": "mlp", "hidden": []}, "evaluation": {"every": 1, "consensus": True}}
    with pytest.MonkeyPatch.context() as patch:
        patch.setattr(compare, "_results", keeping)
        kept.trial = outagefl.compare(methods=METHODS, seeds=2, cores=1, **setting)
    return kept


@pytest.mark.slow
class TestTrainedRuns:
    def test_compare(self, mixed):
        table = mixed.trial.table
        assert str(table).startswith(f"Accuracy of {SCORED}\n")
        assert SCORED in table._repr_html_()
        assert ONLY_GOSSIP in str(table)
        cells = table.droplevel(0, axis=1)
        assert list(cells["local steps"]) == ["50"] * 3
        assert cells.loc["FedAvg (active)", "traffic (kB)"] == f"{SERVER_BYTES / 1000:.1f}"

    def test_figures_show_the_methods_that_have_their_metric(self, mixed):
        def shown(kind):
            return {text.get_text() for text in mixed.trial.figures[kind].findobj(Text)}

        methods = set(mixed.trial.table.index)
        assert shown("consensus_over_time") & methods == {"DFedAvg", "DFL-AA"}
        assert shown("effective_lag") & methods == {"DFedAvg"}
        assert shown("accuracy_over_time") >= {*methods, "test accuracy (%)"}

    def test_comparisons_and_summary(self, mixed):
        folder = mixed.root / "quick/sfg/trial"
        folder.mkdir(parents=True)
        mixed.index.to_csv(folder / "runs.csv", index=False)
        output = {"comparisons": folder / "comparisons.csv", "tex": folder / "a.tex", "html": folder / "a.html"}
        write_comparisons(output, folder / "runs.csv", mixed.root, analysis=mixed.analysis, experiment="a", title="T")
        assert all(text in output["html"].read_text() for text in (SCORED, ONLY_GOSSIP, "traffic (kB)"))
        summary = read_methods(folder, "T")
        assert summary.heading == f"T, 2 seeds; {SCORED}"
        assert summary.headings[2:4] == ("local steps", "traffic (kB)")
        assert {row.method: row.cells[2:4] for row in summary.overall}["FedAvg (active)"] == ("50", "52.0")
        assert ONLY_GOSSIP in " ".join(summary.notes)

    def test_ranking_and_traffic(self, mixed):
        table = ranking.tabulate(mixed.index, mixed.root, tail=0.1, equivalence_margin=0.5)
        assert list(table.shown.loc["FedAvg (active)"])[1:3] == ["50", "52.0"]
        assert SCORED in table.caption
        assert ONLY_GOSSIP in " ".join(table.notes)
        tidy = fleet.tabulate(mixed.index, mixed.root, tail=0.1, baseline=["dfedavg"]).tidy
        traffic = tidy[tidy["measure"] == "total_bytes"].set_index("method")["value"] * measures.MEGABYTE
        assert dict(traffic) == pytest.approx(dict(table.tidy.set_index("method")["bytes_sent"]))

    def test_methods_text(self, mixed):
        text = ExperimentText(
            mixed.index, mixed.index[:0], mixed.root, mixed.analysis, is_partial=False, phrases=Phrases({})
        )
        design = text.design()
        assert design["links"] == "In gossip, the links had equal loss rates (packet loss = 0.2)."
        assert "In federated learning with a server, we ran FedAvg (active). " in design["methods"]
        assert design["scored"] == f"We scored {SCORED}."
        assert "50 and 52.0 kB for FedAvg (active)" in " ".join(text.extent())
