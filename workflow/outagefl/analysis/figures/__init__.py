"""Every figure. Each module here is a kind that a study can list, ``standard`` has the others, and ``engine`` draws.

Each kind has a file of its own, so that editing one figure redraws only that figure.

``draw(index, root, *, option, …)`` draws the runs of an index (``runs.read_index``) that lie below the results root;
its options are taken from the experiment's ``analysis`` by their names. Whoever calls it sets ``drawing.theme``. Its
caption is in ``report/captions/figure.html.jinja``.

A figure of recorded metrics over time or over a factor is a layout for ``engine.of_experiment``. Only other kinds of
pictures draw themselves.
"""
