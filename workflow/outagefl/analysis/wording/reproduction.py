"""Say what the picture of our accuracies against the published ones shows."""

from collections.abc import Mapping, Sequence

from outagefl.analysis.measurements.reproduced import ReproducedValue
from outagefl.analysis.wording.findings import INCLUDES_DIVERGED, describe_distance

SEVERAL = 3  # methods that a setting needs to get a sentence of its own


def describe_reproduction(values: Sequence[ReproducedValue], papers: Mapping[str, str]) -> list[str]:
    """Return a sentence for each paper, and one on the setting with the most methods. Single seeds do not count.

    Args:
        values: Our values with the published ones.
        papers: The short name of each paper, by its study, in the order of the sentences.
    """
    means = [each for each in values if each.seeds > 1 and each.study in papers]
    sentences = []
    for study, name in papers.items():
        own = [each for each in means if each.study == study]
        if own:
            sentences.append(_with_divergence(f"{name}: {_of_paper(own)}.", own))
    by_setting: dict[tuple[str, str], list[ReproducedValue]] = {}
    for each in means:
        by_setting.setdefault((each.study, each.setting), []).append(each)
    if any(len(methods) >= SEVERAL for methods in by_setting.values()):
        (study, setting), methods = max(by_setting.items(), key=lambda each: len(each[1]))
        where = f"In the setting with the most methods ({papers[study]} on {setting})"
        distance = describe_distance([each.difference for each in methods])
        sentences.append(_with_divergence(f"{where}, all {len(methods)} lie {distance} the paper.", methods))
    if sentences and any(each.seeds == 1 for each in values):
        sentences.append("These distances leave out the pale marks, which have a single seed.")
    return sentences


def _with_divergence(sentence: str, values: Sequence[ReproducedValue]) -> str:
    if not any(each.diverged_seeds for each in values):
        return sentence
    others = filter(None, (each.without_diverged_runs() for each in values))
    differences = [each.difference for each in others]
    if not differences:
        return f"{sentence} {INCLUDES_DIVERGED}"
    return f"{sentence} {INCLUDES_DIVERGED} Without them, all lie {describe_distance(differences)} the published ones."


def _of_paper(values: Sequence[ReproducedValue]) -> str:
    own = [each.difference for each in values if not each.is_baseline]
    baselines = [each.difference for each in values if each.is_baseline]
    if not own or not baselines:
        return f"our accuracies lie {describe_distance(own or baselines)} the published ones"
    of_method = f"our accuracies of the paper's method lie {describe_distance(own)} the published ones"
    return f"{of_method}, and those of its baselines {describe_distance(baselines)} theirs"
