"""Keep runs for others, and analyse them again without training, data or the code that trained them.

``record`` adds runs to a folder, with ``listings`` of their experiments, which ``merge`` combines. ``experiments``
reads what was run, ``registry`` selects the claims to evaluate, and ``remake`` writes the files. Anything that this
release cannot produce from the stored results is left out, with a note. ``evidence`` condenses results for readers,
and ``repeat`` writes the command that trains them again.
"""
