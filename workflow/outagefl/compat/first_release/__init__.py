"""Helpers that the components of release 93484b3 imported, with the arguments and results that they had then.

That release told users to write a plug-in after the example of a packaged component, so plug-ins import them too.
``aliases.RESTORED`` maps the old names to these functions.
"""
