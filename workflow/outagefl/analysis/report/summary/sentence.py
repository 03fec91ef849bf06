"""Say in one sentence what was measured for a headline claim. The headline, a noun phrase, is its subject."""

import math
import re

from outagefl.analysis.claims import outcomes
from outagefl.analysis.claims.claimed_range import ClaimedRange
from outagefl.analysis.claims.outcomes import has_verdict, lacks_tuning
from outagefl.analysis.claims.verdicts import ClaimResult
from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.wording.claims import capitalised, format_interval, format_number, unit

# Other headlines may begin with a name or a clause, so they get no article and are not negated.
_LEAD = re.compile(r"(smallest |extra )?(lead|gain|rise)\b", re.IGNORECASE)
_NUMERIC_SETTING = re.compile(r" \(([a-z ]{3,} = [\d.]+)\)$")  # ends the name of a comparison


def describe_measurement(result: ClaimResult) -> str:
    """State a result with our value, its interval and, if the two are comparable, the published value."""
    text = _main_clause(result)
    if result.hyperparameters or lacks_tuning(result):
        text = f"{'with' if result.is_tuned else 'without'} equal tuning, {text}"
    if has_verdict(result) and not math.isnan(result.published):
        text += f"; the paper has{NO_BREAK}{format_number(result.published)}"
    if result.diverged:
        text += f", but {result.diverged}"
    return f"{capitalised(text)}."


def _main_clause(result: ClaimResult) -> str:
    names_lead = _LEAD.match(result.headline)
    noun = result.headline[:1].lower() + result.headline[1:]
    subject = f"the {noun}" if names_lead else result.headline
    if math.isnan(result.ours):
        return f"{subject} was not measured"
    value = f"{format_number(result.ours)}{NO_BREAK}{unit(result)}"
    if not math.isnan(result.low):
        value += f" {format_interval(result.low, result.high, result.level)}"
    claimed = ClaimedRange.of(result)
    if names_lead and claimed.is_lead and outcomes.outcome(result) == outcomes.FAILS and not result.is_theory:
        noun = noun.removeprefix("smallest ")
        if result.high < claimed.low:
            return f"{_where(result)}the {noun} is reversed: {value}"
        if result.low <= claimed.low and result.high < claimed.smallest:
            return f"{_where(result)}there is no {noun}: {value}"
    return f"{subject} is {value}"


def _where(result: ClaimResult) -> str:
    """Name the comparison that fails, since the claim's other comparisons may hold."""
    if setting := _NUMERIC_SETTING.search(result.comparison):
        return f"at {setting[1].replace(' = ', ' ')}, "
    return f"for {result.comparison}, " if result.comparison else ""
