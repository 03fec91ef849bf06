"""Prepared data sets: folders of plain arrays, which every job maps into memory instead of copying them.

A folder holds these files:

- ``x_train.npy`` and ``x_test.npy``: the samples in C order. They are images, uint8 (n, height, width, channels); or
  float32 (n, …), which networks get as they are; or sequences of tokens, int32 (n, steps).
- ``y_train.npy`` and ``y_test.npy``: the labels, int64 (n,); or k numbers for each sample, float32 (n, …); or the
  token after each position, int64 (n, steps). ``classes`` then names the numbers or the tokens.
- ``info.json``: ``name``, ``classes``, ``mean``, ``std``, ``note`` and ``notes``; for tokens ``vocabulary``;
  ``features``, if their names are known; and ``options``, if the reader states them.
- ``w_train.npy`` and ``w_test.npy``, if the writer of every image is known: int64 (n,), indices into the names under
  ``writers`` in ``info.json``.

``mean`` and ``std`` are empty unless the samples are 8-bit images.
They are per channel: the constants of the option ``normalisation``, or else computed from the training images scaled
to 0..1. A constant channel gets a ``std`` of 1, so that normalisation only centres it.

``note`` tells readers of the results what is special about the data, and is empty if nothing is. ``notes`` lists the
same notes with their kinds; data sets of earlier releases lack it.
"""

import json
import shutil
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from math import prod
from pathlib import Path
from typing import Any, Self

import numpy as np
from numpy.typing import NDArray

from outagefl import components, files
from outagefl.data.content import COPY, LocalCopy, content_digest
from outagefl.data.images.resize import downsample, resizing_notes
from outagefl.data.notes import JoinedNotes, Note, NoteKind, notes_from_record, notes_to_json, typed_notes
from outagefl.data.targets import NO_TARGET, Targets
from outagefl.errors import DataError, faults_named
from outagefl.study.spec import Normalisation

Split = tuple[NDArray[Any], NDArray[Any]]  # samples and their targets

ARRAYS = ("x_train", "y_train", "x_test", "y_test")
WRITERS = ("w_train", "w_test")
BLOCK = 1 << 20  # pixels counted at a time, to keep intermediate copies small
CONSTANT = 1e-9  # a smaller standard deviation is rounding error; one differing pixel in 10¹³ gives more


class SampleShape(tuple[int, ...]):
    """The shape of one sample, as a network's ``build`` gets it. For 8-bit images it is (height, width, channels).

    Attributes:
        vocabulary: For sequences of tokens, the number of different tokens, which count from 0. Otherwise 0.
        is_as_passed: Whether a network gets its samples in this shape. 8-bit images get their channels moved first.
        targets: What the network predicts: ``classes``, ``numbers``, or ``tokens`` at every position.
    """

    vocabulary: int
    is_as_passed: bool
    targets: Targets

    def __new__(
        cls, shape: Iterable[int], vocabulary: int = 0, is_as_passed: bool = False, targets: Targets = "classes"
    ) -> Self:
        """Create the tuple and set its attributes."""
        sample = super().__new__(cls, shape)
        sample.vocabulary = vocabulary
        sample.is_as_passed = is_as_passed
        sample.targets = targets
        return sample


@dataclass(frozen=True)
class Writers:
    """Who wrote each image: the writers' names, and an index into them for every training and test image."""

    names: tuple[str, ...]
    train: NDArray[np.int64]
    test: NDArray[np.int64]


