"""Cache keys: the path of every run and input, made from everything that can change its numbers.

A run's key is a hash of its spec, of the revision of its code (``revisions``) and of the paths of its inputs. An
input's key is made in the same way, down to the checksum of the source that its data come from. So a file that exists
under its key is never out of date, and a run is trained again exactly when one of these three things changes.
"""

import hashlib
import os
import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Any

from outagefl import components
from outagefl.execution.cache.defaults import changed_defaults_of_input, changed_defaults_of_run
from outagefl.execution.cache.fingerprint import closure
from outagefl.execution.cache.named_files import FILE, Spelling, as_hashed, named_files
from outagefl.execution.cache.own_functions import corrections_of_functions
from outagefl.execution.cache.own_networks import key_of_network
from outagefl.execution.cache.revisions import CORRECTION, revision
from outagefl.execution.provenance.local_paths import PATH_BEGINNINGS, map_texts
from outagefl.study.expand import canonical_json
from outagefl.study.resolve import HOLDOUT, choice_of, chosen_option, nested_components, walk_components
from outagefl.study.typed_run import AnyRun, Spec, typed_run

FORMAT = 1  # part of every key, so it never changes; records have a format number of their own
LONGEST_SLUG = 200  # bytes: options may be any text, and a file's name has at most 255
CHOICE_MODULES = ["outagefl.simulation.scores"]  # the modules that choose the best point of a grid
SEARCH_MODULES = [*CHOICE_MODULES, "outagefl.simulation.range_search"]  # those that carry out a range search
OPTIONAL_CODE = ("channel", "cohort", "clock", "objective", "backbone")  # they run during training, if a run has them
ONCE_IGNORED = ("gradient_term", "personal_model")  # up to 0.3.0, gossip runs were cached without calling these hooks
HOOK = "hook:"  # precedes such a name in the key of a run that calls it
HOLDOUT_MODULE = "outagefl.data.holdout"  # makes the data set of tuning trials from a prepared one


@dataclass(frozen=True)
class InputKind:
    """How one kind of input is made.

    Attributes:
        fields: The fields of a run's spec that it depends on, in addition to its own component.
        beside: The run's other inputs that it is made from, in addition to those nested in its component.
        module: The module whose function ``create`` or ``create_<kind>`` makes it.
        suffix: The suffix of its file, or an empty string for a folder.
    """

    fields: tuple[str, ...] = ()
    beside: tuple[str, ...] = ()
    module: str = "outagefl.simulation.scenario.inputs"
    suffix: str = ".npz"


INPUTS = {
    "dataset": InputKind(module="outagefl.data.image_data", suffix=""),
    "partition": InputKind(("clients", "seed"), ("dataset",)),
    "topology": InputKind(("clients", "seed")),
    "links": InputKind(("seed",), ("topology",)),
    "speeds": InputKind(("clients", "seed")),
    "trace": InputKind(module="outagefl.data.trace"),
    "device_table": InputKind(module="outagefl.data.device_table"),
    "devices": InputKind(("clients", "seed")),
    "probability": InputKind(("clients", "rounds", "seed"), ("partition",)),
    "communities": InputKind(("clients", "seed"), ("topology",)),
    "availability": InputKind(("clients", "rounds", "seed")),
}
SOURCED = ("dataset", "trace", "device_table")  # the inputs that are read from a source in the catalog


@dataclass(frozen=True)
class Input:
    """A file that runs share: a prepared data set, a partition, a graph, its links, an availability matrix and so on.

    Attributes:
        what: Its kind, a key of ``INPUTS``.
        spec: The part of a run's spec that it depends on.
        needs: The paths of the inputs that it is made from, by the names under which its function expects them.
        source: For a data set or trace, the name of its source in the catalog.
        spelling: If its key is one that an earlier release made from the paths of its files, those paths.
    """

    what: str
    spec: Spec
    needs: dict[str, str]
    source: str | None
    spelling: Spelling | None = None

    @property
    def made_from(self) -> Spec:
        """Its settings together with the paths of the inputs that it needs."""
        return {**self.spec, "needs": self.needs}


