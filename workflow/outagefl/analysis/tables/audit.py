"""Table: how much of a method's lead is its rule, its self weight, or a quirk of the papers' released code.

The lead over a method is the method of interest's gain over it, seed by seed. Its parts:

- rule: the lead over the control, which is the method of interest without its factors: plain averaging;
- self weight: what the control gains over the method, so that rule and self weight sum to the lead under the paper's
  protocol. Beside a lighter self weight it holds whatever else the method does otherwise than plain averaging;
- a quirk: how much the lead changes when this quirk of the released code is switched on alone;
- rest: what the released code's lead has beyond the paper's and all single changes: quirks that are not among them, and
  how quirks work together.
"""

from collections.abc import Sequence
from pathlib import Path

import pandas as pd

from outagefl.analysis.measurements.numbers import NO_BREAK
from outagefl.analysis.measurements.runs import last_rounds, score_of, scores, setting
from outagefl.analysis.measurements.score import Score
from outagefl.analysis.stats.effects import DECIMALS, holm, over_seeds, p_nonzero, pair
from outagefl.analysis.tables.engine.layout import stars, wide
from outagefl.analysis.tables.engine.writers import Table
from outagefl.errors import ConfigError
from outagefl.study.display import label

SWITCH, PAPER, RELEASED = "protocol", "paper", "released"
RULE, SELF, REST = "rule", "self weight", "rest"
LEAD = "lead, "  # before the protocol whose whole lead it is


def tabulate(index: pd.DataFrame, root: Path, *, tail: float, baseline: Sequence[str], control: str) -> Table:
    """The parts of every lead by setting and method.

    Tidy: columns of ``effects.over_seeds`` with part, p (t-test of zero), p_holm (corrected over the table) and sd.
    """
    values = parts(leads(index, root, tail, baseline[0], control), control)
    score = score_of(index, root)
    tidy = over_seeds(values, "part", possible=score.possible_gain)
    by_seed = values.groupby(["setting", "method", "part"], sort=False)["value"]
    tidy["p"] = [p_nonzero(of_part.to_numpy()) for _, of_part in by_seed]
    tidy["p_holm"] = holm(tidy["p"])
    tidy["sd"] = by_seed.std().to_numpy()
    tidy["text"] = [_text(*cell, score) for cell in zip(tidy["mean"], tidy["sd"], tidy["p_holm"], strict=True)]
    rows = ["setting", "method"] if tidy["setting"].nunique() > 1 else ["method"]
    shown = wide(tidy, rows, ["part"], "text")
    return Table(tidy.drop(columns="text"), shown, _caption(baseline[0], tail, score), notes=_notes(tidy, control))


def leads(index: pd.DataFrame, root: Path, tail: float, baseline: str, control: str) -> pd.DataFrame:
    """The lead of ``baseline`` over every other method: setting, protocol, method, seed, value.

    Settings are named by the factors other than the protocol. Raises ConfigError for an experiment without the
    protocol ``paper`` or the method ``control``.
    """
    if SWITCH not in index or PAPER not in set(index[SWITCH]):
        raise ConfigError(f"audit: the experiment has no factor {SWITCH} with the level {PAPER}")
    if control not in set(index["method"]):
        raise ConfigError(f"audit: the control {control!r} is not among the methods")
    runs = scores(index, root, tail).assign(setting=setting(index.drop(columns=SWITCH)))
    pairs = pair(runs, baseline, score_of(index, root))
    return pairs.assign(value=-pairs["value"])[["setting", SWITCH, "method", "seed", "value"]]


def parts(leads: pd.DataFrame, control: str) -> pd.DataFrame:
    """The parts of every lead, a row per seed: setting, method, seed, part, value; ``leads``: as ``leads`` has them."""
    keys = ["setting", "method", "seed"]
    by_protocol = leads.pivot_table("value", keys, SWITCH, sort=False)
    paper = by_protocol[PAPER]
    over_control = paper.xs(control, level="method")
    rule = pd.Series([over_control[where, seed] for where, _, seed in paper.index], paper.index)
    quirks = by_protocol.drop(columns=[PAPER, RELEASED], errors="ignore").sub(paper, axis=0)
    quirks.columns = [str(name).removeprefix("only_").replace("_", " ") for name in quirks]
    table = pd.DataFrame({LEAD + PAPER: paper, RULE: rule, SELF: paper - rule}).join(quirks)
    if RELEASED in by_protocol:
        table[REST] = by_protocol[RELEASED] - paper - quirks.sum(axis=1)
        table[LEAD + RELEASED] = by_protocol[RELEASED]
    return table.round(DECIMALS).reset_index().melt(keys, var_name="part")


def _text(mean: float, sd: float, p: float, score: Score) -> str:
    spread = "" if pd.isna(sd) or not sd else f"{NO_BREAK}±{NO_BREAK}{score.number(sd, 1)}"
    return score.signed(mean, 1) + stars(p) + spread


def _caption(baseline: str, tail: float, score: Score) -> str:
    unit = f"{score.gain_unit}, " if score.gain_unit else ""
    return (
        f"{label(baseline)}'s lead in {score.label} ({unit}mean over the {last_rounds(tail)}) over each method, "
        "± standard deviation over seeds; stars: Holm-corrected paired t-test of zero (* < .05, ** < .01, "
        "*** < .001)."
    )


def _notes(tidy: pd.DataFrame, control: str) -> list[str]:
    parts = [
        "The lead under the paper's protocol (lead, paper) is the sum of two parts: rule (the lead over "
        f"{label(control)}, which averages evenly) and self weight (that control's lead over the method). For each "
        "quirk of the released code, the table shows how much the quirk alone changes the lead, which is 0 if it "
        "affects neither method.",
    ]
    if REST in set(tidy["part"]):
        parts.append(
            "The lead with the released code (lead, released) is the sum of the lead under the paper's protocol, the "
            "quirks, and a rest that covers unlisted quirks and interactions."
        )
    return parts
