"""Whether the largest job of each study fits GPUs of several sizes: ``python benchmarks/gpu_memory.py [SCALE]``.

No GPU is needed. The job trains two rounds and evaluates, on blank images of the real sizes and on the fake GPU of the
tests: torch's own allocator, but no arithmetic, no CUDA context and no working memory of cuDNN. The largest job is the
one whose runs keep the most numbers. Exits with 1 if a job fails for another reason than its memory.
"""

import argparse
import json
import logging
import os
import subprocess
import sys
from concurrent.futures import ProcessPoolExecutor
from functools import cache
from importlib import import_module
from multiprocessing import get_context
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import numpy as np
import pandas as pd
import torch

sys.path.insert(0, str(Path(__file__).parents[1]))
sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from tests.gpu.build import build, obstacle

from outagefl import components
from outagefl.commands.common.arguments import add_config, given_settings, load_config_and_plan
from outagefl.conversion import as_model
from outagefl.data import image_data
from outagefl.errors import TrainingError
from outagefl.execution.cache.jobs import runs_by_job, size_of_jobs
from outagefl.execution.cache.plan import Plan, make_input, with_needs
from outagefl.execution.costs import ImageFacts, published_images
from outagefl.execution.gpu.devices import one_gpu
from outagefl.execution.gpu.sharing import Card
from outagefl.execution.training import train_job
from outagefl.execution.training.train_job import train_missing
from outagefl.simulation.training.initialisation import initial_model
from outagefl.study.settings import Settings

ROUNDS = 2
GIB = 1 << 30
COLUMNS = ("largest job", "GPU, GiB", "jobs on it", "share, GiB", "peak, GiB", "runs at once", "result")


@cache
def parameters(model: str, shape: tuple[int, int, int], classes: int) -> int:
    """The size of a model, which is given as JSON."""
    return sum(each.numel() for each in initial_model(json.loads(model), shape, classes, 0).parameters())


def kept_numbers(plan: Plan, path: str) -> int:
    """How many numbers a run keeps: a model for each client, and the memory of a server's rule."""
    spec = plan.runs[path].spec
    models = int(spec["clients"])
    if spec["engine"] == "server":
        step, options = components.load("server rule", spec["rule"])
        memory = import_module(step.__module__).memory(spec["clients"], torch.zeros(1), **options)
        models += sum(len(tensor) for tensor in memory.values() if tensor.ndim == 2)
    images = published_images(plan, spec)
    return models * parameters(json.dumps(spec["model"]), tuple(images["shape"]), images["classes"])


def can_start(plan: Plan, path: str) -> bool:
    """Whether a run needs neither a tuned value nor a recorded trace. These do not change its size."""
    inputs = plan.runs[path].inputs
    if "choice" in inputs:
        return False
    return all(plan.inputs[need].what != "trace" for each in inputs.values() for need in with_needs(plan, each))


def largest_jobs(plan: Plan, runs_per_job: int, network: str | None) -> list[list[str]]:
    """The runs of each study's largest job."""
    runs = [path for path, run in plan.runs.items() if network in (None, run.spec["model"]["kind"])]
    by_study: dict[str, list[list[str]]] = {}
    for job in runs_by_job(plan, [path for path in runs if can_start(plan, path)], runs_per_job):
        by_study.setdefault(plan.runs[job[0]].spec["study"], []).append(job)
    return [max(jobs, key=lambda job: sum(kept_numbers(plan, path) for path in job)) for jobs in by_study.values()]


def shortened(spec: dict[str, Any]) -> dict[str, Any]:
    """The first rounds of a run, with an evaluation. Asynchronous rounds are those of the fastest nodes."""
    if "rounds" in spec:
        return {**spec, "rounds": ROUNDS}
    horizon = (ROUNDS - 1) * min(spec["speeds"]["intervals"])  # all nodes train at time 0
    return {**spec, "horizon": horizon, "evaluation": {**spec["evaluation"], "every": horizon}}


def blank_images(published: ImageFacts) -> image_data.DataSplits:
    """A data set of the published size."""

    def split(count: int) -> image_data.Split:
        return np.zeros((count, *published["shape"]), dtype=np.uint8), np.arange(count) % published["classes"]

    names = [str(label) for label in range(published["classes"])]
    return image_data.DataSplits("blank", names, split(published["train"]), split(published["test"]))


