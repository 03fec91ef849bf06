"""Make about half of the devices ten times as fast as the others."""


def speeds(clients, rng):
    return rng.choice([[50.0, 5, 1], [500.0, 50, 10]], clients)
