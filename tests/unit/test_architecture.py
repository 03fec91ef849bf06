"""The layers of the library: imports run one way, and only two layers can change what a run computes."""

import ast
import subprocess
import sys
from functools import cache

import networkx as nx
import pytest

from outagefl.execution.cache.fingerprint import closure
from outagefl.execution.cache.keys import CHOICE_MODULES, run_code
from outagefl.study.config import load, read_yaml
from outagefl.study.expand import experiment_runs
from tests.paths import CONFIG, LIBRARY

# Each may import those before it. The modules at the top of the package come first, and are called "" here.
LAYERS = ["", "study", "data", "simulation", "execution", "analysis", "rank", "interactive", "commands", "compat"]
# Likewise the parts of analysis/.
PARTS = ["measurements", "stats", "claims", "wording", "tables", "figures", "theory", "report", "steps"]
NUMERICAL_PARTS = PARTS[:3]
READERS = tuple(f"outagefl.data.{name}." for name in ("images", "samples", "tables", "trace_tables"))
KERNELS = "outagefl.simulation.training.kernels"
ENTRY_POINTS = {"outagefl", "outagefl.__main__", "outagefl.api"}  # these put the layers together


@cache
def import_graph():
    """An edge from each module to each module that it imports, also inside functions and for type checking."""
    files = {
        ".".join(path.relative_to(LIBRARY.parent).with_suffix("").parts).removesuffix(".__init__"): path
        for path in LIBRARY.rglob("*.py")
    }
    graph = nx.DiGraph()
    for module, path in files.items():
        for node in ast.walk(ast.parse(path.read_text(encoding="utf-8"))):
            if isinstance(node, ast.ImportFrom):
                names = [f"{node.module}.{alias.name}" for alias in node.names]
                names = [name if name in files else node.module for name in names]
            elif isinstance(node, ast.Import):
                names = [alias.name for alias in node.names]
            elif isinstance(node, ast.Call) and ast.unparse(node.func) == "import_module":
                names = [argument.value for argument in node.args if isinstance(argument, ast.Constant)]
            else:
                continue
            graph.add_edges_from((module, name) for name in names if name.partition(".")[0] == "outagefl")
    assert set(graph) <= set(files), "the library imports a module by an old name"
    return graph


def layer_of(module):
    folder = [*module.split("."), ""][1]
    return folder if folder in LAYERS else ""


@pytest.mark.parametrize("layer", LAYERS)
def test_a_layer_imports_only_layers_before_it(layer):
    allowed = LAYERS[: LAYERS.index(layer) + 1]
    edges = [edge for edge in import_graph().edges if layer_of(edge[0]) == layer and edge[0] not in ENTRY_POINTS]
    assert edges
    assert [(module, imported) for module, imported in edges if layer_of(imported) not in allowed] == []


def part_of(module):
    """The part of analysis/ that a module lies in, or None."""
    _, layer, part, *_ = *module.split("."), "", ""
    return part if layer == "analysis" and part else None


def test_analysis_has_only_these_parts():
    assert {part_of(module) for module in import_graph()} - {None} == set(PARTS)


@pytest.mark.parametrize("part", PARTS)
def test_a_part_of_analysis_imports_only_parts_before_it(part):
    later = PARTS[PARTS.index(part) + 1 :]
    edges = [edge for edge in import_graph().edges if part_of(edge[0]) == part]
    assert edges
    assert [(module, imported) for module, imported in edges if part_of(imported) in later] == []


@pytest.mark.slow
def test_statistics_and_claims_load_no_library_that_draws():
    modules = sorted(module for module in import_graph() if part_of(module) in NUMERICAL_PARTS)
    program = f"import sys, {', '.join(modules)}; sys.exit('matplotlib' in sys.modules)"
    subprocess.run([sys.executable, "-c", program], cwd=LIBRARY.parent, check=True)


def test_compare_and_rank_do_not_import_each_other():
    assert not [edge for edge in import_graph().edges if set(map(layer_of, edge)) == {"rank", "interactive"}]


def test_the_layers_above_data_reach_the_readers_of_users_files_through_one_module():
    importers = {module for module, imported in import_graph().edges if f"{imported}.".startswith(READERS)}
    assert "outagefl.data.own_files" in importers
    assert {module for module in importers - ENTRY_POINTS if layer_of(module) not in ("data", "compat")} == set()


def test_the_kernels_are_reached_only_through_two_modules():
    offered = {f"{KERNELS}.layouts", f"{KERNELS}.machine_code"}
    edges = [edge for edge in import_graph().edges if edge[1].startswith(KERNELS) and not edge[0].startswith(KERNELS)]
    assert {imported for _, imported in edges} == offered
    assert {module.rpartition(".")[0] for module, _ in edges} == {"outagefl.simulation.training.backends"}


def test_only_the_package_itself_imports_compat():
    importers = {module for module, imported in import_graph().edges if layer_of(imported) == "compat"}
    assert {module for module in importers if layer_of(module) != "compat"} == {"outagefl"}


def test_the_library_does_not_import_its_own_api():
    assert "outagefl.api" not in {imported for _, imported in import_graph().edges}


def test_there_is_no_import_circle():
    graph = import_graph().copy()
    graph.remove_edge("outagefl", "outagefl.interactive.compare")  # imported when a user first asks for it
    assert [sorted(group) for group in nx.strongly_connected_components(graph) if len(group) > 1] == []


@pytest.mark.parametrize("study", ["sfg", "fedswe", "dflaa"])
def test_only_edits_of_simulation_and_data_can_train_a_run_again(study):
    """And of ``randomness``, from which every draw comes."""
    config = load(read_yaml(CONFIG / "config.yaml") | {"scale": "paper", "studies": [study]}, CONFIG)
    settings = config["study_settings"][study]
    specs = [run.spec for name in settings["experiments"] for run in experiment_runs(study, settings, name)]
    one_of_each = {(spec["rule"]["kind"], spec["model"]["kind"]): spec for spec in specs}
    modules = {module for spec in one_of_each.values() for module in run_code(spec)}
    modules |= closure(CHOICE_MODULES).keys()  # a value that is chosen changes what is trained
    assert {module.split(".")[1] for module in modules} == {"simulation", "data", "randomness"}


def test_commands_start_without_pytorch() -> None:
    """It takes seconds to import, and only training needs it."""
    program = "import sys, outagefl.__main__ as main; main.command_line(); sys.exit('torch' in sys.modules)"
    subprocess.run([sys.executable, "-c", program], cwd=LIBRARY.parent, check=True)


def test_the_help_imports_no_command_and_no_library():
    command = [sys.executable, "-v", "-m", "outagefl", "--help"]
    done = subprocess.run(command, cwd=LIBRARY.parent, check=True, capture_output=True, text=True)
    assert "dry-run    list the jobs" in done.stdout
    assert "import 'outagefl.errors'" in done.stderr
    assert [name for name in ("outagefl.commands", "pydantic", "numpy") if f"import '{name}'" in done.stderr] == []
