"""What came out: effects, verdicts, tables, figures, theory checks, and the report.

From runs to a verdict: ``runs`` reads them, ``measures`` makes one number of each, ``contrasts`` subtracts the numbers
of runs that differ in one thing, ``evidence`` tests the differences, ``judgement`` decides. ``claims`` leads every
claim along this way, ``comparisons`` every method. Both have their statistics from ``effects``.

``outputs`` lists all files that are made here.
"""