def prepared(whole: Plan, job: list[str], root: Path) -> Plan:
    """The plan of a job's first rounds, whose inputs are made below ``root``."""
    plan = Plan(whole.catalog)
    for path in job:
        plan.add_run(shortened(whole.runs[path].spec))
    for path, planned in plan.inputs.items():
        if planned.source:
            image_data.save(root / path, blank_images(published_images(plan, planned.spec)))
        else:
            needs = {name: root / need for name, need in planned.needs.items()}
            make_input(planned.what, planned.spec, needs, root / path)
    return plan


def tried(plan: Plan, inputs: Path, card: Card, jobs: int) -> list[str]:
    """Train a job as one of so many on a GPU; returns the last cells of its row. CUDA starts once in a process."""
    os.environ.update(FAKE_GPU_MB=str(card.memory_mb), CUDA_VISIBLE_DEVICES=f"GPU-fake-{os.getpid()}")
    with TemporaryDirectory() as folder, one_gpu("cuda", jobs) as device:
        root = Path(folder)
        (root / "inputs").symlink_to(inputs)
        result = "finishes"
        try:
            train_missing(plan.runs, root, device)
        except TrainingError as error:
            causes = [line.strip() for line in str(error).splitlines() if line.startswith(" ")]
            if not all(cause.startswith("not enough memory on the GPU") for cause in causes):
                raise
            result = causes[0]
        packs = set()
        for run in root.glob("runs/*/*"):
            packs.add(json.loads((run / "run.json").read_text(encoding="utf-8"))["packed_runs"])
            if not pd.read_parquet(run / "metrics.parquet").query("metric == 'diverged' and value > 0").empty:
                raise TrainingError(f"{run.name} counts as diverged, so it has not trained all its rounds")
    share = torch.cuda.get_per_process_memory_fraction() * card.memory_mb / 1024
    peak = torch.cuda.max_memory_allocated() / GIB
    return [f"{share:.1f}", f"{peak:.1f}", ", ".join(map(str, sorted(packs))), result]


def described(plan: Plan) -> str:
    """A job in a few words."""
    spec = plan.runs[max(plan.runs, key=lambda path: kept_numbers(plan, path))].spec
    task = f"{spec['model']['kind']} on {spec['dataset']['kind']}"
    return f"{spec['study']}: {len(plan.runs)} runs, {task}, up to {spec['clients']} clients"


def print_row(*cells: object) -> None:
    """Print a row of a Markdown table at once."""
    print(f"| {' | '.join(map(str, cells))} |", flush=True)


def print_table(arguments: argparse.Namespace) -> None:
    """Try each job on each GPU; this process must have the fake one."""
    settings, whole = load_config_and_plan(
        {"scale": arguments.named_scale, **given_settings(arguments), "device": "cuda"}
    )
    torch.set_num_threads(1)
    torch.use_deterministic_algorithms(True)  # as every job does; here its imports take their seconds only once
    setattr(train_job, "needs_check", lambda *_: False)  # noqa: B010 (this GPU computes nothing to compare)
    print_row(*COLUMNS)
    print_row(*["---"] * len(COLUMNS))
    for job in largest_jobs(whole, size_of_jobs(as_model(Settings, settings)), arguments.network):
        with TemporaryDirectory() as folder:
            plan = prepared(whole, job, Path(folder))
            for size in arguments.gib:
                card = Card(size * 1024)
                jobs = card.places(settings["jobs_per_gpu"])
                with ProcessPoolExecutor(1, mp_context=get_context("fork")) as process:
                    cells = process.submit(tried, plan, Path(folder) / "inputs", card, jobs).result()
                print_row(described(plan), size, jobs, *cells)


def main() -> None:
    """Build the fake GPU, and start again with it."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("named_scale", metavar="scale", nargs="?", default="paper")
    parser.add_argument("--gib", type=int, nargs="+", default=[16, 24, 80], help="the sizes of the GPUs")
    parser.add_argument("--network", choices=components.signatures("model"), help="only jobs with this model")
    parser.add_argument("--log", action="store_true", help="show the jobs' logs")
    add_config(parser)
    arguments = parser.parse_args()
    if "FAKE_GPU_HOLLOW" in os.environ:
        logging.basicConfig(level=logging.INFO if arguments.log else logging.CRITICAL, format="%(message)s")
        print_table(arguments)
        return
    if reason := obstacle():
        sys.exit(reason)
    with TemporaryDirectory() as folder:
        environment = build(Path(folder)) | {"FAKE_GPU_HOLLOW": "1", "TORCH_CPP_LOG_LEVEL": "ERROR"}
        sys.exit(subprocess.run([sys.executable, *sys.argv], env=environment, check=False).returncode)


if __name__ == "__main__":
    main()
