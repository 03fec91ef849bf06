"""Start Snakemake on a project, with the right Snakefile, profiles and configuration."""

import argparse
import io
import os
import signal
import subprocess
import sys
import threading
from collections.abc import Callable, Iterable, Iterator
from contextlib import contextmanager, redirect_stderr, suppress
from dataclasses import dataclass, field
from pathlib import Path

import psutil
from snakemake.common import SNAKEFILE_CHOICES

from outagefl import packaged
from outagefl.commands.common.arguments import add_config, add_cores, count_cores, enter, given_settings
from outagefl.commands.common.display import display
from outagefl.commands.common.progress import Progress, has_recorded_costs, job_seconds
from outagefl.commands.costs import price_for_budget
from outagefl.errors import OutageflError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.orchestration import events
from outagefl.execution.orchestration.shared_files import require_shared_files
from outagefl.execution.project import Project
from outagefl.live import View, follow

# With these options Snakemake runs no jobs. The same holds for options that begin with list or cleanup.
WITHOUT_JOBS = (
    *("dryrun", "dag", "rulegraph", "filegraph", "d3dag", "summary", "detailed_summary", "lint", "report"),
    *("touch", "delete_all_output", "delete_temp_output", "unlock"),
)
WATCH_SECONDS = 5.0  # between two looks for new warnings while Snakemake runs

KILLED = (
    "outagefl: Snakemake was killed by {}, and its jobs may still be running. Finished runs are kept; start the same "
    "command again to continue."
)


def add_launch(parser: argparse.ArgumentParser) -> None:
    """Declare the arguments of every command that starts Snakemake."""
    add_cores(parser)
    parser.add_argument("--profile", metavar="FOLDER", help="a Snakemake profile, such as the one from `outagefl init`")
    add_config(parser)
    parser.add_argument("options", nargs="*", metavar="OPTION", help="further options for Snakemake, after --")


@dataclass(frozen=True)
class Attempt:
    """How one start of Snakemake ended.

    Attributes:
        status: Snakemake's exit status.
        failed_logs: The logs of the jobs whose last attempt failed.
        is_interrupted: Whether this process got Ctrl-C or SIGTERM meanwhile.
    """

    status: int
    failed_logs: list[Path]
    is_interrupted: bool


@dataclass(frozen=True)
class Launch:
    """Everything that is needed to start Snakemake on a project.

    Attributes:
        project: The project.
        cores: The number of cores to use.
        options: Snakemake's command-line options.
        runs_jobs: False if the options make Snakemake run no jobs, as in a dry run.
        parsed: The user's options and profile as Snakemake parses them, or None if there are none.
        shown_notes: The notes of the workflow that its attempts have shown so far.
    """

    project: Project
    cores: int
    options: list[str]
    runs_jobs: bool = True
    parsed: argparse.Namespace | None = None
    shown_notes: set[str] = field(default_factory=set, compare=False)

    @property
    def is_partial(self) -> bool:
        """Whether the user's options ask Snakemake for only a part of the workflow."""
        return bool(self.parsed and (self.parsed.targets or self.parsed.until or self.parsed.omit_from))

    def command(self, *first: str, folder: Path = Path()) -> list[str]:
        """Share the project with child processes, and return Snakemake's command line.

        Args:
            *first: Targets or options to put before all other options.
            folder: Snakemake's working folder.
        """
        configuration = self.project.share(folder)
        return [sys.executable, "-m", "snakemake", *first, *self.options, "--configfile", str(configuration)]

    def run(self, plan: Plan, *targets: str) -> int:
        """Make the targets, by default the report, while showing progress. Return Snakemake's exit status."""
        return self.attempt(plan, *targets).status

    def attempt(
        self, plan: Plan, *first: str, heading: str = "", warnings: Callable[[], Iterable[str]] = tuple
    ) -> Attempt:
        """Run Snakemake once while showing progress.

        Args:
            plan: The project's plan.
            *first: Targets or options to put before all other options. The default target is the report.
            heading: A line to show in place of the time left and the number of trained runs.
            warnings: Returns the warnings that are new since its last call. They stay on the screen.
        """
        settings = self.project.resolved
        progress = Progress(
            job_seconds(settings, plan, self.cores),
            self.cores,
            has_costs=has_recorded_costs(settings, plan),
            notes=self.shown_notes,
        )
        os.environ[events.VARIABLE] = "1"
        failures = events.Failures()

        def read(line: str) -> bool:
            failures.read(line)
            return progress.read(line, view)

        def lines() -> list[str]:
            shown = list(progress.lines())
            progress.show_warnings(view)
            return [heading, *shown[1:]] if heading and shown else shown

        command = self.command(*first)
        with display(lambda: progress.share) as view, _watching(warnings, view), _recording_signals() as signals:
            status = follow(command, read, lines, view, if_killed=KILLED, terminate=terminate_with_jobs)
        return Attempt(status, failures.logs, not signals.isdisjoint({signal.SIGINT, signal.SIGTERM}))


