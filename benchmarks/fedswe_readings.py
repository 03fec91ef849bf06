"""Measure two readings of FedSWE in a long run: how much its update is clipped, and which model is evaluated.

    python benchmarks/fedswe_readings.py results/.checkpoints/fedswe/RUN.pt --cifar10 PATH

The checkpoint is that of an unfinished FedSWE run of scale full_cpu, and PATH is the source that the run was given.
The script continues the run for one period of the sine dynamics, and writes nothing. benchmarks/readings.md
discusses the results.
"""

import argparse
import sys
from collections.abc import Iterator
from pathlib import Path

import numpy as np
import pandas as pd
import torch
from numpy.typing import NDArray

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))

from outagefl.errors import OutageflError
from outagefl.execution.cache.keys import PlannedRun
from outagefl.execution.cache.plan import checkpoint_file
from outagefl.execution.project import Project
from outagefl.execution.training.checkpoints import RunCheckpoint
from outagefl.simulation.engines import server
from outagefl.simulation.rules.server import fedswe
from outagefl.simulation.rules.server_round import Memory, ServerRound, combine
from outagefl.simulation.run import read_input
from outagefl.simulation.training.local_trainer import LocalTrainer
from outagefl.simulation.training.stacked import make_trainer
from outagefl.study.typed_run import typed_run


def observe(
    run: PlannedRun, state: server.ServerState, trainer: LocalTrainer, availability: NDArray[np.bool_]
) -> Iterator[dict[str, float]]:
    """Play one period of rounds. Yield for each the norm of the update before clipping, and both test accuracies."""
    rule, data, norms = run.spec["rule"], trainer.data, []

    def step(view: ServerRound, memory: Memory) -> torch.Tensor:
        echo = (view.number - memory["last"][view.clients]).double().numpy()
        norms.append(float(combine(view.innovations, echo / len(echo)).norm()))
        return fedswe.step(view, memory, k=rule["k"], innovation_clip=rule["innovation_clip"])

    period = run.spec["availability"]["probability"]["period"]
    for online in availability[state.round : state.round + period]:
        server.advance(state, step, trainer, online, None, run.spec["server_learning_rate"])
        row = {"round": state.round, "norm": norms[-1]}
        for which in ("client_mean", "global"):
            accuracy, _ = trainer.measure(server.evaluated_model(state, which), data.x_test, data.y_test)
            row[which] = 100 * float(accuracy)
        yield row


def measure(run: PlannedRun, root: Path, checkpoint: Path) -> None:
    """Continue a run from its checkpoint, and print each round and a summary."""
    torch.set_num_threads(1)
    inputs = {what: read_input(what, root / path) for what, path in run.inputs.items()}
    trainer = make_trainer(typed_run(run.spec), inputs["dataset"], inputs["partition"], "cpu")
    saved = RunCheckpoint(checkpoint, "cpu", run.spec["rounds"], minutes=0)
    saved.trained_by(trainer.backend.name)
    if (state := saved.resume(server.ServerState)) is None:
        sys.exit(f"{checkpoint}: cannot be resumed on this CPU")
    if state.round == run.spec["rounds"]:
        sys.exit(f"{checkpoint}: the run has no rounds left")
    table = pd.DataFrame(observe(run, state, trainer, inputs["availability"]))
    kept = (run.spec["rule"]["innovation_clip"] / table["norm"]).clip(upper=1)
    print(table.round(2).to_string(index=False))
    print(f"The update is clipped in {(kept < 1).sum()} of {len(table)} rounds.")
    print(f"On average over all rounds, {100 * kept.mean():.0f} % of its length is kept.")
    print(f"Test accuracy of the mean of the clients' models: {table['client_mean'].mean():.1f} %")
    print(f"Test accuracy of the global model: {table['global'].mean():.1f} %")


def main() -> None:
    """Parse the command line, and find the run to which the checkpoint belongs."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkpoint", type=Path)
    parser.add_argument("--cifar10", type=Path, help="the source of CIFAR-10, unless it was downloaded")
    arguments = parser.parse_args()
    checkpoint = arguments.checkpoint.absolute()
    root = checkpoint.parent.parent.parent
    local = {"cifar10": str(arguments.cifar10)} if arguments.cifar10 else {}
    try:
        plan = Project.resolve({"scale": "full_cpu", "studies": ["fedswe"], "local": local}).plan()
        runs = {
            checkpoint_file(root, path): run for path, run in plan.runs.items() if run.spec["rule"]["kind"] == "fedswe"
        }
        if checkpoint not in runs or not checkpoint.is_file():
            names = ", ".join(file.name for file in runs)
            parser.error(f"{checkpoint}: expected an existing file in results/.checkpoints/fedswe, one of {names}")
        measure(runs[checkpoint], root, checkpoint)
    except OutageflError as error:
        parser.error(str(error))


if __name__ == "__main__":
    main()
