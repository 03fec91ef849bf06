"""Each call of ``compare`` trains what the user's files hold now, and leaves nothing behind for the next."""

import importlib
import json
import os
import py_compile
import shutil
import subprocess
import sys

import pytest

import outagefl
from outagefl import components, plugins
from outagefl.errors import ConfigError, TrainingError
from tests.paths import LIBRARY
from tests.unit.test_plugins import write

pytestmark = pytest.mark.usefixtures("no_plugins")

SETTING = {
    "dataset": "digits",
    "partition": "iid",
    "clients": 4,
    "rounds": 2,
    "availability": "always",
    "topology": "ring",
    "evaluated": "clients",
    "evaluation": {"every": 2},
    "model": {"kind": "mlp", "hidden": []},
    "training": {"steps": 1, "batch_size": 16, "learning_rate": 0.1},
}
RULE = "simulation/rules/gossip/own.py"
# A client has two neighbours, so its own weight is OWN / (OWN + 2).
SCORES = "import numpy as np\ndef scores(view):\n    return 1 + (OWN - 1) * np.eye(len(view.lag))\n"


def study(folder, files, rule="own", **setting):
    content = {
        "title": "Mine",
        "engine": "gossip",
        "own_settings": True,
        "seeds": 1,
        "analysis": {"figures": []},
        "setting": SETTING | setting,
        "methods": {"a": {"rule": rule}},
        "experiments": {"main": {"title": "Main", "methods": ["a"]}},
    }
    return write(folder, {"study.yaml": json.dumps(content), **files})


def own_weight(folder, **arguments):
    metrics = outagefl.compare(study=folder, seeds=1, cores=1, **arguments).metrics
    return round(metrics.query("metric == 'self_weight'")["value"].mean(), 3)


def edit_unnoticeably(file, old, new):
    """Leave bytecode of the old text, and keep the file's size and time."""
    py_compile.compile(file)
    before = file.stat()
    file.write_text(file.read_text().replace(old, new))
    os.utime(file, ns=(before.st_atime_ns, before.st_mtime_ns))


@pytest.mark.parametrize(
    ("head", "edited"),
    [
        ("OWN = 2", RULE),
        ("from outagefl.simulation.mine.values import OWN", "simulation/mine/values.py"),
        ("from ._values import OWN", "simulation/rules/gossip/_values.py"),
        ("from beside_the_script import OWN", "beside_the_script.py"),
    ],
)
def test_an_edit_is_seen_even_if_it_keeps_size_and_time(tmp_path, monkeypatch, head, edited):
    folder = study(tmp_path / "mine", {edited: "OWN = 2"} | {RULE: f"{head}\n{SCORES}"})
    monkeypatch.syspath_prepend(folder)
    assert own_weight(folder) == 0.5
    edit_unnoticeably(folder / edited, "OWN = 2", "OWN = 6")
    assert own_weight(folder) == 0.75


def test_an_edit_is_seen_in_modules_that_the_caller_has_imported(tmp_path, monkeypatch):
    files = {RULE: f"from imported_before import OWN\n{SCORES}", "imported_before.py": "OWN = 2"}
    folder = study(tmp_path / "mine", files)
    monkeypatch.syspath_prepend(folder)
    plugins.use([str(folder)])
    rule = importlib.import_module("outagefl.simulation.rules.gossip.own")
    helper = sys.modules["imported_before"]
    edit_unnoticeably(folder / "imported_before.py", "2", "6")
    assert own_weight(folder) == 0.75
    assert sys.modules[rule.__name__] is rule
    assert sys.modules.pop("imported_before") is helper


def test_a_job_of_the_workflow_ignores_outdated_bytecode(tmp_path):
    folder = write(tmp_path / "mine", {RULE: "OWN = 2"})
    edit_unnoticeably(folder / RULE, "2", "6")
    program = "import outagefl.plugins; from outagefl.simulation.rules.gossip.own import OWN; print(OWN)"
    environment = os.environ | {"PYTHONPATH": str(LIBRARY.parent), plugins.VARIABLE: str(folder)}
    assert subprocess.check_output([sys.executable, "-c", program], env=environment, text=True) == "6\n"


