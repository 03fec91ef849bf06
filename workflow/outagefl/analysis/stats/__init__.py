"""Paired statistics over seeds. Numbers go in and typed values come out; ``wording`` has the sentences about them.

- ``effects`` pairs runs by seed. It has the tests (t-test, TOST, sign test, Wilcoxon), the confidence intervals and the
  Holm correction that tables and claims share.
- ``contrasts`` has the statistics that a claim can name, and ``censoring`` handles runs that never reach a target.
- ``comparisons`` compares every method of an experiment with each baseline.
- ``variants`` keeps a method's variants apart.
- ``judge`` gives the verdict on a pair of methods, from their test and their tuning.
- ``reasons`` has the reasons why a pair gets no verdict.
- ``ranking`` ranks the methods of one setting. ``seeds_needed`` says how many seeds that takes, ``outage_cost``
  compares the methods with a fleet that is always online, and ``advice`` recommends one.

The tests of published claims are in ``analysis.claims``.
"""
