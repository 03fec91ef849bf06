"""Try a rule from Python, without Snakemake: ``outagefl.compare``."""

import warnings
from collections.abc import Callable, Mapping, Sequence
from contextlib import ExitStack
from dataclasses import replace
from numbers import Integral
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import joblib
import pandas as pd

from outagefl import components, plugins
from outagefl.analysis.figures.engine.distinct_styles import distinct_looks
from outagefl.analysis.figures.engine.drawing import theme
from outagefl.analysis.figures.engine.figure_text import drawn_by
from outagefl.analysis.measurements import runs
from outagefl.analysis.measurements.requirements import OF_SOME_RUNS
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats import judge
from outagefl.analysis.steps.checks.scores import common_objective, has_margin, missing_margin
from outagefl.analysis.wording.counted_clients import counted_clients_note
from outagefl.analysis.wording.scores import with_true_score_name
from outagefl.conversion import as_model
from outagefl.data.catalog import sources
from outagefl.errors import ConfigError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.gpu.devices import usable_gpus
from outagefl.execution.provenance.records import RUN_METRICS
from outagefl.execution.provenance.warnings import warning_lines
from outagefl.execution.replayed_trace import read_replayed_trace, short_run_warning
from outagefl.execution.training.train_job import make_inputs, train_missing
from outagefl.files import checksum
from outagefl.interactive.isolation import isolated, unload_edited_helpers
from outagefl.interactive.joining import borrowed_methods, joining_layer
from outagefl.interactive.objects import GivenObjects
from outagefl.interactive.own_rules import named_rules, rule_notes, watching_state
from outagefl.interactive.parallel import train_plan
from outagefl.interactive.result import CompareResult, with_kept_files
from outagefl.interactive.table import described_summary
from outagefl.interactive.torch_settings import as_in_a_job
from outagefl.packaged import CONFIG
from outagefl.study import expand, tuning
from outagefl.study.config import load
from outagefl.study.display import describe_runs
from outagefl.study.engines import engines_of, require_engine_for_keys
from outagefl.study.lookup import get_dotted
from outagefl.study.margins import MARGIN, without_stale_margin
from outagefl.study.settings import ExperimentAnalysis, ResolvedStudy, Settings
from outagefl.study.slots import availability_rows
from outagefl.study.styles import styles_of, use_styles
from outagefl.study.typed_run import Spec
from outagefl.study.validation.determinism_lint import plugin_notes

TRIAL = "trial"  # the name of the experiment
GIVEN = "given"  # the name of the preset that selects the model and data set of the call
CALLER = 3  # the ``stacklevel`` of the user's call within ``compare``, whose decorator counts too
# The default methods of the packaged studies: plain averaging and the paper's method. Other studies use all theirs.
METHODS = {"sfg": ("dfedavg", "sfg_cut"), "fedswe": ("fedavg_active", "fedswe_km"), "dflaa": ("soft_dsgd", "dflaa")}
# Scale quick has long schedules, at which a run takes seconds. An interactive call shortens them, since tuning trains
# dozens of runs. FedSWE's step sizes are then set for equal effective rates, because a short run rewards large steps.
SHORT: dict[str, dict[str, Any]] = {
    "sfg": {"setting": {"rounds": 30, "evaluation": {"every": 2}}},
    "fedswe": {
        "setting": {
            "clients": 20,
            "rounds": 20,
            "training": {"steps": 5, "learning_rate": 0.1},
            "evaluation": {"every": 4, "last": 0},
        },
        "named": {
            "probability": {
                name: {"kind": "periodic", "groups": 2, "window": window, "within": within, "base": "by_label"}
                for name, window, within in (("periodic", 1, "stationary"), ("periodic_staircase", 2, "staircase"))
            }
        },
        "methods": {
            "fedswe_km": {"rule": {"kind": "fedswe", "k": 20, "innovation_clip": 0.5}, "server_learning_rate": 2},
        },
        "analysis": {"tail": 0.25},
    },
    "dflaa": {"setting": {"horizon": 20, "evaluation": {"every": 2}}},
}