@dataclass(frozen=True)
class DataSplits:
    """What the reader of a data set returns. Its samples may be images, floats or tokens.

    Attributes:
        name: The name of the data set, for messages.
        classes: The class names, in the order of their labels. Without classes, the names of the numbers or tokens.
        train: The training images and their labels.
        test: The test images and their labels.
        note: What readers of the results should know about the data. Pass ``notes.joined([Note(kind, text), ...])`` to
            state the kind of each note. In plain text, semicolons separate the notes, and a note with unknown wording
            marks the data as a stand-in.
        writers: The writer of each image, if it is known.
        vocabulary: For sequences of tokens, the number of different tokens, which count from 0.
        features: The name of each feature, if the samples are rows of a table. Warnings use these names.
        options: The ``kind`` of the data set, and the options that state what its reader inferred.
        scaling: The mean and the standard deviation with which the reader has standardised the features, if it has.
    """

    name: str
    classes: Sequence[str]
    train: Split
    test: Split
    note: str = ""
    writers: Writers | None = None
    vocabulary: int = 0
    features: Sequence[str] = ()
    options: Mapping[str, Any] = field(default_factory=dict)
    scaling: tuple[NDArray[Any], NDArray[Any]] | None = None

    @property
    def notes(self) -> tuple[Note, ...]:
        """The single notes in ``note``, each with its kind."""
        return typed_notes(self.note)

    def digest(self) -> str:
        """Compute the digest of the content: the samples, targets and writers in their order, and the classes."""
        writers = (self.writers.train, self.writers.test) if self.writers else ()
        return content_digest([*self.train, *self.test, *writers], self.classes, self.vocabulary)


@dataclass(frozen=True)
class PreparedData:
    """A prepared data set. Its arrays are read-only and memory-mapped; the module's docstring describes them."""

    x_train: NDArray[Any]
    y_train: NDArray[Any]
    x_test: NDArray[Any]
    y_test: NDArray[Any]
    classes: tuple[str, ...]
    mean: tuple[float, ...]
    std: tuple[float, ...]
    note: str
    writers: Writers | None = None
    vocabulary: int = 0
    features: tuple[str, ...] = ()
    options: Mapping[str, Any] = field(default_factory=dict)
    scaling: tuple[NDArray[Any], NDArray[Any]] | None = None

    @property
    def targets(self) -> Targets:
        """The kind of targets. ``classes`` names the network's outputs: the classes, the numbers or the tokens."""
        if self.y_train.dtype.kind == "f" and self.y_train.ndim >= 2:
            return "numbers"
        return "tokens" if self.y_train.ndim == 2 else "classes"

    @property
    def sample_shape(self) -> SampleShape:
        """The shape of one sample."""
        return SampleShape(self.x_train.shape[1:], self.vocabulary, self.x_train.dtype != np.uint8, self.targets)

    @property
    def has_images(self) -> bool:
        """Whether the samples are 8-bit images, as opposed to floats or tokens."""
        return bool(self.x_train.dtype == np.uint8)

    @property
    def noun(self) -> str:
        """What messages and figures call one sample: ``image`` or ``sample``."""
        return "image" if self.has_images else "sample"

    @property
    def notes(self) -> tuple[Note, ...]:
        """The single notes in ``note``, each with its kind."""
        return typed_notes(self.note)


def create(spec: Mapping[str, Any], needs: Mapping[str, Path], target: Path) -> None:
    """Read a data set, check it, resize it if requested, and save it in the prepared format.

    Args:
        spec: The input's spec. Its key ``dataset`` holds the kind of data set and its options. For a local copy
            of a published data set, its key ``copy`` holds a ``LocalCopy``.
        needs: Holds the path of the ``source``, unless the data set is bundled with a package.
        target: The folder to write.
    """
    source = needs.get("source")
    settings = components.own_settings("dataset", spec["dataset"])
    size = components.common_settings("dataset", spec["dataset"]).get("image_size")
    images = read_checked(settings, source)
    if COPY in spec:
        images = _identified(images, LocalCopy(**spec[COPY]), settings["kind"], source)
    given = {key: value for key, value in spec["dataset"].items() if value is not None}
    if images.options:  # they do not apply to a plug-in that only calls one of our readers
        inferred = {key: value for key, value in images.options.items() if key not in given or key == "ignore_columns"}
        images = replace(images, options=given | inferred if images.options.get("kind") == given["kind"] else {})
    if size is not None:
        images = _downsampled(images, size, source or images.name)
    save(target, images, given_normalisation(spec["dataset"]))


