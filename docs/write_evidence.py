"""Fill the tables of results in the README and in docs/results/README.md from the files of the recorded evidence.

A table stands between ``<!-- table: KIND ARGUMENT … -->`` and ``<!-- end -->``. A study's name may begin with a
folder of docs/evidence, as in ``full_cpu/fedswe``. The tables ``coverage``, ``claims`` and ``scores`` can join
several folders, as in ``full_cpu/fedswe+fedswe``. In ``scores`` and ``seeds``, a study's name may end with one of its
experiments, as in ``fedswe:own_seeds``. ``make evidence`` calls this script.
"""

import math
import re
from collections.abc import Callable, Iterator, Sequence
from pathlib import Path

import pandas as pd

from outagefl import packaged
from outagefl.analysis.claims.outcomes import NOT_TESTED, outcome
from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import ClaimResult, from_table
from outagefl.analysis.measurements.fidelity import FullExperiment
from outagefl.analysis.measurements.numbers import DASH
from outagefl.analysis.report.shipped import CLAIMS, SHIPPED, shipped_folders
from outagefl.analysis.report.summary.papers import claims_of_scales
from outagefl.analysis.tables.standard.claims import sort_claims
from outagefl.analysis.tables.standard.contents import NOT_TRAINED
from outagefl.analysis.tables.standard.leaderboard import first_groups, for_readers, read_leaderboard
from outagefl.analysis.wording.claims import format_level, format_number, unit
from outagefl.analysis.wording.outcomes import describe_outcome
from outagefl.analysis.wording.papers import place_of
from outagefl.analysis.wording.symbols import DIVERGED
from outagefl.errors import require_known
from outagefl.study.config import read_claims as read_declared_claims
from outagefl.study.config import read_study, read_yaml
from outagefl.study.display import label
from outagefl.study.formats.claim import PROTOCOL, Claim
from outagefl.study.styles import styles_of, use_styles

RESULTS = packaged.ROOT / "docs/results"
PAGES = (packaged.ROOT / "README.md", *(RESULTS / f"{name}.md" for name in ("sfg", "dflaa", "fedswe", "benchmark")))
PLACE = re.compile(r"(<!-- table: ([^\n]+) -->\n).*?(<!-- end -->)", re.DOTALL)

Rows = Iterator[list[str]]


def coverage(*studies: str) -> Rows:
    """Each headline claim with its outcome, and a dot for each of its settings, which is filled if it was run."""
    yield ["headline claim", "outcome", "settings, by data set"]
    for name in sorted(studies, key=lambda each: place_of(_locate_all(each)[0][1])):
        results = [each for each in _claims(name) if each.headline]
        yield [f"**{results[0].paper.partition(':')[0]}**", "", ""]
        for each in results:
            dots = [f"{label(kind)}\N{NO-BREAK SPACE}{_dots(own)}" for kind, own in settings_of(each, name).items()]
            yield [each.headline, outcome(each), ", ".join(dots)]


def _dots(settings: list[bool]) -> str:
    return "●" * settings.count(True) + "○" * settings.count(False)


def settings_of(result: ClaimResult, names: str) -> dict[str, list[bool]]:
    """Return, by data set, whether each setting of a claim is among those on which it was tested."""
    study = read_study(packaged.CONFIG / "studies" / f"{result.study}.yaml")
    claim = Claim(**read_declared_claims(packaged.CONFIG / "claims.yaml")[result.study][result.id])
    protocols = study.get("protocols", [])
    members = FullExperiment(result.study, claim.experiment, study).members
    compared = [each for each in members if claim.compares(each.factors, each.method)]
    deciding = [each for each in compared if each.factors.get(PROTOCOL) in protocols] or compared
    settings = {tuple(each.factors.items()): each.spec["dataset"]["kind"] for each in deciding}
    tested = _tested_levels(result, claim, names)
    by_dataset: dict[str, list[bool]] = {}
    for levels, dataset in settings.items():
        by_dataset.setdefault(dataset, []).append(any(each <= set(levels) for each in tested))
    return by_dataset


