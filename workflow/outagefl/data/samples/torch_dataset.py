"""Turns a ``torch.utils.data.Dataset`` into the arrays of a prepared data set.

Every item is read once, so a random transform is applied once and not in every epoch.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from itertools import count
from math import prod
from typing import Any, get_args

import numpy as np
import torch
from numpy.typing import NDArray
from PIL import Image
from torch.utils.data import ConcatDataset, IterableDataset, Subset

from outagefl.data.global_random import seeded
from outagefl.data.holdout import held_out
from outagefl.data.image_data import DataSplits, Writers
from outagefl.data.images import limits
from outagefl.data.images.folder_layout import normalise_name
from outagefl.data.images.resize import downsample, resizing_notes
from outagefl.data.notes import Note, NoteKind, format_count, joined
from outagefl.data.samples.arrays import MOST_TOKENS
from outagefl.data.samples.options import Options
from outagefl.data.samples.preparation import prepare
from outagefl.data.samples.samples import ADVICE, FOR_NUMBERS, TEST, TRAIN, Place, Samples, encode_numbers
from outagefl.data.samples.sequences import padded
from outagefl.data.targets import NO_TARGET, Targets
from outagefl.errors import DataError, OutageflError, unknown

TEST_SHARE = 0.2
MOST_CLASSES = 100_000  # a larger label is an identifier or a measurement, and would give a huge last layer
MOST_CHANNELS = 4  # an axis of at most this length is taken for the channels of an 8-bit image
LARGEST_TOKEN = MOST_TOKENS - 1
MOST_ITEMS = 50_000_000  # in a part; as many as a table may have rows
MOST_UNCOUNTED_ITEMS = 1_000_000  # in a part without a length, which may be an endless stream
MOST_UNCOUNTED_BYTES = 2 * limits.GIB
ONE_SAMPLE_EACH = (
    "the third value of an item is read as its user, and no two training items have the same. If it is an index, a "
    "path or a weight, give only (sample, label)"
)
TYPES = {"uint8": "an 8-bit image", "float32": "floats", "int32": "tokens"}


def from_torch(
    train: Any,
    test: Any = None,
    *,
    name: str = "dataset",
    classes: Sequence[str] | None = None,
    vocabulary: int | None = None,
    test_share: float = TEST_SHARE,
    image_size: int | None = None,
    targets: Targets = "classes",
    padding: int | None = None,
) -> DataSplits:
    """Read PyTorch data sets whose items are ``(sample, label)`` or ``(sample, label, user)``.

    PIL images and uint8 tensors or arrays of two or three dimensions become 8-bit images. Floats of any shape are kept
    as they are, in float32. Sequences of integers become tokens. The global random generators are seeded meanwhile, so
    random transforms give the same samples every time.

    Args:
        train: The training part, a map-style or finite iterable data set.
        test: The test part. Without it, ``test_share`` of each user, or else of each class, is held out.
        name: The name of the data set, for messages.
        classes: The class names in the order of their labels. The default is the data set's attribute ``classes``, or
            else the labels themselves. Integer labels keep their values, and text labels are numbered alphabetically.
        vocabulary: The number of different tokens. The default is the largest token plus one.
        test_share: The share to hold out if there is no test part.
        image_size: The side of the square that 8-bit images are resized to. Images of different sizes need it.
        targets: What the labels are. With ``numbers``, a label is one or more numbers, which ``classes`` may name. With
            ``tokens``, sequences may differ in length, and a label is the target of each position or of the last. It
            may be None, or an item may be only the sequence, to predict each token from those before it.
        padding: A token that is neither read nor predicted if the targets are tokens. -100 always marks padding.

    Raises:
        DataError: An item cannot be used. The message names its part and index.
    """
    if not 0 < test_share < 1:
        raise DataError(f"{name}: test_share: {test_share} (expected: a number between 0 and 1)")
    if vocabulary is not None and vocabulary > MOST_TOKENS:
        raise DataError(f"{name}: vocabulary: {vocabulary:,} (limit: {MOST_TOKENS:,} tokens)")
    if image_size:
        limits.check_image_size(name, image_size, image_size)
    if targets not in get_args(Targets):
        raise DataError(f"{name}: targets: {unknown('value', targets, get_args(Targets))}")
    if padding is not None and targets != "tokens":
        raise DataError(f"{name}: padding: {padding} has no effect; expected targets='tokens' beside it")
    items = _Items(name, image_size, targets)
    with limits.within_memory(name, ADVICE, "samples"):
        with seeded(0, torch.device("cpu")):  # random transforms then give the same samples every time
            training_count = items.read(train, "training")
            if test is not None:
                items.read(test, "test")
        x, notes = items.stacked()
    notes += _notes_on_users(items, has_test_part=test is not None)
    if targets != "classes":
        options = Options(targets=targets, padding=padding, test_share=test_share if test is None else None)
        return replace(prepare(name, _samples(items, x, notes, classes, vocabulary), options), name=name)
    stated = _common_numbering(items, [train, test])
    names_each_label = set(items.labels) == set(range(len(stated)))
    names, y = _numbered_labels(items, classes or _declared_classes(train) or (stated if names_each_label else None))
    user_names, users = np.unique(items.users, return_inverse=True)
    if test is None:
        is_test = held_out(users if items.users else y, test_share, "test split")
        group = "user" if items.users else "class"
        if not is_test.any():
            raise DataError(f"{name}: no sample can be held out for tests; expected two or more of a {group}")
        notes.append(Note(NoteKind.INFO, f"{test_share * 100:g} % of each {group} held out for tests"))
    else:
        is_test = np.arange(len(y)) >= training_count
    if len(np.unique(y[~is_test])) < 2:
        raise DataError(f"{name}: every training label is {names[y[~is_test][0]]!r}; expected two or more classes")
    writers = Writers(tuple(user_names.tolist()), users[~is_test], users[is_test]) if items.users else None
    parts = (x[~is_test], y[~is_test]), (x[is_test], y[is_test])
    return DataSplits(name, names, *parts, joined(notes), writers, _vocabulary(items, x, vocabulary))


def stack_samples(
    items: Iterable[tuple[Any, Any]], length: int, place: Place, name: str, options: Options
) -> tuple[NDArray[Any], NDArray[Any] | None, int, list[Note]]:
    """Convert ``length`` samples as ``from_torch`` does. Each comes with its given next tokens, or with None.

    Returns:
        The samples, any given next tokens, the size of the vocabulary or 0, and notes.
    """
    has_tokens = options.targets == "tokens"
    found = _Items(name, options.image_size, "tokens" if has_tokens else "classes", place=place)
    found.read(items if has_tokens else ((sample, 0) for sample, _ in items), "training", length)
    x, notes = found.stacked()
    y, vocabulary = (
        _next_tokens(found, x, options.vocabulary) if has_tokens else (None, _vocabulary(found, x, options.vocabulary))
    )
    return x, y, vocabulary, notes


@dataclass
class _Items:
    """The converted items of the training part, followed by those of the test part."""

    name: str
    image_size: int | None
    targets: Targets = "classes"
    samples: list[NDArray[Any]] = field(default_factory=list)
    labels: list[Any] = field(default_factory=list)
    users: list[str] = field(default_factory=list)
    sizes: Counter[tuple[int, int]] = field(default_factory=Counter)  # of the images before they were resized
    training_count: int | None = None
    place: Place | None = None  # names the items, if their source has its own way

    def where(self, position: int) -> str:
        """Name an item by its part and its index in that part."""
        if self.place:
            return self.place(position)
        if self.training_count is None or position < self.training_count:
            return f"{self.name}: training item {position}"
        return f"{self.name}: test item {position - self.training_count}"

    def read(self, dataset: Any, part: str, length: int | None = None) -> int:
        """Append all items of a data set, and return their number."""
        start = len(self.samples)
        length = length or _length(dataset)
        if length and length > MOST_ITEMS:
            raise DataError(f"{self.name}: the {part} part has {length:,} items (limit: {MOST_ITEMS:,}); {ADVICE}")
        for _ in self._append_each(dataset):
            self._check_size(len(self.samples) - start, length)
        if len(self.samples) == start:
            raise DataError(f"{self.name}: the {part} part is empty; expected at least one item")
        self.training_count = self.training_count or len(self.samples)
        return len(self.samples) - start

    def _append_each(self, dataset: Any) -> Iterator[None]:
        """Append the items, and yield after each. Any failure becomes a DataError that names the item."""
        try:
            for item in _iterate(dataset):
                self._append(item)
                yield
        except DataError as error:
            raise DataError(f"{self.where(len(self.samples))}: {error}") from None
        except (OutageflError, MemoryError):
            raise
        except Exception as error:  # the user's __getitem__ and transforms may raise anything
            reason = " ".join(f"{type(error).__name__}: {error}".split())
            raise DataError(f"{self.where(len(self.samples))}: cannot be read ({reason:.200})") from error

    def _check_size(self, read: int, length: int | None) -> None:
        """Raise DataError as soon as the first ``read`` items of a part show that it is too large."""
        first = self.samples[0]
        if length and read == 1:
            total = len(self.samples) - 1 + length
            limits.check_bytes(self.name, f"{total:,} samples of shape {first.shape}", total * first.nbytes, ADVICE)
        if read > (length or 0) and (read > MOST_UNCOUNTED_ITEMS or read * first.nbytes > MOST_UNCOUNTED_BYTES):
            raise DataError(
                f"{self.name}: yields more than {read - 1:,} items of shape {first.shape} (limit without __len__: "
                f"{MOST_UNCOUNTED_ITEMS:,} items and {MOST_UNCOUNTED_BYTES // limits.GIB} GiB); expected a finite data "
                "set, with __len__ if it is larger"
            )

    def _append(self, item: Any) -> None:
        if self.targets == "tokens":
            item = _with_label(item)
        if not isinstance(item, tuple | list) or len(item) not in (2, 3):
            found = f"{len(item)} values" if isinstance(item, tuple | list) else type(item).__name__
            raise DataError(f"{found}; expected (sample, label) or (sample, label, user)")
        if self.samples and (len(item) == 3) != bool(self.users):
            raise DataError(f"{len(item)} values; expected {3 if self.users else 2}, like the first training item")
        label: Any
        if self.targets == "tokens":
            sample, label = _as_sequence(item[0], item[1])
        else:
            sample = self._resized(_as_sample(item[0]))
            label = _as_label(item[1]) if self.targets == "classes" else _as_numbers(item[1])
        if self.samples:
            self._require_like_first(sample, label)
        self.users += [_as_user(user) for user in item[2:]]
        self.labels.append(label)
        self.samples.append(sample)

    def _require_like_first(self, sample: NDArray[Any], label: Any) -> None:
        first = self.labels[0]
        if self.targets != "tokens":
            _require_alike(sample, self.samples[0])
        is_alike = type(label) is type(first)
        if is_alike and isinstance(label, np.ndarray):
            is_alike = label.ndim == first.ndim and (self.targets == "tokens" or label.shape == first.shape)
        if not is_alike:
            found, expected = (" ".join(repr(each).split()) for each in (label, first))
            raise DataError(f"label {found:.80}; expected one like that of the first item, {expected:.80}")

    def _resized(self, sample: NDArray[Any]) -> NDArray[Any]:
        if self.image_size is None:
            return sample
        if sample.dtype != np.uint8:
            raise DataError(f"{TYPES[sample.dtype.name]}; expected an 8-bit image, since image_size is given")
        height, width, _ = sample.shape
        self.sizes[height, width] += 1
        return sample if height == width == self.image_size else downsample(sample[None], self.image_size)[0]

    def stacked(self) -> tuple[NDArray[Any], list[Note]]:
        """Return all samples as one array, and notes on their conversion. The single samples are released."""
        if self.targets == "tokens":
            return padded(self.samples, self.name), []
        notes = resizing_notes(self.sizes, self.image_size, self.name) if self.image_size else []
        shape = max(sample.shape for sample in self.samples)  # only the channels of grey and colour images differ
        if grey := sum(sample.shape != shape for sample in self.samples):
            notes.append(Note(NoteKind.INFO, f"{format_count(grey)} converted to colour from grey"))
        x = np.stack([np.broadcast_to(sample, shape) for sample in self.samples] if grey else self.samples)
        self.samples.clear()
        return x, notes


def _notes_on_users(items: _Items, *, has_test_part: bool) -> list[Note]:
    """Return a warning if each training item has its own user. Raises DataError if a test part is then to be drawn."""
    users = items.users[: items.training_count]
    if len(users) < 2 or len(set(users)) < len(users):
        return []
    if not has_test_part:
        raise DataError(f"{items.name}: no sample can be held out for tests, since {ONE_SAMPLE_EACH}")
    return [Note(NoteKind.DATA_LOSS, ONE_SAMPLE_EACH)]


def _length(dataset: Any) -> int | None:
    """Return the number of items that a data set declares, if it does."""
    try:
        return len(dataset)
    except Exception:  # a stream has no length, and any other failure is reported when the items are read
        return None


def _iterate(dataset: Any) -> Iterable[Any]:
    if isinstance(dataset, IterableDataset) or not hasattr(dataset, "__getitem__"):
        yield from dataset
    elif not hasattr(dataset, "__len__"):
        raise DataError(f"{type(dataset).__name__} has no __len__; expected a data set of known length")
    else:
        yield from (dataset[index] for index in range(len(dataset)))


def _as_array(value: Any) -> NDArray[Any]:
    if not isinstance(value, torch.Tensor):
        return np.asarray(value)
    tensor = value.detach().cpu().to_dense()
    return (tensor.float() if tensor.is_floating_point() else tensor).numpy()  # NumPy has no bfloat16


def _as_sample(value: Any) -> NDArray[Any]:
    """Return a copy of a sample as uint8 (height, width, channels), float32 of any shape, or int32 (steps,)."""
    if isinstance(value, Image.Image):
        if value.mode.startswith(("I", "F")):
            raise DataError(f"a PIL image of mode {value.mode}; expected 8 bits a channel, or a tensor of floats")
        return np.atleast_3d(np.array(value.convert("L" if value.mode in ("1", "L", "LA") else "RGB")))
    if isinstance(value, torch.Tensor | np.ndarray):  # a sparse or expanded tensor is small until it is copied
        shape = tuple(value.shape)
        if (size := 4 * prod(shape)) > limits.FILE_BYTES:
            raise DataError(f"a sample of shape {shape} takes {size:,} bytes (limit: {limits.FILE_BYTES:,})")
    array = _as_array(value)
    if array.dtype.kind not in "biuf":
        raise DataError(f"a sample of type {type(value).__name__}; expected a PIL image, or real numbers in a tensor")
    if not array.ndim or not array.size:
        raise DataError(f"a sample of shape {array.shape}; expected at least one axis and one value")
    if array.dtype.kind in "bf":
        with np.errstate(over="ignore"):
            floats = array.astype(np.float32)
        if not np.isfinite(floats).all():
            position = np.argwhere(~np.isfinite(floats))[0].tolist()
            raise DataError(f"{array[*position]} at position {position}; expected finite float32 numbers")
        return floats
    if array.ndim == 1:
        if array.min() < 0 or array.max() > LARGEST_TOKEN:
            token = array.min() if array.min() < 0 else array.max()
            raise DataError(f"token {token}; expected integers from 0 to {LARGEST_TOKEN}, or floats for features")
        return array.astype(np.int32)
    if array.dtype != np.uint8 or array.ndim > 3:
        raise DataError(
            f"{array.dtype} of shape {array.shape}; expected floats, a uint8 image, or one sequence of integer tokens"
        )
    return _channels_last(array, isinstance(value, torch.Tensor)).copy()


def _channels_last(image: NDArray[np.uint8], is_tensor: bool) -> NDArray[np.uint8]:
    """Return an image as (height, width, channels). If the shape does not tell, a tensor has its channels first."""
    if image.ndim == 2:
        return image[..., None]
    may_be_first, may_be_last = image.shape[0] <= MOST_CHANNELS, image.shape[2] <= MOST_CHANNELS
    is_first = is_tensor if may_be_first == may_be_last else may_be_first
    return image.transpose(1, 2, 0) if is_first else image


def _require_alike(sample: NDArray[Any], first: NDArray[Any]) -> None:
    """Raise DataError unless two samples fit into one array. A grey image fits beside a colour image."""
    if sample.dtype != first.dtype:
        raise DataError(f"{TYPES[sample.dtype.name]}; expected {TYPES[first.dtype.name]}, like the first training item")
    if sample.shape == first.shape:
        return
    remedy = "pad or crop the samples to one shape"
    if sample.dtype == np.uint8:
        if sample.shape[:2] != first.shape[:2]:
            remedy = "set image_size to resize all images"
        elif {sample.shape[2], first.shape[2]} == {1, 3}:
            return
        else:
            remedy = "convert the images to one number of channels"
    raise DataError(f"shape {sample.shape}; expected {first.shape}, like the first training item; {remedy}")


def _as_label(value: Any) -> int | str:
    if isinstance(value, str):
        return str(value)
    array = _as_array(value)
    if array.size != 1:
        raise DataError(
            f"a label of shape {array.shape}; expected one class number or name, not a one-hot vector; several "
            f"labels or a mask need a loss of your own, and {FOR_NUMBERS}"
        )
    label = array.item()
    if not isinstance(label, int | float) or not 0 <= label < MOST_CLASSES or label != int(label):
        cure = f"; {FOR_NUMBERS}" if isinstance(label, int | float) and np.isfinite(label) else ""
        raise DataError(f"label {label!r}; expected a class name, or a whole number from 0 to {MOST_CLASSES - 1}{cure}")
    return int(label)


def _as_numbers(value: Any) -> NDArray[Any]:
    array = _as_array(value)
    if array.dtype.kind not in "biuf" or not array.size:
        raise DataError(f"target {' '.join(repr(value).split()):.60}; expected a number, or an array of numbers")
    return array.copy() if array.squeeze().ndim > 1 else array.flatten()


def _with_label(item: Any) -> Any:
    """Give an item that is only a sequence of tokens the label None."""
    if isinstance(item, torch.Tensor | np.ndarray) or (isinstance(item, list) and not any(map(np.ndim, item[:1]))):
        return item, None
    return (*item, None) if isinstance(item, tuple | list) and len(item) == 1 else item


def _as_sequence(value: Any, label: Any) -> tuple[NDArray[np.int32], NDArray[np.int32] | None]:
    """Return a sequence of tokens and its given targets, in both of which ``NO_TARGET`` marks padding."""
    tokens, targets = _as_tokens(value), None if label is None else _as_tokens(label)
    if tokens.ndim != 1:
        raise DataError(f"tokens of shape {tokens.shape}; expected one sequence")
    if targets is not None and targets.shape not in (tokens.shape, ()):
        raise DataError(
            f"targets of shape {targets.shape}; expected one for each of {len(tokens)} tokens, one, or None"
        )
    return tokens, targets


def _as_tokens(value: Any) -> NDArray[np.int32]:
    array = _as_array(value)
    if array.size and array.dtype.kind not in "iu":
        raise DataError(f"values of type {array.dtype}; expected integer tokens, since the objective predicts tokens")
    for token in array[((array < 0) & (array != NO_TARGET)) | (array > LARGEST_TOKEN)][:1]:
        raise DataError(f"token {token}; expected integers from 0 to {LARGEST_TOKEN}, or {NO_TARGET} for padding")
    return array.astype(np.int32)


def _as_user(value: Any) -> str:
    array = _as_array(value)
    if array.size != 1 or value is None or (array.dtype.kind == "f" and np.isnan(array).any()):
        raise DataError(f"user {' '.join(repr(value).split()):.60}; expected one name or number")
    user = array.item()
    return str(int(user) if isinstance(user, float) and user.is_integer() else user)  # 7 and 7.0 are one user


def _declared_classes(dataset: Any) -> Sequence[str] | None:
    """Return the class names that a data set declares as torchvision's do, unless it transforms its labels."""
    while isinstance(dataset, Subset):
        dataset = dataset.dataset
    names = getattr(dataset, "classes", None)
    if not isinstance(names, list | tuple) or getattr(dataset, "target_transform", None):
        return None
    return [str(name[0] if isinstance(name, tuple) else name) for name in names]  # ImageNet lists synonyms


