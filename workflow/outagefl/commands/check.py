"""List the mistakes in studies, claims and components, and describe local data.

If the files are valid, the command prepares the data sets and scenarios, and trains one tiny round with each network
and rule on the CPU. It downloads nothing and writes no results. `outagefl check path/to/study` checks a study's folder
at full size and at each of its own scales, unless you give --scale.
"""

import argparse
from collections.abc import Iterator, Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

from outagefl import packaged, plugins
from outagefl.analysis.measurements.published import read_curves, read_published
from outagefl.analysis.steps.planning import result_steps
from outagefl.commands.common import file_options
from outagefl.commands.common.arguments import CONFIG, RESULTS, add_config, given_settings, show
from outagefl.commands.common.mistakes import Mistakes
from outagefl.data.trace_summary import summarise
from outagefl.errors import ConfigError, DataError
from outagefl.execution.cache.jobs import require_sources
from outagefl.execution.cache.plan import Plan
from outagefl.execution.gpu.room import require_room
from outagefl.execution.project import Project, main_settings
from outagefl.execution.provenance import input_summaries
from outagefl.execution.quiet import quietly
from outagefl.execution.replayed_trace import read_trace
from outagefl.execution.training.scratch_inputs import ScratchInputs, line_in_plugin
from outagefl.study.config import parse_scalars
from outagefl.study.display import counted
from outagefl.study.folders import FULL_SCALE, StudyLocator
from outagefl.study.validation.checks import check


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare the command's arguments."""
    add = parser.add_argument
    add("--trace", type=Path, metavar="FILE", help="describe this trace instead of checking studies")
    add("--images", type=Path, metavar="PATH", help="describe these images instead of checking studies")
    add("--data", type=Path, metavar="PATH", help="describe this table or other data instead of checking studies")
    add("--no-trial", action="store_true", help="check only the files, without running any network or rule")
    file_options.add_options(parser, ("trace", "images", "data"))
    add_config(parser)


def execute(arguments: argparse.Namespace) -> int:
    """Print a line for each mistake, or else what would be run; the status is 1 if there is a mistake."""
    mistakes = Mistakes()
    lines = []
    with mistakes.noted(), TemporaryDirectory() as scratch:
        lines = list(_describe_files(arguments))
        if not lines:
            inputs = ScratchInputs(RESULTS, Path(scratch))
            plans: list[Plan] = []
            given = given_settings(arguments)
            lines = list(_check_studies(given, inputs, plans, mistakes))
            if not mistakes.messages and not getattr(arguments, "no_trial", False):  # older programs omit the flag
                backend = main_settings(given).get("backend", "auto")
                lines += _try_plans(plans, inputs, mistakes, backend)
    if mistakes.messages:
        show("\n".join([*mistakes.messages, counted(str(len(mistakes.messages)), "mistakes") + "."]))
        return 1
    warnings = sum(line.lstrip().startswith("warning: ") for line in lines)
    show("\n".join([*lines, f"No mistakes, but {counted(str(warnings), 'warnings')}." if warnings else "No mistakes."]))
    return 0


def _describe_files(arguments: argparse.Namespace) -> Iterator[str]:
    """Yield a summary of the trace, images or other data that are given in place of a study."""
    options = file_options.trace_options(arguments)
    settings = file_options.dataset(arguments)
    data_settings = file_options.own_data(arguments)
    if arguments.trace:
        _, trace = read_trace(arguments.trace, options)
        yield from summarise(trace).lines(arguments.trace.name)
    if arguments.images:
        if not arguments.images.exists():
            raise ConfigError(f"{arguments.images}: no such file or folder; expected images")
        yield from input_summaries.summarise_source("dataset", settings, arguments.images).lines(arguments.images.name)
    if data := getattr(arguments, "data", None):  # older programs omit the flag
        if not data.exists():
            raise ConfigError(f"{data}: no such file or folder; expected a table, arrays, LEAF's JSON or images")
        yield from input_summaries.summarise_source("dataset", data_settings, data).lines(data.name)


def _check_studies(
    given: Mapping[str, Any], inputs: ScratchInputs, plans: list[Plan], mistakes: Mistakes
) -> Iterator[str]:
    """Check the studies at each scale that applies, and yield the lines of the report.

    Args:
        given: The settings from the command line.
        inputs: Prepares the local data that are summarised.
        plans: Receives the plan of each scale.
        mistakes: Receives the mistakes.
    """
    main = parse_scalars(main_settings(given))
    check(main, "config", "config")
    locator = StudyLocator.of(main, CONFIG)
    plugins.use(main.get("plugins", []))
    for folder in plugins.folders():
        for file in plugins.files(folder).values():
            with mistakes.noted():
                plugins.check_names(file, plugins.parse_module(file))
    for folder in locator.folders.values():
        for file, meant in _misnamed_files(folder):
            with mistakes.noted():
                raise ConfigError(f"{file}: a file with this name is not read; did you mean {meant}?")
    by_scale = {main["scale"]: list(main["studies"])}
    for study in main["studies"]:
        if study in locator.folders and "scale" not in given:
            own = {scale for scale in locator.scales if locator.own(study, f"scales/{scale}.yaml")}
            for scale in sorted({*own, FULL_SCALE} - {main["scale"]}):
                by_scale.setdefault(scale, []).append(study)
    described: set[str] = set()
    warned: set[str] = set()
    valid_tables: set[tuple[str, str]] = set()
    for scale, studies in by_scale.items():
        at_scale = {**main, "scale": scale, "studies": studies}
        for study in studies:
            mistakes.look_at(study, at_scale, locator)
        if not mistakes.messages:
            with mistakes.noted():
                project = Project.resolve(at_scale)
                plan = project.plan()
                result_steps(project.resolved, plan, project.folder, with_unselected=True)  # raises for invalid ones
                _check_published_tables(plan, valid_tables)
                if scale == main["scale"]:  # the other scales may be meant for another machine
                    _check_machine(project, plan)
                yield from _describe_plan(project, plan)
                yield from (f"  warning: {warning}" for warning in project.warnings if warning not in warned)
                warned.update(project.warnings)
                yield from _describe_local_data(plan, inputs, described, mistakes)
                plans.append(plan)


