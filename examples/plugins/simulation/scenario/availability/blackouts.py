"""Outages that many clients share."""

OPTION_SCHEMA = {"share": {"type": "number", "minimum": 0, "maximum": 1}}


def matrix(rounds, clients, rng, *, share):
    """Take the first half of the clients offline together, in a share of the rounds."""
    online = rng.random((rounds, clients)) < 0.9
    online[rng.random(rounds) < share, : clients // 2] = False
    return online
