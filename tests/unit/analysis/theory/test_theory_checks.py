"""Theory checks as a family: how they are declared, found, refused and drawn; FedAvg's bias and FedSWE's errata."""

from importlib import import_module

import numpy as np
import pandas as pd
import pytest
from matplotlib.backends.backend_agg import FigureCanvasAgg

from outagefl import components
from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.theory import fedavg_bias, fedswe_errata, result
from outagefl.analysis.theory.result import Finding, findings_table, mean_interval, tabulate
from outagefl.data import trace
from outagefl.errors import ConfigError, InputError
from outagefl.randomness import generator
from outagefl.study.display import label
from outagefl.study.theory_checks import declared_checks, theory_modules
from outagefl.study.trace_defaults import DEFAULTS
from outagefl.study.validation.checks import check as check_file
from tests.paths import CONFIG

RULES = {"local": {"kind": "local"}, "dfedavg": {"kind": "dfedavg"}, "sfg": {"kind": "sfg", "gamma": 0.5}}
RULES |= {"aoi_received": {"kind": "aoi_received", "gamma": 0.5}}
REPLAY = {"published": str(CONFIG / "published/sfg_outages.csv"), "topology": {"kind": "ring"}}
REPLAY |= {"clients": 6, "rounds": 30, "repetitions": 2}
RECORDED = {"kind": "trace", "trace": "trace.npz", **DEFAULTS["availability", "trace"]}
SMALL = {
    "stale_models": REPLAY | {"availabilities": {"iid_0.6": {"kind": "bernoulli", "probability": 0.4}}},
    "recorded_outages": REPLAY | {"availabilities": {"flash_strict": RECORDED, "stunner": None}},
    "self_inclusion": {"neighbours": 3, "gamma": 0.5, "rho": 1, "draws": 20, "outages": [0, 2, 8]},
    "fedavg_bias": {"probabilities": [0.2, 1], "rounds": 100, "repetitions": 200, "learning_rate": 0.1, "steps": 2},
    "mixing": {"clients": 4, "virtual_clients": [0, 1, 4], "probabilities": [0.3, 0.9], "group_rounds": 2}
    | {"group_probabilities": [[0.5, 0.5]], "example_probability": 0.5, "example_virtual_clients": 5},
    "interpolation": {"clients": 2, "problems": 1, "rounds": 100, "learning_rate": 0.1},
    "speed_up": {"clients": [2, 8], "steps": [1, 4], "rounds": 100, "parameters": 5},
    "memory": {"methods": {"mifa": {"kind": "mifa"}, "fedavg_active": {"kind": "fedavg_active"}}, "heavy": ["mifa"]}
    | {"clients": [2, 4], "parameters": 100},
    "echoing": {"rounds": 40, "repetitions": 50, "probability": 0.3, "gamma": 0.3, "period": 4, "window": 10},
    "local_fill": {"rates": [0.5, 1], "chunks": 50, "chunk": 2, "mean_burst": 5, "moved": 0.2, "repetitions": 100},
    "message_age": {
        "nodes": 6,
        "degree": 2,
        "cycle": True,
        "levels": [[0.5, 1.0, 2.0], [0.2, 1.0, 5.0]],
        "published": [1.0, 2.0],
        "time": 100,
        "graphs": 4,
    },
    "push_sum_drain": {"nodes": 4, "degree": 2, "rates": [0.5, 1], "rounds": 3, "chunks": 20, "repetitions": 50},
    "inverse_weighting": {"ages": [0, 2], "rates": [0.5, 1], "tau": 5, "beta": 0.05, "chunks": 50, "repetitions": 100},
    "reception_rate": {"rate": 0.8, "betas": [0.1, 0.3], "chunks": 50, "messages": 40, "repetitions": 4, "wider": 2},
    "aggregation_bound": {"methods": RULES, "neighbours": 2, "drift": 1, "dispersion": 2, "draws": 200}
    | {"outages": [0, 2, 8]},
    "scalar_toy": {"methods": RULES, "baseline": "dfedavg", "received": "aoi_received"}
    | {"topology": {"kind": "ring"}, "availability": {"kind": "bernoulli", "probability": 0.5}}
    | {"clients": 5, "missed": 2, "rounds": 6, "repetitions": 2},
    "fresh_candidates": {"methods": {"sfg": RULES["sfg"]}, "topology": {"kind": "complete"}, "clients": 6}
    | {"communities": 2, "correlation": 1, "mean_on": 3, "mean_off": 3, "rounds": 20, "repetitions": 3},
    "fedswe_errata": {
        "available": 4,
        "virtual_clients": 4,
        "window": 10,
        "alphas": [1, 0.1],
        "classes": 5,
        "clients": 50,
    },
}


