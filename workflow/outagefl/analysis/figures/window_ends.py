"""Figure: the score at the ends of the windows of clients that are available by turns (Figures 7, 10 of FedSWE)."""

from pathlib import Path

import pandas as pd
from matplotlib.figure import Figure

from outagefl.analysis.figures.engine.curves import draw_over_time, split_settings
from outagefl.analysis.measurements.runs import collect, every_nth_round, score_of, spec_of
from outagefl.errors import DataError
from outagefl.simulation.metric_info import SCORE
from outagefl.simulation.scores import metrics
from outagefl.study.lookup import get_dotted


def draw(index: pd.DataFrame, root: Path, *, score: str) -> Figure:
    """Draw the score over the rounds, a panel for each group of clients whose window ends with these rounds.

    Groups take turns, each for a window of rounds: what is measured at one phase only shows one group's side. The
    panels of a setting share their axes. Raises DataError for runs whose availability has no windows, or that were not
    evaluated at the ends of every group's.
    """

    def of_run(folder: Path) -> pd.DataFrame:
        spec = spec_of(folder)
        window, groups = (get_dotted(spec, f"availability.probability.{name}") for name in ("window", "groups"))
        if window is None or groups is None:
            raise DataError(
                f"{folder}: the clients of this run are not available in turns, so there are no availability windows "
                "to plot"
            )
        frame = metrics(folder, [SCORE], mean=True)
        ends = every_nth_round(frame, window)
        group = (ends["round"] // window - 1) % groups + 1
        if group.nunique() < groups:
            raise DataError(
                f"{folder}: the run was not evaluated at the end of every group's window of {window} rounds"
            )
        return pd.DataFrame(ends.assign(end="after a window of group " + group.astype(str), groups=groups))

    accuracy = split_settings(collect(index, root, of_run), "end")
    metric = score_of(index, root)
    ylabel = metric.with_unit(metric.worded(score))
    figure, _ = draw_over_time(accuracy, ylabel, possible=metric.possible, columns=int(accuracy["groups"].max()))
    return figure
