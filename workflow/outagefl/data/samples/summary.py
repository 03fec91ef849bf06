"""Summarises a prepared data set with any kind of sample, and warns of what looks wrong in it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from itertools import compress, groupby
from pathlib import Path

import numpy as np

from outagefl.data import image_data
from outagefl.data.accounting import notes_and_warnings
from outagefl.data.image_data import PreparedData, Writers
from outagefl.data.images import summary as image_summary
from outagefl.data.images.duplicates import Duplicates
from outagefl.data.input_summary import InputSummary
from outagefl.data.notes import format_count, format_names
from outagefl.data.samples import leaks, placeholders, stated_split

UNLIKE = 1000  # features whose standard deviations differ by a larger factor get a warning
INSPECTED = 1 << 22  # about how many values are inspected for that warning
APART = 4  # the parts differ if nearly all samples of one are larger than those of the other by this factor
COMPARED = 200  # about how many samples of each part are compared
SERIES = 8  # more features than this, named alike but for their numbers, are listed as a range
LISTED = 200  # the most features or ranges that are listed


def summarise(folder: Path) -> InputSummary:
    """Summarise the data set in ``folder``. Raises DataError if there is none."""
    data = image_data.load(folder)
    summary = image_summary.summarise(folder) if data.has_images else _of_samples(data)
    summary = replace(summary, options=data.options)
    return _with_users(summary, data.writers, data.noun) if data.writers else summary


def _of_samples(data: PreparedData) -> InputSummary:
    duplicates = Duplicates.of((data.x_train, data.y_train), (data.x_test, data.y_test), data.noun)
    harmless, losses = notes_and_warnings(data.notes)
    notes = [_list_features(data.features), *harmless]
    notes += [duplicates.repeated, duplicates.conflicting]  # both are normal among short texts and discrete features
    warnings = [*leaks.warnings(data), *_split_warnings(data), *losses]
    (notes if duplicates.is_chance else warnings).insert(0, duplicates.leaked)
    warnings += [*image_summary.class_warnings(data), *_scale_warnings(data), *_distribution_warnings(data)]
    text = f"{image_summary.describe_counts(data)} of {_describe_sample(data)}"
    return InputSummary(text, tuple(filter(None, notes)), tuple(filter(None, warnings)))


def _list_features(names: Sequence[str]) -> str:
    """Return a note that names every feature, with series such as ``pixel0 to pixel783 (784)`` as ranges."""
    listed = []
    for _, group in groupby(names, lambda name: re.sub(r"\d+", "0", name)):
        series = list(group)
        listed += [f"{series[0]} to {series[-1]} ({len(series):,})"] if len(series) > SERIES else series
    return f"features: {format_names(listed, LISTED)}" if names else ""


def _describe_sample(data: PreparedData) -> str:
    shape = data.sample_shape
    if data.vocabulary:
        return f"{format_count(shape[0], 'token')} from a vocabulary of {data.vocabulary:,}"
    return format_count(shape[0], "feature") if len(shape) == 1 else f"{'×'.join(map(str, shape))} numbers"


def _scale_warnings(data: PreparedData) -> Iterator[str]:
    if data.vocabulary or data.x_train.ndim != 2:
        return
    sample = data.x_train[:: 1 + data.x_train.size // INSPECTED]
    std = sample.std(axis=0, dtype=np.float64)[sample.min(axis=0) < sample.max(axis=0)]
    # The median is compared, because a few nearly constant features, such as the corners of images, are harmless.
    if len(std) and std.max() > UNLIKE * (usual := np.quantile(std, 0.5, method="lower")):
        yield (
            f"features differ in scale: the largest standard deviation is {std.max():.3g}, and the median is "
            f"{usual:.3g} (dataset.standardise brings all to 1)"
        )


def _distribution_warnings(data: PreparedData) -> Iterator[str]:
    """Warn if only one of the two parts seems to have been scaled."""
    if data.vocabulary or min(len(data.x_train), len(data.x_test)) < leaks.EVIDENCE:
        return
    samples = (x[:: 1 + len(x) // COMPARED] for x in (data.x_train, data.x_test))
    train, test = (np.abs(x).reshape(len(x), -1).mean(axis=1) for x in samples)
    smaller, larger = sorted((train, test), key=np.median)
    if APART * np.quantile(smaller, 0.9) < np.quantile(larger, 0.1):
        yield (
            f"values have the mean size {train.mean():.3g} in training samples and {test.mean():.3g} in test samples; "
            "check that both parts were scaled alike"
        )


def _split_warnings(data: PreparedData) -> Iterator[str]:
    """Warn of a feature such as ``is_test`` that varies in the training part. Its name is too little for a refusal."""
    flags = [
        repr(name)
        for column, name in enumerate(data.features)
        if stated_split.FLAG.fullmatch(name) and stated_split.is_split_column(name, np.unique(data.x_train[:, column]))
    ]
    if flags:
        which = f"{'the feature' if len(flags) == 1 else 'each of the features'} {format_names(flags)}"
        yield f"{which} seems to state a split. If so, remove it, and {stated_split.USE_COLUMN}"


def _with_users(summary: InputSummary, users: Writers, noun: str) -> InputSummary:
    train, test = (np.bincount(part, minlength=len(users.names)) for part in (users.train, users.test))
    sizes = train[train > 0]
    each = f"{sizes.min():,}" if sizes.min() == sizes.max() else f"{sizes.min():,} to {sizes.max():,}"
    notes = [f"{format_count(len(sizes), 'user')} with {each} training {noun}s each"]
    if only_tested := list(compress(users.names, (train == 0) & (test > 0))):
        notes.append(f"users with test {noun}s only, who cannot be clients: {format_names(only_tested, 5)}")
    warnings = []
    if untested := list(compress(users.names, (train > 0) & (test == 0))):
        warnings.append(f"users without test {noun}s, which the gossip engine needs: {format_names(untested, 5)}")
    if alike := image_summary.spelled_alike(users.names):
        warnings.append(f"users that may be one, spelled in several ways: {format_names(alike)}")
    if doubtful := placeholders.among_names(users.names):
        warnings.append(f"users whose name may only mark {noun}s without a user: {format_names(doubtful)}")
    return replace(summary, notes=(*notes, *summary.notes), warnings=(*summary.warnings, *warnings))
