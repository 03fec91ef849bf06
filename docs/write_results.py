"""Write docs/reference/results.md: each table and figure of the papers with its command, cost and state.

The costs come from the packaged cost model, and the states from the recorded evidence. ``make evidence`` calls this.
"""

from collections.abc import Iterator, Mapping
from contextlib import chdir
from dataclasses import dataclass
from tempfile import TemporaryDirectory
from textwrap import fill

from outagefl import packaged
from outagefl.analysis.report.shipped import shipped_folders
from outagefl.analysis.tables.standard.contents import CONTENTS, Entry, read_contents
from outagefl.analysis.wording.papers import in_order
from outagefl.execution.cache.plan import Plan
from outagefl.execution.costs import rough_seconds
from outagefl.execution.gpu.roofline import WHY_A_RANGE, likely_hours
from outagefl.execution.project import Project
from outagefl.execution.selection.names import named_pieces
from outagefl.execution.selection.pieces import Claims, Piece, pieces_of
from outagefl.study.claim_files import claims_by_study
from outagefl.study.settings import Settings

PAGE = packaged.ROOT / "docs" / "reference" / "results.md"
GROUPS = {
    "papers": "the experiments of all three papers, without SFG's Figure 4 and appendix; the default",
    "appendix": "SFG's Figure 4 and appendix",
    "headline": "the headline claims, with the audits that three of them need",
    "audits": "our audits and extensions",
}
HEAD = f"""\
# The papers' tables and figures

<!-- docs/write_results.py writes this page: `make evidence`. -->

This page lists every result of the three papers, in each paper's order.
To train one, give its name from the column `--only`:

    outagefl reproduce --scale paper --only dflaa/table_6

Its files are then in `results/paper/dflaa/`: `table_6.csv`, `.html` and `.tex`, or for a figure `.pdf` and `.png`.
[Reproduce a paper](../how_to/running.md#choose-what-to-train) explains selections and budgets.

The costs are those of `outagefl estimate` with the same flags. GPU-hours are modelled for an H200 that six jobs share,
and the next column has [the range to plan for](../how_to/gpu.md#gpu-hours). A cluster needs more.
{fill(WHY_A_RANGE, 120)}

CPU-hours come from times measured on an AMD EPYC, or for SFG's network scaled to it from an Intel Xeon.
SFG's costs include STUNner's cells. Results share runs, so several together cost less
than their sum. The last column says how far [the recorded runs](../results/README.md) fill a result,
at the scale that fills most of it.
`outagefl report recorded` writes these tables and figures without training.
"""
COSTS = ["runs", "modelled GPU-hours", "plan for", "CPU-hours"]


@dataclass(frozen=True)
class Prices:
    """The pieces of scale paper, and the seconds of each run on a GPU and on a CPU."""

    plan: Plan
    settings: Settings
    claims: Claims
    pieces: list[Piece]
    seconds: list[Mapping[str, float]]

    def of(self, name: str) -> list[str]:
        """Return the cells of ``COSTS`` for an entry of ``--only``."""
        runs = {run for piece in named_pieces([name], self.pieces, self.settings, self.claims) for run in piece.runs}
        tuned = {self.plan.runs[run].inputs.get("choice", "") for run in runs} & self.plan.choices.keys()
        runs.update(run for path in tuned for run in self.plan.choices[path].runs)
        on_gpu, on_cpu = (sum(seconds[run] for run in runs) / 3600 for seconds in self.seconds)
        return [f"{len(runs):,}", _hours(on_gpu), likely_hours(on_gpu), _hours(on_cpu)]


def _hours(hours: float) -> str:
    return f"{hours:,.0f}" if hours >= 10 else f"{hours:.2g}"


def _table(heading: list[str], rows: list[list[str]]) -> str:
    return "".join(f"| {' | '.join(cells)} |\n" for cells in (heading, ["---"] * len(heading), *rows))


def _recorded() -> dict[tuple[str, str], Entry]:
    """Return the state of each result in the evidence that fills most of it."""
    files = [folder / CONTENTS for folder in shipped_folders() if (folder / CONTENTS).is_file()]
    entries = [entry for file in files for entry in read_contents(file)]
    entries.sort(key=lambda entry: entry.trained)
    return {(entry.study, entry.name): entry for entry in entries}


def _sections(prices: Prices) -> Iterator[str]:
    yield HEAD
    groups = [[f"`{name}`", meaning, *prices.of(name)] for name, meaning in GROUPS.items()]
    yield _table(["`--only`", "trains", *COSTS], groups)
    recorded = _recorded()
    for study in in_order(prices.settings.study_settings):
        settings = prices.settings.study_settings[study]
        rows = []
        for name, result in settings.results.items():
            if result.is_audit(settings.content):
                continue
            selection = "" if result.omitted else f"`{study}/{name}`"
            costs = prices.of(f"{study}/{name}") if result.experiments else [""] * len(COSTS)
            state = recorded[study, name].describe_state()
            rows.append([result.heading(name), result.title, selection, *costs, state])
        rows.append(["By default", "", f"`{study}`", *prices.of(study), ""])
        yield f"## {settings.title}\n"
        yield _table(["in the paper", "shows", "`--only`", *COSTS, "recorded"], rows)


def page() -> str:
    """Return the text of the page."""
    with TemporaryDirectory() as empty, chdir(empty):  # without this machine's own configuration and measured costs
        project = Project.resolve({"scale": "paper"})
        plan, claims = project.whole_plan(), claims_by_study(project.resolved, project.shelf)
        seconds: list[Mapping[str, float]] = [rough_seconds(plan, on_gpu) for on_gpu in (True, False)]
    prices = Prices(plan, project.resolved, claims, pieces_of(plan, project.resolved, claims), seconds)
    return "\n".join(_sections(prices))


if __name__ == "__main__":
    PAGE.write_text(page(), encoding="utf-8")
