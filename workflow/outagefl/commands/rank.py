"""Tune and rank the aggregation rules under your availability trace, and recommend one.

Every rule gets the same tuning budget, and is then compared on seeds that tuning has not used. Runs are cached, so the
same command resumes after an interruption, and adding seeds or a rule trains only the new runs.
"""

import argparse
import re
import textwrap
from collections.abc import Iterable, Iterator, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import pandas as pd
from anyascii import anyascii

from outagefl import plugins
from outagefl.analysis.measurements import runs
from outagefl.analysis.stats import advice, ranking
from outagefl.analysis.steps.planning import describe_experiment
from outagefl.analysis.tables.ranking import for_readers
from outagefl.analysis.wording.advice import describe_ties, read_advice
from outagefl.analysis.wording.claims import WIDTH
from outagefl.analysis.wording.ranking import describe_ranking, too_few_seeds
from outagefl.commands.common import file_options, rank_flags
from outagefl.commands.common.arguments import RESULTS, add_cores, add_data_access, show
from outagefl.commands.common.launch import Launch, default_options
from outagefl.commands.common.rank_flags import positive
from outagefl.commands.estimate import count_cores
from outagefl.errors import ConfigError
from outagefl.execution.cache.keys import short_hash
from outagefl.execution.cache.plan import Plan, PlannedExperiment
from outagefl.execution.project import SNAPSHOTS, Project, main_settings
from outagefl.execution.provenance import input_summaries
from outagefl.execution.provenance.records import require_readable
from outagefl.execution.provenance.warnings import closing_lines
from outagefl.execution.replayed_trace import read_replayed_trace
from outagefl.execution.training.scratch_inputs import ScratchInputs
from outagefl.files import replacing
from outagefl.rank.description import describe_trace
from outagefl.rank.fleet_study import STUDY, fleet_study
from outagefl.rank.own_code import engines_of_rule, use_rule
from outagefl.rank.recipe import Recipe
from outagefl.study import always_online
from outagefl.study.config import merge, parse_scalars, read_yaml
from outagefl.study.validation.checks import check
from outagefl.study.yaml_text import dump

SCALE = {"runs_per_job": 48, "studies": {}}
EXTENSIONS = re.compile(r"(\.[a-z][a-z0-9]*)?(\.(gz|bz2|xz|zst|zip))?$", re.IGNORECASE)
LONGEST_NAME = 100  # it is a part of the names of files


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    add = parser.add_argument
    add("--trace", type=Path, required=True, metavar="FILE", help="the trace: a table of intervals, events or states")
    add("--format", metavar="KIND", help="the kind of trace, such as fedscale; default: detected from the file")
    add("--slot-minutes", type=positive, metavar="M", help="the minutes that a round takes; default: 30")
    engines = parser.add_mutually_exclusive_group()
    engines.add_argument(
        "--engines",
        type=rank_flags.engine_list,
        metavar="A,B",
        help="rank the rules of these engines together: server, gossip, events (asynchronous); default: server",
    )
    engines.add_argument("--gossip", action="store_true", help="short for --engines gossip")
    add("--images", type=Path, metavar="PATH", help="class folders, an archive of them, or an .npz; default: digits")
    file_options.add_options(parser)
    rank_flags.add_flags(parser)
    add("--rule", type=Path, action="append", default=[], metavar="FILE", help="a file with your rule; may be repeated")
    add("--methods", metavar="A,B", default="", help="rank only these methods and those of --rule")
    add("--clients", type=_several, metavar="N", help="the number of clients, each following a device; default: 50")
    add("--rounds", type=_several, metavar="N", help="the number of rounds; default: the trace's slots, in whole days")
    add("--seeds", type=_several, metavar="N", help="the number of paired runs of each tuned rule; default: 12")
    add("--target", type=positive, metavar="SCORE", help="the score to reach; default: a tenth worse than the best")
    add("--changes", type=Path, metavar="FILE", help="a YAML file that overrides study keys, such as the search space")
    add("--name", help="write to results/rank-NAME; default: derived from the trace's file name")
    add("--device", choices=["auto", "cpu", "cuda"], help="where to train")
    add_data_access(parser)
    add("--profile", metavar="FOLDER", help="a Snakemake profile, such as the one from `outagefl init`")
    add_cores(parser)
    parser.set_defaults(creates_directory=True)


