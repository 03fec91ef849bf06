"""Fill in what a study may omit. Defaults are written into the specs, so that cache keys depend on their values.

The defaults of the study's own engine are written into the study's setting. A method with another engine takes them
from there too, if that engine has the same key. All other defaults depend on the experiment or the method, and are
added to each run.
"""

from collections.abc import Mapping
from functools import cache
from typing import Any

from pydantic import BaseModel

from outagefl.study.engines import EVALUATION, evaluation_model
from outagefl.study.formats.study import TAIL, Study, Style
from outagefl.study.margins import MARGIN, has_only_percent, margin_of
from outagefl.study.spec import RUNS, StudyDefault

EVALUATED = "evaluated"


def with_defaults(study: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of a validated study with defaults for the seeds, the analysis and the fields of runs."""
    analysis = dict(study.get("analysis", {}))
    analysis.setdefault("baseline", next(iter(study["methods"])))
    if has_only_percent(study):
        analysis.setdefault(MARGIN, margin_of(analysis))
    analysis.setdefault("score", "test accuracy")
    if "last_rounds" not in analysis:
        analysis.setdefault("tail", TAIL)
    if "analysis" not in study:  # an analysis that lists no figures gets none
        analysis["figures"] = ["accuracy_over_time"]
    setting = study["setting"]
    if study["engine"] in RUNS:
        setting = _with_engine_defaults(setting, study["engine"])
        if EVALUATED not in study["setting"]:  # its default depends on the methods of an experiment
            setting.pop(EVALUATED, None)
    seeds = study.get("seeds", Study.model_fields["seeds"].default)
    return {**study, "setting": setting, "seeds": seeds, "analysis": analysis}


def with_comparison_defaults(setting: Mapping[str, Any]) -> dict[str, Any]:
    """Return the setting of an experiment with several engines, with the defaults that treat all of them alike."""
    full = {"init": "kaiming", EVALUATED: "client_mean", **setting}
    if isinstance(evaluation := full.get(EVALUATION, {}), Mapping):
        full[EVALUATION] = {"costs": True, **evaluation}
    return full


def with_run_defaults(setting: Mapping[str, Any], engine: str, study_engine: str) -> dict[str, Any]:
    """Return the setting of one run with those defaults of its engine that ``with_defaults`` has not written."""
    if engine != study_engine:
        return _with_engine_defaults(setting, engine)
    default = _field_defaults(RUNS[engine]).get(EVALUATED)
    return {**setting, EVALUATED: setting.get(EVALUATED, default)} if default else dict(setting)


def with_round_defaults(fields: Mapping[str, Any]) -> dict[str, Any]:
    """Complete an asynchronous run that has rounds: by default, nodes act once in each, and links lose nothing."""
    seconds = fields.get("round_seconds")
    if seconds is None:
        return dict(fields)
    is_valid = type(seconds) in (int, float) and seconds > 0  # otherwise the error should name this key alone
    defaults = {
        "speeds": {"kind": "classes", "intervals": [seconds if is_valid else 1]},
        "links": {"kind": "homogeneous", "loss": 0},
        "channel": {"kind": "bernoulli"},
    }
    return {**fields, **{key: value for key, value in defaults.items() if fields.get(key) is None}}


def move_styles_out_of_methods(study: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of a validated study with each method's label, colour and dash moved to ``styles``.

    The keys of a method become fields of its runs, and no run may depend on how it is drawn.
    """
    styles = dict(study.get("styles", {}))
    methods = {}
    for name, method in study["methods"].items():
        methods[name] = {key: value for key, value in method.items() if key not in Style.model_fields}
        if style := {key: value for key, value in method.items() if key in Style.model_fields}:
            styles[name] = styles.get(name, {}) | style
    return {**study, "methods": methods, **({"styles": styles} if styles else {})}


def _with_engine_defaults(setting: Mapping[str, Any], engine: str) -> dict[str, Any]:
    full = _with_field_defaults(setting, RUNS[engine])
    if isinstance(evaluation := full.get(EVALUATION, {}), Mapping):
        full[EVALUATION] = _with_field_defaults(evaluation, evaluation_model(engine))
    return full


def _with_field_defaults(given: Mapping[str, Any], model: type[BaseModel]) -> dict[str, Any]:
    """Return the given fields, followed by the ``by_default`` values of the model's other fields."""
    return {**given, **{key: value for key, value in _field_defaults(model).items() if key not in given}}


@cache
def _field_defaults(model: type[BaseModel]) -> dict[str, Any]:
    return {
        key: annotation.value
        for key, field in model.model_fields.items()
        for annotation in field.metadata
        if isinstance(annotation, StudyDefault)
    }