def given_normalisation(settings: Mapping[str, Any]) -> Normalisation | None:
    """Return the constants that the settings of a data set give for its images, if any."""
    constants = components.common_settings("dataset", settings).get("normalisation")
    return None if constants is None else Normalisation(**constants)


def read_checked(settings: Mapping[str, Any], source: Path | None) -> DataSplits:
    """Call the reader that ``settings`` name with their options. Raises DataError if the source or result is unfit."""
    read, options = components.load("dataset", settings)
    with faults_named(source or settings["kind"]):
        images = read(source, **options)
    if not isinstance(images, DataSplits):
        found = f"the reader {settings['kind']!r} returned a {type(images).__name__}"
        raise DataError(f"{found}; expected an outagefl.api.Images, such as the result of from_torch")
    _check(images, source or images.name)
    return images


def _identified(images: DataSplits, planned: LocalCopy, kind: str, where: object) -> DataSplits:
    """Give a local copy its notes. Raises DataError if it is not the content that its cache key stands for."""
    found = replace(planned, digest=images.digest())
    may_vary = components.is_plugin("dataset", kind) and not planned.is_official  # its reader may draw at random
    if planned.digest and found != planned and not may_vary:
        raise DataError(
            f"{where}: its content is {found.digest}, expected {planned.digest} as when the runs were planned; run the "
            "command again, and if the file has not changed, delete results/.cache/checksums first"
        )
    return replace(images, note=JoinedNotes(found.notes(images.name, images.notes)))


def _downsampled(images: DataSplits, size: int, where: object) -> DataSplits:
    """Downsample the images to ``size`` pixels a side and add a note. Raises DataError if they are smaller."""
    if images.train[0].dtype != np.uint8:
        found = f"{images.train[0].dtype} samples of shape {images.train[0].shape[1:]}"
        raise DataError(f"{where}: dataset.image_size: {size} does not apply to {found}; expected 8-bit images")
    height, width = images.train[0].shape[1:3]
    notes = resizing_notes({(height, width): 1}, size, where)
    if not notes:
        return images
    return replace(
        images,
        train=(downsample(images.train[0], size), images.train[1]),
        test=(downsample(images.test[0], size), images.test[1]),
        note=JoinedNotes([*images.notes, *notes]),
    )


def _check(images: DataSplits, where: object) -> None:
    """Raise DataError if the images do not have the prepared format. ``where`` names their source."""
    for part, (x, y) in {"training": images.train, "test": images.test}.items():
        noun = "images" if x.ndim == 4 else "samples"
        is_images = x.dtype == np.uint8 and x.ndim == 4
        is_floats = x.dtype == np.float32 and x.ndim > 1
        is_tokens = x.dtype == np.int32 and x.ndim == 2 and images.vocabulary > 0
        has_labels = y.dtype == np.int64 and (y.shape == x.shape[:1] or (is_tokens and y.shape == x.shape))
        has_numbers = y.dtype == np.float32 and y.ndim > 1 and y.shape[:1] == x.shape[:1]
        has_numbers &= prod(y.shape[1:]) == len(images.classes)
        if not (is_images or is_floats or is_tokens) or not (has_labels or has_numbers):
            raise DataError(
                f"{where}: {part} {noun} {x.dtype} {x.shape} with labels {y.dtype} {y.shape}; "
                "expected uint8 (n, height, width, channels), float32 (n, …) or int32 tokens (n, steps) with a "
                "vocabulary, and labels int64 (n,), a float32 number for each of the names in classes (n, k), or int64 "
                "next tokens (n, steps)"
            )
        if not len(x):
            raise DataError(f"{where}: holds no {part} {noun}")
        if x.dtype != images.train[0].dtype:
            raise DataError(f"{where}: test {noun} of type {x.dtype}, expected {images.train[0].dtype}")
        if x.shape[1:] != images.train[0].shape[1:]:
            raise DataError(f"{where}: test {noun} of shape {x.shape[1:]}, expected {images.train[0].shape[1:]}")
        if (y.dtype, y.shape[1:]) != (images.train[1].dtype, images.train[1].shape[1:]):
            raise DataError(f"{where}: test targets {y.dtype} {y.shape}, expected the kind of the training targets")
        _check_targets(y, len(images.classes), f"{where}: {part}")
        if not is_images:
            _check_values(x, images.vocabulary if is_tokens else 0, f"{where}: {part} sample")
    _require_test_labels(images, where)
    if images.writers:
        _check_writers(images, images.writers, where)


