"""The claims that the answer on the DFL-AA paper rests on, held against accuracies whose truth is known."""

from itertools import product

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims.selection import RunFacts, TrainedExperiment
from outagefl.analysis.measurements.runs import factors
from outagefl.analysis.steps.claims import evaluate
from outagefl.study.config import read_claims
from tests.paths import REPOSITORY

CLAIMS = read_claims(REPOSITORY / "config" / "claims.yaml")["dflaa"]
LOSSES, SEEDS = ("0.1", "0.5"), range(6)


class Known(TrainedExperiment):
    """An experiment whose accuracies scatter by 0.1 points around the truth: method → by loss, of each protocol."""

    def __init__(self, **protocols):
        cells = [(p, loss, m, s) for p, own in protocols.items() for loss, m, s in product(LOSSES, own, SEEDS)]
        index = pd.DataFrame(cells, columns=["protocol", "links.loss", "method", "seed"])
        index = index.assign(study="dflaa", experiment="mine", task="emnist", run="", checksum="")
        index["value"] = [
            protocols[p][m][LOSSES.index(loss)] + noise
            for (p, loss, m, _), noise in zip(cells, np.random.default_rng(0).normal(0, 0.1, len(cells)), strict=True)
        ]
        super().__init__(index, None, tail=0.1, margin=0.5, protocol="paper")

    def values(self, rows, measure):
        return rows[[*factors(rows.drop(columns="value")), "method", "seed"]].assign(value=rows["value"])

    def run_facts(self, rows):
        return RunFacts(ran="emnist")


def verdicts(name, **protocols):
    """Protocol → the claim's verdict."""
    found = evaluate(
        {"dflaa": {name: CLAIMS[name]}}, {f"dflaa/{CLAIMS[name]['experiment']}": Known(**protocols)}, None, "laptop"
    )
    return dict(zip(found["protocol"], found["verdict"], strict=True))


OTHERS = {"dflaa": (42, 37), "swift": (36, 31), "ad_psgd": (35, 31)}


@pytest.mark.parametrize(
    ("paper", "released", "expected"),
    [
        ((30, 25), (30, 25), ("reproduced", "reproduced")),  # local fill and asynchrony are the reason
        ((41, 35), (30, 25), ("not reproduced", "reproduced")),  # the released code is
    ],
)
def test_local_fill_is_the_reason_only_if_soft_dsgd_is_behind_as_the_text_defines_it(paper, released, expected):
    found = verdicts("D3-local-fill", paper=OTHERS | {"soft_dsgd": paper}, released=OTHERS | {"soft_dsgd": released})
    assert found == dict(zip(("paper", "released"), expected, strict=True))


@pytest.mark.slow
@pytest.mark.parametrize(
    ("name", "truth", "expected"),
    [
        ("D3-order", OTHERS | {"soft_dsgd": (40, 35)}, "reproduced"),
        ("D3-order", OTHERS | {"soft_dsgd": (42, 35)}, "not reproduced"),  # level at 10 % loss
        ("D3-ipw", {"ipw_only": (41, 36), "soft_dsgd": (41, 34)}, "reproduced"),
        ("D3-ipw", {"ipw_only": (43, 36), "soft_dsgd": (41, 34)}, "not reproduced"),  # as much at either loss
        ("D3-necessary", {"dflaa": (42, 37), "ipw_only": (41, 36), "aoi_only": (41, 35)}, "reproduced"),
        ("D3-necessary", {"dflaa": (42, 37), "ipw_only": (42, 37), "aoi_only": (41, 35)}, "not reproduced"),
        ("D3-product", {"dflaa": (42, 37), "dflaa_additive": (41, 36)}, "reproduced"),
        ("D3-product", {"dflaa": (42, 37), "dflaa_additive": (42, 37)}, "not reproduced"),
    ],
)
def test_a_claim_follows_the_truth(name, truth, expected):
    assert verdicts(name, paper=truth) == {"paper": expected}


def test_what_is_claimed_of_converged_runs_is_not_judged_by_short_ones():
    truth = dict.fromkeys(("dflaa", "swift"), (42, 30))
    for name in ("D3-drop-emnist", "D3-drop-swift-emnist", "D3-relative"):
        assert set(verdicts(name, paper=truth).values()) == {"not run at this scale"}
