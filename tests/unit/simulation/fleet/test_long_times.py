"""Very slow devices and very short slots end a run or are refused, under a cap on processor time."""

import numpy as np
import pytest

from outagefl.simulation.fleet.timeline import Timeline
from tests import capped
from tests.paths import REPOSITORY

PLAY = """
from outagefl.errors import InputError
from tests.unit.simulation.fleet.test_clocks import rounds_of
for line in sys.argv[1:]:
    try:
        print(eval(line)[-1]["end"])
    except InputError as error:
        print(error)
"""
CASES = {
    "rounds_of([1e6], slot_minutes=0.001)": "past the limit of 100,000 slots",
    "rounds_of([1e300])": "past the limit of 100,000 slots",
    "rounds_of([10, 1e20], rounds=2)": "past the limit of 1e+14 slots",
    "rounds_of([10, 1e300], {'kind': 'synchronous', 'deadline': 20}, rounds=2)": "40.0",
    # The server waits for the slow client through a billion slots.
    "rounds_of([10, 6e10], {'kind': 'buffered', 'buffer': 2})": "60000000000.0",
}


@pytest.mark.slow
def test_the_clock_never_visits_slots_without_end():
    done = capped.python(PLAY, *CASES, cwd=REPOSITORY)
    assert done.returncode == 0, done.stderr
    for said, words in zip(done.stdout.splitlines(), CASES.values(), strict=True):
        assert words in said


def test_time_advances_from_slot_to_slot_however_late_it_is():
    timeline = Timeline(np.ones((7, 1), dtype=bool), 0.06)
    for first in (10**8, 10**11, 10**13):
        time = first * 0.06
        for slot in range(first, first + 1000):
            assert timeline.row(time) == slot % 7
            time = timeline.next_slot(time)
