"""Time and memory of preparing and summarising one's own images, at one and at ten times the input.

Every measurement is a process of its own, and counts from after its imports. Exit status 1: time or memory grew faster
than the input.
"""

import argparse
import io
import multiprocessing
import resource
import shutil
import sys
import tempfile
import time
import zipfile
from collections.abc import Callable
from concurrent.futures import ProcessPoolExecutor
from importlib import import_module
from pathlib import Path
from typing import Any

import numpy as np
from PIL import Image

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from outagefl.data import image_data
from outagefl.data.image_summary import summarise

FORMS = ("folder", "zip", "npz")
GROWTH = 10
NOISE = 1.25  # what a ratio may be above GROWTH on a busy machine
TURNS = 5
ENOUGH = 5  # CPU seconds of turns
RSS_UNIT = 1 if sys.platform == "darwin" else 1024


def write(folder: Path, count: int) -> None:
    """The same random images of 32×32, in ten classes and without a split, in each of ``FORMS``."""
    images = np.random.default_rng(0).integers(0, 256, (count, 32, 32, 3), dtype=np.uint8)
    labels = np.arange(count) % 10
    with open(folder / "npz", "wb") as stream:
        np.savez(stream, images=images, labels=labels)
    with zipfile.ZipFile(folder / "zip", "w") as archive:
        for number, (image, label) in enumerate(zip(images, labels, strict=True)):
            buffer = io.BytesIO()
            Image.fromarray(image).save(buffer, "PNG", compress_level=1)
            archive.writestr(f"{label}/{number}.png", buffer.getvalue())
        archive.extractall(folder / "folder")


def measure(source: Path) -> tuple[float, float]:
    """CPU seconds, and the MB that peak memory rose by."""
    import_module("outagefl.data.datasets.own_images")
    target = source.with_name("prepared")
    shutil.rmtree(target, ignore_errors=True)
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    start = time.process_time()
    image_data.create({"dataset": {"kind": "own_images"}}, {"source": source}, target)
    summarise(target)
    seconds = time.process_time() - start
    return seconds, (resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - memory) * RSS_UNIT / 1e6


def alone(function: Callable[..., Any], *arguments: Any) -> Any:
    """Call a function in a new process."""
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(function, *arguments).result()


def fastest(source: Path) -> tuple[float, float]:
    """The fastest of several measurements, where they are short."""
    turns: list[tuple[float, float]] = []
    while len(turns) < TURNS and sum(seconds for seconds, _ in turns) < ENOUGH:
        turns.append(alone(measure, source))
    return min(turns)


def measure_forms(count: int) -> dict[str, tuple[float, float]]:
    """Measure each form with ``count`` images."""
    with tempfile.TemporaryDirectory() as folder:
        alone(write, Path(folder), count)
        return {form: fastest(Path(folder, form)) for form in FORMS}


def main() -> int:
    """Print the table and return the exit status."""
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--images", type=int, default=5000, help="in the smaller input; default: %(default)s")
    count = parser.parse_args().images
    small = measure_forms(count)
    large = measure_forms(GROWTH * count)
    counts = f"{count:,} images | {GROWTH * count:,}"
    print(f"| form | CPU seconds, {counts} | ratio | MB, {counts} | ratio |\n|{' --- |' * 7}")
    worst = 0.0
    for form in FORMS:
        cells = [form]
        for before, after, digits in zip(small[form], large[form], (2, 0), strict=True):
            ratio = after / max(before, 10**-digits)
            worst = max(worst, ratio)
            cells += [f"{before:.{digits}f}", f"{after:.{digits}f}", f"{ratio:.1f}"]
        print(f"| {' | '.join(cells)} |")
    return int(worst > NOISE * GROWTH)


if __name__ == "__main__":
    sys.exit(main())
