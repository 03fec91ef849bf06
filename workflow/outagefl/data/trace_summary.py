"""Summarises a prepared availability trace for its owner, and warns of what looks wrong in it."""

import numpy as np

from outagefl.data.input_summary import InputSummary, format_duration
from outagefl.data.trace import ONLINE, UNKNOWN, Trace


def summarise(trace: Trace) -> InputSummary:
    """Describe a trace's devices, time span and share of time online, and add its reader's notes and warnings."""
    slots, devices = trace.state.shape
    unknown_states = np.count_nonzero(trace.state == UNKNOWN) if trace.state.min() == UNKNOWN else 0
    online = (np.count_nonzero(trace.state) - unknown_states) / trace.state.size  # OFFLINE is 0
    unknown = unknown_states / trace.state.size
    never_online = np.count_nonzero(trace.state.max(axis=0) != ONLINE)
    slot = 60 * trace.slot_minutes
    since = f" from {trace.start.replace('T', ' ')}" if trace.start else ""
    summary = f"{devices:,} {'device' if devices == 1 else 'devices'} over {format_duration(slots * slot)}{since} "
    summary += f"({slots:,} slots of {format_duration(slot)}), online {100 * online:.3g} % of the time"
    if unknown:
        summary += f", unknown {100 * unknown:.3g} %"
    if never_online:
        summary += f"; never online: {never_online:,}"

    warnings = list(trace.warnings)
    active_slots = np.flatnonzero(trace.state.max(axis=1) == ONLINE)
    if not online:
        warnings.append("no device is online at the start of any slot")
    elif online == 1:
        warnings.append("all devices are always online, so there is no outage to study")
    elif not warnings and active_slots[-1] + 1 < slots / 4:
        warnings.append(
            f"no device is online after the first {format_duration((active_slots[-1] + 1) * slot)} of "
            f"{format_duration(slots * slot)}; if that is wrong, check the unit of times and trace.days"
        )
    elif never_online > devices / 2:
        warnings.append(f"{never_online:,} of {devices:,} devices are never online")
    if unknown > 0.5 and not trace.has_gaps:
        warnings.append("most states are unknown; availability.unknown says what they count as")
    notes = trace.notes
    counted = [f"{count:,} {what}" for what, count in trace.counts.items() if count]
    if counted and not trace.options.get("layout"):  # the reader of tables words its counts itself
        notes = (*notes, f"the reader counted {', '.join(counted)}")
    return InputSummary(summary, tuple(notes), tuple(warnings), trace.assumptions, trace.options)
