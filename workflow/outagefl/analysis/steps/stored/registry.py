"""Select the claims to evaluate on stored runs, and the full-scale studies against which fidelity is measured.

This release's packaged studies and claims take precedence. A user's own are taken from the stored results.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from contextlib import ExitStack, contextmanager
from inspect import Parameter, Signature
from typing import Any

import pandas as pd

from outagefl import components
from outagefl.analysis.steps.stored.experiments import Stored, without_outputs
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.packaged import ROOT
from outagefl.study.config import read_claims, read_study, read_yaml
from outagefl.study.expand import StudyContent
from outagefl.study.formats.claim import Claim
from outagefl.study.resolve import COMPONENTS, walk_components
from outagefl.study.typed_run import Spec
from outagefl.study.validation.checks import check

# Claims that only earlier releases had. Any other stored claim that this release lacks belongs to a user.
WITHDRAWN = (
    "D3-next",
    "D3-second",
    "DT-undone",
    "F2-almost",
    "F2-harder",
    "FP-known",
    "FP-known-peak",
    "FP-memory",
    "S6",
    "S7",
)


def _recorded_parameter(stored: Stored, key: str) -> Mapping[str, Any]:
    """Return a parameter with which the stored claims were evaluated, by study.

    Recorded runs have no table of claims, so the record of their configuration holds these parameters.
    """
    if stored.merged:
        return dict(getattr(stored.merged, key))
    folder = f"results/{stored.scale}"
    record = stored.records.record(f"{folder}/claims.csv") or stored.records.record(f"{folder}/config.yaml")
    return dict(record.content["settings"].get(key, {})) if record else {}


def full_studies(stored: Stored) -> dict[str, StudyContent]:
    """Return the settings of each study before any scale or override is applied, by name."""
    full = {}
    for name, resolved in stored.settings["study_settings"].items():
        path = f"config/studies/{name}.yaml"
        study = _recorded_parameter(stored, "full").get(name)
        if study is None and (stored.project / path).is_file():
            study = read_yaml(stored.project / path)
        if (ROOT / path).is_file():
            packaged = read_study(ROOT / path)
            own = study or packaged
            study = packaged | {key: own[key] | packaged[key] for key in ("methods", "experiments")}
        # If the full study is unknown, use an empty setting, so that no run counts as matching the paper.
        full[name] = without_outputs(study or {**resolved, "setting": {}, "theory": {}})
    return full


def claims_of(
    stored: Stored, full: Mapping[str, StudyContent], findings: pd.DataFrame | None
) -> dict[str, dict[str, Any]]:
    """Return the claims that this release can evaluate, by study and id. Add a note for each of the others.

    Args:
        stored: The stored results, which receive the notes.
        full: The studies from ``full_studies``.
        findings: The findings of the theory checks, or None if there are no checks.
    """
    packaged = read_claims(ROOT / "config" / "claims.yaml")
    recorded = _recorded_parameter(stored, "claims")
    registry: dict[str, dict[str, Any]] = {}
    for study in stored.resolved.study_settings:
        entries = dict(packaged.get(study, {}))
        for name, entry in recorded.get(study, {}).items():
            if study not in packaged or name not in WITHDRAWN:
                entries.setdefault(name, entry)
        for name, entry in entries.items():
            try:
                check({study: {name: entry}}, "claims", "claims")
                _require_usable(Claim(**entry), study, full[study], findings)
            except ConfigError as error:
                stored.notes.append(f"The claim {name} is left out: {error}.")
            else:
                registry.setdefault(study, {})[name] = entry
    return registry


def _require_usable(claim: Claim, study: str, full: StudyContent, findings: pd.DataFrame | None) -> None:
    if not claim.finding:
        components.check("statistic", claim.statistic, "statistic")
        components.check("measure", claim.measure, "measure")
        if claim.experiment not in full["experiments"]:
            raise ConfigError(f"the study {study} has no experiment {claim.experiment!r}")
    elif findings is not None:
        found = findings[(findings["study"] == study) & (findings["check"] == claim.finding["check"])]
        if len(found) and not found["statement"].str.startswith(claim.finding["statement"]).any():
            raise ConfigError(f"with its stored options, the check {claim.finding['check']} does not compute it")


@contextmanager
def stub_plugins(plan: Plan) -> Iterator[None]:
    """Temporarily register stubs, with name and options, for the absent plug-ins that a plan's runs used.

    Stubs are enough to resolve the full study, and therefore to determine the fidelity of the runs.
    """
    with ExitStack() as stack:
        for family, kinds in _used_components(plan).items():
            absent = [kind for kind, options in kinds.items() if _is_absent(family, kind, options)]
            has_modules = components.FAMILIES[family][1] is not None
            if absent and has_modules:
                stubs = [_stub_component(family, kind, kinds[kind]) for kind in absent]
                stack.enter_context(components.defined(family, stubs))
        yield


def _used_components(plan: Plan) -> dict[str, dict[str, list[str]]]:
    """Return the names of the options that a plan's runs give to each component, by family and kind."""
    used: dict[str, dict[str, list[str]]] = {}
    for experiment in plan.experiments.values():
        for _, run in experiment.members:
            for family, settings in _components_of(run.spec):
                options = used.setdefault(family, {}).setdefault(settings["kind"], [])
                options += [key for key in settings if key != "kind" and key not in options]
    return used


def _components_of(spec: Spec) -> Iterator[tuple[str, Mapping[str, Any]]]:
    """Yield the family and the settings of each component of a run, including the nested ones."""
    yield f"{spec['engine']} rule", spec["rule"]
    for field in COMPONENTS:
        if field in spec and field != "rule":
            yield from walk_components(field, spec[field])


def _is_absent(family: str, kind: str, options: Iterable[str]) -> bool:
    """Return whether a stored component is unknown, or has only its name in common with a packaged one."""
    if kind not in components.signatures(family):
        return True
    return not set(options) <= components.options_of(family, kind).keys() and components.is_free_name(family, kind)


def _stub_component(family: str, kind: str, options: Iterable[str]) -> Callable[..., None]:
    def stub(*_: Any, **__: Any) -> None:
        raise ConfigError(f"{family} {kind!r}: its code is not part of stored results")

    positional = [
        Parameter(f"_{position}", Parameter.POSITIONAL_ONLY) for position in range(components.FAMILIES[family][2])
    ]
    optional = [Parameter(option, Parameter.KEYWORD_ONLY, default=None) for option in options]
    stub.__name__ = kind
    vars(stub)["__signature__"] = Signature([*positional, *optional])
    return stub
