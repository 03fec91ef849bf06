"""The study that ranks aggregation rules under a fleet's trace, made from ``config/rank``."""

from collections.abc import Mapping, Sequence
from functools import reduce
from typing import Any

from outagefl import components, packaged
from outagefl.data.trace import DAY
from outagefl.errors import ConfigError, require_known
from outagefl.execution.replayed_trace import ReplayedTrace
from outagefl.rank.description import describe_setting
from outagefl.rank.search_space import with_search
from outagefl.study.always_online import with_always_online
from outagefl.study.config import merge, read_yaml
from outagefl.study.defaults import with_comparison_defaults, with_defaults
from outagefl.study.engines import engine_of, engines_of
from outagefl.study.resolve import assemble
from outagefl.study.standard_methods import standard_methods
from outagefl.study.standard_ranges import SERVER_RATE, read_ranges
from outagefl.study.validation.checks import check
from outagefl.study.validation.coercion import coerce_study
from outagefl.study.validation.declarations import unmet_needs, value_at
from outagefl.study.validation.sizes import check_study

STUDY = "fleet"
FEWEST_ROUNDS = 192  # a shorter trace is repeated
TAU_ROUNDS = 5  # the DFL-AA paper has a tau of 5 s, and its median node is active once a second
LOSSLESS = {"kind": "homogeneous", "loss": 0}
EVALUATIONS = 8  # within the scored window


def fleet_study(
    fleet: ReplayedTrace,
    engine: str | Sequence[str],
    changes: Mapping[str, Any],
    only: Sequence[str] = (),
    where: str = "rank",
    defaults: Mapping[str, Any] | None = None,
) -> dict[str, Any]:
    """Build the study that ranks the packaged rules of one or more engines, and those of plug-ins.

    A method whose requirements the setting does not meet is listed in ``analysis.left_out``, with the reason.

    Args:
        fleet: The trace that the runs replay.
        engine: The name of the engine, or of several.
        changes: Keys that are merged over the packaged study. They must include the study's title.
        only: The names of the methods to keep. If empty, all are kept.
        where: The origin of the changes, for error messages.
        defaults: Keys of the setting that replace the packaged ones before the changes are merged.
    """
    engines = [engine] if isinstance(engine, str) else engine
    study = merge(packaged_study(*engines), {"setting": defaults or {}})
    study["setting"] |= {"availability": fleet.availability, "rounds": _rounds(fleet)}
    for each in engines:
        _add_plugin_rules(study, each)
    study = coerce_study(merge(study, changes, where))
    if value_at(study, "setting.availability.kind") == "tied":
        study["setting"]["availability"] = {"of": fleet.availability} | study["setting"]["availability"]
    check(study, "study", where, partial=True)
    searches = read_ranges()
    search = reduce(merge, (searches[each] for each in engines))
    _check_changes(with_search(study, search, {}), where)
    _check_server(study["setting"])
    _fill_size_defaults(study, fleet)
    _yield_to_factors(study)
    study.setdefault("caveats", describe_setting(fleet, study["setting"]))
    require_known("method", only, study["methods"], "--methods")
    with_suffix = (f"{name}_{each}" for name in only for each in engines)
    only = [*only, *(name for name in with_suffix if len(engines) > 1 and name in study["methods"])]
    needs = {name: _describe_unmet_needs(study, name, where) for name in only or study["methods"]}
    left_out = {name: reason for name, reason in needs.items() if reason}
    study["methods"] = {name: study["methods"][name] for name in needs if name not in left_out}
    if len(study["methods"]) < 2:
        reasons = "".join(f"; {name} {reason}" for name, reason in left_out.items())
        raise ConfigError(f"{where}: methods: {list(study['methods'])} (expected: two or more to rank){reasons}")
    idle = [each for each in engines if each not in engines_of(study, study["methods"])]
    if idle and len(engines) > 1:
        raise ConfigError(
            f"{where}: methods: {list(study['methods'])} (expected: also a method of the engine {idle[0]}, or "
            "--engines without it)"
        )
    study["analysis"]["left_out"] = left_out
    if len(engines) == 1:
        _score_fedswe_as_its_authors(study)
    study = with_search(study, search, study["methods"])
    for experiment in study["experiments"].values():
        experiment.setdefault("methods", list(study["methods"]))
    study = with_always_online(study)
    check_study(with_defaults(study), where)
    return study