def _tested_levels(result: ClaimResult, claim: Claim, names: str) -> list[set[tuple[str, str]]]:
    """Return the factors and levels of each setting that has all of a claim's methods, at the scale that judges it."""
    if outcome(result) == NOT_TESTED:
        return []
    folders = {read_yaml(folder / "config.yaml")["scale"]: folder for folder, _ in _locate_all(names)}
    runs = pd.read_csv(folders[result.scale] / "scores.csv", keep_default_na=False)
    runs = runs[(runs["study"] == result.study) & (runs["experiment"] == claim.experiment)]
    complete = [str(setting) for setting, own in runs.groupby("setting") if set(claim.methods) <= set(own["method"])]
    return [set(re.findall(r"(\S+)=(\S+)", setting)) for setting in complete]


def result(study: str, name: str, *headings: str) -> Rows:
    """The accuracies in the trained rows of one of a paper's own tables.

    Args:
        study: The name of the study.
        name: The name of the table, such as ``table_3``.
        *headings: The headings of all columns, with underscores for spaces. ``-`` leaves out a column of accuracies.
    """
    folder, study = _locate(study)
    table = pd.read_csv(folder / f"{study}-{name}.csv", na_values=NOT_TRAINED)
    accuracies = [column for column in table.columns if column.endswith("accuracy")]
    columns = [column for column, heading in zip(accuracies, headings[1:], strict=True) if heading != "-"]
    labels = "method" if "method" in table else table.columns[0]
    yield [heading.replace("_", " ") for heading in headings if heading != "-"]
    for _, row in table.dropna(subset=columns, how="all").iterrows():
        cells = [
            _accuracy(
                row[each],
                row[f"{each} sd"],
                row.get(f"{each} paper", math.nan),
                pd.notna(row.get(f"{each} paper read from")),
            )
            for each in columns
        ]
        yield [str(row[labels]), *cells]


def scores(study: str, *methods: str) -> Rows:
    """The mean scores of some methods beside the published ones, with a row for each trained setting."""
    runs = _scored_runs(study, methods)
    yield ["ours (published)", *map(label, methods)]
    for setting, own in runs.groupby("setting", sort=False):
        cells = [_mean_score(own[own["method"] == method], own["seed"].nunique()) for method in methods]
        yield [_setting_label(str(setting)), *cells]


def by_seed(study: str, *methods: str) -> Rows:
    """The score of each run of some methods, with their mean and the published one."""
    runs = _scored_runs(study, methods)
    seeds = sorted(set(runs["seed"]))
    yield ["setting", "method", *(f"seed {seed}" for seed in seeds), "mean (published)"]
    for (setting, method), own in runs.groupby(["setting", "method"], sort=False):
        texts = {run["seed"]: _score_of_run(run) for _, run in own.iterrows()}
        cells = [texts.get(seed, NOT_TRAINED) for seed in seeds]
        yield [_setting_label(str(setting)), label(str(method)), *cells, _mean_score(own, len(seeds))]


def _scored_runs(names: str, methods: Sequence[str]) -> pd.DataFrame:
    """Return the rows of ``scores.csv`` that belong to these methods, with each run once."""
    tables = []
    for folder, name in _locate_all(names):
        study, _, experiment = name.partition(":")
        runs = pd.read_csv(folder / "scores.csv")
        runs = runs[(runs["study"] == study) & runs["method"].isin(methods)]
        tables.append(runs[runs["experiment"] == experiment] if experiment else runs)
    return pd.concat(tables).drop_duplicates("run")


def _setting_label(setting: str) -> str:
    return ", ".join(label(each.partition("=")[2]) for each in setting.split())


def _score_of_run(run: pd.Series) -> str:
    return f"{run['score']:.1f}{DIVERGED if run['diverged'] else ''}"


def _mean_score(runs: pd.DataFrame, seeds: int) -> str:
    """One method's cell. It has a mean only with all ``seeds`` of its row, because other means are not comparable."""
    if runs.empty:
        return NOT_TRAINED
    if (trained := runs["seed"].nunique()) < seeds:
        return f"{trained} of {seeds} seeds"
    return f"{runs['score'].mean():.1f} ({_number(runs['published'].mean())})"