def _check_machine(project: Project, plan: Plan) -> None:
    """Raise the errors with which ``reproduce`` would refuse to start here: missing data, or too little memory."""
    settings = project.resolved
    if settings.offline:
        require_sources(plan, RESULTS)
    if settings.device != "cpu":
        require_room(plan, RESULTS, settings.jobs_per_gpu)


def _try_plans(plans: list[Plan], inputs: ScratchInputs, mistakes: Mistakes, backend: str) -> Iterator[str]:
    """Try the plans' inputs, networks and rules, record the failures, and yield what was tried and what was not."""
    from outagefl.execution.training.smoke_tests import SmokeTests  # noqa: PLC0415 (other commands start without PyTorch)

    tests = SmokeTests(inputs, backend)
    for plan in plans:
        tests.try_plan(plan)
    mistakes.messages += tests.mistakes
    tried = ", ".join(counted(str(count), noun) for noun, count in tests.counts.items())
    yield f"Tried in tiny rounds on the CPU: {tried}"
    yield from (f"  back end of {line}" for line in tests.backends)
    not_downloaded = {
        "tried with random images of the same shape": inputs.replaced,
        "tried with random weights": tests.untrained,
        "the inputs made from it were not tried": inputs.absent,
    }
    for consequence, names in not_downloaded.items():
        if names:
            yield f"  note: {', '.join(sorted(names))}: not downloaded yet, so {consequence}"
    yield from (f"  note: {note}" for note in tests.notes)
    yield from (f"  warning: {warning}" for warning in tests.warnings)


def _misnamed_files(folder: Path) -> Iterator[tuple[Path, Path]]:
    """Yield each file whose name resembles that of an optional file which the study lacks, with the right name."""
    near = dict.fromkeys(folder.glob("[Cc]laim*.y*ml"), folder / "claims.yaml")
    near |= {file: folder / "scales" / f"{file.stem}.yaml" for file in folder.glob("[Ss]cale*/*.y*ml")}
    yield from ((file, meant) for file, meant in sorted(near.items()) if not meant.exists())


def _describe_plan(project: Project, plan: Plan) -> Iterator[str]:
    """Yield the number of planned runs and the notes on the plan."""
    yield f"{', '.join(project.config.studies)} at scale {project.scale}: {counted(f'{len(plan.runs):,}', 'runs')}"
    if plan.searches:
        most = sum(search.most_runs for search in plan.searches.values())
        yield f"  and at most {counted(f'{most:,}', 'runs')} of tuning trials"
    yield from (f"  note: {note}" for note in project.notes(plan) if note not in project.warnings)


def _check_published_tables(plan: Plan, valid_tables: set[tuple[str, str]]) -> None:
    """Read each table of published values or curves that is not yet in ``valid_tables``, and add its key and path."""
    for name, experiment in plan.experiments.items():
        for key, read in {"published": read_published, "curves": read_curves}.items():
            path = experiment.analysis.get(key)
            if path and (key, path) not in valid_tables:
                if not packaged.find(path).is_file():
                    raise ConfigError(f"{name}: analysis.{key}: {path}: no such file")
                read(path)
                valid_tables.add((key, path))


def _describe_local_data(plan: Plan, inputs: ScratchInputs, described: set[str], mistakes: Mistakes) -> Iterator[str]:
    """Yield a summary of each of the user's sources that is not yet in ``described``, and add it there."""
    for path in [path for path in input_summaries.own_inputs(plan) if path not in described]:
        described.add(path)
        with mistakes.noted():
            summary = input_summaries.summary_from_record(path, RESULTS)
            if summary is None:
                if (prepared := _prepare(plan, path, inputs)) is None or prepared in inputs.placeholders:
                    continue  # a plug-in's source that has not been downloaded yet
                summary = input_summaries.summarise_prepared(plan.inputs[path].what, prepared)
            yield from (f"  {line}" for line in summary.lines(input_summaries.name_of(plan, path)))


def _prepare(plan: Plan, path: str, inputs: ScratchInputs) -> Path | None:
    """Return a prepared local source. If a plug-in's reader fails, the error names its file and line."""
    try:
        with quietly():  # the summary holds what the reader would log
            return inputs.file(plan, path)
    except (Exception, SystemExit) as error:
        if line := line_in_plugin(error):
            raise DataError(f"{error} ({line})") from error
        raise
