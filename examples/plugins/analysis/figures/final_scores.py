"""Plot the final score of every run."""

from matplotlib.figure import Figure

from outagefl.api import runs


def draw(index, root, *, tail):
    scores = runs.scores(index, root, tail)
    figure = Figure()
    figure.subplots().scatter(scores["method"], scores["value"])
    return figure
