"""Tabulate each method's lowest score."""

from outagefl.api import Table, runs


def tabulate(index, root, *, tail):
    worst = runs.scores(index, root, tail).groupby("method")[["value"]].min()
    return Table(worst.reset_index(), worst.map("{:.1f}".format), "lowest accuracy (%) of any run")
