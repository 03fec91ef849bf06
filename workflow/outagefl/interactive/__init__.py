"""``outagefl.compare``: compare rules from Python, without Snakemake. The workflow does not depend on this package.

``compare`` has the function, and ``objects`` turns its arguments into components. ``pool`` shares its runs between
processes. The package cannot have the function's name, because importing it would then hide the function.
"""
