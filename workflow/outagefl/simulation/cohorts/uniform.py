"""Every candidate is equally likely to be selected."""

from outagefl.simulation.fleet.cohort_view import Clients, CohortView

READS_LOSSES = False


def select(view: CohortView) -> Clients:
    """Draw without replacement."""
    return view.rng.choice(view.candidates, view.count, replace=False)
