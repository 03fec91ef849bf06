"""Find where a user's code reads the clock or draws random numbers without a seed. The code is not executed.

The search relies on the names of the functions that are called. It therefore only warns and never refuses code: a
clock may be read just to time a step.
"""

import ast
import dis
import inspect
import re
import sys
import textwrap
from collections.abc import Callable, Iterator, Mapping
from contextlib import suppress
from itertools import takewhile
from types import FunctionType, ModuleType
from typing import Any

from outagefl import plugins
from outagefl.errors import ConfigError

ADVICE = 'so the same seed may give different results (docs/reference/plugins.md, "Random numbers")'
CLOCK = re.compile(r"time\.(time|monotonic|perf_counter|process_time)(_ns)?|(datetime|pandas)\.\w+\.(now|utcnow|today)")
ENTROPY = re.compile(r"os\.(urandom|getrandom|getpid)|uuid\.uuid[14]|secrets\.\w+|random\.SystemRandom|torch\.seed")
GENERATOR = re.compile(r"numpy\.random\.(default_rng|[A-Z]\w+)|random\.Random|outagefl\.randomness\.generator")
SEEDING = re.compile(r"(numpy\.)?random\.seed|torch\.manual_seed")
DRAW = re.compile(r"(numpy\.)?random\.\w+|scipy\.stats\..*rvs")
TORCH_DRAW = re.compile(
    r"torch\.(rand(n|int|perm)?(_like)?|normal|bernoulli|multinomial|poisson|distributions\..*sample)"
    r"|.*\.(normal|uniform|bernoulli|random|exponential)_"
)
MODULES = ("time", "datetime", "os", "uuid", "secrets", "random", "numpy.random", "torch")


def plugin_notes() -> Iterator[str]:
    """Yield a warning for each suspicious call in the plug-ins that are in use."""
    for folder in filter(lambda folder: folder.is_dir(), plugins.folders()):
        for module, file in plugins.files(folder).items():
            # The trainer seeds these global generators before it builds a network and before each client's round.
            seeded = {"torch", "numpy", "random", "scipy"} if module.startswith("simulation/models/") else set()
            with suppress(ConfigError):  # a syntax error is reported when the file is needed
                tree = plugins.parse_module(file)
                for line, finding in _findings(tree, _imports(tree), seeded):
                    yield f"{file}, line {line}: {finding}, {ADVICE}"


def function_notes(rule: Callable[..., Any]) -> Iterator[str]:
    """Yield a warning for each suspicious call in a function, its attributes, or their helpers in its module."""
    functions = [each for each in (rule, *vars(rule).values()) if isinstance(each, FunctionType)]
    for function in functions:  # the loop appends to this list
        used = _outer_variables(function)
        names = {name: dotted for name, value in used.items() if (dotted := _dotted_name(value))}
        tree = _syntax_tree(function)
        for _, finding in _findings(tree, names | _imports(tree), set()):
            yield f"{function.__name__}: {finding}, {ADVICE}"
        for name, value in used.items():
            if GENERATOR.fullmatch(_dotted_name(type(value))):
                yield f"{function.__name__}: {name} is a generator that all runs share, {ADVICE}"
            if isinstance(value, FunctionType) and value.__module__ == function.__module__ and value not in functions:
                functions.append(value)


def _outer_variables(function: FunctionType) -> dict[str, Any]:
    """Return the global and closure variables that a function uses, by name."""
    codes = [function.__code__]
    for code in codes:
        codes.extend(filter(inspect.iscode, code.co_consts))
    names = [step.argval for code in codes for step in dis.get_instructions(code) if step.opname == "LOAD_GLOBAL"]
    used = {name: function.__globals__[name] for name in names if name in function.__globals__}
    with suppress(ValueError):  # a variable of the enclosing function has no value yet
        used |= inspect.getclosurevars(function).nonlocals
    return used