def _require_test_labels(images: DataSplits, where: object) -> None:
    """Raise DataError if the test part hides its targets behind −1, as many benchmarks do."""
    train, test = images.train[1], images.test[1]
    unknown = -1 if train.dtype.kind == "f" else list(images.classes).index("-1") if "-1" in images.classes else None
    if len(test) > 1 and (test == unknown).all() and not (train == unknown).any():
        raise DataError(
            f"{where}: the target of every test sample is -1, which no training sample has, so it seems to mean "
            "unknown; remove the test part, so that a validation part or a share of the training part takes its place"
        )


def _check_targets(y: NDArray[Any], classes: int, where: str) -> None:
    """Raise DataError for a number that is not finite, or a label or token that no output stands for."""
    if y.dtype == np.float32:
        _check_values(y, 0, f"{where} target")
        return
    labels = y if y.ndim == 1 else y[y != NO_TARGET]
    if not labels.size:
        raise DataError(f"{where} targets are all {NO_TARGET}, which marks padding; expected some tokens to predict")
    if not 0 <= labels.min() <= labels.max() < classes:
        raise DataError(f"{where} labels from {labels.min()} to {labels.max()}, expected 0 to {classes - 1}")


def _check_values(samples: NDArray[Any], vocabulary: int, where: str) -> None:
    """Raise DataError for the first token outside the vocabulary or, without a vocabulary, float that is not finite."""
    is_valid = (samples >= 0) & (samples < vocabulary) if vocabulary else np.isfinite(samples)
    if not is_valid.all():
        first = np.unravel_index(is_valid.argmin(), samples.shape)
        expected = f"tokens of the vocabulary, from 0 to {vocabulary - 1}" if vocabulary else "finite numbers"
        raise DataError(f"{where} {first[0]} holds {samples[first]}; expected {expected}")


def _check_writers(images: DataSplits, writers: Writers, where: object) -> None:
    """Raise DataError unless every sample has one of the named writers."""
    for part, indices, labels in (("training", writers.train, images.train[1]), ("test", writers.test, images.test[1])):
        if indices.shape != labels.shape[:1] or not 0 <= indices.min() <= indices.max() < len(writers.names):
            raise DataError(
                f"{where}: the user indices of the {part} part do not match its samples; expected {len(labels):,} "
                f"indices from 0 to {len(writers.names) - 1}"
            )


