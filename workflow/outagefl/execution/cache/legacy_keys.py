"""The cases in which the cache key of an input depends on what earlier releases did with its file or values.

A correction in ``releases/corrections.yaml`` selects runs by code and settings, so it would retrain the runs of every
file. Here only the files that were really misread get new keys, and all other files keep theirs.
"""

import hashlib
from collections.abc import Container, Mapping
from pathlib import Path
from typing import Any

from outagefl import components, hooks
from outagefl.data.catalog import CACHE, Source, remembered
from outagefl.execution.cache.keys import Input, input_path
from outagefl.execution.store.older_keys import has_run_made_from
from outagefl.study.expand import canonical_json

MARK = " read anew"  # appended to the identity of a misread file, which changes its key
TRACE_MARK = " read anew after fff6f82"  # a trace may have had MARK in that release already
STATED_MARK = " read anew after 7d682b77"
ASKED_MARK = " read anew after 9b3bc0dc"

# Below this concentration NumPy draws Dirichlet shares by breaking a stick, which can leave a client none at all.
TINY_ALPHA = 0.1


def probability_mark(spec: Mapping[str, Any]) -> str:
    """Return what sets the key of a run's probabilities apart, if earlier releases may have made some of them NaN."""
    partition = spec.get("partition", {})
    is_tiny = partition.get("kind") == "dirichlet_over_clients" and partition["alpha"] < TINY_ALPHA
    return "finite label mixes" if is_tiny and spec["probability"]["base"].get("labels") == "drawn" else ""


def source_path(planned: Input, source: Source, already_planned: Container[str], results: Path) -> str:
    """Return the path of an input that is identified by its files, such as a trace or the user's own data.

    A local copy of the official files shares the path of their download. Earlier releases gave such a copy a path of
    its own, and it keeps that path if stored runs were made from it.

    Args:
        planned: The data set or trace.
        source: Where its files come from.
        already_planned: The paths of the inputs planned so far, which save searching the stored records again.
        results: The results folder.
    """
    marks = {
        _was_not_questioned: ASKED_MARK,
        _was_overridden: STATED_MARK,
        _was_guessed_wrongly: TRACE_MARK,
        _was_parsed_wrongly: MARK,
    }
    for applies, mark in marks.items():
        if applies(source, planned.what, planned.spec[planned.what]):
            return input_path(planned, source.identity + mark)
    own = input_path(planned, source.identity)
    if own in already_planned or not source.is_official_copy:
        return own
    official = input_path(planned, source.official_identity)
    if official not in already_planned and _is_in_records(own, planned.what, results):
        return own
    return official


def stored_file_identity(planned: Input, source: Source, results: Path) -> str:
    """Return the identity that earlier releases gave a local data set, or an empty string if no result can have it."""
    paths = [input_path(planned, source.identity + mark) for mark in ("", MARK)]
    # Checkpoints and tuning trials do not name the data set, but then it has been prepared.
    was_prepared = any(_was_prepared(path, results) for path in paths)
    if not was_prepared and not has_run_made_from(paths, results, f"*-{source.name}-*"):
        return ""
    return source.identity + (MARK if was_misread(source, "dataset", planned.spec["dataset"]) else "")


def _was_prepared(path: str, results: Path) -> bool:
    """Return whether a results folder holds an input or its provenance record."""
    record = f"provenance/input/{path.removeprefix('inputs/')}.json"
    return (results / path).exists() or (results / record).exists()


def _is_in_records(path: str, what: str, results: Path) -> bool:
    """Return whether any stored record names an input."""
    if what != "trace":
        return has_run_made_from([path], results)
    # A run's record does not name its trace, only the availability that was made from it.
    records = results.glob("provenance/input/availability/*.json")
    return any(path.encode() in file.read_bytes() for file in records)


def was_misread(source: Source, what: str, settings: Mapping[str, Any]) -> bool:
    """Return whether an earlier release parsed a local file incorrectly. This reads it, so the answer is cached.

    Args:
        source: The source with the local file.
        what: ``dataset`` or ``trace``.
        settings: The component's kind and options.
    """
    tests = _was_not_questioned, _was_overridden, _was_guessed_wrongly, _was_parsed_wrongly
    return any(test(source, what, settings) for test in tests)


def _was_not_questioned(source: Source, what: str, settings: Mapping[str, Any]) -> bool:
    """Return whether release 9b3bc0dc may have read a trace that is refused today, such as a log of links."""
    is_own_trace = what == "trace" and source.name == "custom" and bool(source.local)
    return is_own_trace and _cached_answer(source, what, {**settings, "release": "9b3bc0dc"})


def _was_overridden(source: Source, what: str, settings: Mapping[str, Any]) -> bool:
    """Return whether a guess of release 7d682b77 overrode what a file or its options state."""
    is_own = source.name in ("own_data", "custom", "device_table") and bool(source.local)
    return is_own and _cached_answer(source, what, {**settings, "release": "7d682b77"})


def _was_parsed_wrongly(source: Source, what: str, settings: Mapping[str, Any]) -> bool:
    if not source.local or source.is_official_copy or (what == "trace" and source.name != "custom"):
        return False
    if what == "device_table" or source.name == "torchvision" or components.is_fallback(what, source.name):
        return False  # earlier releases did not have these readers, and asking would import PyTorch
    if source.name == "own_data" and source.local.is_dir():  # the answers that this release cached missed lost splits
        settings = {**settings, "release": "3a0e9c69"}
    return _cached_answer(source, what, settings)


def _was_guessed_wrongly(source: Source, what: str, settings: Mapping[str, Any]) -> bool:
    """Return whether release fff6f82 misread a trace. Its cached answers are about the releases before it."""
    is_own_trace = what == "trace" and source.name == "custom" and bool(source.local)
    return is_own_trace and _cached_answer(source, what, {**settings, "release": "fff6f82"})


def _cached_answer(source: Source, what: str, settings: Mapping[str, Any]) -> bool:
    local = source.local
    assert local
    depends_on_options = what == "trace" or source.name in ("own_images", "own_data")
    question = [MARK, source.identity, settings if depends_on_options else source.name]
    cached = CACHE / hashlib.sha256(canonical_json(question).encode()).hexdigest()
    return remembered(cached, lambda: str(hooks.compatibility().was_misread(what, settings, local))) == "True"
