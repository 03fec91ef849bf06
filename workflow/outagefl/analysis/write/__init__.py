"""Write the files of a scale: a module for each kind, so that an edit of one makes only its own files again.

``output`` maps the names of a step's files to their paths, and ``root`` is the results folder that holds the runs.
"""
