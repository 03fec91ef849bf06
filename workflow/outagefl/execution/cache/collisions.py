"""Refuse different runs or inputs that have the same cache key. Keys have 32 bits, so this is rare but possible."""

from pathlib import Path

from outagefl.errors import ConfigError
from outagefl.execution.cache.named_files import path_options
from outagefl.execution.provenance.local_paths import map_texts, without_local_paths
from outagefl.execution.store.run_folder import record_if_readable
from outagefl.study.expand import canonical_json
from outagefl.study.lookup import get_dotted
from outagefl.study.resolve import dotted_keys
from outagefl.study.typed_run import Spec


def require_same(path: str, first: Spec, second: Spec) -> None:
    """Raise ConfigError if two specs with this path differ in more than the paths of files. The second is planned."""
    if first == second or canonical_json(first) == canonical_json(second):
        return
    first, second = without_local_paths([with_paths_of(second, first), second])
    if canonical_json(first) == canonical_json(second):
        return
    values = {key: (get_dotted(first, key), get_dotted(second, key)) for key in dotted_keys({**first, **second})}
    differences = [
        f"{key}: {one} and {other}"
        for key, (one, other) in values.items()
        if one != other and not isinstance(one, dict)
    ]
    raise ConfigError(
        f"{path}: two different settings have this cache key by chance ({'; '.join(differences[:3])}); change one of "
        "their numbers in a digit that does not matter, such as 0.1 to 0.1000001"
    )


def with_paths_of(planned: Spec, stored: Spec) -> Spec:
    """Return a stored spec with the paths of a planned one, so that the two can be compared."""
    paths = path_options(planned)
    return dict(map_texts(stored, paths.get))


def require_stored_as(path: str, spec: Spec, root: Path) -> None:
    """Raise ConfigError if the run that is stored under this path below ``root`` has another spec."""
    stored = record_if_readable(root / path)
    if stored and stored.spec:
        require_same(path, stored.spec, spec)