def test_new_options_files_and_settings_are_seen(tmp_path):
    folder = study(tmp_path / "mine", {RULE: f"OWN = 2\n{SCORES}"})
    assert own_weight(folder) == 0.5
    from_file = SCORES.replace("view)", "view, *, path)").replace("OWN", "np.loadtxt(path)")
    write(folder, {RULE: from_file, "own.txt": "6"})
    with pytest.raises(ConfigError, match="needs the option 'path'"):
        own_weight(folder)
    study(folder, {}, {"kind": "own", "path": str(folder / "own.txt")})
    assert own_weight(folder) == 0.75
    write(folder, {"own.txt": "8"})
    assert own_weight(folder) == 0.8
    study(folder, {"simulation/rules/gossip/added.py": f"OWN = 2\n{SCORES}"}, "added", topology="complete")
    assert own_weight(folder) == 0.4


def test_an_edited_scenario_is_seen(tmp_path):
    graph = "import numpy as np\ndef edges(clients, rng):\n    return np.array([[0, 1], [0, 2], [0, 3]])\n"
    folder = study(tmp_path / "mine", {"simulation/scenario/topology/drawn.py": graph}, "dfedavg", topology="drawn")
    assert own_weight(folder) == pytest.approx((1 / 4 + 3 / 2) / 4, abs=1e-3)
    edit_unnoticeably(folder / "simulation/scenario/topology/drawn.py", "[0, 3]", "[2, 3]")
    assert own_weight(folder) == pytest.approx((2 / 3 + 2 / 2) / 4, abs=1e-3)


def test_a_copy_of_a_folder_trains_its_own_code(tmp_path):
    first = study(tmp_path / "first", {RULE: f"OWN = 2\n{SCORES}"})
    assert own_weight(first) == 0.5
    second = shutil.copytree(first, tmp_path / "second")
    edit_unnoticeably(second / RULE, "OWN = 2", "OWN = 6")
    assert [own_weight(second), own_weight(first)] == [0.75, 0.5]


def test_a_replaced_rule_returns_after_the_call(tmp_path):
    replacing = study(tmp_path / "one", {"simulation/rules/gossip/metropolis.py": f"OWN = 2\n{SCORES}"}, "metropolis")
    with pytest.warns(UserWarning, match="replaces the packaged 'metropolis'"):
        assert own_weight(replacing) == 0.5
    assert own_weight(study(tmp_path / "two", {}, "metropolis")) == 0.333


@pytest.mark.parametrize(("raised", "error"), [("ValueError", TrainingError), ("KeyboardInterrupt", KeyboardInterrupt)])
def test_a_failed_call_leaves_nothing_behind(tmp_path, monkeypatch, raised, error):
    monkeypatch.chdir(tmp_path)
    untidy = (
        "import os, sys\nos.environ['LEFT'] = '1'\nsys.path.append(os.path.dirname(__file__))\n"
        f"__import__('_left')\nos.chdir('/')\ndef scores(view):\n    raise {raised}\n"
    )
    folder = study(tmp_path / "mine", {RULE: untidy, "simulation/rules/gossip/_left.py": ""})
    before = dict(os.environ), list(sys.path), os.getcwd()
    with pytest.raises(error):
        own_weight(folder)
    assert (dict(os.environ), sys.path, os.getcwd()) == before
    assert not {"_left", "outagefl.simulation.rules.gossip.own"} & sys.modules.keys()
    assert "own" not in components.signatures("gossip rule")
    assert importlib.util.find_spec("outagefl.simulation.rules.gossip.own") is None
    assert own_weight(write(folder, {RULE: f"OWN = 2\n{SCORES}"})) == 0.5
