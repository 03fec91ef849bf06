"""Components of one's own: found, imported and fingerprinted with all they need, refused with their path."""

from __future__ import annotations

import argparse
import ast
import dataclasses
from importlib import import_module
from pathlib import Path

import numpy as np
import pytest

from outagefl import components, plugins
from outagefl.errors import ConfigError
from outagefl.execution.cache import fingerprint

RULE = """
from .helping import half
from outagefl.simulation.training.own_constants import SCALE

def scores(view, *, rounds):
    return SCALE * half(view / rounds)
"""
FILES = {
    "simulation/rules/gossip/own_rule.py": RULE,
    "simulation/rules/gossip/helping.py": "def half(x):\n    return 0.5 ** x\n",
    "simulation/rules/gossip/__init__.py": "",
    "simulation/training/own_constants.py": "SCALE = 2\n",
    "setup.py": "raise SystemExit\n",
    "tests/test_own.py": "raise SystemExit\n",
}
OWN = {
    "outagefl.simulation.rules.gossip.own_rule",
    "outagefl.simulation.rules.gossip.helping",
    "outagefl.simulation.training.own_constants",
}


def write(folder: Path, files: dict[str, str]) -> Path:
    for name, text in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_text(text)
    return folder


pytestmark = pytest.mark.usefixtures("no_plugins")


def test_a_rule_is_found_and_imported_with_what_it_needs(tmp_path):
    plugins.use([str(write(tmp_path / "mine", FILES))])
    assert components.signatures("gossip rule")["own_rule"] == {"rounds": True}
    scores, options = components.load("gossip rule", {"kind": "own_rule", "rounds": 2})
    assert scores(np.array([0.0, 4.0]), **options).tolist() == [2, 0.5]
    assert plugins.modules(tmp_path / "mine") == [
        "simulation/rules/gossip/helping.py",
        "simulation/rules/gossip/own_rule.py",
        "simulation/training/own_constants.py",
    ]


def test_options_are_known_with_and_without_a_star_before_them(tmp_path):
    rule = "def scores(view, rounds, base=0.5):\n    return base ** (view / rounds)\n"
    plugins.use([str(write(tmp_path / "mine", {"simulation/rules/gossip/plain.py": rule}))])
    with pytest.raises(ConfigError, match="gossip rule 'plain' needs the option 'rounds'"):
        components.check("gossip rule", {"kind": "plain"}, "methods.plain")
    settings = {"kind": "plain", "rounds": 2}
    components.check("gossip rule", settings, "methods.plain")
    scores, options = components.load("gossip rule", settings)
    assert scores(np.array([0.0, 4.0]), **options).tolist() == [1, 0.25]


@pytest.mark.parametrize(
    "edited",
    [
        "simulation/rules/gossip/own_rule.py",
        "simulation/rules/gossip/helping.py",
        "simulation/training/own_constants.py",
    ],
)
def test_an_edit_of_anything_a_rule_needs_is_seen(tmp_path, edited):
    folders = [write(tmp_path / name, FILES) for name in ("before", "after")]
    file = folders[1] / edited
    file.write_text(file.read_text().replace("2", "3").replace("0.5", "0.25").replace("SCALE *", "SCALE +"))
    found = []
    for folder in folders:
        with pytest.MonkeyPatch.context() as patch:
            patch.setenv(plugins.VARIABLE, str(folder))
            found.append(fingerprint.closure(["outagefl.simulation.rules.gossip.own_rule"]))
    assert found[0].keys() >= OWN
    [name] = [name for name in found[0] if found[0][name] != found[1][name]]
    assert edited == name.removeprefix("outagefl.").replace(".", "/") + ".py"


def test_folders_are_named_from_where_the_workflow_lies(tmp_path):
    mine = write(tmp_path / "mine", FILES)
    (tmp_path / "link").symlink_to(mine)
    plugins.use(["mine", str(mine), "link"], tmp_path)
    assert plugins.folders() == [mine]


