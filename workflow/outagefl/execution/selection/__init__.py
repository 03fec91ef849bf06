"""Select the part of a plan that a user asks for and can afford.

``entries`` parses an entry of ``--only``, with the data sets and levels that it selects.
``scope`` says which studies, results and theory ``--only`` concerns, and ``targets`` which selection a path implies.
``pieces`` divides a plan into results, claims and experiments, one data set at a time. ``names`` finds the pieces that
``--only`` names, ``budget`` takes those that ``--budget`` pays for, and ``narrow`` makes the smaller plan. None of this
changes a run or its cache key. ``rehearsal`` replaces the selected runs by very short ones.
"""
