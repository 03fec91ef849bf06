"""What a user's own network adds to the cache key of its runs, beyond the digest of its code.

1. The checksums of the files and folders that its options name, such as pretrained weights (see ``named_files``).
2. A correction, if earlier releases may have trained it wrongly: they replaced its weights, left its random layers
   unseeded, decayed its frozen parameters, or let server rules extrapolate its buffers. Planning imports neither
   PyTorch nor the user's code, so this is decided from the source. When in doubt the run is trained again. A network of
   plain layers with their default weights keeps its key.
3. A correction, if a rule gets copies of it, which once mishandled hooks and scripted layers.
"""

import ast
import re
import sys
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from outagefl import components
from outagefl.execution.cache.fingerprint import source_of
from outagefl.execution.cache.named_files import named_files
from outagefl.execution.cache.revisions import CORRECTION, own_code
from outagefl.plugins import PACKAGE, folders, parse_module
from outagefl.study.typed_run import Spec
from outagefl.study.validation.hook_conflicts import hooks_in

NAME = "own-networks"  # of the correction in releases/corrections.yaml
COPIES = "network-copies"  # likewise
GETS_COPIES = frozenset({components.LOCAL_TRAINING, "personal_model"})  # the functions of a rule that get a copy
PARAMETER_HOOKS = ("register_hook", "register_post_accumulate_grad_hook")
LAYER_HOOKS = re.compile(r"register_(full_)?(forward|backward)_(pre_)?hook")

# Code from any other package may do anything to a network.
HARMLESS_IMPORTS = re.compile(r"(torch|numpy)(\.|$)|outagefl\.(?!simulation\.models\.(resnet18|residual_cnn))")
AFFECTED_NAMES = re.compile(
    r"weight(_.*)?$|bias$|init$|.*load|.*state_dict|.*[pP]arameter|parametriz|apply$|data$|requires_grad|[gs]etattr$"
    r"|hub$|.*[bB]uffer|.*(Batch|Instance)Norm|spectral_norm|Lazy|Embedding|LSTM|GRU|RNN|.*Attention|Transformer"
    r"|.*rand|.*[dD]ropout\dd|.*[aA]lpha_?[dD]ropout|[rR][rR]e[lL][uU]|Fractional|bernoulli|normal_?$|uniform_?$"
    r"|multinomial|poisson|gumbel|distributions|.*_attention"
)


def key_of_network(spec: Spec) -> dict[str, str]:
    """Return the entries that a run's network adds to the code in its key."""
    model = spec["model"]
    entries = named_files("model", "model", model)
    module, plugins = components.module_name("model", model["kind"]), tuple(folders())
    if _may_have_been_wrong(module, plugins):
        entries[CORRECTION + NAME] = ""
    if _was_miscopied(module, plugins) and not GETS_COPIES.isdisjoint(hooks_in(spec)):
        entries[CORRECTION + COPIES] = ""
    return entries


@cache
def _was_miscopied(module: str, _plugins: tuple[Path, ...]) -> bool:
    """Return whether a plug-in's network is scripted, or has a hook that is on a tensor or may be a closure."""
    nodes = list(plugin_nodes(module))
    functions = [node for node in nodes if isinstance(node, ast.FunctionDef)]
    statements = [statement for function in functions for statement in function.body]
    inner_nodes = [node for statement in statements for node in ast.walk(statement)]
    closures = {node.name for node in inner_nodes if isinstance(node, ast.FunctionDef)}
    for node in nodes:
        match node:
            case ast.Attribute(attr=name) if name in (*PARAMETER_HOOKS, "jit"):
                return True
            case ast.Call(ast.Attribute(attr=name), [hook, *_]) if LAYER_HOOKS.fullmatch(name):
                if isinstance(hook, ast.Lambda | ast.Call) or ast.unparse(hook) in closures:
                    return True
    return False


def may_have_buffers(kind: str) -> bool:
    """Return whether a network may have buffers, such as those of BatchNorm."""
    is_known = kind in ("residual_cnn", "resnet18", "torchvision")
    return is_known or _may_have_been_wrong(components.module_name("model", kind), tuple(folders()))


@cache
def _may_have_been_wrong(module: str, _plugins: tuple[Path, ...]) -> bool:
    """Return whether a plug-in's network, or a plug-in module that it imports, uses anything that was mishandled."""
    return any(map(_is_affected, plugin_nodes(module)))


def plugin_nodes(module: str) -> Iterator[ast.AST]:
    """Yield the syntax nodes of a plug-in's module, and of the plug-in modules that it imports."""
    for file in map(source_of, own_code([module])):
        if file and PACKAGE not in file.parents:
            yield from ast.walk(parse_module(file))


def _is_affected(node: ast.AST) -> bool:
    match node:
        case ast.Import(names=names):
            return not all(_is_harmless_import(alias.name) for alias in names)
        case ast.ImportFrom(module=module, names=names, level=level):
            origins = [f"{module}.{alias.name}" for alias in names if not level]
            return not all(map(_is_harmless_import, origins)) or any(_is_affected_name(each.name) for each in names)
        case ast.Call(func=ast.Attribute(value=ast.Name("self"), attr="dropout")):
            return False  # a layer, whose own class is judged where it is created
        case ast.Call(func=ast.Attribute(attr="dropout") | ast.Name("dropout")):
            return True
        case ast.Attribute(attr=name) | ast.Call(func=ast.Name(name)):
            return _is_affected_name(name)
    return False


def _is_affected_name(name: str) -> bool:
    return bool(AFFECTED_NAMES.match(name))


def _is_harmless_import(name: str) -> bool:
    package = name.partition(".")[0]
    is_standard = package in sys.stdlib_module_names and package not in ("random", "secrets", "pickle", "importlib")
    return is_standard or (bool(HARMLESS_IMPORTS.match(name)) and not any(map(_is_affected_name, name.split(".")[1:])))
