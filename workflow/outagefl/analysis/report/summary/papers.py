"""What the runs of several scales found about the packaged papers, in the sentences of ``config/findings.yaml``."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import cache

import pandas as pd

from outagefl import packaged
from outagefl.analysis.claims.findings import CELL, PaperEvidence
from outagefl.analysis.claims.outcomes import has_verdict
from outagefl.analysis.claims.registry import ClaimEntries
from outagefl.analysis.claims.verdicts import NOT_RUN, ClaimResult, from_table
from outagefl.analysis.wording.findings import Finding, describe_findings
from outagefl.study.config import read_claims
from outagefl.study.folders import FULL_SCALE
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.findings import declared_findings
from outagefl.study.styles import packaged_studies

TEST = "test"  # the role of a run that is compared, and not tried to choose a value


@dataclass(frozen=True)
class ScaleEvidence:
    """The evaluated claims of one scale, and the score of each of its runs as in ``scores.csv``."""

    claims: pd.DataFrame
    scores: pd.DataFrame


def paper_findings(study: str, scales: Sequence[ScaleEvidence]) -> list[Finding]:
    """Return the findings on a packaged paper. Each claim and each setting comes from the first scale that has it.

    A scale that judges none of the paper's claims is too far from the paper to be quoted.
    """
    judging = [each for each in scales if judged_claims(study, each.claims)]
    if not judging or study not in declared_findings():
        return []
    results = from_table(claims_of_scales(study, [each.claims for each in judging]))
    claims = _packaged_claims(study)
    by_id = {each.id: each for each in reversed(results) if each.id in claims}  # a claim's first row counts
    evidence = PaperEvidence(
        results=by_id,
        claims=claims,
        scores=_scores_of_scales(study, [each.scores for each in judging]),
        methods=packaged_studies()[study]["methods"],
    )
    return describe_findings(declared_findings()[study], evidence)


def judged_claims(study: str, claims: pd.DataFrame) -> list[ClaimResult]:
    """Return the results of a study's claims to which training runs give a verdict."""
    return [each for each in from_table(claims[claims["study"] == study]) if each.n and has_verdict(each)]


def claims_of_scales(study: str, tables: Sequence[pd.DataFrame]) -> pd.DataFrame:
    """Take each of a study's claims from one scale's table: the first that judges it, or else the first that ran it.

    A claim that no scale ran comes from scale ``paper``, whose note says what the full reproduction still lacks.
    """
    table = pd.concat([each[each["study"] == study] for each in tables], ignore_index=True)

    def merit(result: ClaimResult) -> tuple[bool, bool, bool]:
        is_run = result.verdict != NOT_RUN
        return has_verdict(result), is_run, not is_run and result.scale == FULL_SCALE

    scale_of: dict[str, str] = {}
    for result in sorted(from_table(table), key=merit, reverse=True):
        scale_of.setdefault(result.id, result.scale)
    return table[table["scale"] == table["id"].map(scale_of)]


def _scores_of_scales(study: str, tables: Sequence[pd.DataFrame]) -> pd.DataFrame:
    numbered = [table.assign(source=place) for place, table in enumerate(tables)]
    scores = pd.concat(numbered, ignore_index=True).fillna({"setting": ""})
    scores = scores[(scores["study"] == study) & (scores["role"] == TEST)]
    first = scores.groupby(["experiment", "setting"])["source"].transform("min")
    kept = scores.loc[scores["source"] == first, [*CELL, "seed", "score", "published", "diverged"]]
    return kept.astype({"published": float, "diverged": bool})


@cache
def _packaged_claims(study: str) -> dict[str, Claim]:
    return {name: Claim(**entry) for name, entry in _registry().get(study, {}).items()}


@cache
def _registry() -> ClaimEntries:
    return read_claims(packaged.CONFIG / "claims.yaml")