def packaged_study(engine: str, *others: str) -> dict[str, Any]:
    """Read the study that ``config/rank`` has for an engine. It lacks the title and all that the trace determines.

    Other engines add their methods, and the keys of their settings that the first engine lacks.
    """
    common = read_yaml(packaged.find("config/rank/common.yaml"))
    study = merge(common, _part_of_engine(engine))
    for part in map(_part_of_engine, others):
        study["setting"] = part["setting"] | study["setting"]
        study["methods"] |= {name: {"engine": part["engine"], **each} for name, each in part["methods"].items()}
        study["styles"] = part.get("styles", {}) | study.get("styles", {})
        study["analysis"].pop("score", None)  # it names what one engine measures by default
    return study


def _part_of_engine(engine: str) -> dict[str, Any]:
    """Read an engine's file, with its standard methods. A user's copy of that file may list the methods itself."""
    part = read_yaml(packaged.find(f"config/rank/{engine}.yaml"))
    methods = {name: method for name, method in standard_methods().items() if method.pop("engine") == engine}
    return {"methods": methods} | part


def _add_plugin_rules(study: dict[str, Any], engine: str) -> None:
    """Add a method for each of an engine's plug-ins. If another engine's method has its name, it gets a suffix.

    A replaced rule loses its variant with IPW, whose options a plug-in need not have.
    """
    methods, kinds = study["methods"], plugin_rules(engine)
    for name, method in list(methods.items()):
        if engine_of(study, method) == engine and value_at(method, "rule.ipw") and method["rule"]["kind"] in kinds:
            del methods[name]
    own_engine = {} if engine == study["engine"] else {"engine": engine}
    for kind in kinds:
        is_taken = kind in methods and engine_of(study, methods[kind]) != engine
        methods[f"{kind}_{engine}" if is_taken else kind] = {**own_engine, "rule": {"kind": kind}}


def _score_fedswe_as_its_authors(study: dict[str, Any]) -> None:
    """Score the mean of the clients' models if FedSWE is ranked, unless the user has chosen the scored model.

    For the other packaged rules, that mean is the global model. Rankings without FedSWE keep their cached runs.
    """
    kinds = {value_at(method, "rule.kind") for method in study["methods"].values()}
    if "fedswe" in kinds:
        study["setting"].setdefault("evaluated", "client_mean")


def _check_server(setting: Mapping[str, Any]) -> None:
    """Raise ConfigError for a cohort or clock that does not fit the setting, in the terms of the command's flags."""
    size = value_at(setting, "cohort.size")
    if isinstance(size, int) and size > setting["clients"]:
        raise ConfigError(f"--cohort: {size} is more than the {setting['clients']} clients; expected more --clients")
    for flag in ("deadline", "interval"):
        if value_at(setting, f"clock.{flag}") and "devices" not in setting:
            raise ConfigError(f"--{flag}: the devices have no speeds; expected --speeds as well, such as --speeds 50")


def _yield_to_factors(study: dict[str, Any]) -> None:
    """Remove the server learning rates that packaged methods start from, if a factor sets that rate."""
    if any(SERVER_RATE in experiment.get("factors", {}) for experiment in study["experiments"].values()):
        for name, method in packaged_study(study["engine"])["methods"].items():
            if SERVER_RATE in method and study["methods"].get(name, {}).get(SERVER_RATE) == method[SERVER_RATE]:
                del study["methods"][name][SERVER_RATE]


