"""What bounds the modelled GPU time of each network: ``python benchmarks/gpu_hours.py [SCALE] [--chip A100]``.

The model is that of `outagefl estimate --device cuda`, see outagefl/execution/gpu/roofline.py. No GPU is needed, and
none has confirmed the result. The hours leave out the start of jobs.
"""

import argparse
import sys
from collections import Counter
from dataclasses import replace
from pathlib import Path
from tempfile import TemporaryDirectory

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from outagefl.commands.common.arguments import add_config, given_settings
from outagefl.commands.costs import measure_runs
from outagefl.execution.costs import CostModel
from outagefl.execution.gpu.roofline import A100, H200
from outagefl.execution.project import Project

CHIPS = {chip.name: chip for chip in (H200, A100)}


def main() -> None:
    """Print the hours of each study and network, and what bounds them."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("named_scale", metavar="scale", nargs="?", default="paper")
    parser.add_argument("--chip", choices=CHIPS, default=H200.name)
    parser.add_argument("--precision", choices=H200.speed, help="in place of the configured one")
    add_config(parser)
    arguments = parser.parse_args()
    project = Project.resolve({"scale": arguments.named_scale, **given_settings(arguments), "device": "cuda"})
    settings, plan = project.settings, project.plan()
    if arguments.precision:
        for path, run in plan.runs.items():
            training = {**run.spec["training"], "precision": arguments.precision}
            plan.runs[path] = replace(run, spec={**run.spec, "training": training})
    chip = CHIPS[arguments.chip]
    with TemporaryDirectory() as scratch:  # count afresh, and ignore any GPU that was measured here
        file = Path(scratch, "costs.yaml")
        list(measure_runs(plan, [], plan.runs.values(), file, "cpu", "auto"))
        model = CostModel(plan, on_gpu=True, files=[file], chip=chip)
    jobs = chip.card.places(settings["jobs_per_gpu"])
    seconds: dict[str, Counter[str]] = {}
    runs: Counter[str] = Counter()
    for run in plan.runs.values():
        cost = model.of(run)
        bounds = {"host": cost.seconds(jobs)} if cost.seconds(jobs) > cost.device_seconds else cost.bounds
        for name in (f"{run.spec['study']} {run.spec['model']['kind']}", "all"):
            runs[name] += 1
            seconds.setdefault(name, Counter()).update(bounds)
    for name, times in sorted(seconds.items(), key=lambda item: item[0] == "all"):
        parts = ", ".join(f"{bound} {time / 3600:.1f}" for bound, time in times.most_common())
        print(f"{name:20}{runs[name]:7,} runs {times.total() / 3600:8.1f} h: {parts}")


if __name__ == "__main__":
    main()
