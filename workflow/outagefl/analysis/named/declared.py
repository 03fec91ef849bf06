"""Check the named results of a study against the study, before anything is trained."""

from outagefl.analysis.named import figure_check, table_check
from outagefl.errors import require_known
from outagefl.study.expand import StudyContent, level_label
from outagefl.study.formats.result import NamedResult


def check_result(result: NamedResult, full: StudyContent, where: str) -> None:
    """Raise ConfigError if a result names something that does not exist, or has a layout that cannot be drawn.

    Args:
        result: The result.
        full: The content of the study's file.
        where: The result's place in the configuration.
    """
    check_names(result, full, where)
    if result.table:
        table_check.check(result, full, where)
    if result.figure:
        figure_check.check(result, full, where)


def check_names(result: NamedResult, full: StudyContent, where: str) -> None:
    """Check a result without its layout, which is enough to list it."""
    require_known("check", filter(None, [result.theory]), full.get("theory", {}), f"{where}.theory")
    require_known("experiment", result.experiments, full["experiments"], f"{where}.experiment")
    experiments = [full["experiments"][name] for name in result.experiments]
    methods = [method for experiment in experiments for method in experiment["methods"]]
    require_known("method", result.methods or [], methods, f"{where}.methods")
    levels: dict[str, list[str]] = {}
    for experiment in experiments:
        for factor, declared in experiment.get("factors", {}).items():
            levels.setdefault(factor, []).extend(map(level_label, declared))
    require_known("factor", result.where, levels, f"{where}.where")
    for factor, shown in result.restrictions.items():
        require_known("level", shown, levels[factor], f"{where}.where.{factor}")
