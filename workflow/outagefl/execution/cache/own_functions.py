"""Select the cached runs whose scores or own functions releases up to 0.3.0 may have computed wrongly.

As in ``own_networks``, this is decided from the source, and in doubt a run is trained again.
"""

import ast
import re
from functools import cache
from pathlib import Path

from outagefl import components
from outagefl.execution.cache.fingerprint import source_of
from outagefl.execution.cache.revisions import CORRECTION, own_code
from outagefl.plugins import PACKAGE, folders, parse_module
from outagefl.study.typed_run import Spec, typed_run

# A function that only computes a value for each sample, without reshaping, was always right.
OBJECTIVES = re.compile(
    r"sklearn|torchmetrics|torcheval|scipy|[pP]oisson|y_true|y_test|weight|ignore_index|\[(:|\.\.\.), -?\d+\]|'sum'"
    r"|\.(squeeze|flatten|view|reshape|ravel|mean|sum|var|std|norm|median|quantile|corrcoef)\(|(?<!math)\.sqrt\("
)
LOCAL_TRAINING = re.compile(r"vector_to_parameters\(\w+\.model,|client\.update\((?!module\))")


def corrections_of_functions(spec: Spec) -> dict[str, str]:
    """Return the entries that the corrections of scores and of local training add to the code in a run's key."""
    names = []
    if objective := spec.get("objective"):
        if _matches("objective", objective["kind"], OBJECTIVES, tuple(folders())):
            names.append("own-objectives")
        elif components.is_packaged("objective", objective["kind"]) and _has_corrected_score(spec):
            names.append("scores-by-client")
    if spec["engine"] == "server" and _matches("server rule", spec["rule"]["kind"], LOCAL_TRAINING, tuple(folders())):
        names.append("own-local-training")
    return {CORRECTION + name: "" for name in names}


def _has_corrected_score(spec: Spec) -> bool:
    run, used = typed_run(spec), {spec["objective"].get("score"), *spec["objective"].get("metrics", ())}
    by_client = run.evaluated == "personal" or getattr(run, "evaluates_clients", False)
    return by_client and not used.isdisjoint({"macro_f1", "r2"})


@cache
def _matches(family: str, kind: str, pattern: re.Pattern[str], _plugins: tuple[Path, ...]) -> bool:
    """Return whether the code of a plug-in's component, or of a plug-in module that it imports, has the pattern."""
    if not components.is_plugin(family, kind):
        return False
    files = [source_of(name) for name in own_code([components.module_name(family, kind)])]
    nodes = (node for file in files if file and PACKAGE not in file.parents for node in ast.walk(parse_module(file)))
    # Only these nodes are read, since a docstring must not change a key.
    code = ast.Call | ast.Subscript | ast.Import | ast.ImportFrom | ast.arg
    return any(isinstance(node, code) and pattern.search(ast.unparse(node)) for node in nodes)
