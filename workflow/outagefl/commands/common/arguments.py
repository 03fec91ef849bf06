"""Helpers that commands share: the flags for the configuration and the results folder, and printing."""

import argparse
import math
import os
import re
import shlex
import sys
from collections.abc import Mapping
from contextlib import suppress
from pathlib import Path
from typing import Any

from outagefl import plugins
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.project import CONFIG as CONFIG  # noqa: PLC0414 (commands take the folders from here)
from outagefl.execution.project import RESULTS as RESULTS  # noqa: PLC0414
from outagefl.execution.project import Project, main_settings, merge_layers
from outagefl.execution.provenance.records import require_readable
from outagefl.execution.store.folders import is_recorded
from outagefl.study import config
from outagefl.study.folders import StudyLocator, is_study
from outagefl.study.validation.checks import check


def load_config_and_plan(given: Mapping[str, Any], folder: Path = CONFIG) -> tuple[dict[str, Any], Plan]:
    """Return the resolved configuration and the plan of all its runs, whatever is selected.

    Args:
        given: The settings from the command line.
        folder: The folder with the user's configuration files.

    Raises:
        ConfigError: The workflow would refuse this configuration.
    """
    project = Project.resolve(given, folder)
    return project.settings, project.whole_plan()


def add_config(parser: argparse.ArgumentParser) -> None:
    """Declare the flags that set keys of the main configuration."""
    order = "From highest to lowest precedence: these flags, --config, --configfile, config/local.yaml."
    group = parser.add_argument_group("configuration", order)
    group.add_argument(
        "--scale", metavar="NAME", help="the size of the runs: quick, paper, or another in config/scales"
    )
    group.add_argument(
        "--study",
        action="append",
        default=[],
        metavar="NAME",
        help="sfg, fedswe, dflaa, benchmark, or your study's name or folder; a folder may also be given without the "
        "flag. For several studies, repeat the flag or use commas",
    )
    add_data_access(group)
    group.add_argument(
        "--reuse",
        action="append",
        default=[],
        metavar="FOLDER-OR-ZIP",
        help="take fitting runs from recorded runs or an archive instead of training them; may be repeated",
    )
    add_only(
        group,
        "NAME[:PART]",
        "train only a part: a result, claim or experiment such as fedswe/table_2, a study, headline, papers, "
        "appendix or audits. Add :DATASET or :FACTOR=LEVEL to narrow it, as in dflaa/table_3:emnist:links.loss=0.5",
    )
    group.add_argument(
        "--budget",
        type=_budget,
        metavar="HOURS",
        help="train only the most valuable pieces that fit into this many GPU-hours or, without a GPU, CPU-hours",
    )
    group.add_argument(
        "--rehearse", action="store_true", default=None, help="test with a few rounds per run; gives no verdicts"
    )
    group.add_argument("--device", choices=["auto", "cpu", "cuda"], help="where to train")
    group.add_argument(
        "--configfile",
        action="append",
        default=[],
        type=Path,
        metavar="FILE",
        help="a YAML file with your settings; may be repeated",
    )
    group.add_argument(
        "--config", action="extend", nargs="*", default=[], metavar="KEY=VALUE", help="set any key to a YAML value"
    )
    group.add_argument("--pairs", dest="config", action="extend", type=_pairs, help=argparse.SUPPRESS)


def add_data_access(parser: argparse._ActionsContainer) -> None:
    """Declare the flags ``--local`` and ``--offline``."""
    parser.add_argument(
        "--local",
        action="append",
        default=[],
        type=_local,
        metavar="SOURCE=PATH",
        help="read a data set or trace from this path instead of downloading it; may be repeated",
    )
    parser.add_argument("--offline", action=argparse.BooleanOptionalAction, help="never use the network")


def add_only(parser: argparse._ActionsContainer, form: str, meaning: str) -> None:
    """Declare the flag ``--only``."""
    parser.add_argument(
        "--only",
        action="extend",
        default=[],
        type=lambda text: [name.strip() for name in text.split(",")],
        metavar=form,
        help=f"{meaning}. For several, repeat the flag or use commas",
    )


def _local(text: str) -> tuple[str, str]:
    if not (match := re.fullmatch(r"([\w-]+)(?:=|: +)(.+)", text)):
        raise argparse.ArgumentTypeError(f"{text!r}: expected SOURCE=PATH, such as emnist=/data/gzip.zip")
    return match[1], match[2]


def _budget(text: str) -> float:
    with suppress(ValueError):
        if 0 < float(text) < math.inf:
            return float(text)
    raise argparse.ArgumentTypeError(f"{text!r}: expected a number of hours above 0")


def _pairs(text: str) -> list[str]:
    """Split Make's CONFIG into key=value pairs. Values may contain spaces; with single quotes, shell rules apply."""
    pairs = shlex.split(text) if "'" in text else re.split(r" +(?=[A-Za-z_]\w*=)", text.strip())
    if not all(re.match(r"\w+=", pair) for pair in pairs):
        raise ConfigError(f"CONFIG={text}: expected key=value, with a key of config/config.yaml")
    return pairs


