"""What a study may leave out. Defaults are written into it, so that the address of a run depends on them."""

from collections.abc import Mapping
from typing import Any

from outagefl.study.checks import definitions
from outagefl.study.formats.study import TAIL, Study, StudyAnalysis
from outagefl.study.spec import RUNS


def with_defaults(study: Mapping[str, Any]) -> dict[str, Any]:
    """A copy of a checked study with the seeds, analysis and fields of runs that it does not state."""
    analysis = dict(study.get("analysis", {}))
    analysis.setdefault("baseline", next(iter(study["methods"])))
    analysis.setdefault("equivalence_margin", StudyAnalysis.model_fields["equivalence_margin"].default)
    if "last_rounds" not in analysis:
        analysis.setdefault("tail", TAIL)
    if "analysis" not in study:
        analysis["figures"] = ["accuracy_over_time"]
    setting = study["setting"]
    if run := RUNS.get(study["engine"]):
        setting = _filled(setting, run.__name__)
        evaluation = definitions()[run.__name__]["properties"]["evaluation"]["$ref"].rpartition("/")[2]
        setting["evaluation"] = _filled(setting.get("evaluation", {}), evaluation)
    seeds = study.get("seeds", Study.model_fields["seeds"].default)
    return {**study, "setting": setting, "seeds": seeds, "analysis": analysis}


def _filled(fields: Mapping[str, Any], model: str) -> dict[str, Any]:
    declared = definitions()[model]
    missing = {key: declared["properties"][key] for key in declared["required"] if key not in fields}
    return {**fields, **{key: field["default"] for key, field in missing.items() if "default" in field}}
