"""Old calls of functions that have kept their names but changed their arguments (``aliases.CHANGED_CALLS``).

An adapter receives today's function and the arguments of a call, and passes a call with today's arguments on
unchanged. The library's own calls go through it too, so this module imports little.
"""

from collections.abc import Callable, Mapping
from math import inf
from pkgutil import resolve_name
from typing import Any

from outagefl.compat.aliases import GUIDE

Function = Callable[..., Any]


def removed_call(call: str, successor: str) -> TypeError:
    """Return the error for a call that has no equivalent today. Both names leave out ``outagefl.``."""
    return TypeError(f"outagefl.{call} was removed; its successor is outagefl.{successor} ({GUIDE})")


def draw_panels(today: Function, /, *arguments: Any, **keywords: Any) -> Any:
    """At 93484b3 the second argument was the index of runs, where today it is the name of a column."""
    if "index" in keywords or (arguments[1:] and not isinstance(arguments[1], str)):
        # Looked up by name like any alias, because that module imports the one whose function is wrapped here.
        return resolve_name("outagefl.compat.first_release.figures.draw_panels")(*arguments, **keywords)
    return today(*arguments, **keywords)


def over_seeds(today: Function, /, *arguments: Any, **keywords: Any) -> Any:
    """At 93484b3 it took one column ``x``, sorted by it, and did not clip the intervals."""
    if "possible" in keywords:
        return today(*arguments, **keywords)

    def old(values: Any, x: str) -> Any:
        return today(values, x, possible=(-inf, inf)).sort_values(x, kind="stable", ignore_index=True)

    return old(*arguments, **keywords)


def comparisons(today: Function, /, scores: Any, *arguments: Any, **keywords: Any) -> Any:
    """At 93484b3 the scores were in the column ``score``, and had no column ``setting``."""
    if "score" in scores and "value" not in scores:
        setting = resolve_name("outagefl.compat.first_release.tables.setting")
        scores = scores.assign(setting=setting(scores)).rename(columns={"score": "value"})
    return today(scores, *arguments, **keywords)


def comparison_summary(today: Function, /, *arguments: Any, **keywords: Any) -> Any:
    """At 3a0e9c69 it took comparisons without verdicts, and judged the last setting by the methods' searches."""
    if len(arguments) + len(keywords) == 1:
        return today(*arguments, **keywords)

    def old(comparisons: Any, found: Any, step_sizes: Any, margin: float) -> Any:
        judge = resolve_name("outagefl.analysis.stats.judge")
        to_code = resolve_name("outagefl.analysis.stats.reasons.to_code")
        rows = []
        for row in comparisons.to_dict("records"):
            searches = found if row["setting"] == comparisons["setting"].iloc[-1] else []
            own, baseline = (
                judge.Tuning.of([each for each in searches if each.method == row[key]], step_sizes)
                for key in ("method", "baseline")
            )
            verdict = judge.judge(row, own, baseline, margin)
            rows.append({**row, **verdict.columns, "tuning_flaw": to_code(own.flaw)})
        return today(resolve_name("pandas.DataFrame")(rows))

    return old(*arguments, **keywords)


def spread(today: Function, /, *arguments: Any, **keywords: Any) -> Any:
    """At 93484b3 the parameter ``half`` was called ``sd``."""
    return today(*arguments, **{"half" if name == "sd" else name: value for name, value in keywords.items()})


def plan_jobs(today: Function, /, *arguments: Any, **keywords: Any) -> Any:
    """At a1b42fe it also planned the jobs for ``results``, lists of steps by job. Snakemake does that now."""
    fourth = arguments[3] if arguments[3:] else None
    if "results" in keywords or (isinstance(fourth, Mapping) and isinstance(next(iter(fourth.values()), 0), list)):
        raise removed_call("execution.jobs.plan_jobs(…, results)", "commands.common.launch.pending")
    return today(*arguments, **keywords)


def job_seconds(today: Function, /, *arguments: Any, **keywords: Any) -> Any:
    """At a1b42fe it took all ``jobs``. Today it returns a function that takes one of Snakemake's jobs."""
    if "jobs" in keywords or len(arguments) + len(keywords) > 3:
        call = "commands.progress.job_seconds(settings, plan, jobs, cores)"
        raise removed_call(call, "commands.common.progress.job_seconds(settings, plan, cores)")
    return today(*arguments, **keywords)


def capacity(today: Function, /, plan: Any, report: Any, costs: Any, at_once: int) -> Any:
    """At 7d682b77 it took the ``Costs`` of one file."""
    if hasattr(costs, "file"):
        costs = resolve_name("outagefl.execution.costs.CostModel")(plan, costs.device == "cuda", [costs.file])
    return today(plan, report, costs, at_once)


def of_claim_result(today: Function, /, *arguments: Any, **keywords: Any) -> Any:
    """At a1b42fe these functions took a row of claims.csv, which lacks what the corrected verdicts are made from."""
    if "row" in keywords or (arguments and hasattr(arguments[0], "keys")):
        successor = f"{today.__module__.removeprefix('outagefl.')}.{today.__name__}, which takes a ClaimResult"
        raise removed_call("analysis.answers: the call with a row", successor)
    return today(*arguments, **keywords)
