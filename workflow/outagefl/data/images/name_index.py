"""Finds the image files that a cell of a table refers to by their stem, file name or path."""

from collections import defaultdict
from collections.abc import Iterable, Mapping

Index = Mapping[str, list[str]]  # each way to refer to an image → the files that it fits


def index_images(pictures: Iterable[str]) -> Index:
    """Index each image by its name with any number of its folders, both with and without the suffix."""
    index = defaultdict(list)
    for name in pictures:
        for spelling in (name, name.rpartition(".")[0]):
            steps = spelling.split("/")
            for start in range(len(steps)):
                index["/".join(steps[start:])].append(name)
    return dict(index)


def images_named(cell: str, index: Index) -> list[str]:
    """Return the images that a cell names. Leading folders that the source lacks are ignored, as in absolute paths."""
    steps = [step for step in cell.replace("\\", "/").split("/") if step not in ("", ".")]
    endings = ("/".join(steps[start:]) for start in range(len(steps)))
    return next((index[ending] for ending in endings if ending in index), [])
