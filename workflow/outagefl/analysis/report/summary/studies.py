"""Collect the summary of each study from a folder of results, of this release or an earlier one."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl.analysis.claims.outcomes import has_verdict
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import NOT_RUN, to_table
from outagefl.analysis.report.summary.finding import Statement, StudyFinding, findings
from outagefl.analysis.report.summary.methods import RankedMethods, has_comparisons, read_methods
from outagefl.analysis.report.summary.quote import RecordedFinding, recorded_findings
from outagefl.analysis.tables.standard.contents import current_contents
from outagefl.analysis.tables.standard.leaderboard import read_leaderboard
from outagefl.analysis.wording.findings import Finding
from outagefl.analysis.wording.papers import in_order
from outagefl.execution.selection.entries import OnlyEntry
from outagefl.study.config import read_yaml
from outagefl.study.formats.study import Paper
from outagefl.study.styles import packaged_studies, styles_of, use_styles


@dataclass(frozen=True)
class StudySummary:
    """What a reader needs first about one study.

    Attributes:
        name: The name of the study.
        title: Its title.
        idea: What its method does, in one sentence. It may be empty.
        is_packaged: Whether it is one of the papers that come with outagefl.
        finding: What these results found. None if the study has no claim with the role ``lead``.
        recorded: What the recorded runs found. None if there are none, or if these results have a verdict themselves.
        experiment: The main experiment: that of the main claim, or else the first. Empty if none has results.
        methods: The ranked methods of the main experiment.
        other_experiments: The names of its other experiments with results.
        claims: The number of its claims.
        is_brief: Whether its methods are ranked in one line, so that several packaged papers fit on a screen.
        paper: The paper that it reproduces, if it names one.
        findings: What the runs of several scales found about a packaged paper. They take the place of ``statements``.
        leaderboards: The rows of each of its leaderboards that has runs.
    """

    name: str
    title: str
    idea: str
    is_packaged: bool
    finding: StudyFinding | None
    recorded: RecordedFinding | None
    experiment: str
    methods: RankedMethods | None
    other_experiments: list[str]
    claims: int
    is_brief: bool = False
    paper: Paper | None = None
    findings: Sequence[Finding] = ()
    leaderboards: Sequence[pd.DataFrame] = ()

    @property
    def claim(self) -> str:
        """What the paper claims, as a sentence. The recorded runs choose the claim, since they have the verdict."""
        finding = self.recorded.finding if self.recorded else self.finding
        return f"{finding.lead.text.removesuffix('.')}." if finding and finding.lead.text else ""

    @property
    def statements(self) -> list[Statement]:
        """What these results say about the main claim.

        The demonstration of a packaged paper says nothing, because its few tiny runs give an effect that is mostly
        noise. A user who has added tuning to it still sees what that changed.
        """
        if self.finding is None or (self.is_packaged and self.finding.is_untuned_demonstration):
            return []
        return self.finding.statements

    @property
    def lacks_evidence(self) -> bool:
        """Whether it is a packaged paper that neither these results nor the recorded ones can judge."""
        is_quoted = self.recorded or self.findings
        return self.is_packaged and not is_quoted and self.finding is not None and not self.finding.has_verdict


def read_summaries(folder: Path) -> list[StudySummary]:
    """Summarise each study of ``results/<scale>``, as far as its files exist.

    Raises:
        ConfigError: The stored configuration is damaged.
        DataError: The claims or comparisons are damaged.
    """
    evaluated = read_claims(folder / "claims.csv") if (folder / "claims.csv").is_file() else to_table([])
    stored = read_yaml(folder / "config.yaml") if (folder / "config.yaml").is_file() else {}
    studies = stored.get("study_settings", {})
    for left_out in stored.get("left_out", []):
        study, experiment = left_out.split("/")
        studies[study]["experiments"][experiment]["skip"] = True  # its files are those of an earlier configuration
    found = findings(evaluated)
    recorded = recorded_findings() if any(not each.has_verdict for each in found.values()) else {}
    summaries = [
        _summarise(folder, name, studies.get(name, {}), evaluated, found.get(name), recorded)
        for name in in_order(dict.fromkeys([*studies, *evaluated["study"]]))
    ]
    selected = {OnlyEntry.parse(entry).study_or_group for entry in stored.get("only") or ()}
    if selected and selected <= studies.keys():  # otherwise a group, such as headline, selects from all studies
        tested = set(evaluated["study"][evaluated["verdict"] != NOT_RUN])
        summaries = [each for each in summaries if each.name in selected | tested or each.experiment]
    return [replace(each, is_brief=each.is_packaged and len(summaries) > 1) for each in summaries]


def _summarise(
    folder: Path,
    name: str,
    study: Mapping[str, Any],
    evaluated: pd.DataFrame,
    finding: StudyFinding | None,
    recorded: Mapping[tuple[str, str], RecordedFinding],
) -> StudySummary:
    title = study.get("title") or (finding.lead.paper if finding else "") or name
    experiments = {
        experiment: settings.get("title", experiment)
        for experiment, settings in study.get("experiments", {}).items()
        if not settings.get("skip") and has_comparisons(folder / name / experiment)
    }
    lead = finding.lead if finding else None
    main = lead.experiment if lead and lead.experiment in experiments else next(iter(experiments), "")
    is_judged = bool(lead and has_verdict(lead) and lead.experiment == main and not lead.own_settings)
    with use_styles(styles_of([study])):
        methods = read_methods(folder / name / main, experiments[main], has_paper_claim=is_judged) if main else None
    original = _packaged_study(name, title)
    others = [experiment for experiment in experiments if experiment != main]
    needs_recorded = finding is not None and not finding.has_verdict
    paper = study.get("paper") or original.get("paper")
    return StudySummary(
        name=name,
        title=title,
        idea=study.get("idea") or original.get("idea", ""),  # results of earlier releases have none
        is_packaged=bool(original),
        finding=finding,
        recorded=recorded.get((name, title)) if needs_recorded else None,
        experiment=main,
        methods=methods,
        other_experiments=others,
        claims=int((evaluated["study"] == name).sum()),
        paper=Paper.model_validate(paper) if paper else None,
        leaderboards=_leaderboards(folder, name, study),
    )


def _leaderboards(folder: Path, name: str, study: Mapping[str, Any]) -> list[pd.DataFrame]:
    tables = [result for result, declared in study.get("results", {}).items() if declared.get("leaderboard") == "table"]
    entries = current_contents(folder) if tables else []
    written = [each for each in entries if each.study == name and each.name in tables and each.is_written]
    return [read_leaderboard(folder / entry.file) for entry in written if entry.trained]


def _packaged_study(name: str, title: str) -> Mapping[str, Any]:
    """Return the packaged study with this name and title, or an empty mapping."""
    study = packaged_studies().get(name, {})
    return study if study.get("title") == title else {}
