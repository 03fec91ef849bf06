"""Every claim says what its paper says: its quotation stands there, its place is exact, its number is published."""

import re
from functools import cache

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims.evidence import assess_evidence, comparisons, contrasts, in_unit
from outagefl.analysis.claims.selection import TrainedExperiment, by_protocol, find_runs
from outagefl.analysis.measurements.published import fits, read_published
from outagefl.study.config import load, read_claims, read_yaml
from outagefl.study.expand import experiment_runs
from outagefl.study.formats.claim import Claim
from tests.paths import CONFIG

CLAIMS = read_claims(CONFIG / "claims.yaml")
PLACES = "Algorithm|Appendix|Corollary|Equation|Example|Figure|Lemma|Proposition|Remark|Section|Table|Theorem"
EXACT_PLACE = re.compile(rf"\b(?:{PLACES})s? (?:[A-Z]\.)?[\dIVX]|\b[IVX]+-[A-Z]\b")  # "Table 2", "Appendix H.3", "VI-B"
METRICS = {
    "score": "test",
    "accuracy": "test",
    "train_accuracy": "train",
}  # measured → what the published tables call it
COUNTED_CELLS = {"S-table6": 5 * 4, "S-table9": 5 * 6}  # synthetic rows × columns, all of which must agree
DERIVED = {  # numbers that follow from words of the quotation
    "S1-uniform": ("one-third", 1 / 3),
    "S3-wins": ("119 of 120", 100 * 119 / 120),
    "S-ipw": ("3.97 … 4.39", 4.39 - 3.97),
    "S-catch-up": ("3.97 … 1.72", 3.97 - 1.72),
    "S-combined": ("3.97 … 5.06", 5.06 - 3.97),
    "FT-speed-up": ("linear speedup", -1 / 2),  # of gradient norms, in the number of clients
}


def letters(text: str) -> str:
    """The text without white space and hyphens, which line breaks change, LaTeX's marks and curly quotation marks."""
    plain = text.replace(r"\times", "×").translate(str.maketrans("‘’“”", "''\"\""))
    return re.sub(r"[\s\u00ad\u2010$\\-]", "", plain)


def quotes(text: str, quotation: str) -> bool:
    """Whether the parts of a quotation, between ``…``, stand in a text in their order."""
    text, place = letters(text), 0
    for part in map(letters, quotation.split("…")):
        if (start := text.find(part, place)) < 0:
            return False
        place = start + len(part)
    return True


def agrees(value: float, published: float) -> bool:
    """Whether a value is the published one, rounded to as many digits."""
    digits = len(str(published).partition(".")[2])
    return bool(abs(value - published) <= 0.5 * 10**-digits + 1e-9)


@cache
def runs(study: str, experiment: str) -> pd.DataFrame:
    """The runs of an experiment at scale ``paper``, one for all seeds: factors, method, seed, spec (``run``)."""
    config = load(read_yaml(CONFIG / "config.yaml") | {"scale": "paper", "studies": [study]}, CONFIG)
    full = read_yaml(CONFIG / "studies" / f"{study}.yaml")["experiments"][experiment]
    config["study_settings"][study]["experiments"][experiment]["methods"] = full["methods"]  # those on request too
    rows = [
        {**run.factors, "method": run.method, "seed": 0, "run": run.spec}
        for run in experiment_runs(study, config["study_settings"][study], experiment)
    ]
    return pd.DataFrame(rows).drop_duplicates([column for column in rows[0] if column != "run"])


def tabled(study: str, measure: dict) -> pd.DataFrame:
    """The rows of the paper's tables that have what is measured, as ``mean``."""
    path = CONFIG / "published" / f"{study}.csv"
    facts = read_published(path) if path.exists() else pd.DataFrame(columns=["metric", "target", "mean"])
    rounds = facts[facts["metric"] == "rounds"]
    match measure:
        case {"kind": "final", "metric": metric}:
            return facts[facts["metric"] == METRICS.get(metric)]
        case {"kind": "first_round", "target": target}:
            return rounds[rounds["target"] == target]
        case {"kind": "largest", "metric": "accuracy" | "score"}:  # is below a target that was never reached
            never = rounds[np.isinf(rounds["mean"].astype(float))]
            return never.assign(mean=never["target"])
    return facts[:0]


