"""Select the clients that have waited longest."""


def select(view):
    shuffled = view.rng.permutation(view.candidates)
    return shuffled[view.last_selected[shuffled].argsort(kind="stable")[: view.count]]