def run(kind, **options):
    return result.run({"kind": kind} | SMALL[kind] | options, generator(0, "test"))


@pytest.mark.slow
@pytest.mark.parametrize("kind", components.signatures("theory check"))
def test_every_check_has_findings_that_repeat_and_a_figure_in_which_nothing_is_cut_off(kind, tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    trace.save("trace.npz", trace.Trace(generator(0, "test").integers(0, 2, (30, 8), np.int8), 60, "00:00", {}))
    checked = run(kind)
    table = tabulate(checked.findings, "study", "check")
    pd.testing.assert_frame_equal(table, tabulate(run(kind).findings, "study", "check"))
    assert table[["statement", "source", "note"]].map(len).min().min() > 5
    assert set(table["holds"]) <= {"yes", "no"}
    assert table["computed"].notna().all()
    with drawing.theme():
        figure = import_module(components.module_name("theory check", kind)).draw(checked.values)
        canvas = FigureCanvasAgg(figure)
        canvas.draw()
    whole = figure.get_tightbbox(canvas.get_renderer())
    assert min(whole.x0, whole.y0) >= 0
    assert whole.x1 <= figure.get_figwidth()
    assert whole.y1 <= figure.get_figheight()
    if "method" in checked.values:
        printed = {text.get_text() for text in figure.legends[0].get_texts()}
        assert {label(method) for method in checked.values["method"]} <= printed


@pytest.mark.parametrize(
    ("kind", "option", "value"),
    [
        ("fedavg_bias", "probabilities", [0, 0.5]),
        ("fedavg_bias", "probabilities", 0.5),
        ("fedavg_bias", "repetitions", 1),
        ("mixing", "clients", 40),
        ("mixing", "virtual_clients", [5]),
        ("mixing", "virtual_clients", [-1, 1]),
        ("mixing", "group_probabilities", [0.5]),
        ("mixing", "group_probabilities", []),
        ("mixing", "probabilities", [0.5, 0.5]),
        ("echoing", "gamma", 0.9),
        ("echoing", "rounds", 5),
        ("fedswe_errata", "alphas", [0.1, -1]),
        ("speed_up", "clients", [4]),
        ("speed_up", "steps", [1, 2.5]),
        ("memory", "heavy", ["mifo"]),
        ("local_fill", "rates", [0, 0.5]),
        ("local_fill", "moved", 1),
        ("push_sum_drain", "degree", 4),
        ("inverse_weighting", "tau", 0),
        ("inverse_weighting", "ages", [1]),
        ("reception_rate", "betas", [0, 0.3]),
        ("reception_rate", "rate", 1.2),
        ("reception_rate", "repetitions", 1),
        ("aggregation_bound", "neighbours", True),
        ("aggregation_bound", "dispersion", 0),
        ("aggregation_bound", "outages", [0, 2.5]),
        ("scalar_toy", "baseline", "sgf"),
        ("scalar_toy", "received", "lag_received"),
        ("scalar_toy", "clients", 2),
        ("scalar_toy", "availability", {"kind": "trace", "trace": {"kind": "custom"}}),
        ("scalar_toy", "availability", {"kind": "bernoulli", "probability": 1e-9}),
        ("fresh_candidates", "topology", {"kind": "ring"}),
        ("fresh_candidates", "correlation", 0),
        ("fresh_candidates", "mean_off", 0.5),
        ("fresh_candidates", "communities", 7),
        ("fresh_candidates", "rounds", 2),
    ],
)
def test_options_that_cannot_be_used_are_refused(kind, option, value):
    with pytest.raises(InputError, match=f"theory.{option}: "):
        run(kind, **{option: value})


def test_declared_checks_are_checked():
    def declare(**theory):
        return {"study_settings": {"fedswe": {"engine": "server", "theory": theory}, "sfg": {"engine": "gossip"}}}

    slip = {"kind": "fedswe_errata", **SMALL["fedswe_errata"]}
    assert declared_checks(declare(mine=slip)) == {"fedswe/mine": slip}
    with pytest.raises(ConfigError, match=r"mine: unknown theory check 'fedswe_erata'.*mean 'fedswe_errata'"):
        declared_checks(declare(mine={"kind": "fedswe_erata"}))
    with pytest.raises(ConfigError, match=r"theory.mine: unknown option .* 'windw'.*'window'"):
        declared_checks(declare(mine=slip | {"windw": 1}))
    with pytest.raises(ConfigError, match=r"theory.mine: theory check 'fedswe_errata' needs the option 'available'"):
        declared_checks(declare(mine={"kind": "fedswe_errata"}))


def test_a_check_takes_rules_and_components_of_its_study():
    toy = {"kind": "scalar_toy", **SMALL["scalar_toy"], "methods": ["sfg", "dfedavg"], "topology": "ring"}
    named = {"availability": {"mine": {"kind": "markov", "mean_on": 2, "mean_off": 3}}}
    study = {"engine": "gossip", "named": named, "methods": {name: {"rule": rule} for name, rule in RULES.items()}}

    def declare(**changes):
        return declared_checks({"study_settings": {"sfg": study | {"theory": {"toy": toy | changes}}}})["sfg/toy"]

    check = declare(availability="mine")
    assert check["methods"] == {"sfg": RULES["sfg"], "dfedavg": RULES["dfedavg"]}
    assert check["topology"] == {"kind": "ring"}
    assert check["availability"] == named["availability"]["mine"]
    assert set(theory_modules(check, "gossip")) == {
        "outagefl.analysis.theory.scalar_toy", "outagefl.simulation.rules.gossip.sfg",
        "outagefl.simulation.rules.gossip.dfedavg",
        "outagefl.simulation.scenario.topology.ring", "outagefl.simulation.scenario.availability.markov",
    }  # fmt: skip
    with pytest.raises(ConfigError, match=r"theory.toy.methods: unknown method 'sgf'.*'sfg'"):
        declare(methods=["sgf"])
    with pytest.raises(ConfigError, match=r"theory.toy.methods: 'sfg, local' is not a list of methods"):
        declare(methods="sfg, local")
    with pytest.raises(ConfigError, match=r"theory.toy: topology: unknown topology 'rin'.*'ring'"):
        declare(topology="rin")
    with pytest.raises(ConfigError, match=r"theory.toy: topology.degree: 0 .*a number above 0"):
        declare(topology={"kind": "random_regular", "degree": 0})


@pytest.mark.parametrize(
    ("theory", "words"),
    [
        ({"mine": {"window": 5}}, "theory.mine: the key 'kind' is missing"),
        ({"mine_values": {"kind": "fedswe_errata"}}, "theory: 'mine_values' is not a valid name"),
        ({"mine": "fedswe_errata"}, "theory.mine: 'fedswe_errata' is not a mapping"),
    ],
)
def test_a_study_cannot_declare_a_check_without_a_kind_or_with_a_bad_name(theory, words):
    check_file({"theory": {"mine": {"kind": "fedswe_errata", "window": 5}}}, "study", "study", partial=True)
    study = {
        "title": "",
        "engine": "",
        "setting": {},
        "methods": {"a": {"rule": "local"}},
        "seeds": 1,
        "theory": theory,
    }
    study["analysis"] = {"baseline": "a", "tail": 0.1, "equivalence_margin": 1}
    study["experiments"] = {"one": {"title": "", "methods": ["a", "b"]}}
    with pytest.raises(ConfigError, match=words):
        check_file(study, "study", "study")


def test_fedavg_closed_form_by_hand():
    # The last pair: client 2 alone in 0.81 of the rounds, both in 0.09, nobody in 0.09.
    p = np.array([[0.5, 0.5], [1, 1], [0, 0.3], [0.1, 0.9]])
    expected = [50, 50, 100, (0.9 * 0.9 * 100 + 0.09 * 50) / (1 - 0.9 * 0.1)]
    assert fedavg_bias.expected_output(p) == pytest.approx(expected)


def test_fedavg_simulation_by_hand():
    # Client 2 alone, always available: after two rounds of two steps with 0.5 the rest of the way is 1/16.
    options = {"rounds": 2, "repetitions": 3, "learning_rate": 0.5, "steps": 2}
    x = fedavg_bias.simulate(generator(0, "test"), np.array([[0.0, 1.0], [1.0, 1.0]]), **options)
    assert x[0] == pytest.approx([100 * (1 - 1 / 16)] * 3)
    assert x[1] == pytest.approx([50 * (1 - 1 / 16)] * 3)


def test_fedavg_is_biased_by_unequal_availability():
    checked = run("fedavg_bias")
    formula, unequal = checked.findings
    assert formula.holds
    assert unequal.holds
    assert unequal.expected == pytest.approx(80 + 0.2 * 50)
    assert unequal.low < unequal.expected < unequal.high
    assert not run("fedavg_bias", rounds=1).findings[0].holds  # far from the limit the formula is wrong


def test_errata():
    assert fedswe_errata.weights(available=10, k=10) == pytest.approx((1.45, 1))
    assert fedswe_errata.weights(available=1, k=3) == pytest.approx((1, 1))  # where (6) as printed happens to be right
    printed, algorithm, halves, alpha = run("fedswe_errata").findings
    assert not printed.holds
    assert printed.computed == pytest.approx(1 + 3 / 8)
    assert algorithm.holds
    assert not halves.holds
    assert halves.computed == 6
    assert run("fedswe_errata", window=11).findings[2].computed == 6  # t = 0 … 5 of 0 … 10
    assert not alpha.holds
    assert alpha.computed < alpha.expected


def test_heterogeneity_by_its_extremes():
    draws = generator(0, "test")
    assert fedswe_errata.heterogeneity(draws, 1e6, 4, 3) == pytest.approx(np.zeros(3), abs=0.01)
    assert fedswe_errata.heterogeneity(draws, 1e-3, 4, 3) == pytest.approx(np.full(3, 0.75), abs=0.01)


def test_intervals_of_means():
    mean, low, high = mean_interval([1.0, 2, 3, 4])
    assert mean == 2.5
    assert (low, high) == pytest.approx((0.4457, 4.5543), abs=1e-4)  # t quantile 3.1824 times 1.2910 / 2
    assert np.diff(mean_interval([1.0, 2, 3, 4], 10)[1:]) > high - low


def test_findings_for_readers():
    findings = [
        Finding("So it is", "Lemma 1", np.nan, -3.25, False, "no, <see>"),
        Finding("And so", "(2)", 2, 2.00001, True, "yes", 1.5, 2.5),
    ]
    shown = findings_table(tabulate(findings, "fedswe", "fedswe_errata"))
    assert shown.index.tolist() == ["fedswe fedswe_errata 1", "fedswe fedswe_errata 2"]
    assert shown.iloc[0].tolist() == ["So it is (Lemma 1)", "no", "–", "−3.25", "–", "no, <see>"]
    assert shown.iloc[1].tolist() == ["And so ((2))", "yes", "2", "2", "[1.5,\u00a02.5]", "yes"]
