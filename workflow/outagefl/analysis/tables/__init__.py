"""Every table. Each module here is a kind that a study can list, ``standard`` has the others, and ``engine`` lays out.

``tabulate(index, root, *, option, …)`` returns a ``writers.Table`` of the runs of an index (``runs.read_index``)
that lie below the results root; its options are taken from the experiment's ``analysis`` by their names.
"""
