"""Train a single run from its specification, without Snakemake."""

import argparse
import json
import sys
from pathlib import Path
from typing import Any

from outagefl.data.catalog import Source, sources
from outagefl.errors import ConfigError, MistakesError
from outagefl.execution.cache.plan import Plan
from outagefl.execution.gpu.devices import one_gpu
from outagefl.execution.provenance.records import check_format
from outagefl.execution.provenance.scenario_warnings import ScenarioWarnings
from outagefl.study.resolve import (
    TUNING,
    check_spec,
    chosen_option,
    expand_components,
    shared_setting,
    walk_components,
    with_value,
)

CATALOG = Path(__file__).parents[3] / "config" / "sources.yaml"


def read_spec(path: Path) -> dict[str, Any]:
    """Read a run's spec from a JSON file, such as a ``run.json``. Raise ConfigError if it is not valid."""
    try:
        content = json.loads(path.read_text(encoding="utf-8"))
    except (OSError, ValueError) as error:
        raise ConfigError(f"{path}: not readable as JSON ({error})") from None
    check_format(content, path)
    spec: dict[str, Any] = content.get("spec", content) if isinstance(content, dict) else content
    try:
        check_spec(spec, str(path))
    except MistakesError as error:  # its own text lists only the first, and `outagefl check` takes no spec
        raise ConfigError("\n".join(map(str, error.args))) from None
    if (option := chosen_option(spec)) and spec["seed"] in (seeds := spec["rule"][option]["seeds"]):
        raise ConfigError(
            f"{path}: rule.{option}.seeds: {seeds} include the seed of the run itself; expected different seeds"
        )
    if TUNING in spec and spec["seed"] in (seeds := spec[TUNING]["seeds"]):
        raise ConfigError(
            f"{path}: {TUNING}.seeds: {seeds} include the seed of the run itself; expected different seeds"
        )
    if shared_setting(spec) and content.get("choice"):  # its trials may need another data set
        spec = with_value(spec, content["choice"]["value"])
    return expand_components(spec, spec["engine"], {}, str(path))


def run_spec(
    spec: dict[str, Any],
    source: Path | None,
    trace: Path | None,
    output: Path,
    device: str,
    backend: str = "auto",
    device_table: Path | None = None,
) -> None:
    """Make the inputs of a run in ``output/inputs``, tune it if it asks for that, and train it in ``output/run``.

    ``source``, ``trace`` and ``device_table`` are the files of the data set, the trace and the devices' speeds, or None
    where the run needs none.
    """
    from outagefl.execution.training.train_job import make_inputs, train  # noqa: PLC0415 (torch takes seconds)

    catalog, given = sources(CATALOG, {}), {"dataset": source, "trace": trace, "device_table": device_table}
    for what, option, settings in (
        ("dataset", "--source", spec["dataset"]),
        ("trace", "--trace", dict(walk_components("availability", spec.get("availability", {}))).get("trace")),
        ("device_table", "--device-table", (spec.get("devices") or {}).get("device_table")),
    ):
        if settings and given[what] is None and not catalog[settings["kind"]].bundled:
            raise ConfigError(f"{option}: the {what} {settings['kind']!r} is not bundled; expected a path")
        if settings and given[what]:
            catalog[settings["kind"]] = Source(settings["kind"], {"bundled": "given"})
    plan = Plan(catalog)
    run = plan.runs[plan.add_run(spec)]
    make_inputs(plan, output, device, {what: path for what, path in given.items() if path}, backend)
    for warning in ScenarioWarnings().new(plan, output):
        print(f"outagefl: warning: {warning}", file=sys.stderr)
    train("run", run, output, device, backend=backend)


def add_arguments(parser: argparse.ArgumentParser) -> None:
    """Declare what the command takes."""
    parser.add_argument("spec", type=Path, help="a JSON file with all settings of the run, such as a run.json")
    parser.add_argument("--output", type=Path, required=True, help="a new folder for the inputs and the run")
    parser.add_argument("--source", type=Path, help="the file or folder of the data set, unless it is bundled")
    parser.add_argument("--trace", type=Path, help="the trace file, if availability follows a trace")
    parser.add_argument("--device-table", type=Path, help="the table of device speeds, if the run uses one")
    parser.add_argument("--device", choices=["auto", "cpu", "cuda"], default="auto", help="where to train")
    parser.add_argument("--backend", choices=["auto", "autograd"], default="auto", help="autograd uses plain PyTorch")


def execute(arguments: argparse.Namespace) -> int:
    """Train the run, on a CPU with all cores, and say where it is."""
    import joblib  # noqa: PLC0415 (other commands need not import it)

    from outagefl.simulation.training.threads import using_threads  # noqa: PLC0415

    if arguments.output.exists():
        raise ConfigError(f"--output {arguments.output}: exists already; expected a new folder")
    with one_gpu(arguments.device) as device, using_threads(joblib.cpu_count()):
        run_spec(
            read_spec(arguments.spec),
            arguments.source,
            arguments.trace,
            arguments.output,
            device,
            arguments.backend,
            arguments.device_table,
        )
    print(arguments.output / "run")
    return 0
