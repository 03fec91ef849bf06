"""Run the check of the GPU's fast path that training jobs run, for each configured network."""

from collections.abc import Iterable, Iterator
from pathlib import Path

from outagefl.commands.common.timing import random_images
from outagefl.commands.doctor_checks.protocol import Finding
from outagefl.data import image_data
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.costs import ImageFacts
from outagefl.execution.gpu.check_process import Outcome
from outagefl.execution.gpu.comparison import TEST_SAMPLES
from outagefl.execution.gpu.fast_path import FastPath, needs_check
from outagefl.study.typed_run import Spec, typed_run


def on_random_images(spec: Spec, images: ImageFacts) -> FastPath:
    """Return the fast path of a run whose data may not be downloaded yet."""
    return FastPath(typed_run(spec), random_images(images, min(images["test"], TEST_SAMPLES)))


def backend_of_run(run: PlannedRun, root: Path, device: str, backend: str) -> str:
    """Return the setting ``backend`` with which a job would train a run whose inputs are in the folder ``root``."""
    if not needs_check(device, backend):
        return backend
    return FastPath(run.settings, image_data.load(root / run.inputs["dataset"])).outcome().backend


def check_all(networks: Iterable[tuple[Spec, ImageFacts]]) -> Iterator[Finding]:
    """Check each distinct network anew, and yield a finding for it. Jobs then use the stored outcomes."""
    checked = set()
    for spec, images in networks:
        fast_path = on_random_images(spec, images)
        if fast_path.key not in checked:
            checked.add(fast_path.key)
            yield _finding(spec, fast_path.outcome(anew=True))


def _finding(spec: Spec, outcome: Outcome) -> Finding:
    precision = typed_run(spec).training.precision
    name = f"{spec['model']['kind']} on {spec['dataset']['kind']} in {precision} (study {spec['study']})"
    if outcome.check == "passed":
        return Finding("fast path", "ok", f"{name}: agrees with plain PyTorch")
    if outcome.check == "failed":
        remedy = "nothing to change: jobs train this network with plain PyTorch, which may be slower; please report it"
        return Finding("fast path", "warning", f"{name}: {outcome.reason}", remedy)
    remedy = "run the doctor again on an idle GPU; a job that cannot check the fast path trains with plain PyTorch"
    return Finding("fast path", "warning", f"{name}: not checked: {outcome.reason}", remedy)
