"""Collect all mistakes in a configuration, whereas every other reader stops at the first.

A key that is invalid in its file is reported and then removed, so that the rest of the file can be checked. Mistakes
that only follow from this removal are not reported. Duplicates and follow-up errors are recognised by the fields of
``Mistake``, never by the wording of a message.
"""

from collections.abc import Hashable, Iterator, Mapping
from contextlib import contextmanager
from functools import reduce
from operator import getitem
from typing import Any

from outagefl import hooks
from outagefl.analysis.claims.registry import check_claim, registries
from outagefl.conversion import as_model
from outagefl.errors import (
    ConfigError,
    Mistake,
    MistakeKind,
    MistakesError,
    OutageflError,
    mistakes_located,
    require_known,
)
from outagefl.study import expand
from outagefl.study.config import complete_study, load, read_yaml, with_standard_methods
from outagefl.study.defaults import with_round_defaults, with_run_defaults
from outagefl.study.engines import check_engines, engine_of, engines_of
from outagefl.study.folders import StudyLocator
from outagefl.study.formats.claim import Claim
from outagefl.study.formats.study import Study
from outagefl.study.resolve import COMPONENTS, component, expand_components
from outagefl.study.settings import Settings
from outagefl.study.spec import RUNS
from outagefl.study.theory_checks import declared_checks
from outagefl.study.validation.checks import check
from outagefl.study.validation.coercion import coerce_study
from outagefl.study.validation.model_errors import find_mistakes
from outagefl.study.validation.options import option_mistakes
from outagefl.study.validation.switched_off import without_switched_off