@isolated()
def compare(
    *rules: Callable[..., Any],
    methods: Sequence[str] | None = None,
    seeds: int = 5,
    study: Path | str = "sfg",
    trace: Path | str | None = None,
    trace_options: Mapping[str, Any] | None = None,
    tune: Mapping[str, Any] | bool | None = None,
    model: Any = None,
    dataset: Any = None,
    objective: Any = None,
    equivalence_margin: float | None = None,
    cores: int | None = None,
    device: str = "auto",
    **setting: Any,
) -> CompareResult:
    """Train rules of your own and methods of a study under the same outages, in short runs of scale ``quick``.

    A warning is issued for a rule that reads the clock or draws random numbers without a seed, and for
    whatever looks wrong in your data or network.

    On a CPU, several runs train at once, in worker processes that get copies of your rules and model. The results do
    not depend on the number of cores, or on your settings of PyTorch, which are restored afterwards. Every call reads
    the study and its plug-ins as their files are now, and they are active only during the call.

    Args:
        *rules: Functions like those in ``simulation/rules/``, for the study's engine. A function of ``module`` is a
            rule's local training, one of ``peer`` merges messages, and other hooks such as ``memory`` are attributes. A
            function replaces a packaged rule of the same name during the call, unless one of the ``methods`` or
            another packaged module uses that rule. Partial functions, methods, lambdas and callable objects work too.
        methods: The names of methods of the study or of any packaged study, whatever their engine. The first is the
            baseline. Asynchronous methods need ``round_seconds``, the length of a round, to join the others.
        seeds: The number of runs of each rule and method.
        study: ``sfg`` (gossip), ``fedswe`` (server), ``dflaa`` (asynchronous), or the path of a study's folder.
        trace: A file with the clients' availability, in a format that ``outagefl rank`` accepts. Each of its time slots
            is one round.
        trace_options: What the trace file does not state itself, such as ``{"unit": "minutes"}``.
        tune: ``True`` tunes the step sizes of every method: the clients' learning rate and, if there is one, the
            server's. A mapping defines the search for all methods, like the key ``tune`` of an experiment. Without
            tuning there is no verdict.
        model: The network, in place of the study's. Besides a name or mapping as in a study, it may be a module,
            of which every run trains a copy with the same weights, or a function ``build(sample_shape, classes)``.
        dataset: The data, in place of the study's. Besides a name or mapping as in a study, it may be a PyTorch
            ``Dataset``, arrays or tensors ``(x, y)`` or ``(x, y, users)``, a pair ``(train, test)`` of either, or
            ``DataSplits``. Without a test part, a fifth of each user or class is held out.
        objective: The loss and the score, in place of classification by accuracy. Besides a name or mapping as in a
            study, it may be an ``Objective``, a function without arguments that returns one, or a loss
            ``loss(outputs, targets)``, which is then the score too.
        equivalence_margin: The largest difference in the score that counts as none. Tuning needs it unless the score is
            in %.
        cores: The most cores to use. The default is all that this process may use. With 1, every run trains in this
            process, where a debugger can stop in your rule.
        device: ``cpu``, ``cuda``, or ``auto``, which takes a GPU if PyTorch can compute on it.
        **setting: Fields of a run that replace the study's, such as ``rounds=50``. With
            ``keep=["model", "predictions"]`` the result has the final models and their predictions.

    Raises:
        ConfigError: For an invalid name or value, before anything is trained.
        DataError: For a trace or data set that cannot be used, before anything is trained.
        TrainingError: If runs have failed. The message gives the reason.
    """
    cores, device = _usable_cores(cores), _usable_device(str(device))
    given_rules, rules = rules, tuple(named_rules(rules))
    name, declared = _load_study(study, {})
    unload_edited_helpers()
    local_sources = {}
    if trace is not None:
        if "availability" in setting:
            raise ConfigError(f"trace: {trace} (expected: no availability beside it)")
        replayed = read_replayed_trace(Path(trace), options=trace_options)
        setting["availability"] = replayed.availability
        local_sources[replayed.source] = str(trace)
    methods = _method_names(methods, name, declared)
    if name in METHODS:
        _check_rule_names(rules, methods, name, declared)
    _warn_of_code(given_rules)
    own_methods = {rule.__name__: {"rule": {"kind": rule.__name__}} for rule in rules}
    names = [*methods, *own_methods]
    short = SHORT.get(name, {})
    clients = {**declared.content["setting"], **short.get("setting", {}), **setting}.get("clients")
    added = (
        borrowed_methods(declared.content, [each for each in methods if each not in own_methods], clients) | own_methods
    )
    engines = engines_of({**declared.content, "methods": declared.content["methods"] | added}, names)
    if set(engines) - {declared.engine} or len(engines_of(declared.content)) > 1:
        require_engine_for_keys(setting, engines, "compare")
    defaults = _with_defaults(joining_layer(name, engines, setting), short) if name in METHODS else {}
    margin = {} if equivalence_margin is None else {MARGIN: equivalence_margin}
    experiment = {"title": "Trial", "methods": names, "seeds": seeds, "analysis": {"baseline": names[:1], **margin}}
    if tune is not None and tune is not False:
        experiment["tune"] = _search(tune, engines)
    own_styles = dict.fromkeys(own_methods if name in METHODS else ())  # removes the label of a packaged namesake
    overrides = {"setting": setting, "methods": added, "styles": own_styles, "experiments": {TRIAL: experiment}}
    _, settings = _load_study(study, {name: _with_defaults(overrides, defaults)})
    with as_in_a_job(), TemporaryDirectory() as folder, ExitStack() as stack:
        given = GivenObjects.of(model, dataset, setting.get("training"), objective, settings.content)
        given = given.with_rules(f"{settings.engine} rule", rules)
        content = _with_last_preset(settings.content, given.fields)
        stack.enter_context(given.registered())
        plan = Plan(sources(CONFIG / "sources.yaml", local_sources))
        asked = expand.analysis_of(name, content, TRIAL)
        members = list(expand.experiment_runs(name, content, TRIAL))
        analysis = as_model(ExperimentAnalysis, with_true_score_name(asked, (run.spec for run in members)))
        if trace is not None and (note := short_run_warning(replayed, availability_rows(members[0].spec))):
            warnings.warn(note, stacklevel=CALLER)
        score = Score.of(common_objective(members, "objective").score)
        if "tune" in experiment and not score.is_percent and not has_margin(content, TRIAL):  # else there is no verdict
            raise ConfigError(missing_margin(MARGIN, score))
        with watching_state(given_rules, CALLER):
            index = _train(members, plan, Path(folder), trace, given, cores, device)
        with use_styles(styles_of([settings.content])):
            return with_kept_files(_results(index, Path(folder), analysis), index, Path(folder))


