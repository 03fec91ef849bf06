"""The papers' own tables and figures, which a study declares under ``results``.

``cells`` finds the runs for each cell of a result. ``table`` and ``figure`` lay them out as the paper does, with the
published values beside ours. ``write`` writes the files, and ``contents`` lists all results with their state.
``of_experiment`` draws the experiments' own figures with the same layouts.
"""
