"""Mix with random weights, which the run's seed determines."""


def scores(view):
    return view.rng.uniform(0.5, 1, view.candidates.shape)
