"""The signs that follow a number. Each has one meaning in all tables, figures, terminal output and documents."""

from outagefl.analysis.measurements.numbers import NO_BREAK

STARS = ((0.001, "***"), (0.01, "**"), (0.05, "*"))  # a significant difference, by the bound on its p-value
STARS_NOTE = "Stars mark better and worse: * p < .05, ** p < .01, *** p < .001."

UNTUNED = "†"
UNTUNED_NOTE = f"{UNTUNED} marks a difference that is significant (p < .05), but may come from the step sizes."

READ = "‡"
READ_NOTE = f"{READ} marks a value that was read from the paper's figures."

DIVERGED = f"{NO_BREAK}(diverged)"
DIVERGED_NOTE = "Diverged: training diverged in at least one run, which is scored at chance level from then on."
