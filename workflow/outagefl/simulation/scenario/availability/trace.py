"""Recorded outages: each client replays one device of a trace."""

import logging
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.data import checks
from outagefl.data import trace as traces
from outagefl.data.trace import OFFLINE, ONLINE, UNKNOWN
from outagefl.errors import InputError

log = logging.getLogger(__name__)

UNKNOWN_MEANS = {"offline": OFFLINE, "online": ONLINE, "drop_device": UNKNOWN}


def matrix(
    rounds: int,
    clients: int,
    rng: np.random.Generator,
    *,
    trace: Path,
    unknown: str,
    start_slot: int,
    min_coverage: float,
    drop_never_online: bool,
    replacement: str,
    repeat_slot: int = 0,
) -> NDArray[np.bool_]:
    """Draw a device for each client and replay its states, one slot per round, (rounds, clients).

    ``trace`` is the file of a prepared trace (``outagefl.data.trace``), which repeats from ``repeat_slot``.
    ``study.spec`` explains the other options. ``drop_never_online`` exists because a client that never takes part
    scores the same under every method.

    Raises:
        InputError: No device is online in the replayed slots, or the options leave too few devices. It is not an error
            if only the devices that were drawn are always offline.
    """
    state = traces.load(trace).state
    checks.whole("availability.start_slot", start_slot, 0, len(state) - 1)
    checks.whole("availability.repeat_slot", repeat_slot, 0, start_slot)
    known = state != UNKNOWN
    devices = np.flatnonzero(known.mean(axis=0) >= (1 if unknown == "drop_device" else min_coverage))
    slots = repeat_slot + (start_slot - repeat_slot + np.arange(rounds)) % (len(state) - repeat_slot)
    ever_online = _online(state[np.ix_(np.unique(slots), devices)], unknown).any(axis=0)
    if len(devices) and not ever_online.any():
        raise InputError(_nobody(state[:, devices], unknown, start_slot, rounds))
    if drop_never_online:
        devices = devices[ever_online]
    if not len(devices) or (replacement == "never" and clients > len(devices)):
        raise InputError(
            f"availability trace: {len(devices)} of {state.shape[1]} devices are left for {clients} clients "
            f"(unknown: {unknown}, min_coverage: {min_coverage:g}, drop_never_online: {drop_never_online}, "
            f"replacement: {replacement}); expected at least {1 if replacement != 'never' else clients}"
        )
    chosen = rng.choice(devices, clients, replace=replacement == "always" or clients > len(devices))
    followed = state[np.ix_(slots, chosen)]
    online = _online(followed, unknown)
    log.info("%.4f of the followed slots are unknown", (followed == UNKNOWN).mean())
    log.info("online: %.4f of all slots, with unknown: %s", online.mean(), unknown)
    return online


def _online(state: NDArray[np.int8], unknown: str) -> NDArray[np.bool_]:
    """Return which states count as online, treating unknown states as the option ``unknown`` says."""
    online: NDArray[np.bool_] = np.where(state == UNKNOWN, UNKNOWN_MEANS[unknown], state) == ONLINE
    return online


def _nobody(state: NDArray[np.int8], unknown: str, start_slot: int, rounds: int) -> str:
    """Return the error message for a run in whose slots no device is online. It says which slots would work."""
    busy = np.flatnonzero(_online(state, unknown).any(axis=1))
    where = f"in {len(busy)} of {len(state)} slots, from {busy[0]} to {busy[-1]}" if len(busy) else "in no slot"
    return (
        f"availability.start_slot: {start_slot}: none of the {state.shape[1]} devices is ever online in the {rounds} "
        f"slots that the run uses from there on, one per round (unknown: {unknown}); in the whole trace, devices are "
        f"online {where}"
    )