def _check_changes(study: Mapping[str, Any], where: str) -> None:
    """Raise ConfigError if the changes make the study invalid, or remove a key that this module reads."""
    listed = {name: {"methods": ["all"], **each} for name, each in study.get("experiments", {}).items()}
    check({**study, "experiments": listed}, "study", where)
    for key in ("analysis", "setting.rounds", "setting.clients"):
        if value_at(study, key) is None:
            raise ConfigError(f"{where}: {key}: null (expected: a value, or no such key)")


def plugin_rules(engine: str) -> list[str]:
    """Return the kinds of rules that plug-ins define for an engine."""
    family = f"{engine} rule"
    return [kind for kind in components.signatures(family) if components.is_plugin(family, kind)]


def _rounds(fleet: ReplayedTrace) -> int:
    """Return one round per slot of the trace, rounded to whole days if it exceeds a day, and FEWEST_ROUNDS or more."""
    return max(FEWEST_ROUNDS, round(fleet.slots / fleet.day) * fleet.day if fleet.slots > fleet.day else fleet.slots)


def _fill_size_defaults(study: dict[str, Any], fleet: ReplayedTrace) -> None:
    """Fill in the defaults that depend on the numbers of rounds and clients.

    Scores are averaged over a day, because availability has a daily cycle.
    """
    setting = study["setting"]
    if setting.get("devices") and not _varies_clock(study):
        clock = setting.setdefault("clock", {"kind": "synchronous"})
        if (
            isinstance(clock, dict) and clock.get("kind") == "synchronous"
        ):  # short rounds would see only the first slots
            clock.setdefault("interval", round(DAY / fleet.day))
    window = max(1, min(fleet.day, setting["rounds"] // 4))
    setting.setdefault("evaluation", {}).setdefault("every", max(1, window // EVALUATIONS))
    if "tail" not in study["analysis"]:
        study["analysis"].setdefault("last_rounds", window)
    sized = {"fedswe": {"k": setting["clients"]}, "gfedavg": {"period": window}}
    if "events" in engines_of(study):
        sized["dflaa"] = {"tau": TAU_ROUNDS * setting.setdefault("round_seconds", DAY / fleet.day)}
    for method in study["methods"].values():
        if isinstance(rule := method.get("rule"), dict):
            method["rule"] = sized.get(rule.get("kind", ""), {}) | rule


def _varies_clock(study: Mapping[str, Any]) -> bool:
    factors = (key for experiment in study["experiments"].values() for key in experiment.get("factors", {}))
    return any(key.partition(".")[0] == "clock" for key in factors)


def _describe_unmet_needs(study: Mapping[str, Any], method: str, where: str) -> str:
    """Describe the requirements of a method that the setting does not meet. Empty if it meets them all."""
    setting = merge(with_defaults(study)["setting"], study["methods"][method])
    if len(engines_of(study)) > 1:
        setting = with_comparison_defaults(setting)
    try:
        fields, _ = assemble(study, setting, {}, f"{where}: methods.{method}")
    except ConfigError as error:
        raise ConfigError(f"{error}; --changes sets keys of the study, and --methods picks its rules") from None
    is_asynchronous = value_at(fields, "clock.kind") == "buffered" or value_at(fields, "clock.late") == "stale"
    if method == "fedbuff" and not is_asynchronous and not _varies_clock(study):
        return "needs stale updates (clock.kind: buffered, or clock.late: stale), and otherwise equals FedAvg (active)"
    if method == "fedavg_drop" and fields.get("links") == LOSSLESS:
        return "needs links that lose messages, and otherwise equals Soft-DSGD"
    if method == "local" and fields.get("evaluated") == "client_mean":
        return "needs evaluated: clients or personal, since clients that never communicate cannot form a mean model"
    needs = unmet_needs({"engine": engine_of(study, setting), **fields})
    return "; ".join(f"needs {key}: {expected}" for key, expected in needs)
