"""Describe a data set (samples per class, a sheet of samples) and its partition (the clients' samples by class)."""

from math import ceil, prod
from pathlib import Path
from typing import Any

import numpy as np
import pandas as pd
from matplotlib.figure import Figure
from matplotlib.ticker import MaxNLocator
from numpy.typing import NDArray

from outagefl.analysis.figures.engine import drawing
from outagefl.data.image_data import PreparedData
from outagefl.data.own_files import summarise
from outagefl.randomness import generator
from outagefl.simulation.scenario.groups import QUANTILES, grouped, labelled
from outagefl.simulation.scenario.partitions import Partition, label_counts

SAMPLES = 10  # images of each class on the sheet
CLASSES = 20  # classes on the sheet; of more, this many at equal distances are shown
SIDE = 128  # pixels that suffice for a sample
VALUES = 1000  # values shown of a sample that is no image; of more, evenly spaced ones
CLIENTS = 50  # clients shown; of more, the first


def reading(folder: Path) -> pd.DataFrame:
    """What a prepared data set holds: columns kind (read, warning or note) and text."""
    summary = summarise(folder)
    kinds = {"read": (summary.summary,), "warning": summary.warnings, "note": summary.notes}
    return pd.DataFrame([{"kind": kind, "text": text} for kind, texts in kinds.items() for text in texts])


def with_classes(data: PreparedData) -> PreparedData:
    """Return a data set as it is shown: numeric targets in quantiles, and sequences of tokens in one class."""
    if data.targets == "numbers":
        return grouped(data, "quantile", min(QUANTILES, len(data.y_train)))
    return labelled(data)


def class_counts(data: PreparedData) -> pd.DataFrame:
    """Images per class: columns class, train, test; the last row, ``all``, holds the sums."""
    train, test = (np.bincount(labels, minlength=len(data.classes)) for labels in (data.y_train, data.y_test))
    table = pd.DataFrame({"class": data.classes, "train": train, "test": test})
    return pd.concat([table, pd.DataFrame([{"class": "all", **table[["train", "test"]].sum()}])], ignore_index=True)


def sample_sheet(data: PreparedData) -> Figure:
    """Draw training samples of each class, which are chosen at random with a fixed seed."""
    shown = np.unique(np.linspace(0, len(data.classes) - 1, CLASSES).round().astype(int))
    return _image_sheet(data, shown) if data.has_images else _value_sheet(data, shown)


def _drawn(data: PreparedData, label: int) -> NDArray[Any]:
    """Return up to ``SAMPLES`` training samples of a class."""
    of_class = np.flatnonzero(data.y_train == label)
    drawn = generator(0, "sample sheet", int(label)).permutation(of_class)[:SAMPLES]
    return np.asarray(data.x_train[drawn])


def _value_sheet(data: PreparedData, shown: NDArray[np.int64]) -> Figure:
    """Draw floats or tokens as a heat map, with a line for each sample and a band of lines for each class."""
    size = prod(data.sample_shape)
    step = ceil(size / VALUES)
    pitch = SAMPLES + 1  # an empty line separates the classes
    sheet = np.full((len(shown) * pitch - 1, ceil(size / step)), np.nan)
    for band, label in enumerate(shown):
        samples = _drawn(data, label).reshape(-1, size)[:, ::step]
        sheet[band * pitch : band * pitch + len(samples)] = samples
    values = sheet[np.isfinite(sheet)]
    low, high = np.percentile(values, (1, 99)) if values.size else (0, 1)  # outliers would use up the colours
    figure = Figure(figsize=(drawing.WIDTH, 1.3 + 0.5 * len(shown)), layout="constrained")
    axes = figure.subplots()
    extent = (-0.5, size - 0.5, len(sheet), 0)
    image = axes.imshow(
        sheet, cmap="viridis", vmin=low, vmax=high, interpolation="nearest", aspect="auto", extent=extent
    )
    figure.colorbar(image, label="token" if data.vocabulary else "value")
    middles = np.arange(len(shown)) * pitch + SAMPLES / 2
    drawing.name_rows(figure, [axes], middles, [data.classes[label] for label in shown], pitch=0.5)
    position = "feature" if len(data.sample_shape) == 1 else "position in the flattened sample"
    axes.set_xlabel("step" if data.vocabulary else position)
    axes.xaxis.set_major_locator(MaxNLocator(integer=True, min_n_ticks=1))
    axes.grid(visible=False)
    return figure


def _image_sheet(data: PreparedData, shown: NDArray[np.int64]) -> Figure:
    """Draw images side by side, with a row for each class."""
    rows = []
    for label in shown:
        samples = _drawable(_drawn(data, label))
        blank = np.full((SAMPLES - len(samples), *samples.shape[1:]), 255, np.uint8)
        rows.append(np.concatenate([*np.concatenate([samples, blank])], axis=1))
    sheet = np.concatenate(rows)
    height = len(rows[0])
    inches = 1 + 0.5 * len(shown)
    figure = Figure(figsize=(drawing.WIDTH, inches), layout="compressed")
    axes = figure.subplots()
    axes.imshow(sheet.squeeze(), cmap="gray", interpolation="nearest", aspect="equal")
    middles = np.arange(len(shown)) * height + height / 2
    drawing.name_rows(figure, [axes], middles, [data.classes[label] for label in shown], pitch=0.5)
    axes.set_xticks([])
    axes.grid(visible=False)
    return figure


def _drawable(images: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Large images thinned out; of several channels the first three, as red, green and blue."""
    step = max(1, max(images.shape[1:3]) // SIDE)
    shown = images[:, ::step, ::step, :3]
    return np.concatenate([shown, 0 * shown[..., :1]], axis=3) if shown.shape[3] == 2 else shown


def client_counts(partition: Partition, data: PreparedData) -> pd.DataFrame:
    """A row a client: columns client, train, test (images), classes (met in training), largest_share (of a class)."""
    counts = label_counts(partition.train, data.y_train, len(data.classes))
    train = counts.sum(axis=1)
    return pd.DataFrame(
        {
            "client": np.arange(len(train)),
            "train": train,
            "test": [len(images) for images in partition.test],
            "classes": (counts > 0).sum(axis=1),
            "largest_share": counts.max(axis=1) / train,
        }
    )


def classes_by_client(partition: Partition, data: PreparedData) -> Figure:
    """One column a client, one row a class; the darker a cell, the more of the client's images are of that class."""
    counts = label_counts(partition.train[:CLIENTS], data.y_train, len(data.classes))
    figure = Figure(figsize=(drawing.WIDTH, 1.3 + 0.17 * len(data.classes)), layout="constrained")
    axes = figure.subplots()
    figure.colorbar(axes.imshow(counts.T, cmap="Blues", aspect="auto"), label=f"{data.noun}s")
    drawing.name_rows(figure, [axes], range(len(data.classes)), data.classes, pitch=0.17, size=7)
    more = f" (the first {CLIENTS} of {len(partition.train)})" if len(partition.train) > CLIENTS else ""
    axes.set_xlabel(f"client{more}")
    axes.grid(visible=False)
    return figure
