"""Values that a paper does not publish, which a method declares under ``choose``.

Such a value is chosen once, in one declared setting, and then serves the method in all experiments. It replaces the
value of the setting. Whatever is more specific keeps its own: the method itself, a preset or a factor.

Until the study stores the outcome, the method's runs are tuned on a grid (``study.tuning``) whose trials have the
declared setting. Afterwards they have the plain number.
"""

from collections.abc import Mapping
from dataclasses import asdict, dataclass
from typing import Any, Self

from outagefl.errors import ConfigError
from outagefl.study.config import merge
from outagefl.study.formats.study import CHOICE_SEEDS, TAIL
from outagefl.study.lookup import get_dotted
from outagefl.study.resolve import (
    CHOOSE,
    SETTING,
    TUNING,
    check_spec,
    chosen_option,
    require_unused_seeds,
    resolve,
    with_value,
)
from outagefl.study.spec import DEFAULTS
from outagefl.study.typed_run import Spec

MARK = "unpublished"  # the key under which the paper's runs have an ``Unpublished``; no planned run has it


@dataclass(frozen=True)
class Unpublished:
    """A value that the paper leaves open.

    Attributes:
        key: Its dotted key in a run's spec.
        candidates: The values to choose from, in increasing order. They are as written, since 1 and 1.0 give different
            cache keys.
        chosen: The stored outcome, or None.
    """

    key: str
    candidates: list[float]
    chosen: float | None

    @classmethod
    def of_method(cls, method: Mapping[str, Any]) -> Self | None:
        """Return the value that a method of a study declares, if any."""
        if declared := method.get(CHOOSE):
            return cls(declared["key"], sorted(declared["candidates"]), declared.get("chosen"))
        return None

    @classmethod
    def of_spec(cls, spec: Mapping[str, Any]) -> Self | None:
        """Return the value that ``mark`` has noted in a spec, if any."""
        return cls(**spec[MARK]) if MARK in spec else None

    def mark(self, spec: Spec) -> Spec:
        """Return the spec with a note that the paper leaves this value open."""
        return {**spec, MARK: asdict(self)}


def without_mark(spec: Mapping[str, Any]) -> Spec:
    """Return a spec without the note of ``Unpublished.mark``."""
    return {key: value for key, value in spec.items() if key != MARK}


def run_keys_of_methods(settings: Mapping[str, Any]) -> dict[str, dict[str, Any]]:
    """Return the methods of a study, each with only the keys that become fields of its runs."""
    methods = settings["methods"].items()
    return {name: {key: value for key, value in method.items() if key != CHOOSE} for name, method in methods}


def uses_choices(settings: Mapping[str, Any]) -> bool:
    """Return whether a study's runs take chosen values, and not those of the setting."""
    return bool(settings.get("use_choices", True))


def changes_of(study: str, settings: Mapping[str, Any], name: str) -> dict[str, Any]:
    """Return the dotted keys and values that a method's choice puts into its runs.

    Args:
        study: The study's name.
        settings: The completed study.
        name: The method's name.

    Returns:
        The stored value under its key, or else the ``tuning`` that finds it. Empty if there is nothing to choose.

    Raises:
        ConfigError: The setting, a candidate or a seed of the choice cannot be used.
    """
    method = settings["methods"][name]
    value = Unpublished.of_method(method)
    if value is None or not uses_choices(settings) or get_dotted(method, value.key) is not None:
        return {}
    where = f"studies.{study}.methods.{name}.{CHOOSE}"
    declared = method[CHOOSE]
    setting = merge(merge(settings["setting"], declared.get("setting", {})), run_keys_of_methods(settings)[name])
    spec, _ = resolve(study, settings, setting, {}, f"{where}.setting")
    spec["training"] = DEFAULTS | spec["training"]
    trials = [{value.key: candidate} for candidate in value.candidates]
    for trial in trials:
        check_spec({**with_value(spec, trial), "seed": 0}, f"{where}.candidates")
    if value.chosen is not None:
        return {value.key: value.chosen}
    require_plain_rule(spec, where)
    seeds = sorted(declared.get("seeds", CHOICE_SEEDS))
    require_unused_seeds(seeds, study, settings, f"{where}.seeds")
    return {TUNING: {"trials": trials, "seeds": seeds, "tail": declared.get("tail", TAIL), SETTING: spec}}


def require_plain_rule(spec: Spec, where: str) -> None:
    """Raise ConfigError if a run that waits for a method's choice also has an option of the kind ``best_mean``."""
    if option := chosen_option(spec):
        raise ConfigError(
            f"{where}: rule.{option} is to be chosen too (expected: a number for it, or a stored value under "
            f"{CHOOSE}.chosen)"
        )