@dataclass(frozen=True)
class PlannedRun:
    """One training run.

    Attributes:
        spec: Its settings in the form that is hashed. ``settings`` is the typed form.
        inputs: The paths of its inputs below the results folder, by kind.
        method: Its method's name in the first experiment that has it, for messages. A tuning trial has none.
        spelling: If its key is one that an earlier release made from the paths of its files, those paths.
    """

    spec: Spec
    inputs: dict[str, str]
    method: str = ""
    spelling: Spelling | None = None

    @property
    def settings(self) -> AnyRun:
        """The run's settings as a typed value. Hyperparameters that are still to be tuned have their first values."""
        return typed_run(self.spec)


def run_path(run: PlannedRun) -> str:
    """Return a run's folder below the results folder, such as ``runs/sfg/sfg_cut-digits-markov-s3-1a2b3c4d``."""
    return next(paths_of_seeds([run]))


def paths_of_seeds(runs: Sequence[PlannedRun]) -> Iterator[str]:
    """Yield the ``run_path`` of runs whose specs differ only in the seed. Their code is looked up once."""
    spec = runs[0].spec
    folder = run_stem(spec)
    hashed = as_hashed(spec, runs[0].spelling)
    # The key is the ``short_hash`` of code, format, inputs and spec. The code is most of that JSON text, so it is
    # serialised once for all seeds and joined to the rest, which saves 5 % of the time of planning.
    beginning = canonical_json({"code": run_revision(spec), "format": FORMAT}).removesuffix("}")
    for run in runs:
        seed = run.spec["seed"]
        rest = canonical_json({"inputs": run.inputs, "spec": {**hashed, "seed": seed}}).removeprefix("{")
        key = _hash_of_text(f"{beginning},{rest}")
        yield f"{folder}-s{seed}-{key}"


def run_stem(spec: Spec) -> str:
    """Return the beginning of a run's path, without its seed and its key."""
    failing = "availability" if "availability" in spec else "links"
    outages = [settings for family, settings in walk_components(failing, spec[failing]) if family in INPUTS]
    return f"runs/{spec['study']}/{_slug(spec['rule'], spec['dataset'], *outages)}"


def input_path(planned: Input, source_identity: str = "") -> str:
    """Return an input's path below the results folder.

    Args:
        planned: The input.
        source_identity: For a data set or trace, what identifies the files or the content of its source.
            For other inputs, a mark of ``legacy_keys``.
    """
    spec, code = as_hashed(planned.spec, planned.spelling), input_revision(planned)
    key = short_hash({"format": FORMAT, "spec": spec, "needs": planned.needs, "code": code, "source": source_identity})
    settings = spec[planned.what]
    if planned.spelling is None:
        settings = map_texts(settings, _in_slug)
    options = [value for name, value in settings.items() if name != "kind"]
    if HOLDOUT in spec:
        options += [HOLDOUT, spec[HOLDOUT]]
    if "seed" in spec:
        options.append(f"s{spec['seed']}")
    slug = _slug(settings, *options)
    slug = slug.encode()[:LONGEST_SLUG].decode(errors="ignore")
    return f"inputs/{planned.what}/{slug}-{key}{INPUTS[planned.what].suffix}"


def _in_slug(_key: str, text: str) -> str:
    """Return what a path shows of an option's text. It is shared, so it names no folder of the user's machine."""
    if text.startswith(FILE):
        return "file"
    return os.path.basename(text) if text.startswith(PATH_BEGINNINGS) else text


def input_revision(planned: Input) -> dict[str, str]:
    """Return the part of an input's key that represents its code, and the files that its options name."""
    entries = revision(input_modules(planned), planned.spec) | changed_defaults_of_input(planned.spec)
    for family, part in _input_components(planned):
        entries |= named_files(family, family, part)
    return entries


def choice_revision(spec: Spec) -> dict[str, str]:
    """Return the part of the key of a run's tuned hyperparameters that represents the code which chooses them."""
    return revision(SEARCH_MODULES if "axes" in choice_of(spec) else CHOICE_MODULES, spec)


