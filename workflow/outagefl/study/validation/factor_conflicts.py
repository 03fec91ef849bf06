"""Refuse a factor that another setting overrides, since its runs would be labelled with a level they do not have.

A run is built from these layers, the weakest first: setting, plain factors, method, presets, dotted factors. So a
method can replace a plain factor or a part of it, select another preset, or replace the component that a preset or a
dotted factor changes. A method may set two things regardless of the factors: its rule with its engine, and
``availability: always``, which makes it the upper bound without outages.
"""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from typing import Any

from outagefl.errors import ConfigError
from outagefl.study.config import differences, merge
from outagefl.study.lookup import get_dotted
from outagefl.study.resolve import COMPONENTS, assemble, expand_components

ABSENT = object()  # marks a missing key, since None is a valid value of some keys


@dataclass(frozen=True)
class Cell:
    """One combination of the levels of an experiment's factors.

    Attributes:
        study: The completed study.
        factors: All levels of each factor of the experiment.
        setting: The experiment's setting, with this cell's levels of the plain factors and presets.
        options: This cell's levels of the dotted factors.
        where: The experiment's place in the configuration, with which messages begin.
    """

    study: Mapping[str, Any]
    factors: Mapping[str, list[Any]]
    setting: Mapping[str, Any]
    options: Mapping[str, Any]
    where: str

    def check_presets(self) -> None:
        """Raise ConfigError if a preset of the setting fixes a key that a plain factor varies."""
        presets = self.study.get("presets", {})
        chosen = {field: str(self.setting[field]) for field in presets if field in self.setting}
        for factor, levels in self.factors.items():
            if factor in presets or factor in self.options or len(levels) == 1:
                continue
            # A preset may adjust options of the components that are compared, as a protocol does.
            keys = {factor} if factor in COMPONENTS else {factor, *self._varied_keys(factor)}
            for field, name in chosen.items():
                if fixed := keys.intersection(presets[field].get(name, ())):
                    raise ConfigError(
                        f"{self.where}.factors.{factor}: the preset {field}: {name} overrides {min(fixed)} at every "
                        f"level (expected: {field} as the factor, or a preset without this key)"
                    )

    def check_tuned(self, keys: list[str]) -> None:
        """Raise ConfigError if a factor varies one of these dotted keys, which are tuned."""
        for factor in self.factors:
            if factor in self.study.get("presets", {}):
                continue
            varied = [factor] if factor in self.options else self._varied_keys(factor)
            if both := set(keys).intersection(varied):
                raise ConfigError(
                    f"{self.where}.factors.{factor}: tune overrides {min(both)} at every level "
                    "(expected: a key that is either a factor or tuned)"
                )

    def sets(self, key: str) -> bool:
        """Return whether a factor or a preset gives a dotted key its value in this cell."""
        presets = self.study.get("presets", {})
        keys = set(self.options)
        for field in presets.keys() & self.setting.keys():
            keys.update(presets[field][str(self.setting[field])])
        for factor in self.factors.keys() - presets.keys() - self.options.keys():
            keys.update(self._varied_keys(factor))
        return not keys.isdisjoint((key, key.partition(".")[0]))

    def check_method(self, name: str, method: Mapping[str, Any], spec: Mapping[str, Any]) -> None:
        """Raise ConfigError if a method overrides a factor.

        Args:
            name: The method's name.
            method: The keys that the method sets.
            spec: The spec of the method's run in this cell.
        """
        allowed = {"engine", "rule"}
        if spec.get("availability") == {"kind": "always"}:
            allowed.add("availability")
        if method.keys() <= allowed:
            return
        bare = merge(self.setting, {key: method[key] for key in allowed & method.keys()})
        intended, _ = assemble(self.study, bare, self.options, self.where)
        for factor in self.factors:
            for key in self._overridden_keys(factor, method, intended, spec):
                level = {**self.setting, **self.options}[factor]
                raise ConfigError(
                    f"{self.where}.factors.{factor}: the method {name} overrides {key}, so its runs would not have "
                    f"the level {level!r} (expected: a method that leaves this key to the factor; null under the "
                    f"experiment's method_settings.{name} removes a key of the method)"
                )

    def _overridden_keys(
        self, factor: str, method: Mapping[str, Any], intended: Mapping[str, Any], spec: Mapping[str, Any]
    ) -> Iterator[str]:
        """Yield the dotted keys that a factor sets in ``intended`` and that differ in the method's ``spec``."""
        presets = self.study.get("presets", {})
        if factor in presets:
            level = str(self.setting[factor])
            if str(method.get(factor, level)) != level:
                yield factor
            keys = list(presets[factor][level])
        else:
            keys = [factor] if factor in self.options else self._varied_keys(factor)
        keys = [key for key in keys if get_dotted(intended, key, ABSENT) is not ABSENT]
        if factor in presets:
            # A preset may hold options that do not apply to a run, as long as some of its keys do.
            keys = [key for key in keys if get_dotted(spec, key, ABSENT) is not ABSENT] or keys
        yield from (key for key in keys if get_dotted(spec, key, ABSENT) != get_dotted(intended, key, ABSENT))

    def _varied_keys(self, factor: str) -> list[str]:
        """Return the dotted keys in which a plain factor's levels differ, or all its keys if it has one level."""
        named = self.study.get("named", {})
        levels = [
            expand_components({factor: level}, self.study["engine"], named, self.where)
            for level in self.factors[factor]
        ]
        others = levels[1:] or [{factor: {}}]
        return [key for other in others for key, _, _ in differences(levels[0], other)]
