"""The steps that write the results of a scale.

=================== ===============================================================================
``kinds``           one class for each kind of step: its settings, inputs, outputs and ``make``
``definition``      the base of these classes
``planning``        decides which steps a scale has; ``named_planning`` does so for the papers' own results
``checks``          refuses, before training, a result that the planned runs could not give
``stored``          records runs, and makes the steps again from stored results, without Snakemake
the other modules   the writers that ``make`` calls
=================== ===============================================================================

To add a kind of step, write its class in ``kinds``, list it in ``planning.Results``, and give it a rule in
``workflow/rules`` with a script of the same name. ``outagefl report`` and ``outagefl why`` then know it too.
"""