def choice_path(spec: Spec, trials: tuple[str, ...], spelling: Spelling | None = None) -> str:
    """Return the path of the file that holds a run's tuned hyperparameters.

    Args:
        spec: The run whose hyperparameters are tuned.
        trials: The paths of the validation runs that are known in advance.
        spelling: That of the trials.
    """
    settings, option = choice_of(as_hashed(spec, spelling)), chosen_option(spec)
    code = choice_revision(spec)
    key = short_hash({"format": FORMAT, "choice": settings, "runs": trials, "code": code})
    tuned = (option, settings) if option else ("tuned",)
    return f"choices/{spec['study']}/{_slug(spec['rule'], *tuned, spec['dataset'])}-{key}.json"


def short_hash(content: Any) -> str:
    """Return a hash of any JSON content, as eight hexadecimal digits."""
    return _hash_of_text(canonical_json(content))


def _hash_of_text(text: str) -> str:
    return hashlib.sha256(text.encode()).hexdigest()[:8]


def _slug(*parts: Any) -> str:
    """Return the readable part of a path. It names components by their kinds; the hash covers their options."""
    names = (part.get("kind", "") if isinstance(part, Mapping) else str(part) for part in parts)
    return "-".join(re.sub(r"[^\w.-]+", "_", name).strip("_") for name in names)


def run_code(spec: Spec) -> dict[str, str]:
    """Return the digests of the modules that a run uses: its engine, model, rule and channel, and what they import.

    All of them are in ``simulation`` and ``data``, except ``randomness``. An edit anywhere else retrains nothing.
    """
    return closure(_run_modules(spec))


def run_revision(spec: Spec) -> dict[str, str]:
    """Return the part of a run's key that represents its code, and the files that its components' options name."""
    entries = revision(_run_modules(spec), spec) | key_of_network(spec) | corrections_of_functions(spec)
    entries |= changed_defaults_of_run(spec)
    entries |= named_files("rule", f"{spec['engine']} rule", spec["rule"])
    if spec["engine"] != "server":
        defined = components.module_names(f"{spec['engine']} rule", spec["rule"]["kind"]).defined
        entries |= {f"{HOOK}{name}": "called" for name in ONCE_IGNORED if name in defined}
    if _lacked_last_evaluation(spec):
        entries[f"{CORRECTION}last-evaluation"] = ""
    for family in OPTIONAL_CODE:
        if spec.get(family):
            entries |= named_files(family, family, spec[family])
    return entries


def _lacked_last_evaluation(spec: Spec) -> bool:
    """Return whether releases up to 0.3.0 may have scored an asynchronous run well before its end."""
    if spec["engine"] != "events" or not spec.get("horizon"):
        return False
    every = spec["evaluation"]["every"]
    rest = spec["horizon"] % every
    if spec["evaluation"]["clock"] == "seconds":
        return bool(rest)
    # These evaluations come a second early, and they drift unless some node is active at every whole second.
    intervals = spec["speeds"]["intervals"] if spec["speeds"]["kind"] == "classes" else ()
    return rest not in (0, every - 1) or all(1 % interval for interval in intervals)


def _run_modules(spec: Spec) -> list[str]:
    loaded = {"engine": spec["engine"], "model": spec["model"]["kind"], f"{spec['engine']} rule": spec["rule"]["kind"]}
    loaded |= {family: spec[family]["kind"] for family in OPTIONAL_CODE if spec.get(family)}
    return ["outagefl.simulation.run", *(components.module_name(*component) for component in loaded.items())]


def input_modules(planned: Input) -> list[str]:
    """Return the modules that make an input: that of its kind, and those of its components that are no inputs."""
    if HOLDOUT in planned.spec:
        return [HOLDOUT_MODULE]
    loaded = (components.module_name(family, part["kind"]) for family, part in _input_components(planned))
    return [INPUTS[planned.what].module, *loaded]


def _input_components(planned: Input) -> list[tuple[str, Mapping[str, Any]]]:
    """Return the family and settings of an input's component, and of those nested in it that are no inputs."""
    settings = planned.spec[planned.what]
    nested = [(family, part) for family, part in nested_components(settings).values() if family not in INPUTS]
    return [(planned.what, settings), *nested]
