"""Exempt from validation the parts of a packaged study that it ships switched off.

They need not suit a user's settings or plug-ins. Otherwise a release that adds an experiment on a graph of degree 6
would break every configuration with four clients.
"""

from collections.abc import Iterable, Mapping
from typing import Any

from outagefl.study.styles import packaged_studies


def without_switched_off(name: str, study: Mapping[str, Any]) -> Mapping[str, Any]:
    """Return a study without its skipped packaged experiments, and without the methods and presets that only they use.

    Whatever a scale or an override has changed stays. The result serves only for validation.
    """
    shipped = packaged_studies().get(name, {})

    def is_as_shipped(section: str, key: str) -> bool:
        return bool(study[section][key] == shipped.get(section, {}).get(key))

    experiments = {
        key: each
        for key, each in study["experiments"].items()
        if not (each.get("skip") and is_as_shipped("experiments", key))
    }
    switched_off = [each for each in shipped.get("experiments", {}).values() if each.get("skip")]
    unused = _names_in(switched_off) - _names_in(experiments.values()) - study["setting"].keys()
    unused -= {"protocol", *study.get("calibration", {}).get("baselines", [])}  # other keys of the study refer to these
    kept = {
        section: {
            key: each for key, each in study[section].items() if key not in unused or not is_as_shipped(section, key)
        }
        for section in ("methods", "presets")
        if section in study
    }
    return {**study, **kept, "experiments": experiments} if kept["methods"] else study


def _names_in(experiments: Iterable[Mapping[str, Any]]) -> set[str]:
    """Return the methods of some experiments, and the keys of their factors and settings, which may name presets."""
    return {name for each in experiments for key in ("methods", "factors", "setting") for name in each.get(key, ())}
