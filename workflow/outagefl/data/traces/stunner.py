r"""STUNner (Szabó et al., 2019): measurements by Android phones, as a table of device, local time and state.

``docs/how_to/own_traces.md`` shows how to make that table, which the general reader of tables then reads.

@inproceedings{szabo2019stunner,
  author = {Zolt{\'a}n Szab{\'o} and Kriszti{\'a}n T{\'e}gl{\'a}s and {\'A}rp{\'a}d Berta and M{\'a}rk Jelasity
    and Vilmos Bilicki},
  title = {Stunner: A Smart Phone Trace for Developing Decentralized Edge Systems},
  booktitle = {Distributed Applications and Interoperable Systems},
  year = {2019},
}
"""

from dataclasses import replace
from pathlib import Path

from outagefl.data.trace import Trace
from outagefl.data.traces import custom


def read(source: Path, *, slot_minutes: float, start: str, days: float, longest_gap_minutes: float) -> Trace:
    """Read the measurements in ``source``. A phone's state is known for ``longest_gap_minutes`` after each."""
    trace = custom.read(
        source,
        slot_minutes=slot_minutes,
        start=start,
        days=days,
        longest_gap_minutes=longest_gap_minutes,
        layout="events",
        rows="samples",
        unknown_outside_rows=True,
    )
    return replace(trace, options={}, has_gaps=True)  # the options that were detected are those of `custom`
