"""Describe a trace, that is who was online when: statistics, a table and a figure.

Slots of unknown state count nowhere and end a run.
"""

from typing import Any

import numpy as np
import pandas as pd
from matplotlib.axes import Axes
from matplotlib.colors import ListedColormap
from matplotlib.figure import Figure
from matplotlib.patches import Patch
from matplotlib.ticker import LogLocator, NullLocator
from numpy.typing import ArrayLike, NDArray

from outagefl.analysis.figures.engine import drawing
from outagefl.data.trace import OFFLINE, ONLINE, UNKNOWN, Trace
from outagefl.randomness import generator

Floats = NDArray[np.float64]
States = NDArray[np.int8]

HOURS = 24
RUN_QUANTILES = (0.25, 0.5, 0.75, 0.9, 0.99)
DEVICE_QUANTILES = (0.25, 0.5, 0.75, 0.9)

RASTER_DEVICES, RASTER_DAYS = 60, 7
UNKNOWN_COLOUR, OFFLINE_COLOUR, ONLINE_COLOUR = "#c8c8c8", "#f4f4f4", "#0173b2"
LABELS = {
    "device mean": [f"p{100 * q:.0f}" for q in DEVICE_QUANTILES],
    "online run": [f"p{100 * q:.0f}" for q in RUN_QUANTILES],
    "offline run": [f"p{100 * q:.0f}" for q in RUN_QUANTILES],
    "hourly share": [f"{hour:02}:00" for hour in range(HOURS)],
}

# Statistics


def runs(state: States, value: int) -> NDArray[np.int64]:
    """Lengths in slots of all devices' runs of the state ``value``; runs under way at either end are cut off there."""
    columns = np.ascontiguousarray(state.T)
    begins = np.ones(columns.shape, bool)
    begins[:, 1:] = columns[:, 1:] != columns[:, :-1]
    first = np.flatnonzero(begins)
    lengths: NDArray[np.int64] = np.diff(first, append=columns.size)[columns.ravel()[first] == value]
    return lengths


def autocorrelation(state: States) -> Floats:
    """Lag-1 correlation of every device over its pairs of known slots, (devices,); NaN for one that never changes."""
    now, after = state[:-1], state[1:]
    known = (now != UNKNOWN) & (after != UNKNOWN)
    online_now, online_after = (now == ONLINE) & known, (after == ONLINE) & known
    pairs, a, b, both = (s.sum(axis=0) for s in (known, online_now, online_after, online_now & online_after))
    spread = np.sqrt(a * (pairs - a)) * np.sqrt(b * (pairs - b))
    return _ratio(pairs * both - a * b, spread)


def device_means(state: States) -> Floats:
    """Share of its known slots that every device is online, (devices,); NaN for one that is never known."""
    return _ratio((state == ONLINE).sum(axis=0), (state != UNKNOWN).sum(axis=0))


