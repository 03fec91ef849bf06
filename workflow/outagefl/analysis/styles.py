"""How methods, factors and settings are named, and each method's colour and dash: the same in every table and figure.

Colours are colour-blind safe: seaborn's palette for gossip, Paul Tol's vibrant scheme for servers and his bright one
for inboxes. Gossip rules that share a colour share an idea: solid discounts the client's own model too, dashed only
what it received, long dashes have a validated margin; controls are dotted or dash-dotted. Server rules with the aid of
memory or known statistics are dash-dotted. Inbox rules in broken lines are controls of the one with the solid line.
"""

import zlib
from collections.abc import Iterable, Mapping
from typing import Any

SEPARATOR = " · "  # between the factors' labels in the name of a setting
# Of factors that end with these names.
SYMBOLS = {"alpha": "α", "beta": "β", "gamma": "γ", "loss": "packet loss", "probability": "p", "tau": "τ"}
UNITS = {
    "clients": "clients",
    "rounds": "rounds",
    "horizon": "simulated seconds",
}  # of the fields of a run's size

Dash = str | tuple[int, tuple[float, ...]]

METHODS: dict[str, tuple[str, str, Dash]] = {
    "local": ("Local only", "#949494", ":"),
    "dfedavg": ("DFedAvg", "#222222", "-"),
    "metropolis": ("Metropolis", "#ca9161", "-."),
    "aoi_received": ("AoI (received)", "#de8f05", "--"),
    "aoi_inclusive": ("AoI (inclusive)", "#de8f05", "-"),
    "lag_received": ("Lag (received)", "#0173b2", "--"),
    "sfg": ("SFG", "#0173b2", "-"),
    "sfg_cut": ("SFG-Cut", "#d55e00", "-"),
    "sfg_validated": ("SFG-Cut (validated)", "#d55e00", (0, (5, 1))),
    "sfg_online": ("SFG-Cut (online)", "#56b4e9", "-"),
    "limited_merge": ("Limited merge", "#029e73", "-"),
    "freshest": ("Freshest", "#cc78bc", "-"),
    "always_on": ("Always on", "#949494", "-."),
    "fedswe": ("FedSWE", "#cc3311", (0, (5, 1))),
    "fedswe_k0": ("FedSWE (k = 0)", "#cc3311", "--"),
    "fedswe_km": ("FedSWE (k = m)", "#cc3311", "-"),
    "fedavg_active": ("FedAvg (active)", "#000000", "-"),
    "fedavg_all": ("FedAvg (all)", "#000000", ":"),
    "gfedavg": ("gFedAvg", "#999999", "-"),
    "fedau": ("FedAU", "#0077bb", "-"),
    "f3ast": ("F3AST", "#33bbee", "--"),
    "fedavg_known": ("FedAvg (known p)", "#ee7733", "-."),
    "mifa": ("MIFA", "#009988", "-."),
    "fedvarp": ("FedVARP", "#ee3377", "-."),
    "fedprox": ("FedProx", "#000000", "--"),
    "scaffold": ("SCAFFOLD", "#000000", "-."),
    "dflaa": ("DFL-AA", "#aa3377", "-"),
    "ipw_only": ("IPW only", "#aa3377", "--"),
    "aoi_only": ("AoI only", "#aa3377", ":"),
    "dflaa_additive": ("DFL-AA (additive)", "#aa3377", "-."),
    "swift": ("SWIFT", "#4477aa", "-"),
    "swift_adaptive": ("SWIFT (adaptive)", "#4477aa", "--"),
    "ad_psgd": ("AD-PSGD", "#228833", "-"),
    "soft_dsgd": ("Soft-DSGD", "#ccbb44", "-"),
    "fedavg_drop": ("FedAvg (drop)", "#bbbbbb", "-"),
}
WORDS = {  # printed names of levels, or of parts of them
    "cifar10": "CIFAR-10",
    "cifar100": "CIFAR-100",
    "cinic10": "CINIC-10",
    "emnist": "EMNIST",
    "femnist": "FEMNIST",
    "svhn": "SVHN",
    "markov": "Markov outages",
    "smartphone_flash": "outages of recorded phones",
    "sine": "sine availability",
    "staircase": "staircase availability",
    "stationary": "stationary availability",
    "periodic": "groups take turns",
    "periodic_staircase": "groups take turns, staircase",
    "regular4": "4 neighbours each",
    "hub": "graph with hubs",
    "released": "released code",
}
# For methods without an entry: colours of Paul Tol's muted scheme and dashes that no entry uses.
OTHER_COLOURS = ("#332288", "#117733", "#44aa99", "#882255", "#aa4499", "#999933", "#cc6677")
OTHER_DASHES: tuple[Dash, ...] = ((0, (6, 1.5, 1.5, 1.5)), (0, (3, 1, 1, 1, 1, 1)), (0, (8, 2)))


def label(name: str) -> str:
    """The printed name of a method or of a factor's level, such as a data set, a graph or a kind of outages.

    Without an entry in ``METHODS`` or ``WORDS`` it keeps its own spelling, but for the parts that have one.
    """
    if name in METHODS:
        return METHODS[name][0]
    if name.startswith("only_"):  # such a protocol is the paper's, but for one thing
        return f"paper, but {label(name.removeprefix('only_'))} as released"
    return WORDS.get(name) or " ".join(WORDS.get(part, part) for part in name.split("_"))


def look(method: str) -> dict[str, Any]:
    """Colour and line style of a method, the same in every figure.

    A method without an entry in ``METHODS`` gets both from a hash of its name, so two of these may look alike.
    """
    if method in METHODS:
        _, colour, dash = METHODS[method]
    else:
        dashes, colours = divmod(zlib.crc32(method.encode()), len(OTHER_COLOURS))
        colour, dash = OTHER_COLOURS[colours], OTHER_DASHES[dashes % len(OTHER_DASHES)]
    return {"color": colour, "linestyle": dash}


def symbol(factor: str) -> str:
    """A short name for a factor such as ``rule.k``: its last part or a Greek letter."""
    name = factor.rpartition(".")[2]
    return SYMBOLS.get(name, name.replace("_", " "))


def in_words(specs: Iterable[Mapping[str, Any]]) -> str:
    """Data sets and sizes of runs, each value once: ``EMNIST; 20 clients; 40 rounds``.

    Where clients train each time they are active, ``3 batches at a time`` says how much.
    """
    specs = list(specs)
    training = [spec["training"] for spec in specs if "horizon" in spec]
    work = dict.fromkeys(f"{each['steps']} {each['unit']} at a time" for each in training)
    data = ", ".join(dict.fromkeys(label(spec["dataset"]["kind"]) for spec in specs))
    values = {key: ", ".join(dict.fromkeys(str(spec[key]) for spec in specs if key in spec)) for key in UNITS}
    sizes = [counted(values[key], unit) for key, unit in UNITS.items() if values[key]]
    return "; ".join([data, *sizes, *work])


def counted(number: str, units: str) -> str:
    """A number with its unit, which is singular for one."""
    return f"{number} {units.removesuffix('s') if number == '1' else units}"
