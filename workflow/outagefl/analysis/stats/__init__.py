"""Paired statistics over seeds, and the comparisons and rankings that are built on them.

- ``effects`` pairs runs by seed. It has the tests (t-test, TOST, sign test, Wilcoxon), the confidence intervals and the
  Holm correction that tables and claims share.
- ``comparisons`` compares every method of an experiment with each baseline.
- ``judge`` gives the verdict on a pair of methods, from their test and their tuning. ``judged_table`` formats it.
- ``ranking`` ranks the methods of one setting, for ``outagefl rank``. ``seeds_needed`` says how many seeds that
  takes, ``outage_cost`` compares them with a fleet that is always online, and ``advice`` recommends one.
- ``searches`` reads which hyperparameters tuning tried, and whether the best trial lies on the edge of the search.

The tests of published claims are in ``analysis.claims``.
"""
