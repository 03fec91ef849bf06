"""Check a statement by computation, without training."""

import pandas as pd
from matplotlib.figure import Figure

from outagefl.api import Checked, Finding


def check(rng):
    values = pd.DataFrame({"online": rng.binomial(100, 0.5, 1000)})
    mean = values["online"].mean()
    finding = Finding("Half are online", "Lemma 1", expected=50, computed=mean, holds=abs(mean - 50) < 1, note="")
    return Checked(values, [finding])


def draw(values):
    figure = Figure()
    figure.subplots().hist(values["online"])
    return figure
