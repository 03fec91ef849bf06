"""Images of one's own, in class folders or as arrays: any classes, sizes and modes, with or without a test part."""

from collections.abc import Sequence
from pathlib import Path

import numpy as np

from outagefl.data import image_arrays, image_limits, image_stack, readers
from outagefl.data.duplicates import Duplicates, first_equal
from outagefl.data.holdout import held_out
from outagefl.data.image_data import Images, Split
from outagefl.data.image_layout import EXPECTED, is_picture, layout_of, other_files
from outagefl.data.image_notes import joined, listed, not_read
from outagefl.data.shrinking import resizing_notes, shrunk
from outagefl.errors import DataError

NAME = "images of one's own"
TEST_SHARE = 0.2

Found = tuple[Sequence[str], list[Split], list[str]]  # classes, the training part and any test part, notes


def read(
    source: Path,
    *,
    image_size: int | None = None,
    test_share: float | None = None,
    class_folder: str | None = None,
    channel_axis: str | None = None,
) -> Images:
    """Read the images of ``source``, a folder, archive or ``.npz`` file (docs/own_images.md).

    The note names every conversion, what was left out, and duplicates. Raises DataError naming ``source`` and what is
    unfit or ambiguous.
    """
    listing = readers.listing(source)
    pictures = list(filter(is_picture, listing.names))
    with image_limits.within_memory(source), listing.told():
        if image_arrays.keys_of(listing.names) and not any("/" in name for name in pictures):
            classes, parts, notes = _of_arrays(source, listing.names, image_size, channel_axis)
        elif pictures:
            classes, parts, notes = _of_folders(source, listing.names, image_size, class_folder, test_share)
        else:
            found = f"no images, but {listed(listing.names, 3)}" if listing.names else "no files"
            raise DataError(f"{source}: holds {found}; {EXPECTED}, or the path of an .npz file")
        if len(parts) == 1:
            share = test_share or TEST_SHARE
            parts = _divided(source, parts[0], classes, share)
            notes.append(f"{100 * share:g} % of each class drawn as the test part (dataset.test_share)")
        elif test_share:
            notes.append("dataset.test_share has no effect, since there is a test part")
        train, test = parts
        return Images(NAME, tuple(classes), train, test, joined(notes + listing.notes + Duplicates.of(*parts).notes))


def _of_folders(
    source: Path, names: Sequence[str], image_size: int | None, class_folder: str | None, test_share: float | None
) -> Found:
    layout = layout_of(source, names, class_folder)
    parts = [part for part in (layout.train, layout.test) if part.class_of]
    beside = sorted({name.rpartition("/")[0] for name in layout.outside if "/" in name})
    if len(parts) == 1 and len(beside) > 1 and not test_share:
        raise DataError(
            f"{source}: has no test part, but images beside {layout.train.folder}/ ({listed(beside, 3)}); "
            "name their folder test, or set dataset.test_share to do without them"
        )
    classes = sorted({name for part in parts for name in part.classes})
    _require_two(source, classes)
    ordered = [part.ordered(source, classes, NAME) for part in parts]
    files = [name for each, _ in ordered for name in each]
    shape, of_size = image_stack.common_shape(source, files, image_size)
    images, conversions = image_stack.stacked(source, files, shape)
    halves = np.split(images, [len(layout.train.class_of)])
    splits = [(x, y) for x, (_, y) in zip(halves, ordered, strict=False)]
    others = not_read(other_files(names), "file", "other than images")
    return classes, splits, [*conversions, *of_size, *layout.notes, *layout.omissions, *others]


def _of_arrays(source: Path, names: Sequence[str], image_size: int | None, channel_axis: str | None) -> Found:
    arrays = image_arrays.read_arrays(source, names, channel_axis=channel_axis)
    _require_two(source, arrays.classes)
    for key in arrays.parts:
        if missing := arrays.lacking(key):
            raise DataError(f"{source}: {key} lacks the classes {listed(missing)}")
    parts = list(arrays.parts.values())
    height, width = parts[0][0].shape[1:3]
    image_limits.check_trained(source, image_size or height, image_size or width)
    if image_size and (of_size := resizing_notes({(height, width): 1}, image_size, source)):
        return arrays.classes, [(shrunk(x, image_size), y) for x, y in parts], arrays.notes + of_size
    return arrays.classes, parts, arrays.notes


def _require_two(source: Path, classes: Sequence[str]) -> None:
    if len(classes) < 2:
        raise DataError(f"{source}: holds the one class {classes[0]}; expected two or more")


def _divided(source: Path, whole: Split, classes: Sequence[str], share: float) -> list[Split]:
    """Draw ``share`` of the distinct images of each class as the test part, always the same; copies go with them."""
    images, labels = whole
    distinct, original = np.unique(first_equal(images), return_inverse=True)
    is_test = held_out(labels[distinct], share, "test split")[original]
    in_both = set(np.intersect1d(labels[is_test], labels[~is_test]).tolist())
    if few := [name for label, name in enumerate(classes) if label not in in_both]:
        raise DataError(
            f"{source}: no test part can be drawn from the classes {listed(few)}; "
            "expected two or more different images of each"
        )
    return [(images[~is_test], labels[~is_test]), (images[is_test], labels[is_test])]
