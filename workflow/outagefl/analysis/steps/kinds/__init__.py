"""One class for each kind of result step. ``definition.ResultStep`` is their base.

Planning imports all these modules, so each imports its writer only inside ``make``: Matplotlib and the libraries for
statistics take seconds to load. Such an import still counts for the step's code digest.

No module here imports another kind of step, and this file imports none. Otherwise an edit of one kind would make the
results of the other out of date. ``planning`` tells each step the paths of its inputs.
"""
