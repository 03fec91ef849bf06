"""The study that ``outagefl rank`` builds from a fleet's availability trace. Only that command imports this package.

``fleet_study`` makes the study from ``config/rank``, and the ordinary workflow trains and reports it.
"""