def _several(text: str) -> int:
    if not text.isdecimal() or int(text) < 2:
        raise argparse.ArgumentTypeError(f"{text}: expected a whole number, 2 or more")
    return int(text)


def execute(arguments: argparse.Namespace) -> int:
    """Train what is missing, write the report, and print the ranking and the advice; returns the exit status."""
    require_readable(RESULTS)
    cores = count_cores(arguments.cores)
    project = project_of(arguments)
    plan = project.plan()
    rankings = {name: each for name, each in plan.experiments.items() if "ranking" in each.analysis_settings.tables}
    for warning in dict.fromkeys(filter(None, map(_seed_warning, rankings.values()))):
        _show_paragraphs([f"warning: {warning}"])
    if any(vars(arguments).get(flag) for flag in ("data", "model", "speeds")):
        _try_tiny_rounds(plan)
    profile = ["--profile", arguments.profile] if arguments.profile else []
    if status := Launch(project, cores, [*default_options(cores), *profile]).run(plan):
        return status
    tables = {name: ranking.read_ranking(project.results / name / "tables/ranking.csv") for name in rankings}
    for name, experiment in rankings.items():
        for paragraph in describe_ties(tables[name]):
            _show_paragraphs(["", paragraph])
        show(f"\n{experiment.title} ({describe_experiment(experiment)})\n\n{for_readers(tables[name]).to_string()}\n")
        _show_paragraphs([project.resolved.study_settings[STUDY].caveats, *describe_ranking(tables[name])])
    show(f"\n{project.results / 'report.html'}: the advice, ranking, learning curves and tuning on one page")
    for warning in closing_lines(plan, RESULTS, project.warnings):
        show(warning)
    for name, experiment in rankings.items():
        has_cost = always_online.TABLE in experiment.analysis_settings.tables
        if len(rankings) > 1:
            show(f"\n{experiment.title}")
        for paragraph in read_advice(project.results / name / "tables", has_cost=has_cost):
            _show_paragraphs(["", paragraph])
        for recipe in _recipes(experiment, tables[name], project):
            show(f"\nThis trains {recipe.label} with all these settings, and gives {recipe.score}:")
            show(f"  {recipe.write(project)}")
    return 0


def _recipes(experiment: PlannedExperiment, tidy: pd.DataFrame, project: Project) -> Iterator[Recipe]:
    """Yield the recommended rule of each setting that has one."""
    index = runs.read_index(project.results / experiment.study / experiment.name / "runs.csv")
    for name, rows in tidy[tidy["left_out"] == ""].groupby("setting", sort=False):
        choice = advice.recommend(rows)
        if choice.is_supported:
            own = index[(runs.setting(index) == name) & (index["method"] == choice.rule["method"])]
            paths = dict(zip(map(int, own["seed"]), own["run"], strict=True))
            score = ranking.score_of(rows).amount(choice.rule["accuracy"], 2)
            yield Recipe(experiment, choice.rule["method"], choice.rule["label"], paths, score)


def _show_paragraphs(paragraphs: Iterable[str]) -> None:
    show("\n".join(textwrap.fill(text, WIDTH, break_on_hyphens=False) for text in paragraphs))


def _seed_warning(experiment: PlannedExperiment) -> str:
    seeds = {member.seed for _, member in experiment.members}
    methods = {member.method for _, member in experiment.members} - {always_online.ALWAYS_ONLINE}
    return too_few_seeds(len(seeds), len(methods))