def _sources(dataset: Any) -> Iterator[Any]:
    """Yield the data sets that a data set is cut from or joined of, or else the data set itself."""
    if isinstance(dataset, Subset):
        yield from _sources(dataset.dataset)
    elif isinstance(dataset, ConcatDataset):
        for each in dataset.datasets:
            yield from _sources(each)
    else:
        yield dataset


def _stated_classes(dataset: Any) -> Sequence[str] | None:
    """Return the ``_declared_classes``, or else the names in ``class_to_idx`` or in an array ``classes``."""
    if (declared := _declared_classes(dataset)) or getattr(dataset, "target_transform", None):
        return declared
    numbers = getattr(dataset, "class_to_idx", None)
    if isinstance(numbers, dict) and set(numbers.values()) == set(range(len(numbers))):
        return list(map(str, sorted(numbers, key=numbers.__getitem__)))
    names = getattr(dataset, "classes", ())
    is_text = hasattr(names, "shape") and np.ndim(names) == 1 and all(isinstance(name, str) for name in names)
    return list(map(str, names)) if is_text and len(set(names)) == len(names) else None


def _common_numbering(items: _Items, parts: Sequence[Any]) -> Sequence[str]:
    """Return the class names that the data sets state, if any.

    Raises:
        DataError: Two data sets give one label different names, as ``ImageFolder`` does if a class is absent.
    """
    declared = [names for part in parts for each in _sources(part) if (names := _stated_classes(each))]
    labels = set(items.labels)
    for names in declared[1:]:
        for label, (first, other) in enumerate(zip(declared[0], names, strict=False)):
            if normalise_name(first) != normalise_name(other) and label in labels:
                raise DataError(
                    f"{items.name}: the label {label} means {first!r} in one data set and {other!r} in another (their "
                    "classes or class_to_idx); expected one numbering, so renumber the labels, as in "
                    "test.target_transform = lambda label: train.classes.index(test.classes[label])"
                )
    return max(declared, key=len, default=())


