"""Summarises a prepared data set of 8-bit images for its owner, and warns of what looks wrong in it."""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from itertools import compress
from pathlib import Path

import numpy as np
from numpy.typing import NDArray

from outagefl.data import image_data
from outagefl.data.accounting import notes_and_warnings
from outagefl.data.images.duplicates import Duplicates
from outagefl.data.images.folder_layout import normalise_name
from outagefl.data.input_summary import InputSummary
from outagefl.data.notes import NoteKind, format_names
from outagefl.data.samples import placeholders, target_summary

FEW = 5  # a class with fewer training images gets a warning
MISLABELLED = 0.001  # a smaller share of images under several labels is normal; CIFAR-100 has some
FAINT = 0.25 / 255  # a channel with a smaller standard deviation is nearly constant
LARGE = 512 * 512  # images with more pixels make training slow
LEVELS = 16  # after scaling, the pixels should spread over at least this many of the 256 levels
SAMPLE = 1 << 22  # about how many pixel values are sampled from a part
SIDE = 256  # the most pixels per side that are sampled to compare the parts
SHIFT = 0.4  # the parts differ if their means or contrasts are further apart than this share of the contrast
ERRORS = 6  # a difference within this many standard errors is put down to chance


def summarise(folder: Path) -> InputSummary:
    """Summarise the data set in ``folder``, whichever release prepared it. Raises DataError if there is none."""
    data = image_data.load(folder)
    duplicates = Duplicates.of((data.x_train, data.y_train), (data.x_test, data.y_test))
    # Duplicates are counted afresh, because official data sets and those of earlier releases have no notes on them.
    harmless, losses = notes_and_warnings(note for note in data.notes if note.kind is not NoteKind.DUPLICATES)
    notes = [*harmless, duplicates.repeated]
    warnings = [duplicates.leaked]
    (warnings if duplicates.conflicting_share > MISLABELLED else notes).append(duplicates.conflicting)
    warnings += [*losses, *class_warnings(data), *_pixel_warnings(data)]
    warnings += [*_scaling_warnings(data), *_distribution_warnings(data)]
    return InputSummary(_summary(data), tuple(filter(None, notes)), tuple(filter(None, warnings)))


def _summary(data: image_data.PreparedData) -> str:
    height, width, channels = data.x_train.shape[1:]
    kind = {1: "grey", 3: "colour"}.get(channels, f"{channels} channels")
    return f"{describe_counts(data)} of {width}×{height}, {kind}"


def describe_counts(data: image_data.PreparedData) -> str:
    """Return a phrase with the classes and the numbers of training and test samples."""
    if data.targets != "classes":
        return target_summary.describe(data)
    counts = np.bincount(data.y_train, minlength=len(data.classes))
    each = f"{counts.min():,}" if counts.min() == counts.max() else f"{counts.min():,} to {counts.max():,}"
    return (
        f"{len(data.classes):,} classes ({format_names(data.classes)}), {len(data.y_train):,} training {data.noun}s "
        f"({each} per class) and {len(data.y_test):,} test {data.noun}s"
    )


def class_warnings(data: image_data.PreparedData) -> Iterator[str]:
    """Yield warnings about the targets, such as classes that are rare, missing from a part, or spelled in two ways."""
    yield from placeholders.warnings(data)
    if data.targets != "classes":
        yield from target_summary.number_warnings(data)
        return
    labels = np.concatenate([data.y_train, data.y_test])
    yield from target_summary.doubts_about_classes(data.classes, labels, data.vocabulary)
    train = np.bincount(data.y_train, minlength=len(data.classes))
    test = np.bincount(data.y_test, minlength=len(data.classes))
    faults = {
        f"no training {data.noun}s": train == 0,
        f"fewer than {FEW} training {data.noun}s": (train > 0) & (train < FEW),
        f"no test {data.noun}s": (train > 0) & (test == 0),
    }
    for fault, concerned in faults.items():
        if concerned.any():
            yield f"classes with {fault}: {format_names(list(compress(data.classes, concerned)))}"
    has_stray_minus = {"0", "1", "2"} <= set(data.classes) and "-2" not in data.classes  # -1, 0, 1 is a usual scale
    stray = ["-1"] if has_stray_minus and "-1" in data.classes else []
    if doubtful := [*stray, *placeholders.among_names(data.classes)]:
        which = f"{'the label' if len(doubtful) == 1 else 'each of the labels'} {format_names(doubtful)}"
        yield f"{which} is read as a class; if it marks {data.noun}s without a label, remove them"
    if alike := spelled_alike(data.classes):
        yield f"classes that may be one, spelled in several ways: {format_names(alike)}"
    if test.sum() > 2 * train.sum():
        yield f"more than twice as many test {data.noun}s as training {data.noun}s"


