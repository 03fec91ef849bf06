"""Fill in what a study may omit. Defaults are written into the study, so that cache keys depend on their values."""

from collections.abc import Mapping
from typing import Any

from pydantic import BaseModel

from outagefl.study.formats.study import TAIL, Study, Style
from outagefl.study.margins import DEFAULT_MARGIN, MARGIN, has_only_percent
from outagefl.study.spec import RUNS, StudyDefault


def with_defaults(study: Mapping[str, Any]) -> dict[str, Any]:
    """Return a copy of a validated study with defaults for the seeds, the analysis and the fields of runs."""
    analysis = dict(study.get("analysis", {}))
    analysis.setdefault("baseline", next(iter(study["methods"])))
    if has_only_percent(study):
        analysis.setdefault(MARGIN, DEFAULT_MARGIN)
    analysis.setdefault("score", "test accuracy")
    if "last_rounds" not in analysis:
        analysis.setdefault("tail", TAIL)
    if "analysis" not in study:  # an analysis that lists no figures gets none
        analysis["figures"] = ["accuracy_over_time"]
    setting = study["setting"]
    if run := RUNS.get(study["engine"]):
        setting = _with_field_defaults(setting, run)
        evaluation: Any = run.model_fields["evaluation"].annotation
        setting["evaluation"] = _with_field_defaults(setting.get("evaluation", {}), evaluation)
    seeds = study.get("seeds", Study.model_fields["seeds"].default)
    return {**study, "setting": setting, "seeds": seeds, "analysis": analysis}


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


def _with_field_defaults(given: Mapping[str, Any], model: type[BaseModel]) -> dict[str, Any]:
    """Return the given fields, followed by the ``by_default`` values of the model's other fields."""
    defaults = {
        key: annotation.value
        for key, field in model.model_fields.items()
        for annotation in field.metadata
        if isinstance(annotation, StudyDefault) and key not in given
    }
    return {**given, **defaults}
