"""Outages as recorded: every client follows one device of a trace."""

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
) -> NDArray[np.bool_]:
    """Draw a device for each client and follow it, one slot a round, (rounds, clients).

    ``trace``: a prepared trace (``outagefl.data.trace``), which begins again after its last slot. The other options are
    explained in ``study.spec``. With ``drop_never_online`` devices are left out that are offline in all slots that the
    run follows: a client that never takes part scores the same under every method.

    Raises InputError if no device is online in any slot that is followed, none is left, or there are too few without
    replacement. That the ones drawn are all offline by chance is no error.
    """
    state = traces.load(trace).state
    checks.whole("availability.start_slot", start_slot, 0, len(state) - 1)
    known = state != UNKNOWN
    devices = np.flatnonzero(known.mean(axis=0) >= (1 if unknown == "drop_device" else min_coverage))
    slots = (start_slot + np.arange(rounds)) % len(state)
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
    """Who is online, with the meaning that ``unknown`` states are given."""
    online: NDArray[np.bool_] = np.where(state == UNKNOWN, UNKNOWN_MEANS[unknown], state) == ONLINE
    return online


def _nobody(state: NDArray[np.int8], unknown: str, start_slot: int, rounds: int) -> str:
    """Say that no device is online in the slots that are followed, and in which slots one is."""
    busy = np.flatnonzero(_online(state, unknown).any(axis=1))
    where = f"in {len(busy)} of {len(state)} slots, from {busy[0]} to {busy[-1]}" if len(busy) else "in no slot"
    return (
        f"availability.start_slot: {start_slot}: none of the {state.shape[1]} devices is ever online in the {rounds} "
        f"slots that the run uses from there on, one per round (unknown: {unknown}); in the whole trace, devices are "
        f"online {where}"
    )
