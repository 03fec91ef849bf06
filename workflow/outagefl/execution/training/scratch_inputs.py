"""The inputs that ``outagefl check`` tries: those in the results folder, and otherwise copies in a temporary folder."""

import os
from pathlib import Path
from traceback import extract_tb

import numpy as np

from outagefl import plugins
from outagefl.data import image_data
from outagefl.data.catalog import Source, verify_download
from outagefl.execution.cache.plan import Plan, make_input
from outagefl.study.formats.sources import Images

WRITER_SPREAD = 6  # the shape of the gamma distribution of writers' sizes, which then vary about as much as FEMNIST's


class ScratchInputs:
    """Provides the inputs of plans without downloading anything, and makes each of them at most once.

    A data set that is not downloaded yet is replaced by a placeholder with the catalog's numbers of classes, images and
    writers. Its images have a single pixel, which is enough to draw partitions.

    Attributes:
        folders: The results folder and the temporary one.
        placeholders: The image shape of each data set that was replaced, by the placeholder's folder.
        replaced: The names of the sources that were replaced.
        absent: The names of the sources that are not downloaded and that the catalog does not describe.
    """

    def __init__(self, results: Path, scratch: Path) -> None:
        """Read stored inputs from the folder ``results``, and write all others below ``scratch``."""
        self._results, self._scratch = results, scratch
        self.folders = (results, scratch)
        self._outcomes: dict[str, Path | BaseException | None] = {}
        self.placeholders: dict[Path, tuple[int, ...]] = {}
        self.replaced: set[str] = set()
        self.absent: set[str] = set()

    def file(self, plan: Plan, path: str) -> Path | None:
        """Return the file or folder of the input with this path in the plan, or None if it needs an absent source.

        If making the input fails, this and every later call for it raise that error.
        """
        if path not in self._outcomes:
            try:
                self._outcomes[path] = self._provide(plan, path)
            except (Exception, SystemExit) as error:  # a plug-in may call sys.exit()
                self._outcomes[path] = error
        if isinstance(outcome := self._outcomes[path], BaseException):
            raise outcome
        return outcome

    def _provide(self, plan: Plan, path: str) -> Path | None:
        if (self._results / path).exists():
            return self._results / path
        planned, target = plan.inputs[path], self._scratch / path
        target.parent.mkdir(parents=True, exist_ok=True)
        provided = {name: self.file(plan, need) for name, need in planned.needs.items()}
        needs = {name: file for name, file in provided.items() if file}
        if len(needs) < len(planned.needs):
            return None
        if planned.what == "dataset" and needs.get("dataset") in self.placeholders:
            return needs["dataset"]  # a validation split of random images would show nothing
        if planned.source and (source := plan.sources[planned.source]).paths:
            if not all(file.exists() for file in source.paths):
                return self._replace(source, planned.spec[planned.what].get("image_size"), target)
            for download, entry in source.downloads.items():
                verify_download(Path(download), entry["checksum"], entry.get("members"))
            needs["source"] = Path(os.path.commonpath(source.paths))
        make_input(planned.what, planned.spec, needs, target)
        return target

    def _replace(self, source: Source, image_size: int | None, target: Path) -> Path | None:
        if source.images is None:
            self.absent.add(source.name)
            return None
        height, width, channels = source.images.shape
        image_data.save(target, _placeholder(source.name, source.images))
        self.placeholders[target] = (image_size or height, image_size or width, channels)
        self.replaced.add(source.name)
        return target


def _placeholder(name: str, published: Images) -> image_data.DataSplits:
    """Return random images of one pixel in equally large classes."""
    rng = np.random.default_rng(0)
    counts = published.train, published.test or published.train // 10  # without a test part, the reader splits one off
    train, test = (
        (
            rng.integers(256, size=(count, 1, 1, published.shape[2]), dtype=np.uint8),
            np.arange(count) % published.classes,
        )
        for count in counts
    )
    writers = None
    if published.writers:
        sizes = rng.gamma(WRITER_SPREAD, size=published.writers)
        of_train = rng.choice(published.writers, counts[0], p=sizes / sizes.sum())
        names = tuple(map(str, range(published.writers)))
        writers = image_data.Writers(names, of_train, np.arange(counts[1]) % published.writers)
    return image_data.DataSplits(name, list(map(str, range(published.classes))), train, test, writers=writers)


def line_in_plugin(error: BaseException | None) -> str:
    """Return the innermost file and line of a plug-in that an error or its cause passed through, or an empty string."""
    if error is None:
        return ""
    files = {str(file) for folder in plugins.folders() for file in plugins.files(folder).values()}
    frames = [frame for frame in extract_tb(error.__traceback__) if frame.filename in files]
    return line_in_plugin(error.__cause__) or (f"{frames[-1].filename}, line {frames[-1].lineno}" if frames else "")
