"""Read what the runs measured and what the papers publish.

``runs`` reads an experiment's index and its runs, ``score`` describes the metric that decides, and ``measures`` makes
one number of a run. ``published`` has the papers' values, ``fidelity`` says how far runs are from a paper's settings,
and ``cells`` finds the runs for each cell of a paper's table or figure.
"""
