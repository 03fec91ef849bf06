"""Find components by name. Each kind of rule, model, graph and so on is a module that is imported only on demand.

Small components, such as the measures of claims, are functions of one shared module.

The caller passes the first arguments of a component's function. All other arguments are the component's options, so
its signature alone determines which options a configuration may give. Signatures are read from the syntax tree, so
checking a configuration imports nothing.
"""

import ast
import inspect
import os
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import contextmanager
from functools import cache, partial
from importlib import import_module
from pathlib import Path
from types import ModuleType
from typing import Any

from outagefl import hooks, plugins
from outagefl.errors import ConfigError, Mistake, MistakeKind, require_known
from outagefl.module_names import ModuleNames, names_in, names_of
from outagefl.plugins import PACKAGE, folders, is_replaceable, parse_module, places, replacements

# Family → its folder, the function that every module there defines, and how many arguments the caller passes.
# If the components are the public functions of one module, the entry has that module, and None as the function.
FAMILIES: dict[str, tuple[str, str | None, int]] = {
    "dataset": ("data/datasets", "read", 1),
    "trace": ("data/traces", "read", 1),
    "device_table": ("data/device_tables", "read", 1),
    "partition": ("simulation/scenario/partition", "split", 3),
    "topology": ("simulation/scenario/topology", "edges", 2),
    "communities": ("simulation/scenario/communities", None, 3),
    "availability": ("simulation/scenario/availability", "matrix", 3),
    "probability": ("simulation/scenario/probability", "matrix", 1),
    "base": ("simulation/scenario/base_probability", "probabilities", 3),
    "links": ("simulation/scenario/links", "losses", 2),
    "speeds": ("simulation/scenario/speeds", None, 2),
    "channel": ("simulation/scenario/channel", "received", 3),
    "devices": ("simulation/scenario/devices", "speeds", 2),
    "cohort": ("simulation/cohorts", "select", 1),
    "clock": ("simulation/clocks", "run_round", 1),
    "model": ("simulation/models", "build", 2),
    "objective": ("simulation/objectives", "objective", 0),
    "engine": ("simulation/engines", "run", 7),
    "gossip rule": ("simulation/rules/gossip", "scores", 1),
    "server rule": ("simulation/rules/server", "step", 2),
    "events rule": ("simulation/rules/inbox", "weights", 2),
    "backbone": ("simulation/backbones", "local_training", 2),
    "measure": ("analysis/measurements/measures", None, 2),
    "statistic": ("analysis/stats/contrasts", None, 1),
    "figure": ("analysis/figures", "draw", 2),
    "table": ("analysis/tables", "tabulate", 2),
    "theory check": ("analysis/theory", "check", 1),
}
# Family → a module whose public functions are further components. A component's own file takes precedence over them.
FALLBACKS = {"dataset": "data/torchvision_sets"}
# Options that every kind of a family accepts. The caller applies them, unless the component's signature has them.
# Only a cohort's are required.
COMMON_OPTIONS = {
    "dataset": ("image_size", "normalisation"),
    "partition": ("by", "quantiles"),
    "cohort": ("size",),
    "trace": ("device_window",),
    "gossip rule": ("ipw", "catch_up"),
}
LOCAL_TRAINING = "local_training"
# The functions that a rule or backbone may define, with how many arguments the engine passes. Any one of them makes a
# module a component, whose options are those of all. The functions with None only support the others.
_OF_CLIENTS = {LOCAL_TRAINING: 2, "gradient_term": 4, "personal_model": 2}
_OF_PEERS = {"private_parameters": 1, "send_message": 1, "merge_messages": 2}
_SUPPORTING = {"memory": None, "upload_bytes": None}
HOOKS: dict[str, dict[str, int | None]] = {
    "server rule": {"step": 2, **_OF_CLIENTS, **_SUPPORTING},
    "gossip rule": {"scores": 1, **_OF_CLIENTS, **_OF_PEERS, **_SUPPORTING, "update_memory": None},
    "events rule": {"weights": 2, **_OF_CLIENTS, **_OF_PEERS, **_SUPPORTING},
    "backbone": {**_OF_CLIENTS, "private_parameters": 1},
}
OF_CLAIMS = ("measure", "statistic")  # plug-ins add to these in analysis/*_measures.py and analysis/*_contrasts.py
# Measures that were added when plug-ins could already have used their names. A plug-in's function takes precedence.
NEWER_MEASURES = ("time_to_accuracy", "bytes_to_accuracy", "accuracy_at", "total_time", "total_bytes", "wasted_share")