def hourly_share(trace: Trace) -> Floats | None:
    """Share online by hour of day, (24,), NaN for an hour no slot begins in; None where the start is not known."""
    if trace.start is None:
        return None
    start = pd.Timestamp(trace.start)  # today's where there is a time alone
    minutes = (start - start.normalize()).total_seconds() / 60 + np.arange(len(trace.state)) * trace.slot_minutes
    hour = (minutes // 60 % HOURS).astype(int)
    online, known = (s.sum(axis=1) for s in (trace.state == ONLINE, trace.state != UNKNOWN))
    return _ratio(np.bincount(hour, online, HOURS), np.bincount(hour, known, HOURS))


def statistics(trace: Trace) -> dict[str, Floats]:
    """Every statistic by name: one value, one per quantile, or one per hour. NaN where the trace does not say.

    Device means are quantiles over devices, runs quantiles in slots; the autocorrelation is the mean over devices.
    """
    state = trace.state
    online, unknown = np.mean(state == ONLINE), np.mean(state == UNKNOWN)
    devices = pd.Series(device_means(state)).dropna()
    values: dict[str, ArrayLike] = {
        "share online": _ratio(online, 1 - unknown),
        "share never online": (devices == 0).mean(),
        "device mean": devices.quantile(DEVICE_QUANTILES),
        "largest device mean": devices.max(),
        "online run": pd.Series(runs(state, ONLINE)).quantile(RUN_QUANTILES),
        "offline run": pd.Series(runs(state, OFFLINE)).quantile(RUN_QUANTILES),
        "autocorrelation": pd.Series(autocorrelation(state)).mean(),
        "share unknown": unknown,
    }
    hourly = hourly_share(trace)
    if hourly is not None:
        values["hourly share"] = hourly
    return {name: np.atleast_1d(np.asarray(value, dtype=np.float64)) for name, value in values.items()}


def _ratio(part: ArrayLike, whole: ArrayLike) -> Floats:
    """Part over whole, NaN where both are 0."""
    with np.errstate(invalid="ignore"):
        return np.asarray(np.true_divide(part, whole))


# Table and figure


def summary(trace: Trace) -> pd.DataFrame:
    """Statistics in rows: columns statistic, at (quantile or hour) and value; counts of the source come last.

    Shares are fractions of known slots (0..1), runs are in slots.
    """
    slots, devices = trace.state.shape
    rows = [("slots", "", slots), ("devices", "", devices), ("minutes of a slot", "", trace.slot_minutes)]
    for statistic, numbers in statistics(trace).items():
        rows += [(statistic, at, value) for at, value in zip(LABELS.get(statistic, [""]), numbers, strict=True)]
    rows += [(f"read: {what}", "", count) for what, count in trace.counts.items()]
    return pd.DataFrame(rows, columns=["statistic", "at", "value"])


def draw(trace: Trace) -> Figure:
    """Share online by hour of day (where the start is known), run lengths, and some devices over time."""
    hours = hourly_share(trace)
    mosaic: list[Any] = [*([] if hours is None else [["hours", "hours"]]), ["online", "offline"], ["raster", "raster"]]
    figure = Figure(figsize=(drawing.WIDTH, 2.2 * len(mosaic)), layout="constrained")
    panels = figure.subplot_mosaic(mosaic)
    if hours is not None:
        panels["hours"].plot(hours, marker=".", color=ONLINE_COLOUR)
        panels["hours"].set(title="Share online by time of day", xlabel="hour of day", ylabel="share online")
        panels["hours"].set(xticks=range(0, 25, 6), xlim=(-0.5, 23.5), ylim=(0, None))
        panels["hours"].yaxis.set_major_formatter(drawing.PERCENT)
    _run_lengths(panels["online"], trace, ONLINE)
    _run_lengths(panels["offline"], trace, OFFLINE)
    _raster(panels["raster"], trace)
    colours = {"online": ONLINE_COLOUR, "offline": OFFLINE_COLOUR, "unknown": UNKNOWN_COLOUR}
    patches = [Patch(facecolor=colour, edgecolor="#999999", label=name) for name, colour in colours.items()]
    figure.legend(handles=patches, loc="outside lower center", ncols=3, frameon=False)
    return figure


def _run_lengths(axes: Axes, trace: Trace, state: int) -> None:
    lengths, count = np.unique(runs(trace.state, state), return_counts=True)
    if len(lengths):
        at_least = count[::-1].cumsum()[::-1] / count.sum()
        axes.plot(lengths * trace.slot_minutes / 60, at_least, marker=".", markersize=3, color=ONLINE_COLOUR)
    title = f"{'Online' if state == ONLINE else 'Offline'} at a stretch"
    axes.set(title=title, xlabel="hours", ylabel="share of runs at least as long", xscale="log", yscale="log")
    for axis, plain in ((axes.xaxis, "{x:g}"), (axes.yaxis, drawing.PERCENT)):
        axis.set_major_locator(LogLocator(subs=(1, 2, 5)))
        axis.set_major_formatter(plain)
        axis.set_minor_locator(NullLocator())


def _raster(axes: Axes, trace: Trace) -> None:
    slots, devices = trace.state.shape
    shown = generator(0, "raster of a trace").permutation(devices)[:RASTER_DEVICES]
    shown = shown[np.argsort(-device_means(trace.state[:, shown]), kind="stable")]
    days = np.arange(min(slots, int(RASTER_DAYS * 1440 / trace.slot_minutes)) + 1) * trace.slot_minutes / 1440
    colours = ListedColormap([UNKNOWN_COLOUR, OFFLINE_COLOUR, ONLINE_COLOUR])
    axes.pcolormesh(
        days, np.arange(len(shown) + 1), trace.state[: len(days) - 1, shown].T, cmap=colours, vmin=-1, vmax=1,
        rasterized=True,
    )  # fmt: skip
    axes.set(title=f"{len(shown)} of {devices} devices", xlabel="days from the start", yticks=[], ylim=(len(shown), 0))
    axes.grid(visible=False)