class Mistakes:
    """Collects mistakes without duplicates.

    Attributes:
        messages: The message of each mistake found so far.
    """

    def __init__(self) -> None:
        self.messages: list[str] = []
        self._seen: set[Hashable] = set()
        self._study_name = ""  # of the study that is being checked
        self._removed_keys: set[str] = set()  # the invalid keys that were removed from this study

    @contextmanager
    def noted(self) -> Iterator[None]:
        """Record the mistakes of an error that ends the block, and continue after the block."""
        try:
            yield
        except OutageflError as error:
            for mistake in error.mistakes if isinstance(error, ConfigError) else [Mistake(str(error))]:
                if not self._follows_from_removal(mistake):
                    self._add(mistake)

    def _follows_from_removal(self, mistake: Mistake) -> bool:
        is_about_absence = mistake.kind in (MistakeKind.MISSING_KEY, MistakeKind.UNKNOWN_NAME)
        return is_about_absence and mistake.subject in self._removed_keys

    def _add(self, mistake: Mistake) -> None:
        identity = self._identity(mistake)
        if identity not in self._seen and mistake.message not in self.messages:
            self.messages.append(mistake.message)
        self._seen.add(identity)

    def _identity(self, mistake: Mistake) -> Hashable:
        """Return a value that is equal for all reports of the same mistake."""
        if mistake.kind is MistakeKind.OTHER:
            return mistake.message
        # A mistake in a study's setting recurs in the runs of every method and experiment, each with another place.
        scope = self._study_name if mistake.in_run else mistake.place
        return scope, mistake.kind, mistake.path, mistake.subject, mistake.requirement

    def look_at(self, name: str, main: Mapping[str, Any], shelf: StudyLocator) -> None:
        """Check a study and its claims, and record their mistakes.

        Args:
            name: The study's name.
            main: A validated main configuration. The study is checked at its scale and with its overrides.
            shelf: Locates the study's files.
        """
        alone = {**main, "studies": [name]}
        self._study_name = name
        self._removed_keys.clear()
        full = None
        with self.noted():
            full = self._complete_valid_part(read_yaml(shelf.study(name)), str(shelf.study(name)))
            self._check_study(name, load(alone, shelf.config, self._complete_valid_part)["study_settings"][name])
        with self.noted():
            for path, registry in registries(as_model(Settings, alone), shelf):
                entries = registry.get(name)
                for key, entry in entries.items() if isinstance(entries, Mapping) else ():
                    with self.noted():
                        check({name: {key: entry}}, "claims", str(path))
                        if full and full["engine"] in RUNS:
                            check_claim(Claim(**entry), as_model(Study, full), shelf.scales, f"{path}: {name}.{key}")

    def _complete_valid_part(self, study: dict[str, Any], where: str) -> dict[str, Any]:
        """Record and remove a study's invalid keys, and complete the rest; raise ConfigError if it is then unusable."""
        study = hooks.compatibility().upgrade_study(coerce_study(study), where)
        study = with_standard_methods(study, where)
        remaining = found = find_mistakes(study, "study", where)
        for mistake in found:
            self._add(mistake)
        while remaining:  # removing a required key makes its mapping invalid in turn
            if not remaining[0].path:
                raise ConfigError(found[0])
            *parents, key = remaining[0].path
            container: Any = reduce(getitem, parents, study)  # type: ignore[arg-type]
            del container[key]
            if isinstance(key, str):  # not an index of a list
                self._removed_keys.add(key)
            remaining = find_mistakes(study, "study", where)
        return complete_study(study, where)

    def _check_study(self, name: str, study: Mapping[str, Any]) -> None:
        where = f"studies.{name}"
        check_engines(study, where)
        self._check_setting(study, f"{where}.setting")
        in_use = without_switched_off(name, study)
        for method, declared in in_use["methods"].items():
            with self.noted(), mistakes_located("rule", in_run=True):
                _check_rule(declared["rule"], f"{engine_of(study, declared)} rule", f"{where}.methods.{method}: rule")
        with self.noted():
            expand.check_declarations(name, in_use)
        for experiment, declared in in_use["experiments"].items():
            for method in declared["methods"]:
                with self.noted():
                    require_known("method", [method], study["methods"], f"{where}.experiments.{experiment}.methods")
            known = {**declared, "methods": [method for method in declared["methods"] if method in study["methods"]]}
            if known["methods"]:
                with self.noted():
                    experiments = {**study["experiments"], experiment: known}
                    expand.check_experiment_runs(name, {**study, "experiments": experiments}, experiment)
            with self.noted():
                expand.analysis_of(name, study, experiment)
        for key, options in study.get("theory", {}).items():
            with self.noted():
                declared_checks(as_model(Settings, {"study_settings": {name: {**study, "theory": {key: options}}}}))

    def _check_setting(self, study: Mapping[str, Any], where: str) -> None:
        """Check each component of the setting separately. Report missing fields unless a preset may supply them."""
        setting = study["setting"]
        for field in [field for field in COMPONENTS if field in setting]:
            with self.noted(), mistakes_located(in_run=True):
                expand_components({field: setting[field]}, study["engine"], study.get("named", {}), where)
        # With several engines, the runs of each experiment show what is missing.
        if setting.keys().isdisjoint(study.get("presets", {})) and len(engines_of(study)) == 1:
            setting = with_run_defaults(setting, study["engine"], study["engine"])
            if study["engine"] == "events":
                setting = with_round_defaults(setting)
            spec = {**setting, "study": "", "engine": study["engine"], "seed": 0}
            spec |= {field: {"kind": ""} for field in COMPONENTS if field in setting or field == "rule"}
            if "cohort" in setting:
                spec["cohort"] = None  # its required size is checked with the runs
            with self.noted(), mistakes_located(in_run=True):
                check(spec, RUNS[study["engine"]].__name__, where)


def _check_rule(rule: Any, family: str, where: str) -> None:
    """Raise ConfigError for the mistakes in a method's rule. Tuned options are left to the check of the runs."""
    options = component(rule, family, {}, where)
    fixed = {option: value for option, value in options.items() if not isinstance(value, Mapping)}
    if mistakes := list(option_mistakes(family, fixed, where)):
        raise MistakesError(*mistakes)
