"""End every round after the same time, and drop the clients that are late."""


def run_round(fleet, *, seconds):
    fleet.start(fleet.select(fleet.size))
    fleet.run_until(fleet.state.time + seconds)
    fleet.cancel_running()
