"""What commands share: the configuration and the folder of results that they are given, and printing."""

import argparse
import os
import sys
from collections.abc import Mapping
from pathlib import Path
from typing import Any

from snakemake.utils import update_config

from outagefl import plugins
from outagefl.data.catalog import sources
from outagefl.execution.plan import Plan, make_plan
from outagefl.study import config
from outagefl.study.checks import check
from outagefl.study.sequential import wanted_seeds

CONFIG = Path("config")
RESULTS = Path("results")


def main_settings(given: Mapping[str, Any], folder: Path = CONFIG) -> dict[str, Any]:
    """The content of ``config.yaml`` in ``folder`` with ``given`` laid over it, as Snakemake does with ``--config``."""
    settings = config.read_yaml(folder / "config.yaml")
    update_config(settings, given)
    return settings


def configured(given: Mapping[str, Any], folder: Path = CONFIG) -> tuple[dict[str, Any], Plan]:
    """The resolved configuration and its plan; ConfigError for anything that the workflow would refuse."""
    settings = config.load(main_settings(given, folder), folder)
    plugins.use(settings.get("plugins", []))
    catalog = sources(folder / "sources.yaml", settings.get("local", {}))
    return settings, make_plan(settings, catalog, wanted_seeds(settings["scale"]))


def add_config(parser: argparse.ArgumentParser) -> None:
    """Declare keys of the main configuration."""
    parser.add_argument("--config", nargs="*", default=[], metavar="KEY=VALUE", help="as for Snakemake")


def add_folder(parser: argparse.ArgumentParser) -> None:
    """Declare the folder of results, and the settings that say where it is when none is given."""
    what = "a folder of results such as results/quick; without it: that of the scale in config/config.yaml"
    parser.add_argument("results", type=Path, nargs="?", help=what)
    add_config(parser)


def results_folder(arguments: argparse.Namespace) -> Path:
    """The folder that was given or, without one, that of the configured scale; ConfigError for an unknown scale."""
    if arguments.results:
        return Path(arguments.results)
    settings = main_settings(config.given(arguments.config))
    check(settings, "config", str(CONFIG / "config.yaml"))
    config.read_yaml(CONFIG / "scales" / f"{settings['scale']}.yaml")
    return Path(RESULTS, settings["scale"])


def show(text: str) -> None:
    """Print; whoever reads it, such as ``head``, may leave before the end."""
    try:
        print(text, flush=True)
    except BrokenPipeError:
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())


def size(count: float) -> str:
    """Bytes to be read: ``14 B``, ``562 MB``, ``2.5 GB``."""
    for unit in ("B", "kB", "MB"):
        if count < 1000:
            return f"{count:.0f} {unit}"
        count /= 1000
    return f"{count:.1f} GB"
