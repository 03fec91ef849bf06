"""Read the scale and the selection from the paths that a user gives to Snakemake as targets."""

from collections.abc import Iterable, Sequence
from pathlib import Path

from outagefl.errors import ConfigError
from outagefl.execution.selection.names import THEORY
from outagefl.files import RESULTS
from outagefl.study.expand import shown_methods
from outagefl.study.folders import REHEARSAL, RESERVED, StudyLocator
from outagefl.study.settings import Settings

# The stems of our files in a scale's folder. Any other file there comes from a user's rule, and implies nothing.
OF_SCALE = ("report", "figures", "claims", "calibration", "stability", "findings", "contents", "runs", "config")


def implied_scale(targets: Iterable[str], locator: StudyLocator) -> str | None:
    """Return the scale whose results the targets are, or None. Raise ConfigError if they belong to several."""
    ours = (*OF_SCALE, *RESERVED, *locator.studies)
    by_scale: dict[str, str] = {}
    for target in targets:
        match Path(target).parts:
            case (RESULTS.name, scale, name, *_) if Path(name).stem in ours:
                if scale.removesuffix(REHEARSAL) in locator.scales:
                    by_scale.setdefault(scale, target)
    if len(by_scale) > 1:
        raise ConfigError(f"{' and '.join(by_scale.values())} belong to different scales; expected one scale at a time")
    return next(iter(by_scale), None)


def implied_selection(targets: Sequence[str], settings: Settings) -> list[str]:
    """Return the entries of ``only`` that make these targets. Empty if one of them may need the whole scale."""
    entries = [_entry(target, settings) for target in targets]
    return list(dict.fromkeys(entries)) if all(entries) else []


def _entry(target: str, settings: Settings) -> str:
    """Return the name of the result, experiment or theory that a file belongs to, or else an empty string."""
    match Path(target).parts:
        case (RESULTS.name, settings.scale, study, file) if study in settings.study_settings:
            declared, name = settings.study_settings[study], Path(file).stem
            result = declared.results.get(name)
            if result and not result.omitted:
                trained = {key: each for key, each in declared.content["experiments"].items() if not each.get("skip")}
                if not result.experiments or shown_methods(result, trained):
                    return f"{study}/{name}"
        case (RESULTS.name, settings.scale, study, folder, _, *_) if study in settings.study_settings:
            declared = settings.study_settings[study]
            experiment = declared.experiments.get(folder)
            if (experiment and not experiment.skip) or (folder == THEORY and declared.theory):
                return f"{study}/{folder}"
    return ""