def spelled_alike(names: Sequence[str]) -> list[str]:
    """Return the names that differ from another only in case or separators, or as 7 does from 7.0."""
    plain = [re.sub(r"^(-?\d+)[.,]0+$", r"\1", normalise_name(name)) for name in names]
    spellings = Counter(plain)
    # Single letters are exempt, because A and a are different classes of handwriting.
    pairs = zip(names, plain, strict=True)
    return [name for name, spelling in pairs if spellings[spelling] > 1 and (len(name) > 1 or name.isdecimal())]


def _pixel_warnings(data: image_data.PreparedData) -> Iterator[str]:
    height, width = data.x_train.shape[1:3]
    if height * width > LARGE:
        yield f"images of {width}×{height} make training slow (dataset.image_size shrinks them)"
    if faint := [str(channel) for channel, std in enumerate(data.std, start=1) if std < FAINT]:
        which = f"{'channel' if len(faint) == 1 else 'each of the channels'} {format_names(faint)}"
        yield f"{which} of {len(data.std)} is nearly constant, so normalisation magnifies its noise"


def _scaling_warnings(data: image_data.PreparedData) -> Iterator[str]:
    """Warn if scaling to 8 bits has left nearly all pixels within a few levels."""
    if not any(note.kind is NoteKind.RESCALED for note in data.notes):
        return
    low, high = np.percentile(_sample(data.x_train), (1, 99), method="nearest").tolist()
    if high - low < LEVELS:
        yield (
            f"98 % of the pixels lie within {low}..{high} of 0..255 after scaling; if hot pixels or an offset "
            "widen the range, set dataset.pixel_min and dataset.pixel_max to the values that matter"
        )


def _distribution_warnings(data: image_data.PreparedData) -> Iterator[str]:
    """Warn if only one of the two parts seems to have been normalised, inverted or saved with more bits."""
    train = _mean_and_contrast(data.x_train)
    test = _mean_and_contrast(data.x_test)
    if min(len(train), len(test)) < FEW:
        return
    error = np.sqrt(train.var(axis=0) / len(train) + test.var(axis=0) / len(test))
    train_mean = train.mean(axis=0)
    test_mean = test.mean(axis=0)
    contrast = np.maximum(train_mean[1], test_mean[1]).clip(min=1)
    differs = (abs(train_mean - test_mean) > np.maximum(ERRORS * error, SHIFT * contrast)).any(axis=0)
    if differs.any():
        channel = differs.argmax()
        first, second = (f"{part[0, channel]:.0f} ± {part[1, channel]:.0f}" for part in (train_mean, test_mean))
        yield (
            f"channel {channel + 1} of {len(differs)} is {first} in training images and {second} in test images, "
            "of 0..255; check that both parts were scaled alike, and have one order of channels"
        )


def _mean_and_contrast(images: NDArray[np.uint8]) -> NDArray[np.float64]:
    """Return the mean and standard deviation within each image of a sample, as (n, 2, channels)."""
    step = 1 + max(images.shape[1:3]) // SIDE
    pixels = _sample(images[:, ::step, ::step])
    return np.stack([pixels.mean(axis=(1, 2)), pixels.std(axis=(1, 2))], axis=1)


def _sample(images: NDArray[np.uint8]) -> NDArray[np.uint8]:
    """Return evenly spaced images, because a part may be sorted by class."""
    return images[:: max(1, min(1 + images.size // SAMPLE, len(images) // FEW))]