def from_tables(study: str, claim: dict) -> float:
    """The claim's own statistic of what the paper's tables have in place of runs; NaN where they lack a value."""
    claim = Claim(**claim)
    facts = tabled(study, claim.measure)
    keys = [key for key in facts if key not in ("table", "method", "metric", "target", "mean", "sd")]
    experiment = TrainedExperiment(runs(study, claim.experiment), None, 0.1, 0.5, protocols=["released"])
    rows, gap = find_runs(claim, next(by_protocol(claim, experiment))[1])
    for factor, levels in claim.required_levels.items():
        rows = rows[rows[factor].isin(levels)]
    values = []
    for method, spec in zip(rows["method"], rows["run"], strict=True):
        own = facts[facts["method"] == method].to_dict("records") if len(facts) else []
        values.append(next((fact["mean"] for fact in own if fits(fact, keys, spec)), np.nan))
    if gap or np.isnan(values).any():
        return np.nan
    compared = comparisons(claim, contrasts(claim, rows.drop(columns="run").assign(value=values)))
    return in_unit(claim, assess_evidence(claim, compared, experiment.margin).extreme.value)


def from_quotation(name: str, claim: dict) -> list[float]:
    """The numbers in a claim's quotation, percentages as shares too, and the one that follows from its words."""
    quotation = claim.get("quote", "")
    numbers = [float(number) for number in re.findall(r"\d*\.?\d+", quotation)]
    words, derived = DERIVED.get(name, ("", np.nan))
    is_there = words and quotes(quotation, words)
    return [*numbers, *(number / 100 for number in numbers), *([derived] if is_there else [])]


@pytest.mark.parametrize("study", CLAIMS)
def test_every_claim_has_a_quotation_or_an_exact_place(study):
    vague = [
        f"{name}: no quote, and no numbered place in {claim['source']!r}"
        for name, claim in CLAIMS[study].items()
        if "quote" not in claim and not EXACT_PLACE.search(claim["source"])
    ]
    assert not vague, "\n".join(vague)


@pytest.mark.parametrize("study", CLAIMS)
def test_quotations_are_verbatim(shared, study):
    paper = (shared / "papers" / f"{study}.txt").read_text(encoding="utf-8")
    wrong = [
        f"{name}: the paper does not say {claim['quote']!r}"
        for name, claim in CLAIMS[study].items()
        if "quote" in claim
        and not quotes(paper, claim["quote"])
        # The text at hand for SFG is the article, which has no numbered places, and not the paper.
        and not (study == "sfg" and EXACT_PLACE.search(claim["source"]))
    ]
    assert not wrong, "\n".join(wrong)


@pytest.mark.slow
@pytest.mark.parametrize("study", CLAIMS)
def test_every_number_is_published(study):
    """By the claim's own statistic of the paper's tables, or in its quotation.

    0, and 1 among ratios, is no number but stands for "none" and "the same". Errata are no claims.
    """
    wrong = []
    for name, claim in CLAIMS[study].items():
        if claim["published"] in (None, 1 if claim.get("ratio") else 0) or "misprint" in claim:
            continue
        if name in COUNTED_CELLS:
            assert claim["published"] == COUNTED_CELLS[name]
            continue
        computed = from_tables(study, claim) if "statistic" in claim else np.nan
        if not any(agrees(number, claim["published"]) for number in (computed, *from_quotation(name, claim))):
            wrong.append(f"{name}: {claim['published']} is not in the quote, and the tables give {computed:g}")
    assert not wrong, "\n".join(wrong)


def test_what_a_quotation_may_leave_out():
    paper = "We find that cor-\nrection “helps”, as\nthe next-best method shows. It takes $5\\times$ as long."
    for quotation in ('correction "helps"', "We find … the next-best method", "the next best", "takes 5× as"):
        assert quotes(paper, quotation)
    for quotation in ("correction hurts", "next-best … We find", "we find"):
        assert not quotes(paper, quotation)
