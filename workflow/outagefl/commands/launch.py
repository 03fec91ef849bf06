"""Start Snakemake on a project: with which Snakefile, profiles and configuration."""

import argparse
import io
import sys
from contextlib import redirect_stderr
from dataclasses import dataclass
from pathlib import Path

from snakemake.common import SNAKEFILE_CHOICES

from outagefl import packaged
from outagefl.analysis.outputs import result_steps
from outagefl.commands.estimate import count_cores
from outagefl.commands.progress import Progress, job_seconds
from outagefl.commands.shared import add_config, add_cores, enter, given_settings
from outagefl.execution.jobs import Jobs, plan_jobs, size_of_jobs
from outagefl.execution.plan import Plan
from outagefl.execution.project import RESULTS, Project
from outagefl.live import View, follow


def add_launch(parser: argparse.ArgumentParser) -> None:
    """Declare what all commands take that start Snakemake."""
    add_cores(parser)
    parser.add_argument("--profile", metavar="FOLDER", help="a Snakemake profile, such as that of `outagefl init`")
    add_config(parser)
    parser.add_argument("options", nargs="*", metavar="OPTION", help="more options of Snakemake, after --")


@dataclass(frozen=True)
class Launch:
    """A project with the cores and the options that Snakemake gets for it."""

    project: Project
    cores: int
    options: list[str]

    def command(self, *first: str) -> list[str]:
        """The command line, which begins with targets or options; the project is shared with what is started."""
        return [sys.executable, "-m", "snakemake", *first, *self.options, "--configfile", str(self.project.share())]

    def jobs(self, plan: Plan) -> Jobs:
        """The jobs that make what is missing or out of date."""
        settings = self.project.settings
        return plan_jobs(plan, RESULTS, size_of_jobs(settings), result_steps(settings, plan, self.project.folder))

    def run(self, plan: Plan, *targets: str) -> int:
        """Make these files, or else the report, and show the progress; returns the exit status of Snakemake."""
        view = View()
        seconds = job_seconds(self.project.settings, plan, self.jobs(plan), self.cores, targets)
        progress = Progress(seconds, self.cores, view)
        return follow(self.command(*targets), progress.read, progress.lines, view)


def prepare(arguments: argparse.Namespace) -> Launch:
    """Resolve the project, also from what Snakemake's own options and the profile say about the configuration."""
    cores = count_cores(arguments.cores)
    options = list(arguments.options)
    if arguments.profile:
        options += ["--profile", arguments.profile]
    if options:
        theirs = _parsed(options)
        arguments.configfile = [*(Path(file).absolute() for file in theirs.configfile or []), *arguments.configfile]
        arguments.config = [*(theirs.config or []), *arguments.config]
    given = given_settings(arguments)
    if options and theirs.config:
        options.append("--config")  # without values: they are in the project, and must not win over flags
    if options and theirs.directory:
        enter(Path(theirs.directory), create=True)
        options += ["--directory", "."]
    defaults = ["--cores", str(cores), "--workflow-profile", str(packaged.find("profiles/default"))]
    if not any(file.exists() for file in SNAKEFILE_CHOICES):
        defaults += ["--snakefile", str(packaged.ROOT / "workflow" / "Snakefile")]
    return Launch(Project.resolve(given), cores, [*defaults, *options])


def _parsed(options: list[str]) -> argparse.Namespace:
    """Options as Snakemake reads them, with abbreviations and profiles."""
    from snakemake.cli import parse_args  # noqa: PLC0415 (takes a second, and most calls have no options)

    with redirect_stderr(io.StringIO()) as said:
        try:
            parsed: argparse.Namespace = parse_args(options)[1]
        except SystemExit as error:  # without the hundred lines of usage before the reason
            sys.exit(error.code and f"outagefl: Snakemake: {said.getvalue().rpartition('error: ')[2].strip()}")
    return parsed
