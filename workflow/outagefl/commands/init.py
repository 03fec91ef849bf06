"""Write config/local.yaml for your settings, and a Slurm profile in profiles/cluster.

Settings that you pass, such as `--scale laptop`, go into the file. All others keep their packaged defaults, and
therefore follow upgrades. Existing files are never overwritten.
"""

import argparse
import os
from collections.abc import Mapping
from pathlib import Path
from typing import Any

import yaml

from outagefl import packaged
from outagefl.commands.common.arguments import add_config, given_settings, show
from outagefl.errors import ConfigError
from outagefl.execution.project import CONFIG, LOCAL, Project
from outagefl.files import replacing

PROFILE = Path("profiles/cluster")
HEADER = "# Your changes to the configuration of outagefl. The comments below show every key with its default.\n"
UNTRACKED = (f"/{CONFIG / LOCAL}", f"/{PROFILE}/", "/results/", "/resources/", "/repeated/", "/.snakemake/")


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    add_config(parser)
    parser.set_defaults(creates_directory=True)


def execute(arguments: argparse.Namespace) -> int:
    """Write the files that are missing; ConfigError for settings that cannot be used or would be lost."""
    given = given_settings(arguments)
    if given and os.path.lexists(CONFIG / LOCAL):
        raise ConfigError(f"{CONFIG / LOCAL}: exists already; edit it to set {', '.join(given)}")
    if given:
        Project.resolve(given).plan()
    texts = {CONFIG / LOCAL: local_text(given), Path(".gitignore"): "\n".join([*UNTRACKED, ""])}
    for file in sorted(packaged.find("profiles/slurm").glob("*.yaml")):
        texts[PROFILE / file.name] = file.read_text(encoding="utf-8")
    for path, text in texts.items():
        if os.path.lexists(path):
            show(f"kept   {path}")
            continue
        with replacing(path) as new:
            new.write_text(text, encoding="utf-8")
        show(f"wrote  {path}")
    show(f"The packaged studies and scales are in {packaged.CONFIG}.")
    show(f"Profiles for PBS, LSF and SGE are in {packaged.ROOT / 'profiles'}.")
    show(
        f"Next: `outagefl doctor` and `reproduce`. On Slurm, edit the profile and add `--cores 1 --profile {PROFILE}`."
    )
    return 0


def local_text(given: Mapping[str, Any]) -> str:
    """The given settings, then the packaged configuration as comments."""
    _, _, defaults = (packaged.CONFIG / "config.yaml").read_text(encoding="utf-8").partition("\n\n")
    comments = [line if not line or line.startswith("#") else f"# {line}" for line in defaults.splitlines()]
    settings = yaml.safe_dump(dict(given), sort_keys=False, allow_unicode=True) if given else ""
    return "\n".join([HEADER + settings, *comments, ""])