def _try_tiny_rounds(plan: Plan) -> None:
    """Raise ConfigError if the user's network, data or devices cannot train, before every job fails for that reason."""
    from outagefl.execution.training.smoke_tests import SmokeTests  # noqa: PLC0415 (other calls start without PyTorch)

    with TemporaryDirectory() as scratch:
        tests = SmokeTests(ScratchInputs(RESULTS, Path(scratch)))
        tests.try_plan(plan)
    if tests.mistakes:
        raise ConfigError("\n".join(tests.mistakes))
    for warning in tests.warnings:
        show(f"warning: {warning}")


def project_of(arguments: argparse.Namespace) -> Project:
    """The user's project with the study of the fleet, at a scale of its own, in place of the papers."""
    engines = rank_flags.ranked_engines(arguments)
    given = vars(arguments)  # the namespace of an older program lacks some flags
    keys = {"device": arguments.device, "offline": given.get("offline"), "local": dict(given.get("local", ())) or None}
    main = parse_scalars(main_settings({key: value for key, value in keys.items() if value is not None}))
    check(main, "config", "config")
    plugins.use(main["plugins"])
    folders = [
        use_rule(file, engine) for file in dict.fromkeys(arguments.rule) for engine in engines_of_rule(file, engines)
    ]
    flags = rank_flags.read_flags(arguments)
    options = file_options.trace_options(arguments)
    trace = read_replayed_trace(arguments.trace, arguments.format, arguments.slot_minutes, options)
    *others, last = (rank_flags.ENGINES[engine] for engine in engines)
    kinds = f"{', '.join(others)} and {last}" if others else last
    title = f"{kinds.capitalize()} rules under {input_summaries.file_name(arguments.trace)}: {describe_trace(trace)}"
    only = arguments.methods.replace(",", " ").split()
    if only:
        only += [file.stem for file in arguments.rule]
    changes = {"title": title} | _changes(arguments, flags.setting)
    study = fleet_study(trace, engines, changes, only, str(arguments.changes or "rank"), flags.defaults)
    show(title)
    _show_paragraphs([study["caveats"]])

    scale = _scale(arguments)
    folder = SNAPSHOTS / f"rank-{short_hash(study)}"
    for path, content in {f"studies/{STUDY}.yaml": study, f"scales/{scale}.yaml": SCALE}.items():
        with replacing(folder / path) as new:
            new.write_text(dump(content), encoding="utf-8")
    local = main["local"] | {trace.source: str(arguments.trace.absolute())} | flags.local
    if arguments.images:
        local["own_images"] = str(arguments.images.absolute())
    own = {"scale": scale, "studies": [STUDY], "local": local, "plugins": [*main["plugins"], *folders, *flags.plugins]}
    return Project.resolve(main | own | {"overrides": {}, "describe": []}, folder)


def _scale(arguments: argparse.Namespace) -> str:
    """Name the results' folder. Different traces must get different folders, or one ranking would replace another."""
    engines = rank_flags.ranked_engines(arguments)
    suffix = "" if engines == ["server"] else f"-{'-'.join(engines)}"
    name = arguments.name or EXTENSIONS.sub("", arguments.trace.name) + suffix
    plain = re.sub("[^a-z0-9_-]", "_", anyascii(name).lower())
    return f"rank-{plain}" if len(plain) <= LONGEST_NAME else f"rank-{plain[:LONGEST_NAME]}-{short_hash(plain)}"


def _changes(arguments: argparse.Namespace, setting: Mapping[str, Any]) -> dict[str, Any]:
    """Return the file of changes, overridden by the flags. ``setting`` has the keys that ``rank_flags`` has read."""
    changes = read_yaml(arguments.changes, may_be_empty=True) if arguments.changes else {}
    flags: list[tuple[Any, dict[str, Any]]] = [
        (setting or None, {"setting": setting}),
        (arguments.clients, {"setting": {"clients": arguments.clients}}),
        (arguments.rounds, {"setting": {"rounds": arguments.rounds}}),
        (arguments.images, {"setting": {"dataset": file_options.dataset(arguments)}}),
        (arguments.seeds, {"seeds": arguments.seeds}),
        (arguments.target, {"analysis": {"target": arguments.target}}),
    ]
    for value, overlay in flags:
        if value is not None:
            changes = merge(changes, overlay)
    return changes