def _method_names(asked: Sequence[str] | None, name: str, study: ResolvedStudy) -> Sequence[str]:
    """Return the methods that were asked for, or else the default ones of the study."""
    if asked is None:
        return list(METHODS.get(name, study.methods))
    return [asked] if isinstance(asked, str) else asked


def _warn_of_code(rules: Sequence[Callable[..., Any]]) -> None:
    """Warn of what looks wrong in the rules and in the active plug-ins."""
    of_rules = dict.fromkeys(note for rule in rules for note in rule_notes(rule))
    for note in (*plugins.replaced_component_notes(), *plugin_notes(), *of_rules):
        warnings.warn(note, stacklevel=CALLER + 1)


def _search(tune: object, engines: Sequence[str]) -> dict[str, Any]:
    """Return the key ``tune`` of the experiment. Each method searches those step sizes that its engine has."""
    if tune is True:
        return {"space": {key: values for engine in engines for key, values in judge.step_sizes(engine).items()}}
    if not isinstance(tune, Mapping):
        raise ConfigError(f"tune: {tune!r} (expected: True, or a mapping with the key space)")
    return dict(tune)


def _usable_cores(limit: object) -> int:
    """Return the number of cores that this process may use, or ``limit`` if that is lower."""
    available: int = joblib.cpu_count()  # it respects the affinity and a container's quota
    if limit is None:
        return available
    if isinstance(limit, bool) or not isinstance(limit, Integral) or int(limit) < 1:
        raise ConfigError(f"cores: {limit!r} (expected: a whole number above 0, or None for all)")
    return min(int(limit), available)


def _usable_device(asked: str) -> str:
    """Return ``cuda`` if the workflow would train on a GPU here, and otherwise ``cpu``."""
    if asked not in ("auto", "cpu", "cuda"):
        raise ConfigError(f"device: {asked!r} (expected: auto, cpu or cuda; CUDA_VISIBLE_DEVICES selects a GPU)")
    return "cuda" if usable_gpus(asked) else "cpu"


def _with_defaults(overrides: Mapping[str, Any], defaults: Mapping[str, Any]) -> dict[str, Any]:
    """Fill in the keys that ``overrides`` lacks. Unlike ``merge``, this keeps a None, which removes a study's key."""
    filled = {**defaults, **overrides}
    for key in overrides.keys() & defaults.keys():
        if isinstance(overrides[key], Mapping) and isinstance(defaults[key], Mapping):
            filled[key] = _with_defaults(overrides[key], defaults[key])
    return filled


def _load_study(study: Path | str, overrides: Mapping[str, Any]) -> tuple[str, ResolvedStudy]:
    """Load a study at scale ``quick`` with overrides, activate its plug-ins, and return its name and settings."""
    given = str(study.absolute()) if isinstance(study, Path) else study
    asked = {"scale": "quick", "studies": [given], "device": "auto", "overrides": overrides}
    resolved = as_model(Settings, load(asked, CONFIG))
    plugins.use(resolved.plugins)
    ((name, settings),) = resolved.study_settings.items()
    return name, settings


