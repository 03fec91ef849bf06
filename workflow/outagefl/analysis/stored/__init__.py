"""Analyse stored results again, without training, data or the code that trained them.

``experiments`` reads what was run, ``registry`` chooses the claims to hold against it, and ``remake`` writes the files.
What this release cannot make of them is left out, with a note.
"""
