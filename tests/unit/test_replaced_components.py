"""A user's component keeps working, with its own code and cache key, when a release packages one of the same name."""

import os
import subprocess
import sys
from importlib import import_module

import pytest

import outagefl
from outagefl import components, plugins
from outagefl.errors import ConfigError
from outagefl.execution.cache.own_networks import key_of_network
from outagefl.execution.cache.revisions import revision
from outagefl.study.validation.declarations import declared_constant
from tests.paths import LIBRARY
from tests.support.plugin_state import plugins_restored
from tests.unit.test_plugins import write

SERVER = "outagefl.simulation.rules.server"
NEW_RULES = ["fedavg_weighted", "fedavgm", "fedadam", "fedyogi", "fedbuff"]
RULE = "def step(view, memory, *, tau):\n    return 'mine'\n"
NETWORK = "def build(sample_shape, classes, *, tau):\n    return 'mine'\n"
CASES = [
    *(("server rule", kind, f"simulation/rules/server/{kind}.py", RULE) for kind in NEW_RULES),
    *(("model", kind, f"simulation/models/{kind}.py", NETWORK) for kind in ("mlp", "lstm")),
    ("server rule", "fedprox", "rules/server/fedprox.py", RULE),  # the layout of the first release
]
each_case = pytest.mark.parametrize(("family", "kind", "path", "code"), CASES, ids=[case[1] for case in CASES])


@pytest.fixture(autouse=True)
def _packaged_modules_imported(no_plugins):
    """Let each test replace a module that is already imported."""
    for family, kind, _, _ in CASES:
        import_module(components.module_name(family, kind))


@each_case
def test_later_tests_see_the_packaged_module_again(tmp_path, family, kind, path, code):
    name, own = (components.module_name(family, each) for each in (kind, "unused"))
    packaged = import_module(name)
    with plugins_restored():
        plugins.use([str(write(tmp_path, {path: code, path.replace(f"{kind}.py", "unused.py"): code}))])
        assert all(import_module(each).__file__.startswith(str(tmp_path)) for each in (name, own))
    assert import_module(name) is packaged
    assert plugins.folders() == []
    with pytest.raises(ImportError, match="unused"):
        import_module(own)


@each_case
def test_a_plug_in_has_its_own_code_and_options(tmp_path, family, kind, path, code):
    assert (components.is_packaged(family, kind), components.is_plugin(family, kind)) == (True, False)
    plugins.use([str(write(tmp_path, {path: code}))])
    assert (components.is_packaged(family, kind), components.is_plugin(family, kind)) == (False, True)
    assert components.signatures(family)[kind] == {"tau": True}
    assert declared_constant(family, kind, "OPTION_SCHEMA", None) is None
    function, options = components.load(family, {"kind": kind, "tau": 1})
    assert function(None, None, **options) == "mine"
    [note] = plugins.replaced_component_notes()
    assert str(tmp_path / path) in note
    assert f"packaged {kind!r}" in note


@each_case
def test_a_plug_in_enters_the_cache_key_as_if_the_name_were_unused(tmp_path, family, kind, path, code):
    plugins.use([str(write(tmp_path, {path: code, path.replace(f"{kind}.py", "unused.py"): code}))])
    taken, unused = (components.module_name(family, name) for name in (kind, "unused"))
    expected = {taken if name == unused else name: digest for name, digest in revision([unused], {}).items()}
    assert revision([taken], {}) == expected


def test_an_own_network_with_a_packaged_name_gets_the_correction_of_own_networks(tmp_path):
    network = "from torch import nn\ndef build(sample_shape, classes):\n    return nn.LSTM(8, classes)\n"
    plugins.use([str(write(tmp_path, {"simulation/models/lstm.py": network}))])
    assert list(key_of_network({"model": {"kind": "lstm"}})) == ["correction:own-networks"]


def test_a_job_inherits_the_replacement(tmp_path):
    write(tmp_path, {"simulation/rules/server/fedadam.py": RULE})
    program = "from outagefl import components as c; print(c.load('server rule', {'kind': 'fedadam'})[0](0, 0, tau=1))"
    environment = {**os.environ, "PYTHONPATH": str(LIBRARY.parent), plugins.VARIABLE: str(tmp_path)}
    done = subprocess.run([sys.executable, "-c", program], env=environment, capture_output=True, text=True, check=True)
    assert done.stdout == "mine\n"


