"""What recorded traces look like, and whether a returning client is the stalest on them (SFG paper, Figure 6)."""

from collections.abc import Iterator, Mapping
from dataclasses import replace

import numpy as np
import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine import captions, drawing
from outagefl.analysis.figures.standard.traces import device_means, hourly_share, runs
from outagefl.analysis.theory.outage_replay import Component, read_published, replay, tolerance
from outagefl.analysis.theory.result import Array, Checked, Finding, TwoOrMore
from outagefl.data.trace import OFFLINE, ONLINE, Trace, load
from outagefl.errors import InputError
from outagefl.study.display import label

REPLAYS_OUTAGES = True

# The statistics of a trace, each with its words and its number of published decimals.
STATISTICS = {
    "devices": ("number of devices", 0),
    "availability": ("share of time online", 3),
    "mean_outage_rounds": ("mean outage in rounds", 1),
    "mean_outage_hours": ("mean outage in hours", 1),
}
STALEST = "strictly_stalest"
PANELS = {  # the title, and the labels of both axes
    "hour": ("(a) By hour of day", "hour of day", "devices online"),
    "outage": ("(b) Lengths of outages", "hours", "outages at least as long"),
    "device": ("(c) By device", "time online (%)", "devices online at least as much"),
}


def check(
    rng: np.random.Generator,
    *,
    availabilities: Mapping[str, Component | None],
    published: str,
    topology: Component,
    clients: TwoOrMore,
    rounds: TwoOrMore,
    repetitions: TwoOrMore,
) -> Checked:
    """Describe all devices of each availability's trace, with unknown states as offline.

    The options are those of ``stale_models``.

    Values: trace (its entry in the legend), panel, x, share. A missing trace has one row, with only its name.
    """
    paper = read_published(published, list(availabilities), [*STATISTICS, STALEST])
    present = sum(map(bool, availabilities.values()))
    curves = []
    findings = []
    for name, availability in availabilities.items():
        title = label(name, "availability")
        if not availability:
            curves.append(pd.DataFrame({"trace": [title]}))
            continue
        if "trace" not in availability:
            raise InputError(f"theory.availabilities: {name!r} is synthetic; expected one that follows a trace")
        trace = load(availability["trace"])
        trace = replace(trace, state=(trace.state == ONLINE).astype(np.int8))
        expected = {key: float(paper[key][name]) for key in (*STATISTICS, STALEST)}
        stalest = replay(availability, topology, clients, rounds, repetitions)[STALEST]
        findings.append(_stalest(title, stalest, expected[STALEST], present))
        findings += _statistics(title, trace, expected)
        entry = f"{title}: {trace.state.shape[1]}, {trace.state.mean():.3f}"
        if not np.isnan(expected["devices"]):
            entry += f" (paper: {expected['devices']:.0f}, {expected['availability']:.3f})"
        curves += [pd.DataFrame({"trace": entry, "panel": panel, "x": x, "share": y}) for panel, x, y in _curves(trace)]
    return Checked(pd.concat(curves, ignore_index=True), findings)


def _stalest(title: str, by_seed: "pd.Series[float]", expected: float, traces: int) -> Finding:
    mean = by_seed.mean()
    allowed = tolerance(by_seed.std(), len(by_seed), traces)
    holds = mean > 50 and (np.isnan(expected) or abs(mean - expected) <= allowed)
    statement = f"A returning client is usually strictly the stalest candidate: {title}"
    note = f"% of returns on {title}, which must match its own published value; traces tested: {traces}"
    return Finding(statement, "Table 9", expected, mean, holds, note, mean - allowed, mean + allowed)


def _statistics(title: str, trace: Trace, expected: Mapping[str, float]) -> Iterator[Finding]:
    outage = pd.Series(runs(trace.state, OFFLINE)).mean()
    ours = {
        "devices": trace.state.shape[1],
        "availability": trace.state.mean(),
        "mean_outage_rounds": outage,
        "mean_outage_hours": outage * trace.slot_minutes / 60,
    }
    for key, (words, decimals) in STATISTICS.items():
        if not np.isnan(expected[key]):
            holds = abs(ours[key] - expected[key]) <= 0.5 / 10**decimals
            note = "nothing is drawn at random, so only rounding is tolerated"
            statement = f"The processed trace has the published {words}: {title}"
            yield Finding(statement, "Appendix D", expected[key], ours[key], holds, note)


def _curves(trace: Trace) -> Iterator[tuple[str, Array, Array]]:
    if (hourly := hourly_share(trace)) is not None:
        yield "hour", np.arange(0.5, len(hourly), dtype=np.float64), hourly
    hours = runs(trace.state, OFFLINE) * trace.slot_minutes / 60
    for panel, sample in {"outage": hours, "device": 100 * device_means(trace.state)}.items():
        distinct, smaller = np.unique(np.sort(sample), return_index=True)
        yield panel, distinct, 1 - smaller / len(sample)


def draw(values: pd.DataFrame) -> Figure:
    """The share online by hour, the lengths of outages and the devices' shares online, a line for each trace."""
    looks = drawing.level_styles(list(values["trace"].unique()))
    is_missing = values["panel"].isna()
    figure, panels = drawing.panels([title for title, _, _ in PANELS.values()], "", "", sharex=False, sharey=False)
    for axes, (panel, (_, xlabel, ylabel)) in zip(panels, PANELS.items(), strict=True):
        for trace, line in values[values["panel"] == panel].groupby("trace", sort=False):
            drawstyle = "default" if panel == "hour" else "steps-pre"
            axes.plot(line["x"], line["share"], drawstyle=drawstyle, **looks[str(trace)])
        axes.set(xlabel=xlabel, ylabel=ylabel, ylim=(0, None))
        axes.yaxis.set_major_formatter(drawing.PERCENT)
    by_hour, by_length, _ = panels
    by_hour.set_xticks(range(0, 25, 6))
    by_length.set_xscale("log")
    by_length.xaxis.set_major_formatter("{x:g}")
    drawing.legend(figure, drawing.lines(list(values["trace"][~is_missing].unique()), looks.__getitem__))
    captions.add_note(figure, "The legend gives the number of devices and their mean share of time online.")
    if is_missing.any():
        captions.add_note(figure, f"Missing traces: {', '.join(values['trace'][is_missing])}.")
    return figure
