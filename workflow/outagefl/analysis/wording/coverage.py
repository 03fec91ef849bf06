"""Say which part of a named result was run, and how to train the rest."""

import shlex
from collections import Counter
from collections.abc import Iterable, Sequence
from contextlib import suppress

from outagefl.analysis.measurements.coverage import Coverage, Setting
from outagefl.analysis.wording.settings import listing
from outagefl.errors import ConfigError
from outagefl.study.display import counted, label, symbol
from outagefl.study.folders import FULL_SCALE, name_of
from outagefl.study.formats.result_table import EXPERIMENT
from outagefl.study.styles import packaged_studies

DATA_SETS = ("task", "dataset")  # the factors whose levels name a data set
PHRASES = {"availability": "under {} availability", EXPERIMENT: "in the experiment {}"}
PLURALS = {
    **dict.fromkeys(DATA_SETS, "data sets"),
    "availability": "kinds of availability",
    "topology": "graphs",
    EXPERIMENT: "experiments",
}
LONGEST = 130  # characters of a list of settings; a longer one is replaced by their number
MOST_NAMED = 3  # of the methods without runs

Combinations = dict[str, list[str]]  # the levels of each factor; it stands for all their combinations


def describe_settings(settings: Sequence[Setting], among: Sequence[Setting] = ()) -> str:
    """Name some settings, as in ``CIFAR-10 under staircase and sine availability``, or count them if they are many.

    A factor is not named if they have all the levels that it has ``among`` the result's settings.
    """
    text = _listed(settings, among)
    if len(text) <= LONGEST:
        return text
    common = set(settings[0]).intersection(*settings)
    shared = _phrase({factor: [level] for factor, level in settings[0] if (factor, level) in common})
    return f"{len(settings)} settings of {shared}" if shared else f"{len(settings)} settings"


def describe_pool(settings: Sequence[Setting], among: Sequence[Setting] = ()) -> str:
    """Name all the settings that a mean pools, however many they are. ``among`` is as in ``describe_settings``."""
    if len(settings) == 1 or not among:
        return _listed(settings, ())
    if len(settings) == len(among):
        return f"mean of all {len(settings)} settings"
    return f"mean of {len(settings)} settings: {_listed(settings, among)}"


def count_levels(factor: str, number: int) -> str:
    """Count the levels of a factor, as in ``3 data sets``."""
    return f"{number} {PLURALS.get(factor) or f'values of {symbol(factor)}'}"


def partial_title(title: str, coverage: Coverage) -> str:
    """Add the trained settings to a result's title, unless it has runs in all settings or in none."""
    if not coverage.settings or not coverage.other_settings:
        return title
    return f"{title}, for {describe_settings(coverage.settings, coverage.settings_of(coverage.cells))}"


def describe_rest(coverage: Coverage, command: str, source: str = "paper") -> str:
    """Say in one line what else a result has, and how to train it. Empty if it is complete.

    Args:
        coverage: What was run.
        command: The result of ``training_command``. The line has it between backticks.
        source: Whose result it is: ``paper`` or ``study``.
    """
    missing = len(coverage.cells) - len(coverage.trained)
    if not missing:
        return ""
    if not coverage.trained:
        return f"None of its runs is trained yet. `{command}` trains them."
    parts = []
    if settings := coverage.other_settings:
        parts.append(_more(len(settings), "settings"))
    if methods := coverage.other_methods:
        named = f"the {'methods' if len(methods) > 1 else 'method'} {listing(map(label, methods))}"
        parts.append(named if len(methods) <= MOST_NAMED else _more(len(methods), "methods"))
    rest = " and ".join(parts)
    return f"The {source} also has {rest or 'every method in each of these settings'}. `{command}` trains the rest."


def training_command(study: str, result: str, plugins: Iterable[str] = (), scale: str = FULL_SCALE) -> str:
    """Return the command that trains a result of a study, which may come from one of the folders ``plugins``."""
    own = "" if study in packaged_studies() else f" --study {study}"
    for folder in plugins:
        with suppress(ConfigError):  # a plug-in without a study may have any name
            if name_of(folder) == study:
                own = f" --study {shlex.quote(f'./{folder}')}"
    return f"outagefl reproduce --scale {scale}{own} --only {study}/{result}"


def _more(number: int, things: str) -> str:
    return counted(str(number), f"more {things}")


def _listed(settings: Sequence[Setting], among: Sequence[Setting]) -> str:
    pairs = {pair for setting in among for pair in setting}
    counts = Counter(factor for factor, _ in pairs)
    phrases = []
    for each in _combinations(settings):
        narrowing = {factor: levels for factor, levels in each.items() if len(levels) != counts[factor]}
        phrases.append(_phrase(narrowing or each))
    return ", and ".join(filter(None, phrases))


def _combinations(settings: Sequence[Setting]) -> list[Combinations]:
    """Merge the settings that differ in a single factor, beginning with the last factor."""
    merged = [{factor: [level] for factor, level in setting} for setting in settings]
    factors = dict.fromkeys(factor for setting in settings for factor, _ in setting)
    for factor in reversed(factors):
        alike: dict[str, Combinations] = {}
        for each in merged:
            others = {name: levels if name != factor else None for name, levels in each.items()}
            first = alike.setdefault(repr(others), each)
            if first is not each and factor in each:
                first[factor] += each[factor]
        merged = list(alike.values())
    return merged


def _phrase(combinations: Combinations) -> str:
    data_sets, named, valued = [], [], []
    for factor, levels in combinations.items():
        names = listing(label(level, factor).removesuffix(f" {symbol(factor)}") for level in levels)
        if factor in DATA_SETS:
            data_sets.append(names)
        elif factor in PHRASES:
            named.append(PHRASES[factor].format(names))
        else:
            valued.append(f"{symbol(factor)} = {names}")
    with_values = [f"with {', '.join(valued)}"] if valued else []
    text = " ".join([*data_sets, *named, *with_values])
    return text if data_sets else text.partition(" ")[2]  # no preposition at the beginning
