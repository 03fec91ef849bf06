"""Make about half of the links bad."""


def losses(links, rng):
    return rng.choice([0.05, 0.6], links)
