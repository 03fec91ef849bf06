"""Constants of a1b42fe that the library no longer uses."""

NUMBERS = ("expected", "computed", "low", "high")  # columns of findings
# Characters, and their commands in LaTeX.
SYMBOLS = "±†·×≥≤≈→∞αβγδηρστΔΣ"
NAMES = "pm dagger cdot times geq leq approx to infty alpha beta gamma delta eta rho sigma tau Delta Sigma"
