"""A rule that reads the clock or draws without a seed gets a warning, and a repeatable one gets none."""

import runpy
import sys
from pathlib import Path

import numpy as np
import pytest

import outagefl
from outagefl import plugins
from outagefl.__main__ import main
from outagefl.simulation.rules.gossip_view import GossipView
from outagefl.study.validation.determinism_lint import function_notes, plugin_notes
from tests.paths import REPOSITORY
from tests.support import own_study

EXAMPLE = REPOSITORY / "examples/plugins/simulation/rules/gossip/noisy.py"
RULE = Path("my_rules/simulation/rules/gossip/noisy.py")
CODE = """\
import os, random, time, torch
import numpy as np
from datetime import datetime
from numpy.random import default_rng as make

def noise(view):
    {}

def scores(view):
    return noise(view)
"""
BY_THE_CLOCK = "np.random.default_rng(time.time_ns())"


@pytest.fixture(autouse=True)
def _empty_folder(tmp_path, monkeypatch, no_plugins):
    monkeypatch.chdir(tmp_path)
    RULE.parent.mkdir(parents=True)


def notes(code):
    """Those about the code as a plug-in, and as a function."""
    RULE.write_text(code)
    plugins.use(["my_rules"])
    return [*plugin_notes(), *function_notes(runpy.run_path(str(RULE.absolute()))["scores"])]


@pytest.mark.parametrize(
    ("line", "finding"),
    [
        (BY_THE_CLOCK, "time.time_ns() reads the clock"),
        ("np.random.seed(datetime.now().second)", "datetime.now() reads the clock"),
        ("make(os.getpid())", "os.getpid() differs from process to process"),
        ("make().random(3)", "make() has no seed"),
        ("np.random.RandomState(seed=None)", "np.random.RandomState() has no seed"),
        ("np.random.rand(3)", "np.random.rand() draws from a global generator"),
        ("[random.random() for _ in view.lag]", "random.random() draws from a global generator"),
        ("torch.randn_like(view.model)", "torch.randn_like() draws from a global generator"),
        ("view.model.normal_()", "normal_() draws from a global generator"),
        ("RNG.random()\nRNG = make(0)", "a generator that all runs share"),
    ],
)
def test_a_call_that_no_seed_fixes_is_named(line, finding):
    assert [finding in note for note in notes(CODE.format(line))] == [True, True]


@pytest.mark.parametrize(
    "line",
    [
        "view.rng.random(3)",
        "make(view.number).normal()",
        "np.random.seed(view.number); np.random.rand()",
        "torch.rand(3, generator=torch.Generator().manual_seed(view.number))",
    ],
)
def test_seeded_draws_are_not(line):
    assert notes(CODE.format(line)) == []


@pytest.mark.parametrize(
    ("line", "count"),
    [
        ("torch.rand(3), np.random.rand(3), random.random()", 0),
        ("time.time()", 1),
        ("make().random(3)", 1),
        ("pass\nNOISE = np.random.rand(3)", 1),  # a module is imported before any generator is seeded
    ],
)
def test_a_network_may_draw_from_the_global_generators(line, count):
    network = Path("my_rules/simulation/models/noisy.py")
    network.parent.mkdir()
    network.write_text(CODE.format(line))
    plugins.use(["my_rules"])
    assert len(list(plugin_notes())) == count


def test_the_rule_of_the_docs_is_repeatable():
    code = EXAMPLE.read_text(encoding="utf-8")
    assert notes(code) == []
    scores = runpy.run_path(str(RULE))["scores"]
    one, again, other = (scores(GossipView(np.eye(3, dtype=bool), *np.zeros((3, 3)), number=t)) for t in (0, 0, 1))
    assert (one == again).all()
    assert (one != other).all()


def test_check_names_file_and_line_and_finds_no_mistake(monkeypatch, capsys):
    RULE.write_text(CODE.format(BY_THE_CLOCK))
    own_study.write(main="plugins: my_rules")
    monkeypatch.setattr(sys, "argv", ["outagefl", "check", "--no-trial"])
    assert main() == 0
    assert f"{RULE}, line 7: time.time_ns() reads the clock" in capsys.readouterr().out


@pytest.mark.filterwarnings("error:noise")
@pytest.mark.parametrize(("line", "finding"), [(BY_THE_CLOCK, "reads the clock"), ("make(1), make()", "has no seed")])
def test_compare_warns_of_a_function_that_was_typed_at_a_prompt(line, finding):
    typed = {}
    exec(CODE.format(line), typed)
    with pytest.raises(UserWarning, match=finding):
        outagefl.compare(typed["scores"])