def given_settings(arguments: argparse.Namespace) -> dict[str, Any]:
    """Return the keys of the main configuration that the flags of ``add_config`` set."""
    studies = [name.strip() for names in arguments.study for name in ([names] if is_study(names) else names.split(","))]
    flags = {
        "scale": arguments.scale,
        "studies": list(dict.fromkeys(studies)) or None,
        "local": dict(arguments.local) or None,
        "only": list(dict.fromkeys(getattr(arguments, "only", []))) or None,  # programs may build their own arguments
        "reuse": list(dict.fromkeys(getattr(arguments, "reuse", []))) or None,
        "budget": getattr(arguments, "budget", None),
        "rehearse": getattr(arguments, "rehearse", None),
        "device": arguments.device,
        "offline": arguments.offline,
    }
    return merge_layers(
        *(config.read_yaml(file, may_be_empty=True) for file in arguments.configfile),
        *(config.parse_pairs([pair]) for pair in arguments.config),
        {key: value for key, value in flags.items() if value is not None},
    )


def with_study_flags(words: list[str], arguments: argparse.Namespace, unparsed: list[str]) -> list[str]:
    """Return the command line with each bare path of a study's folder rewritten as ``--study=<folder>/``.

    Args:
        words: The command line. Words after ``--`` belong to Snakemake and are not changed.
        arguments: The result of a first parse of the same line.
        unparsed: The words that this parse did not recognise.
    """
    if "study" not in arguments:
        return words
    end = words.index("--") if "--" in words else len(words)
    base = getattr(arguments, "directory", Path())
    others = [getattr(arguments, name, None) for name in ("results", "target", "file")]
    folders = [Path(each) for each in others if each and is_study(base / each)]
    for word in [*getattr(arguments, "options", []), *unparsed]:
        is_misspelt = (
            "target" not in arguments and "/" in word and not Path(word).suffix and RESULTS.name not in Path(word).parts
        )
        if not word.startswith("-") and (is_study(base / word) or is_misspelt):
            folders.append(Path(word))
    for word in words[end:]:
        if Path(word) in folders:
            folders.remove(Path(word))
    flagged = list(words)
    for folder in folders:
        positions = [position for position in range(1, end) if Path(flagged[position]) == folder]
        without_flag = [position for position in positions if not words[position - 1].startswith("-")]
        for position in (without_flag or positions)[-1:]:
            flagged[position] = f"--study={folder}/"
    return flagged


def add_cores(parser: argparse.ArgumentParser) -> None:
    """Declare the flag ``--cores``."""
    parser.add_argument("--cores", default="all", metavar="N", help="how many cores to use; default: all")


def count_cores(cores: str) -> int:
    """The number of cores that ``all`` or a number stands for; ConfigError for anything else."""
    import joblib  # noqa: PLC0415 (slow, and most commands count no cores)

    available: int = joblib.cpu_count()  # it respects the affinity and a container's quota
    if cores == "all":
        return available
    if not cores.isdecimal() or not int(cores):
        raise ConfigError(f"--cores {cores}: expected all or a number above 0")
    return int(cores)


def enter(directory: Path, *, create: bool) -> None:
    """Change into a project's folder, creating it if ``create`` is set. Raise ConfigError if it does not exist."""
    if create and not directory.exists():
        directory.mkdir(parents=True)
    if not directory.is_dir():
        raise ConfigError(f"--directory {directory}: expected an existing folder")
    os.chdir(directory)


def add_folder(parser: argparse.ArgumentParser) -> None:
    """Declare the optional argument for the results folder, and the configuration flags that determine its default."""
    what = "a folder of results such as results/quick; default: that of the configured scale"
    parser.add_argument("results", type=Path, nargs="?", help=what)
    add_config(parser)


def results_folder(arguments: argparse.Namespace, *, may_be_recorded: bool = False) -> Path:
    """Return the given results folder, or else that of the configured scale.

    Raises ConfigError for an unknown scale, and for a folder of recorded runs unless ``may_be_recorded`` is set.
    """
    if arguments.results:
        for folder in () if may_be_recorded else (arguments.results, arguments.results.parent):
            if is_recorded(folder):
                raise ConfigError(f"{folder}: has only recorded runs; `outagefl report {folder}` makes their results")
        if arguments.results.is_dir():
            require_readable(arguments.results.parent)
        return Path(arguments.results)
    settings = config.parse_scalars(main_settings(given_settings(arguments)))
    check(settings, "config", "config")
    StudyLocator.of(settings, CONFIG).scale(settings["scale"])
    plugins.use(filter(is_study, settings.get("plugins", [])))
    require_readable(RESULTS)
    return Path(RESULTS, settings["scale"])


def require_output_outside(output: Path, results: Path) -> None:
    """Raise ConfigError if ``--output`` names a file, or a folder within the results."""
    if output.is_file():
        raise ConfigError(f"--output: {output} is a file (expected: a folder)")
    if output.resolve().is_relative_to(results.resolve()):
        raise ConfigError(f"--output: {output} lies in the stored results (expected: a folder outside {results})")


def show(text: str) -> None:
    """Print text, tolerating a reader such as ``head`` that closes the pipe early."""
    try:
        print(text, flush=True)
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def format_bytes(count: float) -> str:
    """Format a number of bytes for people: ``14 B``, ``562 MB``, ``2.5 GB``."""
    for unit in ("B", "kB", "MB"):
        if count < 1000:
            return f"{count:.0f} {unit}"
        count /= 1000
    return f"{count:.1f} GB"


def duration(seconds: float) -> str:
    """Seconds, minutes, hours or days with two digits."""
    for unit, length, most in (("s", 1, 60), ("min", 60, 90), ("h", 3600, 72)):
        if seconds < most * length:
            return f"{seconds / length:.2g} {unit}" if seconds < 99.5 * length else f"{seconds / length:.0f} {unit}"
    return f"{seconds / 86400:,.0f} days"