def _numbered_labels(items: _Items, classes: Sequence[str] | None) -> tuple[tuple[str, ...], NDArray[np.int64]]:
    """Return the class names and the number of each item's class."""
    is_text = isinstance(items.labels[0], str)
    if not classes:
        found = sorted(set(items.labels)) if is_text else range(max(map(int, items.labels)) + 1)
        classes = list(map(str, found))
    if len(classes) > MOST_CLASSES:
        raise DataError(f"{items.name}: {len(classes):,} classes (limit: {MOST_CLASSES:,})")
    numbers: dict[int | str, int] = dict(zip(classes if is_text else range(len(classes)), count()))
    for position, label in enumerate(items.labels):
        if label not in numbers:
            raise DataError(f"{items.where(position)}: label {label!r}; expected one of the {len(classes)} classes")
    return tuple(classes), np.array([numbers[label] for label in items.labels], dtype=np.int64)


def _samples(
    items: _Items, x: NDArray[Any], notes: list[Note], names: Sequence[str] | None, vocabulary: int | None
) -> Samples:
    """Return the items of a data set whose targets are numbers or tokens."""
    y: NDArray[Any] | None
    if items.targets == "numbers":
        y, numbered = encode_numbers(np.stack(items.labels), items.name, items.where)
        if names and len(names) != len(numbered):
            raise DataError(f"{items.name}: classes: {len(names)} names; expected {len(numbered)}, one for each target")
        names = names or numbered
        vocabulary = _vocabulary(items, x, vocabulary)
    else:
        y, vocabulary = _next_tokens(items, x, vocabulary)
    users = np.array(items.users) if items.users else None
    parts = np.where(np.arange(len(x)) < (items.training_count or 0), TRAIN, TEST)
    return Samples(x, y, names or (), users, parts, notes, vocabulary=vocabulary)


def _next_tokens(items: _Items, x: NDArray[Any], vocabulary: int | None) -> tuple[NDArray[Any] | None, int]:
    """Return the given targets of sequences, if there are any, and the size of the vocabulary."""
    if items.labels[0] is None:
        return None, _vocabulary(items, x, vocabulary)
    y = padded(items.labels, items.name) if items.labels[0].ndim else np.stack(items.labels)
    return y, _vocabulary(items, np.column_stack([x, y]), vocabulary)


def _vocabulary(items: _Items, x: NDArray[Any], given: int | None) -> int:
    if x.dtype != np.int32:
        return 0
    largest = int(x.max(initial=0))
    if given is not None and largest >= given:
        position = int(x.max(axis=1).argmax())
        raise DataError(f"{items.where(position)}: token {largest}; expected less than the vocabulary, {given}")
    return given or largest + 1