def _check_rule_names(
    rules: Sequence[Callable[..., Any]], methods: Sequence[str], name: str, study: ResolvedStudy
) -> None:
    """Raise ConfigError if a function would replace the rule of one of the compared methods of a packaged study."""
    taken = {method["rule"]["kind"] for key, method in study.content["methods"].items() if key in methods}
    for kind in (rule.__name__ for rule in rules):
        if kind in taken:
            raise ConfigError(
                f"{study.engine} rule {kind!r} exists already in the study {name}; "
                "expected a function with another name"
            )


def _with_last_preset(study: Mapping[str, Any], fields: Mapping[str, Any]) -> dict[str, Any]:
    """Return a study that applies these fields last. In its setting they would lose to presets such as ``task``."""
    presets = {**study.get("presets", {}), GIVEN: {GIVEN: fields}}
    with_preset = {**study, "presets": presets, "setting": {**study["setting"], GIVEN: GIVEN}}
    return without_stale_margin(study, with_preset, {"setting": fields})


def _train(
    members: Sequence[expand.ExperimentRun],
    plan: Plan,
    root: Path,
    trace: Path | str | None,
    given: GivenObjects,
    cores: int,
    device: str,
) -> pd.DataFrame:
    """Train the runs in the folder ``root`` and return their index. Warnings about data precede the training."""
    index = pd.DataFrame(
        {**run.factors, "method": run.method, "seed": run.seed, "run": plan.add_run(run.spec)} for run in members
    )
    index["experiment"] = describe_runs(run.spec for run in members)  # the heading of table and figures
    needed = [name for name, source in plan.sources.items() if not source.bundled and not source.local]
    if needed:
        raise ConfigError(f"{needed[0]}: only the workflow downloads data; expected what needs no download")
    make_inputs(replace(plan, choices={}, searches={}), root, "cpu", {"trace": Path(trace)} if trace else {})
    of_inputs = warning_lines(plan, root)
    _warn(of_inputs)
    if cores == 1 or device != "cpu":  # a GPU trains the runs together, in batches
        make_inputs(replace(plan, inputs={}), root, device, {})  # what is left is the tuning
        train_missing(plan.runs, root, device)
    else:
        train_plan(plan, root, cores, given.without_data().registered)
    _warn([line for line in warning_lines(plan, root) if line not in of_inputs])
    return index.assign(checksum=[checksum(root / run / RUN_METRICS) for run in index["run"]])


def _warn(lines: Sequence[str]) -> None:
    """Issue warnings at the place where the user has called ``compare``."""
    for line in lines:
        warnings.warn(line.removeprefix("warning: "), stacklevel=CALLER + 2)


def _figures_for(specs: Sequence[Spec], analysis: ExperimentAnalysis) -> list[str]:
    """Return the study's figures that suit the compared engines, and that of the consensus if it was asked for."""
    asked = ["consensus_over_time"] if any(get_dotted(spec, "evaluation.consensus") for spec in specs) else []
    needs = {kind: need for kind, need in OF_SOME_RUNS.items() if components.is_packaged("figure", kind)}
    kinds = dict.fromkeys([*analysis.figures, *asked])
    return [kind for kind in kinds if kind not in needs or any(map(needs[kind].is_met, specs))]


def _results(index: pd.DataFrame, root: Path, analysis: ExperimentAnalysis) -> CompareResult:
    metrics = runs.collect(index, root, lambda run: pd.read_parquet(run / RUN_METRICS))
    labels = metrics.pop("setting")
    is_tuned = tuning.FACTOR in index
    metrics[tuning.FACTOR] = labels if is_tuned else tuning.UNTUNED
    judged = judge.judged_comparisons(index, root, analysis.tail, analysis.baseline, analysis.equivalence_margin)
    if not is_tuned:
        index = index.assign(experiment=index["experiment"] + "; not tuned")
    specs = runs.cell_specs(index, root)
    figures = {}
    for kind in _figures_for(specs, analysis):
        draw, _ = components.load("figure", {"kind": kind})
        with theme(), drawn_by("figure", kind), distinct_looks(list(index["method"].unique())):
            figures[kind] = draw(index, root, **expand.output_options(analysis.content, "figure", kind))
    return CompareResult(metrics, described_summary(judged, specs, counted_clients_note(index, root)), figures)
