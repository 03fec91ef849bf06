"""How time and memory grow with the input. Every measurement is a process of its own."""

import multiprocessing
import resource
import sys
import tempfile
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ProcessPoolExecutor
from pathlib import Path
from statistics import median
from typing import Any

Cost = tuple[float, float, float]

GROWTH = 10
NOISE = 1.25  # what a ratio may be above GROWTH on a busy machine
TURNS = 5
RSS_UNIT = 1 if sys.platform == "darwin" else 1024


def cost(work: Callable[[], object]) -> Cost:
    """CPU seconds, the MB that peak memory rose by, and CPU seconds with the start of Python and all imports."""
    memory = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    start = time.process_time()
    work()
    end = time.process_time()
    return end - start, (resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - memory) * RSS_UNIT / 1e6, end


def compare(
    write: Callable[[Path, int], None], measure: Callable[[Path], Cost], forms: Sequence[str], size: int
) -> int:
    """Print medians of the larger input, and their ratios to the smaller; returns 1 if one grew faster than it.

    ``write`` puts an input of some size into a folder, under the name of each form. The sizes take turns, so that a
    slow minute of the machine meets both.
    """
    print(f"| form | CPU seconds | ratio | MB | ratio | CPU seconds with start-up |\n|{' --- |' * 6}")
    worst = 0.0
    with tempfile.TemporaryDirectory() as small, tempfile.TemporaryDirectory() as large:
        _alone(write, Path(small), size)
        _alone(write, Path(large), GROWTH * size)
        for form in forms:
            turns = [_alone(measure, Path(folder, form)) for _ in range(TURNS) for folder in (small, large)]
            few_seconds, little_memory, _ = map(median, zip(*turns[::2], strict=True))
            seconds, memory, whole = map(median, zip(*turns[1::2], strict=True))
            slower = seconds / few_seconds
            larger = memory / max(little_memory, 1)
            print(f"| {form} | {seconds:.2f} | {slower:.1f} | {memory:.0f} | {larger:.1f} | {whole:.1f} |")
            worst = max(worst, slower, larger)
    return int(worst > NOISE * GROWTH)


def _alone(function: Callable[..., Any], *arguments: Any) -> Any:
    with ProcessPoolExecutor(1, multiprocessing.get_context("spawn")) as pool:
        return pool.submit(function, *arguments).result()