def claims(study: str, *others: str) -> Rows:
    """The headline claims of a study that runs have tested, and those whose ids are among ``others``."""
    trained = [each for each in _claims(study) if each.n]
    require_known("tested claim", others, [each.id for each in trained], f"table: claims {study}")
    yield ["claim", "comparison", "published", "ours [interval]", "level", "seeds", "outcome"]
    for row in (each for each in trained if each.headline or each.id in others):
        comparison = (row.headline or row.text) + (", with equal tuning" if row.is_tuned else "")
        ours = f"{_ours(row)} {unit(row)}"
        yield [
            row.id,
            comparison,
            _number(row.published),
            ours,
            format_level(row.level),
            f"{row.n:.0f}",
            describe_outcome(row),
        ]


def leaderboard(file: str) -> Rows:
    """A leaderboard in docs/evidence, with a heading row for each engine, and its first groups in bold."""
    tidy = read_leaderboard(SHIPPED / file)
    shown = for_readers(tidy)
    texts = shown.mask(first_groups(tidy, shown) != "", "**" + shown + "**")
    yield ["method", *texts.columns]
    for engine, rows in texts.groupby(level=0, sort=False):
        yield [f"*{engine}*", *[""] * texts.shape[1]]
        yield from rows.droplevel(0).reset_index().to_numpy().tolist()


def _locate(name: str) -> tuple[Path, str]:
    """Split a name such as ``full_cpu/fedswe`` into the folder of the evidence and the study."""
    folder, _, study = name.rpartition("/")
    return SHIPPED / folder, study


def _locate_all(names: str) -> list[tuple[Path, str]]:
    return [_locate(name) for name in names.split("+")]


def _claims(names: str) -> list[ClaimResult]:
    """Return the results of a study's claims, taking each claim from the scale that tests it best."""
    places = _locate_all(names)
    tables = [read_claims(folder / CLAIMS) for folder, _ in places]
    return from_table(sort_claims(claims_of_scales(places[0][1], tables)))


def _number(value: float) -> str:
    return DASH if math.isnan(value) else format_number(value)


def _ours(row: ClaimResult) -> str:
    return f"{_number(row.ours)} [{_number(row.low)}, {_number(row.high)}]"


def _accuracy(mean: float, deviation: float, published: float, is_read: bool) -> str:
    ours = NOT_TRAINED if math.isnan(mean) else f"{mean:.2f} ± {deviation:.2f}"
    return ours if math.isnan(published) else f"{ours} ({'figure' if is_read else 'paper'}: {published:.2f})"


def _cell(text: str) -> str:
    """Text that ends neither its cell nor its row, and opens no tag or formula."""
    return re.sub(r"<(?=[A-Za-z/!])|[|$]", lambda found: f"&#{ord(found[0])};", text.replace("\n", " "))


def _table(place: re.Match[str]) -> str:
    kinds: dict[str, Callable[..., Rows]] = {
        "coverage": coverage,
        "result": result,
        "scores": scores,
        "seeds": by_seed,
        "claims": claims,
        "leaderboard": leaderboard,
    }
    kind, *arguments = place[2].split()
    heading, *rows = kinds[kind](*arguments)
    if {len(row) for row in rows} != {len(heading)}:
        raise ValueError(f"table: {place[2]}: expected rows of {len(heading)} cells, found {rows[:1]}")
    lines = "".join(f"| {' | '.join(map(_cell, cells))} |\n" for cells in (heading, ["---"] * len(heading), *rows))
    return f"{place[1]}\n{lines}\n{place[3]}"


def filled(page: Path) -> str:
    """A page with its tables as the evidence has them."""
    configurations = [read_yaml(folder / "config.yaml") for folder in shipped_folders()]
    with use_styles(styles_of([study for each in configurations for study in each["study_settings"].values()])):
        return PLACE.sub(_table, page.read_text(encoding="utf-8"))


if __name__ == "__main__":
    for each in PAGES:
        each.write_text(filled(each), encoding="utf-8")
