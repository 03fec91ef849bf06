"""Every public name of a release still imports and takes the same calls, or its error names a successor."""

import inspect
import sys
from importlib import import_module
from operator import attrgetter

import pytest

from tests.paths import TEST_DATA


def read_names(file):
    lines = (TEST_DATA / file).read_text(encoding="utf-8").splitlines()
    return {line.split()[0]: line.split()[1:] for line in lines if not line.startswith("#")}


RELEASED = read_names("released_names.txt")
EARLIER = {release: read_names(f"released_names_{release}.txt") for release in ("93484b3", "a1b42fe", "3a0e9c69")}
# Functions whose signature does not show that they take the old calls. test_old_calls.py calls them.
ADAPTED = (
    *("analysis.curves:draw_panels", "analysis.curves:over_seeds", "analysis.layout:spread"),
    *(f"analysis.answers:{name}" for name in ("answer", "conditions", "measured", "word")),
    *("analysis.verdicts:decide", "commands.progress:job_seconds", "execution.jobs:plan_jobs"),
    *("analysis.interactive.table:comparison_summary", "simulation.training.buffers:Buffers.load"),
    "rules.server.fedavg_active:step",  # a rule's arguments are passed by position, so their names are its own
)


def call_fault(function, parameters):
    """Why a function no longer takes the calls that these parameters allowed; empty if it does."""
    signature = inspect.signature(function)
    star = parameters.index("*") if "*" in parameters else len(parameters)
    positional = [name.rstrip("=") for name in parameters[:star]]
    keywords = {name.rstrip("="): None for name in parameters[star + 1 :]}
    required = [name for name in parameters if name != "*" and not name.endswith("=")]
    try:
        bound = signature.bind(*positional, **keywords).arguments
        signature.bind(*[name for name in required if name in positional], **{k: 0 for k in required if k in keywords})
    except TypeError as error:
        return str(error)
    return next((f"{name} was renamed or moved" for name in positional if bound.get(name) != name), "")


def fault(module, entry):
    name, bracket, parameters = entry.partition("(")
    try:
        found = attrgetter(name)(import_module(module))
    except (ImportError, AttributeError) as error:
        return "" if "its successor is" in str(error) else str(error)
    return call_fault(found, [each for each in parameters.rstrip(")").split(",") if each]) if bracket else ""


@pytest.mark.parametrize("layer", sorted({module.removeprefix("outagefl.").split(".")[0] for module in RELEASED}))
def test_released_names_keep_working(layer):
    modules = [module for module in RELEASED if module.removeprefix("outagefl.").split(".")[0] == layer]
    faults = {f"{module}:{entry}": fault(module, entry) for module in modules for entry in RELEASED[module]}
    assert {name: text for name, text in faults.items() if text} == {}


@pytest.fixture
def uncompiled_kernels(monkeypatch):
    """Let a test import the kernels without compiling them, which takes half a minute. Later imports do compile."""
    kernels = import_module("outagefl.simulation.training.kernels")
    uncompiled = set()

    def keep(function):
        uncompiled.add(function.__module__)
        return function

    monkeypatch.setattr(f"{kernels.__name__}.language.kernel", keep)
    yield
    for name in uncompiled:
        del sys.modules[name]
        delattr(kernels, name.rpartition(".")[2])


@pytest.mark.slow
@pytest.mark.usefixtures("uncompiled_kernels")
@pytest.mark.parametrize("release", EARLIER)
def test_names_of_earlier_releases_keep_working(release):
    faults = {}
    for module, entries in EARLIER[release].items():
        for entry in entries:
            name = entry.partition("(")[0]
            is_adapted = f"{module.removeprefix('outagefl.')}:{name}" in ADAPTED
            faults[f"{module}:{entry}"] = fault(module, name if is_adapted else entry)
    assert {name: text for name, text in faults.items() if text} == {}


@pytest.mark.slow
def test_what_the_first_components_import_is_gone_only_if_it_was_corrected_or_served_no_plug_in():
    gone = set()
    for module, entries in EARLIER["93484b3"].items():
        for name in (entry.partition("(")[0] for entry in entries):
            try:
                getattr(import_module(module), name)
            except ImportError:
                gone.add(f"{module}.{name}".removeprefix("outagefl."))
    of_engines_and_statistics = ("engines.", "training.stacked.trainer_class", "analysis.contrast.")
    corrected = {"rules.gossip_view.read_age", "analysis.statistics.bootstrap_interval"}
    assert {name for name in gone if not name.startswith(of_engines_and_statistics)} == corrected