_defined: dict[str, dict[str, dict[str, bool]]] = {}  # family → the signatures that ``defined`` has registered


@contextmanager
def defined(family: str, functions: Iterable[Callable[..., Any]]) -> Iterator[None]:
    """Register functions as components for the duration of the context, as if each had a file of its name.

    Like a plug-in's file, a function replaces a packaged component of the same name.

    Raises:
        ConfigError: A component with the name of one of the functions exists already, and may not be replaced.
    """
    own = _defined[family] = {}
    imported = {}  # the modules of replaced components, which return afterwards
    try:
        for function in functions:
            kind, arguments = function.__name__, list(inspect.signature(function).parameters.values())
            name, given = role_of(family, function)
            if not is_free_name(family, kind):
                raise ConfigError(f"{family} {kind!r} exists already; expected a function with another name")
            options = [each for each in arguments[given:] if each.kind not in (each.VAR_POSITIONAL, each.VAR_KEYWORD)]
            own[kind] = {each.name: each.default is each.empty for each in options}
            dotted = module_name(family, kind)
            if dotted in sys.modules:
                imported[dotted] = sys.modules[dotted]
            module = sys.modules[dotted] = ModuleType(kind)
            code = getattr(function_behind(function), "__code__", None)
            module.__file__ = code.co_filename if code else __file__  # error messages name this file
            setattr(module, name, function)
        yield
    finally:
        for kind in _defined.pop(family):
            sys.modules.pop(module_name(family, kind))
        sys.modules.update(imported)


def function_behind(given: Callable[..., Any]) -> Callable[..., Any]:
    """Return the function whose code runs in a partial function, a bound method or a callable object."""
    if isinstance(given, partial):
        return function_behind(given.func)
    if inspect.ismethod(given):
        return function_behind(given.__func__)
    if inspect.isroutine(given):
        return given
    method: Callable[..., Any] = getattr(type(given), "forward", type(given).__call__)  # as in PyTorch's modules
    return method


def role_of(family: str, function: Callable[..., Any]) -> tuple[str, int]:
    """Return the name that a function would have in a component's file, and how many arguments it is passed.

    The names of its first arguments tell a rule's local training, sending and merging from the family's usual function.
    """
    arguments = [*inspect.signature(function).parameters]
    if family in HOOKS and (arguments[:1] == ["module"] or arguments[1:2] == ["client"]):
        return LOCAL_TRAINING, 2
    if family in HOOKS and arguments[1:2] in (["messages"], ["msgs"]):
        return "merge_messages", 2
    if family in HOOKS and arguments[:1] == ["peer"]:
        return "send_message", 1
    return str(FAMILIES[family][1]), FAMILIES[family][2]


def is_free_name(family: str, kind: str) -> bool:
    """Return whether a user's component may have this name: it is unused, or that of a replaceable packaged one."""
    if kind not in signatures(family):
        return True
    file = source_file(family, kind)
    return file is not None and is_replaceable(file)


def lookup_state() -> str:
    """Return a text that changes when plug-ins or ``defined`` change the components, as a key for caches."""
    return f"{plugins.state()}{_defined}"


def has_defined() -> bool:
    """Return whether ``defined`` has registered a component. Unlike a file, it may change within a process."""
    return any(_defined.values())


def signatures(family: str) -> dict[str, dict[str, bool]]:
    """Return all components of a family, including those of plug-ins: kind → option → whether it is required."""
    return dict(_signatures(family, lookup_state()))


@cache
def _signatures(family: str, _state: str) -> dict[str, dict[str, bool]]:
    return (
        _old_style_signatures(family)
        | _parse_signatures(FAMILIES[family], (PACKAGE, *folders()))
        | _fallback_signatures(family)
        | _defined.get(family, {})
    )


def _fallback_signatures(family: str) -> dict[str, dict[str, bool]]:
    """Return the signatures of the functions in the family's module of ``FALLBACKS`` that no file replaces."""
    if family not in FALLBACKS:
        return {}
    functions = _parse_signatures((FALLBACKS[family], None, FAMILIES[family][2]), (PACKAGE,))
    return {kind: options for kind, options in functions.items() if not source_file(family, kind)}


def is_fallback(family: str, kind: str) -> bool:
    """Return whether a component is a function of its family's module in ``FALLBACKS``."""
    return kind in _fallback_signatures(family)


def options_of(family: str, kind: str) -> dict[str, bool]:
    """Return a component's own options and then those of its whole family, each with whether it is required."""
    own = signatures(family)[kind]
    return own | {option: family == "cohort" for option in COMMON_OPTIONS.get(family, ()) if option not in own}


