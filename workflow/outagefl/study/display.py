"""Display names of methods, factors and settings, and each method's colour and dash, shared by all outputs.

The studies define the labels, colours and dashes; see ``study.styles``.
"""

import re
import zlib
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping
from typing import Any

from outagefl.study.lookup import get_dotted
from outagefl.study.styles import level_key, packaged_styles, style_of

SEPARATOR = " · "  # between the factors' labels in the name of a setting
# The symbols of factors, by the last part of the factor's dotted name.
SYMBOLS = {"alpha": "α", "beta": "β", "gamma": "γ", "loss": "packet loss", "probability": "p", "tau": "τ"}
FACTOR_NAMES = {"cohort.size": "cohort size", "clock.share": "share of stragglers"}  # whose last part says too little
UNITS = {
    "clients": "clients",
    "rounds": "rounds",
    "horizon": "simulated seconds",
}  # the units of the fields that give a run's size
FLEET_PHRASES = {
    "cohort.size": "cohorts of {}",
    "clock.deadline": "deadline {} s",
    "clock.buffer": "buffer of {}",
    "clock.share": "share of stragglers {}",
}

Dash = str | tuple[int, tuple[float, ...]]

WORDS = {  # printed names of data sets
    "cifar10": "CIFAR-10",
    "cifar100": "CIFAR-100",
    "cinic10": "CINIC-10",
    "emnist": "EMNIST",
    "femnist": "FEMNIST",
    "svhn": "SVHN",
}
# For methods without an entry: colours of Paul Tol's muted scheme and dashes that no entry uses.
OTHER_COLOURS = ("#332288", "#117733", "#44aa99", "#882255", "#aa4499", "#999933", "#cc6677")
OTHER_DASHES: tuple[Dash, ...] = ((0, (6, 1.5, 1.5, 1.5)), (0, (3, 1, 1, 1, 1, 1)), (0, (8, 2)))


def _dash(dash: Dash | list[float]) -> Dash:
    return (0, tuple(dash)) if isinstance(dash, list) else dash


METHODS: dict[str, tuple[str, str, Dash]] = {  # from the packaged studies; programs may add entries
    name: (style["label"], style["colour"], _dash(style["dash"]))
    for name, style in packaged_styles().items()
    if {"label", "colour", "dash"} <= style.keys()
}


def label(name: str, factor: str = "") -> str:
    """Return the display name of a method or of a factor's level, such as a data set, a graph or a kind of outage.

    A name without a label keeps its spelling, except that known data sets get their usual spelling and underscores
    between words become spaces.

    Args:
        name: The name in the study.
        factor: The factor that the name is a level of, if any. A label for that factor's level takes precedence.
    """
    style = style_of(level_key(factor, name)) or style_of(name)
    words = re.split(r"(?<=[^\W_])_(?=[^\W_])", name)
    return str(style.get("label", METHODS.get(name, [""])[0]) or " ".join(WORDS.get(word, word) for word in words))


def labels(names: Iterable[str], factor: str = "") -> dict[str, str]:
    """Map each name to its ``label``, keeping the labels distinct.

    If several names have the same label, each name is appended in brackets, because they would otherwise share a row or
    a panel.
    """
    printed = {name: label(name, factor) for name in names}
    counts = Counter(printed.values())
    return {name: text if counts[text] == 1 or text == name else f"{text} ({name})" for name, text in printed.items()}


def line_style(method: str) -> dict[str, Any]:
    """Return a method's colour and line style as keyword arguments for Matplotlib, the same in every figure.

    If the study does not define them, they come from a hash of the name. ``distinct_styles`` replaces those that
    are alike within a figure.
    """
    style = style_of(method)
    dash_index, colour_index = divmod(zlib.crc32(method.encode()), len(OTHER_COLOURS))
    if method in METHODS:
        _, colour, dash = METHODS[method]
    else:
        colour = OTHER_COLOURS[colour_index]
        dash = "-" if "colour" in style else OTHER_DASHES[dash_index % len(OTHER_DASHES)]
    return {"color": style.get("colour", colour), "linestyle": _dash(style.get("dash", dash))}


def symbol(factor: str) -> str:
    """Return a short name for a factor such as ``rule.k``: its last part, or the Greek letter for that part."""
    name = factor.rpartition(".")[2]
    return FACTOR_NAMES.get(factor) or SYMBOLS.get(name, name.replace("_", " "))


def describe_runs(specs: Iterable[Mapping[str, Any]]) -> str:
    """List the distinct data sets and sizes of some runs: ``EMNIST; 20 clients; 40 rounds``.

    For asynchronous runs, a phrase such as ``3 batches at a time`` says how much a client trains each time it is
    active. Server runs also list their cohorts, clocks and devices.
    """
    specs = list(specs)
    training = [spec["training"] for spec in specs if "horizon" in spec]
    work = dict.fromkeys(f"{each['steps']} {each['unit']} at a time" for each in training)
    data = ", ".join(dict.fromkeys(label(spec["dataset"]["kind"]) for spec in specs))
    sizes = {}
    for key, unit in UNITS.items():
        values = dict.fromkeys(str(spec[key]) for spec in specs if key in spec)
        if values:
            sizes[key] = counted(", ".join(values), unit)
    seconds = dict.fromkeys(f"{spec['round_seconds']:g}" for spec in specs if spec.get("round_seconds"))
    if seconds:
        sizes["rounds"] = f"{sizes.get('rounds', 'rounds')} of {', '.join(seconds)} s"
    return "; ".join([data, *sizes.values(), *work, *_describe_fleet(specs)])


def _describe_fleet(specs: list[Mapping[str, Any]]) -> Iterator[str]:
    """Yield phrases for the cohorts, clocks and devices of some runs, if they have any."""
    for key, phrase in FLEET_PHRASES.items():
        values = [get_dotted(spec, key) for spec in specs]
        numbers = dict.fromkeys(str(value) for value in values if isinstance(value, int | float))
        if numbers:
            yield phrase.format(", ".join(numbers))
    if any(spec.get("devices") for spec in specs):
        yield "simulated devices"


def counted(number: str, units: str) -> str:
    """Join a formatted number and its unit. The unit is given in the plural, and loses its ``s`` after ``1``."""
    return f"{number} {units.removesuffix('s') if number == '1' else units}"
