"""Create the folder of a small working study, with settings, a rule and a claim."""

import argparse
import os
import shlex
from pathlib import Path
from string import Template

from outagefl import components, packaged
from outagefl.commands.common.arguments import CONFIG, show
from outagefl.errors import ConfigError
from outagefl.files import replacing
from outagefl.study.folders import name_of
from outagefl.study.spec import RUNS

TEMPLATES = packaged.ROOT / "workflow" / "templates"


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("folder", type=Path, metavar="NAME", help="the folder to create, which also names the study")
    what = "a server with clients (default), synchronous gossip, or asynchronous gossip over lossy links"
    parser.add_argument("--engine", choices=list(RUNS), default="server", help=what)
    parser.set_defaults(creates_directory=True)


def execute(arguments: argparse.Namespace) -> int:
    """Write the folder, whole or not at all; ConfigError for one that exists or a name that is taken."""
    folder = arguments.folder
    name = name_of(folder)
    if os.path.lexists(folder):
        raise ConfigError(f"{folder}: exists already; expected a new folder")
    if name in packaged.reserved_studies(CONFIG):
        raise ConfigError(f"{folder}: there is another study {name!r}; expected another name")
    texts = files_of(name, arguments.engine)
    with replacing(folder) as new:
        for path, text in texts.items():
            (new / path).parent.mkdir(parents=True, exist_ok=True)
            (new / path).write_text(text, encoding="utf-8")
    show("\n".join(f"wrote  {folder / path}" for path in texts))
    quoted = shlex.quote(str(folder))
    show(f"Next: `outagefl reproduce {quoted}`. After an edit, `outagefl check {quoted}` lists any mistakes.")
    return 0


def files_of(name: str, engine: str) -> dict[str, str]:
    """The files of a new study: path within its folder → text."""
    family = f"{engine} rule"
    rule = name.replace("-", "_")
    if rule in components.signatures(family) or rule == "baseline":
        rule = f"my_{rule}"
    templates = {
        "study.yaml": f"{engine}.yaml",
        "claims.yaml": "claims.yaml",
        "scales/quick.yaml": "quick.yaml",
        f"{components.FAMILIES[family][0]}/{rule}.py": f"{engine}.py",
    }
    words = {"name": name, "rule": rule, "claim": rule.upper().replace("_", "-")}
    return {
        path: Template((TEMPLATES / template).read_text(encoding="utf-8")).substitute(words)
        for path, template in templates.items()
    }