def common_settings(family: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return those of a component's settings that the caller applies; see ``COMMON_OPTIONS``."""
    given = [option for option in COMMON_OPTIONS.get(family, ()) if option in settings]
    own = signatures(family).get(settings["kind"], {}) if given else {}
    return {option: settings[option] for option in given if option not in own}


def own_settings(family: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return a component's kind and the settings that its own function takes: all but the ``common_settings``."""
    common = common_settings(family, settings)
    return {key: value for key, value in settings.items() if key not in common}


def _old_style_signatures(family: str) -> dict[str, dict[str, bool]]:
    """Return the signatures of the components that define only the function which an earlier release asked for."""
    old_functions = hooks.compatibility().component_functions
    if family not in old_functions:
        return {}
    roots = (PACKAGE, *folders())  # an archive has its plug-ins inside the package
    old = _parse_signatures(old_functions[family], roots)
    return {kind: options for kind, options in old.items() if kind not in _parse_signatures(FAMILIES[family], roots)}


@cache
def _parse_signatures(declared: tuple[str, str | None, int], roots: tuple[Path, ...]) -> dict[str, dict[str, bool]]:
    """Read the signatures of a family, given as in ``FAMILIES``, from the source files below the roots."""
    place, function, given = declared
    if function:
        files = [path for root in roots for folder in places(root, place) for path in folder.glob("*.py")]
        files = sorted(path for path in files if path not in replacements(roots))
    else:
        files = [PACKAGE / f"{place}.py", *sorted(set(_plugin_functions(place, roots).values()))]
    of_family = next((each for family, each in HOOKS.items() if FAMILIES[family] == declared), {})
    passed = {function: given} | {name: count for name, count in of_family.items() if count is not None}
    options: dict[str, dict[str, bool]] = {}
    for path in files:
        found: dict[str, dict[str, bool]] = {}  # by function
        for node in parse_module(path).body:
            if isinstance(node, ast.FunctionDef) and (node.name in passed if function else node.name[0] != "_"):
                positional = [*node.args.posonlyargs, *node.args.args]
                required = len(positional) - len(node.args.defaults)
                defaults = [*[None] * required, *node.args.defaults, *node.args.kw_defaults]
                arguments = list(zip([*positional, *node.args.kwonlyargs], defaults, strict=True))
                own = arguments[passed.get(node.name, given) :]
                found[node.name] = {argument.arg: default is None for argument, default in own}
        if not function:
            options |= found
        elif found:
            every = [name for each in found.values() for name in each]
            options[path.stem] = {name: any(each.get(name) for each in found.values()) for name in every}
    return options


def defines(family: str, kind: str, name: str) -> bool:
    """Return whether a component's module defines, assigns or imports a name. Nothing is imported."""
    return name in module_names(family, kind).defined


def is_helper(family: str, kind: str, name: str) -> bool:
    """Return whether a gossip rule calls its function for memory itself, as it had to before these were hooks."""
    return family == "gossip rule" and name in ("memory", "update_memory") and name in module_names(family, kind).called


def module_names(family: str, kind: str) -> ModuleNames:
    """Return the top-level names of a component's module."""
    if kind in _defined.get(family, {}):
        return names_of(sys.modules[module_name(family, kind)])
    file = source_file(family, kind)
    return names_in(file) if file else ModuleNames()


@cache
def _plugin_functions(place: str, roots: tuple[Path, ...]) -> dict[str, Path]:
    """Return the file of each function that plug-ins add to a shared module; ConfigError if a name is taken."""
    if place not in [FAMILIES[family][0] for family in OF_CLAIMS]:
        return {}
    ours = PACKAGE / f"{place}.py"
    theirs = [file for root in roots for file in sorted(root.glob(f"analysis/*_{ours.name}"))]
    owners: dict[str, Path] = {}
    for file in (ours, *theirs):
        for node in parse_module(file).body:
            is_public = isinstance(node, ast.FunctionDef) and (name := node.name)[0] != "_"
            if is_public and not (file == ours and name in NEWER_MEASURES) and owners.setdefault(name, file) != file:
                raise ConfigError(f"{file}: {owners[name]} already defines a function {name!r}; expected another name")
    return {name: file for name, file in owners.items() if file != ours}


def added_by(family: str, kind: str) -> Path | None:
    """Return the file of a measure or statistic that a plug-in provides, or None for any other component."""
    return _plugin_functions(FAMILIES[family][0], (PACKAGE, *folders())).get(kind) if family in OF_CLAIMS else None


def module_name(family: str, kind: str) -> str:
    """Return the dotted name of a component's module, such as ``outagefl.simulation.rules.gossip.sfg``."""
    if file := added_by(family, kind):
        return f"outagefl.analysis.{file.stem}"
    if is_fallback(family, kind):
        return ".".join(["outagefl", *FALLBACKS[family].split("/")])
    families = hooks.compatibility().component_functions if kind in _old_style_signatures(family) else FAMILIES
    place, function, _ = families[family]
    return ".".join(["outagefl", *place.split("/"), *([kind] if function else [])])


def source_file(family: str, kind: str) -> Path | None:
    """Return the file of a component, or None if it has no file of its own."""
    if kind in _defined.get(family, {}):
        return None
    return _source_file(FAMILIES[family][0], kind, (PACKAGE, *folders()))


def is_packaged(family: str, kind: str) -> bool:
    """Return whether a component has its own file in the package, and no plug-in replaces it."""
    file = source_file(family, kind)
    return file is not None and str(file).startswith(f"{PACKAGE}{os.sep}")


def is_plugin(family: str, kind: str) -> bool:
    """Return whether a component has its own file in a plug-in. One without a file is neither this nor packaged."""
    return source_file(family, kind) is not None and not is_packaged(family, kind)


@cache
def _source_file(place: str, kind: str, roots: tuple[Path, ...]) -> Path | None:
    files = (folder / f"{kind}.py" for root in roots for folder in places(root, place))
    file = next(filter(Path.is_file, files), None)
    return replacements(roots).get(file, file) if file else None


def check(family: str, settings: Mapping[str, Any], where: str, names: Iterable[str] = ()) -> None:
    """Check a component's settings against its signature.

    Args:
        family: The component's family, such as ``topology``.
        settings: Its ``kind`` and options.
        where: The place in the configuration, with which messages begin.
        names: The short names that are valid in place of a kind. The message for an unknown kind suggests them too.

    Raises:
        ConfigError: The kind is missing or unknown, an option is unknown, or a required option is missing.
    """
    kinds = signatures(family)
    if "kind" not in settings:
        message = f"{where}: {dict(settings)} has no kind; expected one of {', '.join(kinds)}"
        raise ConfigError(Mistake(message, MistakeKind.BAD_VALUE, where, subject=repr(dict(settings))))
    kind, (place, function, _) = settings["kind"], FAMILIES[family]
    for folder in folders() if function and isinstance(kind, str) and kind not in kinds else ():
        for file in folder.rglob(f"{kind}.py"):
            expected = f"expected a function {function!r} in {folder / place / file.name}"
            if hooks_with_options := [name for name, given in HOOKS.get(family, {}).items() if given]:
                expected += f", or one of {', '.join(hooks_with_options[1:])}"
            message = f"{where}: {file}: no {family}; {expected}"
            raise ConfigError(Mistake(message, MistakeKind.BAD_VALUE, where, subject=repr(kind)))
    require_known(family, [kind], [*names, *kinds], where)
    options = options_of(family, kind)
    require_known(f"option of {family} {kind}", [name for name in settings if name != "kind"], options, where)
    if missing := [option for option, required in options.items() if required and option not in settings]:
        others = f", and also {', '.join(map(repr, missing[1:]))}" if missing[1:] else ""
        message = f"{where}: {family} {kind!r} needs the option {missing[0]!r}{others}"
        raise ConfigError(Mistake(message, MistakeKind.MISSING_KEY, where, (), missing[0], f"{family} {kind}"))


def ordered(family: str, settings: Mapping[str, Any]) -> dict[str, Any]:
    """Return checked settings with their options in the order of the signature, however they were written."""
    return {key: settings[key] for key in ("kind", *options_of(family, settings["kind"])) if key in settings}


def load(family: str, settings: Mapping[str, Any]) -> tuple[Callable[..., Any], dict[str, Any]]:
    """Import a component whose settings have been checked, and return its function and its options."""
    kind = settings["kind"]
    module = import_module(module_name(family, kind))
    if kind in _old_style_signatures(family):
        function = hooks.compatibility().adapt_component(family, module)
    elif is_fallback(family, kind):
        function = getattr(module, kind)
    elif family in HOOKS:
        function = next(getattr(module, name) for name in HOOKS[family] if hasattr(module, name))
    else:
        function = getattr(module, FAMILIES[family][1] or kind)
    return function, {key: value for key, value in settings.items() if key != "kind"}
