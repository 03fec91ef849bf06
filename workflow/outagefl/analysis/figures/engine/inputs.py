"""Draw samples of the inputs of runs: the clients' classes, their base probabilities, and who is available when.

The code that makes the inputs of runs makes the samples too. A partition by labels looks only at the labels, so the
sizes of the classes can stand in for the data set, and nothing is downloaded.
"""

from collections.abc import Sequence
from pathlib import Path
from tempfile import TemporaryDirectory

import numpy as np
from matplotlib.figure import Figure
from matplotlib.lines import Line2D
from matplotlib.ticker import MaxNLocator
from numpy.typing import NDArray

from outagefl import components
from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.figures.engine.input_specs import sample_specs
from outagefl.data.image_data import PreparedData
from outagefl.simulation.scenario import inputs
from outagefl.simulation.scenario.partitions import Partition, label_counts
from outagefl.study import display
from outagefl.study.expand import StudyContent
from outagefl.study.formats.result_figure import InputSample
from outagefl.study.typed_run import Spec

ROW = 0.16  # inches for a client, up to MOST_HEIGHT for all of them
MOST_HEIGHT = 7.0
KEY_SHARES = (0.1, 0.5, 1.0)  # the circles in the legend
BINS = 20
CAPTIONS = {
    "classes": "Each row is a client. The area of a circle is the share of a class among that client's samples.",
    "probabilities": "The histogram counts the clients by their base probability of being available in a round.",
    "availability": (
        "The upper panels show a client's probability of being available in each round, with a line for each base "
        "probability. In the lower panels, a box marks each round in which that client is available."
    ),
}


def draw(sample: InputSample, study: StudyContent) -> Figure:
    """Draw a sample that has passed the check of its layout."""
    specs = sample_specs(sample, study, "inputs")
    if sample.show == "availability":
        return _availability(specs, sample.dynamics or [], sample.probabilities or [])
    spec, sizes = specs[0], sample.class_sizes or []
    return _classes(spec, sizes) if sample.show == "classes" else _probabilities(spec, sizes)


def partition_of(spec: Spec, class_sizes: Sequence[int]) -> Partition:
    """Return a run's partition of a data set with so many training samples of each class."""
    labels = _labels(class_sizes)
    blank = np.zeros((len(labels), 1), np.uint8)
    data = PreparedData(blank, labels, blank, labels, tuple(map(str, range(len(class_sizes)))), (0.0,), (1.0,), "")
    return inputs.draw_partition(spec, data)


def _labels(class_sizes: Sequence[int]) -> NDArray[np.int64]:
    return np.repeat(np.arange(len(class_sizes)), class_sizes)


def _classes(spec: Spec, class_sizes: Sequence[int]) -> Figure:
    """Draw a circle for each client and class, whose area is that class's share of the client's samples."""
    counts = label_counts(partition_of(spec, class_sizes).train, _labels(class_sizes), len(class_sizes))
    shares = counts / counts.sum(axis=1, keepdims=True)
    height = min(1 + ROW * len(shares), MOST_HEIGHT)
    diameter = 72 * min(height / len(shares), (drawing.SINGLE - 1) / len(class_sizes))  # in points
    figure, (axes,) = drawing.panels([""], "class", "client", height)
    clients, classes = np.nonzero(shares)
    axes.scatter(classes, clients, diameter**2 * shares[clients, classes], classes, cmap="viridis", linewidths=0)
    axes.set(xlim=(-0.5, len(class_sizes) - 0.5), ylim=(-1, len(shares)))
    for axis, count in ((axes.xaxis, len(class_sizes)), (axes.yaxis, len(shares))):
        ticks = MaxNLocator(21, integer=True).tick_values(0, count - 1)
        axis.set_ticks([tick for tick in ticks if 0 <= tick < count])
    key = [
        Line2D([], [], linestyle="", marker="o", markersize=diameter * share**0.5, markeredgewidth=0, color="#777777")
        for share in KEY_SHARES
    ]
    for entry, share in zip(key, KEY_SHARES, strict=True):
        entry.set_label(f"{100 * share:g} % of a client's samples")
    drawing.legend(figure, key)
    return figure


def _probabilities(spec: Spec, class_sizes: Sequence[int]) -> Figure:
    """Draw a histogram of the clients' base probabilities."""
    base, options = components.load("base", spec["availability"]["probability"]["base"])
    probabilities = base(spec["clients"], partition_of(spec, class_sizes), spec["seed"], **options)
    figure, (axes,) = drawing.panels([""], "base probability pᵢ of being available", "number of clients")
    axes.hist(probabilities, BINS, range=(0, 1), color="#4477aa", rwidth=0.92)
    axes.set_xlim(0, 1)
    axes.yaxis.set_major_locator(MaxNLocator(integer=True))
    return figure


def _availability(specs: Sequence[Spec], dynamics: Sequence[str], base: Sequence[float]) -> Figure:
    """Draw a column for each dynamics: above the probabilities over the rounds, below the rounds that are drawn."""
    names = [f"pᵢ = {probability:g}" for probability in base]
    looks = drawing.level_styles(names)
    titles = [*display.labels(dynamics, "availability").values(), *[""] * len(specs)]
    figure, all_axes = drawing.panels(titles, "round", "probability", 1.3, len(specs), sharey="row")
    for spec, above, below in zip(specs, all_axes, all_axes[len(specs) :], strict=False):
        probabilities, online = _draw_rounds(spec, base)
        for client, name in enumerate(names):
            above.plot(probabilities[:, client], linewidth=1.5, **looks[name])
            boxes = [(number - 0.5, 1) for number in np.flatnonzero(online[:, client])]
            below.broken_barh(boxes, (client - 0.4, 0.8), color=looks[name]["color"], linewidth=0)
        above.set_ylim(0, 1)
        below.set_yticks(range(len(base)), [f"{probability:g}" for probability in base])
        below.set_ylim(-0.5, len(base) - 0.5)
        below.grid(visible=False)
    all_axes[len(specs)].set_ylabel("available, by pᵢ")
    drawing.legend(figure, [Line2D([], [], linewidth=1.5, label=name, **looks[name]) for name in names])
    return figure


def _draw_rounds(spec: Spec, base: Sequence[float]) -> tuple[NDArray[np.float64], NDArray[np.bool_]]:
    """Return the probabilities and the drawn availability, (rounds, clients), of clients with these base values."""
    matrix, options = components.load("probability", spec["availability"]["probability"])
    probabilities = matrix(spec["rounds"], **{**options, "base": np.array(base, float)})
    with TemporaryDirectory() as folder:
        given, drawn = Path(folder, "probability.npz"), Path(folder, "availability.npz")
        inputs.save_array(given, probabilities)
        inputs.create_availability({**spec, "clients": len(base)}, {"probability": given}, drawn)
        return probabilities, inputs.load_array(drawn)
