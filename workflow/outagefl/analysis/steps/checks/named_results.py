"""Check the named results of a study against the study, before anything is trained."""

from outagefl.analysis.steps.added_methods import extended_result, extended_study
from outagefl.analysis.steps.checks import figure_layout, table_layout
from outagefl.errors import require_known
from outagefl.study.expand import StudyContent, level_label
from outagefl.study.formats.result import NamedResult
from outagefl.study.settings import ResolvedStudy


def check_result(result: NamedResult, full: StudyContent, where: str) -> None:
    """Raise ConfigError if a result names something that does not exist, or has a layout that cannot be drawn.

    Args:
        result: The result.
        full: The content of the study's file.
        where: The result's place in the configuration.
    """
    check_names(result, full, where)
    if result.table:
        table_layout.check(result, full, where)
    if result.figure:
        figure_layout.check(result, full, where)


def check_listed(study: str, name: str, declared: ResolvedStudy, full: StudyContent) -> None:
    """Check the names in one of a study's results, and that it can show the methods that are added to it."""
    result = declared.results[name]
    if declared.methods_added_to(name):
        result = NamedResult.model_validate(extended_result(study, name, declared, full))
        full = extended_study(name, declared, full)
    check_names(result, full, f"studies.{study}.results.{name}")
    if name in declared.add_to and result.figure and not result.figure.bars:
        figure_layout.check(result, full, f"studies.{study}.add_to.{name}")


def check_names(result: NamedResult, full: StudyContent, where: str) -> None:
    """Check a result without its layout, which is enough to list it."""
    require_known("check", filter(None, [result.theory]), full.get("theory", {}), f"{where}.theory")
    require_known("experiment", result.experiments, full["experiments"], f"{where}.experiment")
    experiments = [full["experiments"][name] for name in result.experiments]
    methods = [method for experiment in experiments for method in experiment["methods"]]
    require_known("method", result.methods or [], methods, f"{where}.methods")
    require_known("method", result.differences or [], result.methods or methods, f"{where}.differences")
    levels: dict[str, list[str]] = {}
    for experiment in experiments:
        for factor, declared in experiment.get("factors", {}).items():
            levels.setdefault(factor, []).extend(map(level_label, declared))
    require_known("factor", result.where, levels, f"{where}.where")
    for factor, shown in result.restrictions.items():
        require_known("level", shown, levels[factor], f"{where}.where.{factor}")