def test_a_helper_module_with_the_name_of_a_packaged_rule_is_the_one_that_its_plug_in_imports(tmp_path):
    rule = "from . import fedadam\ndef step(view, memory):\n    return fedadam.WHOSE\n"
    files = {"simulation/rules/server/own.py": rule, "simulation/rules/server/fedadam.py": "WHOSE = 'mine'\n"}
    plugins.use([str(write(tmp_path, files))])
    assert components.load("server rule", {"kind": "own"})[0](None, None) == "mine"
    assert "fedadam" not in components.signatures("server rule")


def test_the_other_packaged_rules_are_untouched(tmp_path):
    before = revision([f"{SERVER}.fedyogi"], {})
    plugins.use([str(write(tmp_path, {f"simulation/rules/server/{kind}.py": RULE for kind in NEW_RULES[:3]}))])
    assert revision([f"{SERVER}.fedyogi"], {}) == before
    assert import_module(f"{SERVER}.fedyogi").__file__.startswith(str(LIBRARY))


@pytest.mark.parametrize(
    "path",
    ["simulation/rules/server/fedavg_active.py", "simulation/rules/server_round.py", "simulation/engines/events.py"],
)
def test_a_module_that_packaged_code_relies_on_cannot_be_replaced(tmp_path, path):
    with pytest.raises(ConfigError, match=f"{tmp_path / path}: .* already has a module of this name"):
        plugins.use([str(write(tmp_path, {path: RULE}))])


def test_two_plug_ins_cannot_replace_the_same_component(tmp_path):
    one, two = (str(write(tmp_path / name, {"simulation/rules/server/fedadam.py": RULE})) for name in ("one", "two"))
    with pytest.raises(ConfigError, match=f"{two}/.*fedadam.py: {one} already has a module of this name"):
        plugins.use([one, two])


def test_the_folder_of_every_family_but_the_engines_allows_replacements():
    allowed = {folder for pattern in plugins.COMPONENT_FOLDERS for folder in LIBRARY.glob(pattern)}
    folders = {family: LIBRARY / place for family, (place, function, _) in components.FAMILIES.items() if function}
    assert [family for family, folder in folders.items() if folder not in allowed] == ["engine"]


def frozen_rule(name):
    def rule(view, memory):
        return view.model

    rule.__name__ = name
    return rule


def test_a_function_replaces_a_packaged_rule_only_within_its_context():
    packaged = import_module(f"{SERVER}.fedadam")
    rule = frozen_rule("fedadam")
    with components.defined("server rule", [rule]):
        assert components.load("server rule", {"kind": "fedadam"})[0] is rule
        assert declared_constant("server rule", "fedadam", "OPTION_SCHEMA", None) is None
    assert components.load("server rule", {"kind": "fedadam"})[0] is packaged.step
    assert "beta1" in components.signatures("server rule")["fedadam"]


def test_a_function_cannot_replace_a_plug_in(tmp_path):
    plugins.use([str(write(tmp_path, {"simulation/rules/server/fedadam.py": RULE}))])
    with pytest.raises(ConfigError, match="'fedadam' exists already"):  # noqa: SIM117
        with components.defined("server rule", [frozen_rule("fedadam")]):
            pass


@pytest.mark.slow
def test_compare_trains_functions_with_the_names_of_packaged_rules():
    rules = [frozen_rule(name) for name in NEW_RULES]
    trial = outagefl.compare(*rules, study="fedswe", methods=["fedavg_active"], seeds=1, rounds=2, clients=5)
    last = trial.metrics.query("metric == 'loss' and round == 2").set_index("method")["value"]
    assert last[NEW_RULES].nunique() == 1  # none of them has moved the model
    assert last["fedadam"] != last["fedavg_active"]


def test_compare_refuses_a_function_that_would_change_a_method_of_a_packaged_study():
    with pytest.raises(ConfigError, match="'fedau' exists already in the study fedswe"):
        outagefl.compare(frozen_rule("fedau"), study="fedswe", methods=["fedau"])
