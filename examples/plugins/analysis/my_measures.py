"""A measure for claims: how far a run's accuracy falls below its earlier best."""

from outagefl.api import runs


def deepest_drop(folder, tail):
    accuracy = runs.curve(folder, "accuracy")["value"]
    return (accuracy.cummax() - accuracy).max()
