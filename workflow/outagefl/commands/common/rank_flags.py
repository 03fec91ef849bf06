"""The flags of ``outagefl rank`` that describe the user's server, devices, network and data."""

import argparse
import math
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from outagefl import components
from outagefl.commands.common import file_options
from outagefl.errors import ConfigError
from outagefl.rank.fleet_study import packaged_study
from outagefl.rank.own_code import use_network
from outagefl.rank.own_data import setting_for
from outagefl.study.resolve import component
from outagefl.study.validation.checks import check

# What ``--speeds NUMBER`` assumes besides the median speed.
LOGNORMAL = {"compute_spread": 0.5, "download_mbps": 20, "upload_mbps": 5, "bandwidth_spread": 0.5}
SIZES = {"hidden": [64], "channels": [16]}  # for the options that packaged networks require
ENGINES = {"server": "server", "gossip": "gossip", "events": "asynchronous"}  # → what titles call their rules
SERVER_FLAGS = ("cohort", "deadline", "interval", "speeds")


@dataclass
class FlagSettings:
    """What the flags add to a ranking's configuration.

    Attributes:
        setting: The keys of the setting that flags state. They win over ``--changes``.
        defaults: The keys of the setting that follow from flags, such as the partition. ``--changes`` wins over them.
        local: The user's files, by the name of their source.
        plugins: The folders of the plug-ins that were made from the user's files.
    """

    setting: dict[str, Any] = field(default_factory=dict)
    defaults: dict[str, Any] = field(default_factory=dict)
    local: dict[str, str] = field(default_factory=dict)
    plugins: list[str] = field(default_factory=list)


def add_flags(parser: argparse.ArgumentParser) -> None:
    """Declare the flags."""
    add = parser.add_argument
    add("--data", type=Path, metavar="PATH", help="your table, arrays, texts or LEAF files; each user becomes a client")
    add(
        "--dataset", metavar="NAME", help="a published data set, such as the benchmark's fashion_mnist; default: digits"
    )
    add("--model", metavar="FILE|KIND", help="a Python file with a function build, or a network such as mlp")
    add(
        "--cohort", type=_count, metavar="N", help="how many clients the server selects in a round; default: all online"
    )
    add("--speeds", metavar="NUMBER|FILE", help="the devices' median training samples per second, or a table of speeds")
    add("--deadline", type=positive, metavar="SECONDS", help="drop clients that take longer than this; needs --speeds")
    add(
        "--interval",
        type=positive,
        metavar="SECONDS",
        help="the minimum time between the starts of rounds; default: one slot",
    )
    file_options.add_options(parser, ("data", "model", "speeds"))


def positive(text: str) -> float:
    """Parse the value of a flag that takes a number above 0."""
    with suppress(ValueError):
        number = float(text)
        if 0 < number < math.inf:
            return int(number) if number.is_integer() else number  # 30.0 would have another cache key than 30
    raise argparse.ArgumentTypeError(f"{text}: expected a number above 0")


def engine_list(text: str) -> list[str]:
    """Parse the value of ``--engines``. The result has a fixed order, so the order in the text changes no run."""
    names = text.replace(",", " ").split()
    if not names or not set(names).issubset(ENGINES):
        raise argparse.ArgumentTypeError(f"{text}: expected one or more of {', '.join(ENGINES)}")
    return [engine for engine in ENGINES if engine in names]


def ranked_engines(arguments: argparse.Namespace) -> list[str]:
    """Return the engines whose rules are ranked."""
    return vars(arguments).get("engines") or ["gossip" if arguments.gossip else "server"]


def _count(text: str) -> int:
    if not text.isdecimal() or int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text}: expected a whole number, 1 or more")
    return int(text)


def read_flags(arguments: argparse.Namespace) -> FlagSettings:
    """Validate the flags, read the user's data, and activate the user's network.

    Raises:
        ConfigError: Flags contradict each other, or one of them names no usable file.
        DataError: The data cannot be read.
    """
    given = vars(arguments)  # the namespace of an older program lacks these flags
    engines = ranked_engines(arguments)
    choice = "--gossip" if arguments.gossip else f"--engines {','.join(engines)}"
    for flag in filter(given.get, SERVER_FLAGS):
        if "server" not in engines:
            raise ConfigError(f"--{flag} describes the rounds of a server; expected either --{flag} or {choice}")
        if len(engines) > 1 and flag != "cohort":
            raise ConfigError(
                f"--{flag} makes a server follow the trace in seconds, whereas gossip follows it in rounds; expected "
                f"either --{flag} or {choice}"
            )
    sources = list(filter(given.get, ("data", "images", "dataset")))
    if len(sources) > 1:
        raise ConfigError(f"--{sources[0]} and --{sources[1]} both give the data set; expected one of them")
    flags = FlagSettings()
    if given.get("dataset"):
        flags.setting["dataset"] = component(arguments.dataset, "dataset", {}, "--dataset")
    _add_server(arguments, flags)
    _add_network(arguments, flags)
    _add_data(arguments, flags)
    return flags


def _add_server(arguments: argparse.Namespace, flags: FlagSettings) -> None:
    given = vars(arguments)
    if given.get("cohort"):
        flags.defaults["cohort"] = {"kind": "uniform"}
        flags.setting["cohort"] = {"size": arguments.cohort}
    if clock := {option: given[option] for option in ("deadline", "interval") if given.get(option)}:
        flags.defaults["clock"] = {"kind": "synchronous"}
        flags.setting["clock"] = clock
    options = file_options.parse_options(arguments, "speeds", "Devices")
    if not given.get("speeds"):
        return
    if Path(arguments.speeds).is_file():
        devices: dict[str, Any] = {"kind": "table"}
        flags.local["device_table"] = str(Path(arguments.speeds).absolute())
    else:
        try:
            devices = {"kind": "lognormal", "samples_per_second": positive(arguments.speeds), **LOGNORMAL}
        except argparse.ArgumentTypeError:
            expected = "a number of samples per second above 0, or an existing table of devices"
            raise ConfigError(f"--speeds {arguments.speeds}: expected {expected}") from None
    flags.setting["devices"] = devices | options
    check(component(flags.setting["devices"], "devices", {}, "--speeds-option"), "Devices", "--speeds-option")


def _add_network(arguments: argparse.Namespace, flags: FlagSettings) -> None:
    options = file_options.parse_options(arguments, "model", "Model")
    kind = vars(arguments).get("model")
    if not kind:
        return
    if kind.isidentifier():
        required = components.signatures("model").get(kind, {})
        options = {key: size for key, size in SIZES.items() if required.get(key)} | options
    else:
        kind, folder = use_network(Path(kind))
        flags.plugins.append(folder)
    flags.setting["model"] = {"kind": kind, **options}
    components.check("model", flags.setting["model"], "--model")
    check(flags.setting["model"], "Model", "--model-option")
    # A copy of an earlier config/rank clips gradients at a limit that suits only the default network.
    flags.defaults["training"] = {"clip_norm": None}


def _add_data(arguments: argparse.Namespace, flags: FlagSettings) -> None:
    dataset = file_options.own_data(arguments)
    if not vars(arguments).get("data"):
        return
    if not arguments.data.exists():
        raise ConfigError(f"--data {arguments.data}: no such file or folder; expected a table, arrays or LEAF's JSON")
    flags.setting["dataset"] = dataset
    flags.local["own_data"] = str(arguments.data.absolute())
    clients = packaged_study(*ranked_engines(arguments))["setting"]["clients"]
    flags.defaults |= setting_for(arguments.data, dataset, clients)