@pytest.mark.parametrize(
    ("files", "path", "expected"),
    [
        (
            {"simulation/rules/gossip/sfg.py": "def scores(view):\n    return 1\n"},
            "simulation/rules/gossip/sfg.py",
            "has a module of this name",
        ),
        (
            {"simulation/rules/gossip/own.py": "def scores(view:\n"},
            "simulation/rules/gossip/own.py",
            "not readable as Python",
        ),
        (
            {"simulation/rules/gossip/own.py": "def score(view):\n    return 1\n"},
            "simulation/rules/gossip/own.py",
            "no gossip rule; expected a function 'scores' in ",
        ),
        (
            {"gossip/own.py": "def scores(view):\n    return 1\n", "simulation/helping.py": ""},
            "gossip/own.py",
            "/mine/simulation/rules/gossip/own.py",
        ),
        (
            {
                "simulation/rules/gossip/own.py": "from .bad import x\ndef scores(view):\n    return x\n",
                "simulation/rules/gossip/bad.py": "x =",
            },
            "simulation/rules/gossip/bad.py",
            "not readable as Python",
        ),
        (
            {"simulation/rules/gossip/own.py": "def scores(view):\n    return np.ones(3)\n"},
            "simulation/rules/gossip/own.py",
            "uses 'np'",
        ),
        (
            {"simulation/rules/gossip/own.py": "import no_such.part as x\ndef scores(view):\n    return x\n"},
            "simulation/rules/gossip/own.py",
            "imports 'no_such.part', which is not installed",
        ),
        (
            {"simulation/rules/gossip/own.py": "from .lost import x\ndef scores(view):\n    return x\n"},
            "simulation/rules/gossip/own.py",
            "imports 'outagefl.simulation.rules.gossip.lost.x', which does not exist",
        ),
    ],
)
def test_a_module_that_cannot_be_used_is_named(tmp_path, files, path, expected):
    mine = write(tmp_path / "mine", files)
    with pytest.raises(ConfigError) as caught:  # noqa: PT012 (where it is noticed does not matter)
        plugins.use([str(mine)])
        components.check("gossip rule", {"kind": "own"}, "methods.own")
        fingerprint.closure(["outagefl.simulation.rules.gossip.own"])
    message = str(caught.value)
    assert f"{mine / path}: " in message
    assert expected in message
    assert "\n" not in message


@pytest.mark.slow
def test_names_of_every_kind_are_seen_where_they_are_bound(tmp_path):
    """The library's files have all kinds, so none of them may be refused."""
    for path in [*plugins.PACKAGE.rglob("*.py"), *map(Path, [ast.__file__, argparse.__file__, dataclasses.__file__])]:
        plugins.check_names(path, plugins.parse_module(path))
    optional = tmp_path / "optional.py"
    optional.write_text("from math import *\ntry:\n    import no_such\nexcept ImportError:\n    no_such = sqrt(2)\n")
    plugins.check_names(optional, plugins.parse_module(optional))


def test_a_folder_in_which_nothing_is_read_is_refused(tmp_path):
    mine = write(tmp_path / "mine", {"gossip/own.py": "def scores(view):\n    return 1\n"})
    with pytest.raises(ConfigError, match=f"{mine}: .*no plug-in.*expected a file.* {mine}/simulation"):
        plugins.use([str(mine)])


def test_two_folders_with_a_module_of_one_name_are_refused(tmp_path):
    one, two = (str(write(tmp_path / name, FILES)) for name in ("one", "two"))
    with pytest.raises(
        ConfigError, match=f"{two}/simulation/rules/gossip/helping.py: {one} already has a module of this name"
    ):
        plugins.use([one, two])


def test_a_folder_may_have_packages_of_its_own(tmp_path):
    rule = "from outagefl.simulation.rules.own_family.common import scores\n"
    files = {"simulation/rules/own_family/common.py": "def scores(view):\n    return view\n"}
    plugins.use([str(write(tmp_path / "mine", {**files, "simulation/rules/gossip/own.py": rule}))])
    assert import_module("outagefl.simulation.rules.gossip.own").scores(1) == 1


@pytest.mark.parametrize("name", ["nowhere", "a:b"])
def test_a_folder_that_cannot_be_used_is_named(tmp_path, name):
    if name != "nowhere":
        (tmp_path / name).mkdir()
    with pytest.raises(ConfigError, match=f"{tmp_path / name}: expected an existing folder, without ':'"):
        plugins.use([name], tmp_path)


@pytest.mark.parametrize(
    "name",
    ["simulation/rules/gossip/metropolis", "simulation/objectives/regression", "analysis/theory/aggregation_bound"],
)
def test_components_that_a_release_let_users_replace_stay_replaceable(name):
    assert plugins.is_replaceable(plugins.PACKAGE / f"{name}.py")