@contextmanager
def _watching(warnings: Callable[[], Iterable[str]], view: View) -> Iterator[None]:
    """Show new warnings when the body begins, regularly while it runs, and when it has ended.

    A thread looks for them, because that can take seconds and the progress display must go on.
    """
    has_ended = threading.Event()

    def show_new() -> None:
        for warning in warnings():
            view.say(f"outagefl: warning: {warning}")

    def watch() -> None:
        show_new()
        while not has_ended.wait(WATCH_SECONDS):
            show_new()
        show_new()

    thread = threading.Thread(target=watch, daemon=True)
    thread.start()
    try:
        yield
    finally:
        has_ended.set()
    thread.join()


@contextmanager
def _recording_signals() -> Iterator[set[int]]:
    """Yield a set that holds, after the body, the signals that were handled in it, whatever their handlers were."""
    signals: set[int] = set()
    reader, writer = os.pipe()
    for end in (reader, writer):
        os.set_blocking(end, False)
    before = signal.set_wakeup_fd(writer, warn_on_full_buffer=False)
    try:
        yield signals
    finally:
        signal.set_wakeup_fd(before)
        with suppress(BlockingIOError):  # no signal has arrived
            signals.update(os.read(reader, 4096))
        os.close(reader)
        os.close(writer)


def terminate_with_jobs(snakemake: subprocess.Popen[bytes]) -> None:
    """Send SIGTERM to Snakemake and to its local jobs, which then save checkpoints.

    If only Snakemake got the signal, it would wait until the running jobs have finished, which can take hours.
    """
    snakemake.terminate()  # first, so that it starts no job in place of an ended one
    with suppress(psutil.NoSuchProcess):
        for process in psutil.Process(snakemake.pid).children(recursive=True):
            with suppress(psutil.Error):  # it has ended meanwhile, or runs as another user
                process.terminate()


def pending(project: Project, *targets: str) -> list[events.Event]:
    """Return the jobs that Snakemake would run to make the targets, by default all results."""
    command = Launch(project, 1, default_options(1)).command(*targets, "--dry-run")
    environment = {**os.environ, events.VARIABLE: "1"}
    done = subprocess.run(
        command, env=environment, capture_output=True, encoding="utf-8", errors="replace", check=False
    )
    if done.returncode:
        raise OutageflError((done.stdout + done.stderr).rpartition("outagefl: ")[2].strip())
    return [event for event in map(events.parse, done.stderr.splitlines()) if event and event.kind == events.PLANNED]


def prepare(arguments: argparse.Namespace) -> Launch:
    """Resolve the project, including any configuration in Snakemake's own options and in the profile."""
    cores = count_cores(arguments.cores)
    options = list(arguments.options)
    if arguments.profile:
        options += ["--profile", arguments.profile]
    if options:
        snakemake_args = _parse_snakemake_options(options)
        # The Snakefile checks this too, but Snakemake would first ask for a storage plug-in that is not installed.
        require_shared_files(snakemake_args.executor or "local", snakemake_args)
        arguments.configfile = [
            *(Path(file).absolute() for file in snakemake_args.configfile or []),
            *arguments.configfile,
        ]
        arguments.config = [*(snakemake_args.config or []), *arguments.config]
    given = given_settings(arguments)
    if options and snakemake_args.config:
        # An empty --config clears Snakemake's values, which are already in the project and must not override flags.
        options.append("--config")
    if options and snakemake_args.directory:
        enter(Path(snakemake_args.directory), create=True)
        options += ["--directory", "."]
    runs_jobs = not options or _runs_jobs(snakemake_args)
    parsed = snakemake_args if options else None
    project = Project.for_targets(given, parsed.targets if parsed else ())
    price_for_budget(project)
    return Launch(project, cores, [*default_options(cores), *options], runs_jobs, parsed)


def _runs_jobs(options: argparse.Namespace) -> bool:
    given = [name for name, value in vars(options).items() if value]
    return options.report_after_run or not any(
        name in WITHOUT_JOBS or name.startswith(("list_", "cleanup_")) for name in given
    )


def default_options(cores: int) -> list[str]:
    """Return the options that Snakemake always gets."""
    defaults = ["--cores", str(cores), "--workflow-profile", str(packaged.find("profiles/default"))]
    # Repeated here in case the user has an older copy of that profile.
    defaults += ["--rerun-triggers", "mtime", "params", "--rerun-incomplete"]
    if not any(file.exists() for file in SNAKEFILE_CHOICES):
        defaults += ["--snakefile", str(packaged.ROOT / "workflow" / "Snakefile")]
    return defaults


def _parse_snakemake_options(options: list[str]) -> argparse.Namespace:
    """Parse options with Snakemake's own parser, which expands abbreviations and profiles."""
    from snakemake.cli import parse_args  # noqa: PLC0415 (takes a second, and most calls have no options)

    with redirect_stderr(io.StringIO()) as stderr:
        try:
            parsed: argparse.Namespace = parse_args(options)[1]
        except SystemExit as error:  # show the reason without the hundred lines of usage before it
            sys.exit(error.code and f"outagefl: Snakemake: {stderr.getvalue().rpartition('error: ')[2].strip()}")
    return parsed