def _mean_and_std(images: DataSplits, given: Normalisation | None) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return the constants of each channel. Raises DataError if the given ones do not suit the samples."""
    samples = images.train[0]
    is_images = samples.dtype == np.uint8
    if given is None:
        return channel_statistics(samples) if is_images else (np.empty(0), np.empty(0))
    where = f"{images.name}: dataset.normalisation"
    if not is_images:
        found = f"{samples.dtype} samples of shape {samples.shape[1:]}"
        raise DataError(f"{where}: does not apply to {found}; expected 8-bit images")
    channels = samples.shape[-1]
    for name, values in (("mean", given.mean), ("std", given.std)):
        if len(values) != channels:
            raise DataError(f"{where}.{name}: {values}; expected one number for each channel, {channels} in all")
    return np.array(given.mean, dtype=float), np.array(given.std, dtype=float)


def save(folder: Path, images: DataSplits, normalisation: Normalisation | None = None) -> None:
    """Write a prepared data set to ``folder``, replacing any older one. It appears complete or not at all.

    Args:
        folder: The folder to write.
        images: The samples.
        normalisation: The constants for 8-bit images. By default they are computed from the training images.
    """
    mean, std = _mean_and_std(images, normalisation)
    notes = list(images.notes)
    for channel in np.flatnonzero(std < CONSTANT):
        std[channel] = 1
        notes.append(Note(NoteKind.INFO, f"channel {channel + 1} of {len(std)} is constant in training"))
    notes = list(dict.fromkeys(notes))
    info: dict[str, object] = {
        "name": images.name,
        "classes": list(images.classes),
        "mean": mean.tolist(),
        "std": std.tolist(),
        "note": JoinedNotes(notes),
        "notes": notes_to_json(notes),
    }
    content = dict(zip(ARRAYS, (*images.train, *images.test), strict=True))
    if images.vocabulary:
        info["vocabulary"] = images.vocabulary
    if images.train[0].shape[1:] == (len(images.features),):  # a plug-in may have changed the columns since
        info["features"] = list(images.features)
    if images.scaling:  # a kept model needs them for new samples
        info["feature_mean"], info["feature_std"] = (each.tolist() for each in images.scaling)
    if images.options:
        info["options"] = dict(images.options)
    if images.writers:
        info["writers"] = list(images.writers.names)
        content |= zip(WRITERS, (images.writers.train, images.writers.test), strict=True)
    with files.replacing(folder) as new:
        new.mkdir()
        for name, values in content.items():
            np.save(new / f"{name}.npy", np.ascontiguousarray(values))
        (new / "info.json").write_text(json.dumps(info, indent=2) + "\n", encoding="utf-8")
        if folder.exists():
            shutil.rmtree(folder)


def load(folder: Path) -> PreparedData:
    """Map a prepared data set into memory. Raises DataError if ``folder`` does not hold one."""
    try:
        info = json.loads((folder / "info.json").read_text(encoding="utf-8"))
        named = [*ARRAYS, *WRITERS] if "writers" in info else ARRAYS
        arrays = {name: np.load(folder / f"{name}.npy", mmap_mode="r") for name in named}
        writers = [arrays.pop(name) for name in WRITERS if name in arrays]
        return PreparedData(
            **arrays,
            classes=tuple(info["classes"]),
            mean=tuple(info["mean"]),
            std=tuple(1.0 if std < CONSTANT else std for std in info["std"]),  # older releases stored 0
            note=JoinedNotes(notes_from_record(info.get("notes"), info["note"])),
            writers=Writers(tuple(info["writers"]), *writers) if writers else None,
            vocabulary=info.get("vocabulary", 0),
            features=tuple(info.get("features", ())),
            options=info.get("options", {}),
            scaling=(np.array(info["feature_mean"]), np.array(info["feature_std"])) if "feature_std" in info else None,
        )
    except (OSError, ValueError, EOFError, KeyError) as error:
        raise DataError(f"{folder}: not a prepared data set ({type(error).__name__}: {error})") from error


def prepared_digest(folder: Path) -> str:
    """Compute the digest of a prepared data set. Unless it was resized or split again, this is that of its source."""
    data = load(folder)
    train, test = (data.x_train, data.y_train), (data.x_test, data.y_test)
    return DataSplits("", data.classes, train, test, writers=data.writers, vocabulary=data.vocabulary).digest()


def channel_statistics(images: NDArray[np.uint8]) -> tuple[NDArray[np.float64], NDArray[np.float64]]:
    """Return the mean and the population standard deviation of each channel, for pixels scaled to 0..1.

    They are computed from a histogram of the 256 values, so rounding does not accumulate over the images.

    Args:
        images: An array (n, height, width, channels).

    Returns:
        Two arrays of shape (channels,).
    """
    counts = np.zeros((images.shape[-1], 256), dtype=np.int64)
    batch_size = max(1, BLOCK // max(1, images.shape[1] * images.shape[2]))
    for start in range(0, len(images), batch_size):
        for channel in range(len(counts)):
            counts[channel] += np.bincount(images[start : start + batch_size, ..., channel].ravel(), minlength=256)
    share = counts / counts.sum(axis=1, keepdims=True)
    values = np.arange(256) / 255
    mean = share @ values
    return mean, np.sqrt((share * (values - mean[:, None]) ** 2).sum(axis=1))
