"""Put the settings of several runs into words, such as ``a random regular graph (degree = 4 or 8)``."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import PurePath
from typing import Any

from outagefl.analysis.wording.citations import Citations, component_name
from outagefl.analysis.wording.markup import cite
from outagefl.study.display import SYMBOLS, WORDS
from outagefl.study.resolve import NESTED

OPTIONS = SYMBOLS | {
    "mu": "μ",
    "probability": "probability",
    "hidden": "hidden units",
    "test_images": "test samples per client",
    "set_aside": "share of training samples held out",
}
OPTIONS |= {"init": "initialisation", "head_init": "initialisation of the last layer", "chunk": "chunk size"}
OPTIONS |= {"mean_on": "mean rounds online", "mean_off": "mean rounds offline", "unknown": "unknown states"}
VALUES = {"sgd": "SGD", "adam": "Adam", "pytorch": "PyTorch's default", "kaiming": "Kaiming"}
# How a kind is named, by family. The pattern under "" serves all other kinds, including those of plug-ins.
KINDS = {
    "dataset": {
        "": "the {} data set",
        **WORDS,
        **{kind: kind.upper() for kind in ("mnist", "kmnist", "qmnist", "usps", "gtsrb")},
        **{"fashion_mnist": "Fashion-MNIST", "stl10": "STL-10", "eurosat": "EuroSAT"},
        **{"digits": "scikit-learn's handwritten digits", "own_data": "our own data", "own_images": "our own images"},
    },
    "partition": {
        "": "by the {} partition",
        **dict.fromkeys(("dirichlet", "dirichlet_common_test"), "with a Dirichlet mix of classes for each client"),
        "dirichlet_over_clients": "by a Dirichlet draw for each class",
        **{"iid": "evenly at random", "by_user": "by user", "by_writer": "by writer"},
    },
    "topology": {
        "": "a {} graph",
        "barabasi_albert": "a Barabási–Albert graph",
        "directed_erdos_renyi": "a directed Erdős–Rényi graph",
        "erdos_renyi": "an Erdős–Rényi graph",
        "nearest_neighbours": "a nearest-neighbour graph",
        "watts_strogatz": "a Watts–Strogatz graph",
    },
    "availability": {
        "": "{} outages",
        **{"always": "no outages", "bernoulli": "Bernoulli outages", "markov": "Markov outages"},
        **{"smartphone": "synthetic smartphone outages", "trace": "recorded outages"},
        "offline_share": "outages with a target share of rounds offline",
        "group_outages": "outages of whole groups",
    },
    "trace": {
        **{"flash_events": "FLASH", "flash_matrix": "derived from FLASH", "fedscale": "FedScale"},
        "flash_timers": "derived from FLASH for FLHetBench",
        **{"extrasensory": "ExtraSensory", "custom": "of our own"},
    },
    "model": {
        "": "{}",
        "cnn": "a convolutional network",
        "residual_cnn": "a residual convolutional network",
        **{"mlp": "a multi-layer perceptron", "lstm": "an LSTM", "resnet18": "ResNet-18"},
    },
    "links": {"": "{} loss rates", "homogeneous": "equal loss rates", "uniform": "uniformly drawn loss rates"},
    "channel": {"": "a {} channel", "bernoulli": "a Bernoulli channel", "gilbert_elliott": "a Gilbert–Elliott channel"},
    "speeds": {"classes": "in classes"},
    "cohort": {"": "by {}", "uniform": "uniformly", "by_samples": "by sample counts", "oort": "by Oort"},
    "devices": {"lognormal": "log-normal", "table": "taken from a table"},
    "clock": {"stragglers": "synchronous with stragglers", "buffered": "asynchronous with a buffer"},
}


def listing(items: Iterable[str], conjunction: str = "and") -> str:
    """Join the distinct items as in ``a, b and c``. There must be at least one."""
    *others, last = dict.fromkeys(items)
    return f"{', '.join(others)} {conjunction} {last}" if others else last


def span(numbers: Iterable[int]) -> str:
    """Return ``3 to 5``, or a single number if all are equal."""
    ordered = sorted(numbers)
    return listing([f"{ordered[0]:,}", f"{ordered[-1]:,}"], "to")


def option_name(key: str) -> str:
    """Name an option by the last part of its dotted key."""
    name = key.rpartition(".")[2]
    return OPTIONS.get(name, name.replace("_", " "))


@dataclass(frozen=True)
class Phrases:
    """Words the settings of runs, and cites the components among them."""

    citations: Citations

    def citation(self, family: str, kinds: Iterable[str]) -> str:
        """Cite some components of a family."""
        return cite({key: None for kind in kinds for key in self.citations.get(component_name(family, kind), {})})

    def values(self, key: str, values: Sequence[Any]) -> str:
        """List the values that a key has in some runs. Components of one kind are merged."""
        family = NESTED.get(key, key)
        texts = [_plain(value) for value in values if not isinstance(value, Mapping)]
        mappings = [value for value in values if isinstance(value, Mapping)]
        for kind in dict.fromkeys(each.get("kind", "") for each in mappings):
            alike = [each for each in mappings if each.get("kind", "") == kind]
            name = _kind_name(family, alike) + self.citation(family, [kind])
            options = self.options(alike)
            texts.append(f"{name} ({options})".strip() if options else name)
        return listing(texts, "or")

    def options(self, settings: Sequence[Mapping[str, Any]]) -> str:
        """List all keys of some settings, except their kind, with their values: ``γ = 0.5, margin = 1 or 3``."""
        texts = []
        keys = dict.fromkeys(key for each in settings for key in each)
        keys.pop("kind", None)
        for key in keys:
            values = [each.get(key, "default") for each in settings]
            if all(value == [] for value in values):  # such as the channels of a network without convolutions
                continue
            is_number = isinstance(values[0], int | float) and not isinstance(values[0], bool)
            texts.append(f"{option_name(key)}{' =' if is_number else ':'} {self.values(key, values)}")
        return ", ".join(texts)


def _kind_name(family: str, alike: Sequence[Mapping[str, Any]]) -> str:
    kind, names = alike[0].get("kind", ""), KINDS.get(family, {})
    if family == "model" and kind in ("cnn", "mlp") and not any(each.get("channels") for each in alike):
        return names["mlp"] if any(each.get("hidden") != [] for each in alike) else "a linear model"
    return names.get(kind) or names.get("", "{}").format(_plain(kind))


def _plain(value: Any) -> str:
    match value:
        case bool():
            return "yes" if value else "no"
        case None | []:
            return "none"
        case float():
            return f"{value:g}"
        case list():
            return "/".join(map(_plain, value))
        case str() if PurePath(value).is_absolute():  # the folders may name the author of an anonymous submission
            return PurePath(value).name
    return VALUES.get(str(value), str(value).replace("_", " "))
