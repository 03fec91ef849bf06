"""Ways to select a cohort, one module for each. ``simulation.fleet.cohort_view`` describes what they see."""
