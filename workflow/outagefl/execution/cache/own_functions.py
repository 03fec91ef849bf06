"""Select the cached runs whose scores or own functions releases up to 0.3.0 may have computed wrongly.

As in ``own_networks``, this is decided from the source, and in doubt a run is trained again.
"""

import ast
import re
from functools import cache
from pathlib import Path

from outagefl import components
from outagefl.execution.cache.own_networks import GETS_COPIES, may_have_buffers, plugin_nodes
from outagefl.execution.cache.revisions import CORRECTION
from outagefl.plugins import folders
from outagefl.study.typed_run import Spec, typed_run
from outagefl.study.validation.hook_conflicts import hooks_in

# A function that only computes a value for each sample, without reshaping, was always right.
OBJECTIVES = re.compile(
    r"sklearn|torchmetrics|torcheval|scipy|[pP]oisson|y_true|y_test|weight|ignore_index|\[(:|\.\.\.), -?\d+\]|'sum'"
    r"|\.(squeeze|flatten|view|reshape|ravel|mean|sum|var|std|norm|median|quantile|corrcoef)\(|(?<!math)\.sqrt\("
)
LOCAL_TRAINING = re.compile(r"vector_to_parameters\(\w+\.model,|client\.update\((?!module\))")
# A trained copy now brings its buffers, and BatchNorm's count of batches is now one of them.
BUFFERS = re.compile(r"state_dict|buffers\(|deepcopy|BatchNorm|update_bn")

CLASSES = {"digits": 10, "svhn": 10, "cifar10": 10, "cinic10": 10, "emnist": 47, "cifar100": 100}  # none is rare
SAMPLES_PER_CLASS = 30  # a random subset of this size lacks one of these classes less than once in a million draws


def corrections_of_functions(spec: Spec) -> dict[str, str]:
    """Return the entries that the corrections of scores and of local training add to the code in a run's key."""
    names = []
    if objective := spec.get("objective"):
        if _matches("objective", objective["kind"], OBJECTIVES, tuple(folders())):
            names.append("own-objectives")
        elif components.is_packaged("objective", objective["kind"]) and _has_corrected_score(spec):
            names.append("macro-f1-and-r2")
    if spec["engine"] == "server" and _has_corrected_training(spec):
        names.append("own-local-training")
    return {CORRECTION + name: "" for name in names}


def _has_corrected_training(spec: Spec) -> bool:
    kind, plugins = spec["rule"]["kind"], tuple(folders())
    return _matches("server rule", kind, LOCAL_TRAINING, plugins) or (
        _matches("server rule", kind, BUFFERS, plugins)
        and not GETS_COPIES.isdisjoint(hooks_in(spec))
        and may_have_buffers(spec["model"]["kind"])
    )


def _has_corrected_score(spec: Spec) -> bool:
    """Return whether a run has macro-F1 or R² on samples that may lack a class or have a constant target."""
    if {spec["objective"].get("score"), *spec["objective"].get("metrics", ())}.isdisjoint({"macro_f1", "r2"}):
        return False
    run, classes = typed_run(spec), CLASSES.get(spec["dataset"]["kind"])
    if classes is None or run.evaluated == "personal" or getattr(run, "evaluates_clients", False):
        return True
    subsets = run.evaluation.images, getattr(run.evaluation, "train_images", None)
    return any(size is not None and size < SAMPLES_PER_CLASS * classes for size in subsets)


@cache
def _matches(family: str, kind: str, pattern: re.Pattern[str], _plugins: tuple[Path, ...]) -> bool:
    """Return whether the code of a plug-in's component, or of a plug-in module that it imports, has the pattern."""
    if not components.is_plugin(family, kind):
        return False
    nodes = plugin_nodes(components.module_name(family, kind))
    # Only these nodes are read, since a docstring must not change a key.
    code = ast.Call | ast.Subscript | ast.Import | ast.ImportFrom | ast.arg
    return any(isinstance(node, code) and pattern.search(ast.unparse(node)) for node in nodes)