def _dotted_name(value: Any) -> str:
    """Return the name of a module or of a member of one of ``MODULES``, and an empty string for other values."""
    if isinstance(value, ModuleType):
        return value.__name__
    name = str(getattr(value, "__name__", ""))
    owners = [
        module for module in MODULES if module in sys.modules and vars(sys.modules[module]).get(name, ...) is value
    ]
    return f"{owners[0]}.{name}" if owners else ""


def _syntax_tree(function: FunctionType) -> ast.Module:
    """Return a function's syntax tree. Without source, as at a prompt, rebuild its calls from the byte code."""
    with suppress(OSError, SyntaxError):
        return ast.parse(textwrap.dedent(inspect.getsource(function)))
    steps = [step for step in dis.get_instructions(function) if step.opname not in ("PUSH_NULL", "PRECALL")]
    calls = []
    for place, step in enumerate(steps):
        if step.opname in ("LOAD_GLOBAL", "LOAD_DEREF", "LOAD_FAST") and step.argval.isidentifier():
            chain = [step, *takewhile(lambda each: each.opname in ("LOAD_ATTR", "LOAD_METHOD"), steps[place + 1 :])]
            following = steps[place + len(chain)]
            arguments = "" if following.opname == "CALL" and not following.arg else "..."
            calls.append(f"{'.'.join(each.argval for each in chain)}({arguments})")
    return ast.parse(f"lambda: [{', '.join(calls)}]")


def _imports(tree: ast.Module) -> dict[str, str]:
    """Return the full dotted name behind each imported name."""
    names = {}
    for node in ast.walk(tree):
        if isinstance(node, ast.Import):
            for alias in node.names:
                package = alias.name.partition(".")[0]
                names[alias.asname or package] = alias.name if alias.asname else package
        elif isinstance(node, ast.ImportFrom):
            names |= {alias.asname or alias.name: f"{node.module}.{alias.name}" for alias in node.names}
    return names


def _findings(tree: ast.Module, names: Mapping[str, str], seeded: set[str]) -> Iterator[tuple[int, str]]:
    """Yield the line number and a description of each suspicious call.

    Args:
        tree: The code to search.
        names: The full dotted name behind each name that the code uses.
        seeded: The packages whose global generator is already seeded.
    """
    calls = {}
    for node in ast.walk(tree):
        if isinstance(node, ast.Call):
            first, dot, rest = ast.unparse(node.func).partition(".")
            calls[node] = names.get(first, "") + dot + rest
    functions = [node for node in ast.walk(tree) if isinstance(node, ast.FunctionDef | ast.Lambda)]
    in_functions = {node for function in functions for node in ast.walk(function)}
    # A seed that is set on import fixes only the first run of a process.
    seeding = [name for call, name in calls.items() if SEEDING.fullmatch(name) and call in in_functions]
    seeded = seeded | {name.partition(".")[0] for name in seeding}
    for call in sorted(calls, key=lambda call: call.lineno):
        if fault := _diagnose(call, calls[call], seeded, on_import=call not in in_functions):
            yield call.lineno, f"{ast.unparse(call.func)}() {fault}"


def _diagnose(call: ast.Call, name: str, seeded: set[str], *, on_import: bool) -> str:
    """Return why a call is not deterministic, or an empty string if it looks harmless."""
    keywords = {each.arg for each in call.keywords if ast.unparse(each.value) != "None"}
    if CLOCK.fullmatch(name):
        return "reads the clock"
    if ENTROPY.fullmatch(name):
        return "differs from process to process"
    if GENERATOR.fullmatch(name) or SEEDING.fullmatch(name):
        if not keywords and all(ast.unparse(each) == "None" for each in call.args):
            return "has no seed"
        return "seeds a generator that all runs share" if on_import else ""
    package = "torch" if TORCH_DRAW.fullmatch(name) else name.partition(".")[0]
    is_draw = DRAW.fullmatch(name) or TORCH_DRAW.fullmatch(name)
    has_seed = (package in seeded and not on_import) or keywords & {"generator", "random_state"}
    return "draws from a global generator" if is_draw and not has_seed else ""
