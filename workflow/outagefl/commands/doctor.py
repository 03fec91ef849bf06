"""Test in a few minutes whether a large run will work, here or on a cluster.

Pass the flags that you will pass to `reproduce`. The command sends a tiny job of each engine through Snakemake and your
profile, and compares the results with plain PyTorch on a CPU. Another job tests checkpoints, locks and the disk, and
times the configured networks for `estimate`. Unless you pass --offline, each host of the missing downloads is asked for
its first bytes. Among your results, only costs.yaml changes. The exit status is 1 if a check fails.
"""

import argparse
import shutil
from collections.abc import Collection, Iterator, Sequence
from contextlib import ExitStack

from outagefl.commands import costs
from outagefl.commands.common.arguments import RESULTS, show
from outagefl.commands.common.launch import Launch, add_launch, prepare
from outagefl.commands.doctor_checks import dispatch
from outagefl.commands.doctor_checks.agreement import check_training
from outagefl.commands.doctor_checks.capacity import capacity, check_downloads
from outagefl.commands.doctor_checks.hosts import check_hosts
from outagefl.commands.doctor_checks.protocol import NETWORKS, REPORT, TO_CHECK, Finding, Report
from outagefl.errors import ConfigError, TrainingError
from outagefl.execution.cache.jobs import batching_key, size_of_jobs
from outagefl.execution.cache.plan import Plan, is_finished
from outagefl.execution.costs import COSTS, CostModel, ImageFacts, published_images, read_costs
from outagefl.execution.orchestration.results_lock import check_folders
from outagefl.files import locked, write_json
from outagefl.study.typed_run import Spec

FOLDER = RESULTS / ".doctor"  # on the file system of the results, which may be a link
add_arguments = add_launch


def execute(arguments: argparse.Namespace) -> int:
    """Run the checks and print what they have found; 1 where one has failed."""
    launch = prepare(arguments)
    if not launch.runs_jobs:
        raise ConfigError(f"{' '.join(arguments.options)}: expected options with which Snakemake runs jobs")
    check_folders(RESULTS)
    plan = launch.project.plan()
    read_costs(COSTS[0])  # a damaged file is named before any job waits in a queue
    with ExitStack() as held:
        try:
            held.enter_context(locked(FOLDER.with_suffix(".lock"), wait=False))
        except BlockingIOError:
            raise ConfigError(f"{FOLDER}: in use by another `outagefl doctor`; wait until it has finished") from None
        if FOLDER.exists():
            shutil.rmtree(FOLDER)
        findings = list(_findings(launch, plan))
        has_failed = any(finding.verdict == "failed" for finding in findings)
        show(format_findings(findings))
        if not has_failed:
            shutil.rmtree(FOLDER, ignore_errors=True)  # Slurm may still have a log open
    return int(has_failed)


def _findings(launch: Launch, plan: Plan) -> Iterator[Finding]:
    of_hosts = check_hosts(launch.project, plan)
    if any(finding.verdict == "failed" for finding in of_hosts):  # the jobs may wait in a queue for hours
        show("Some data cannot be downloaded. The details follow once the other checks have ended.")
    runs_per_job = size_of_jobs(launch.project.resolved)
    data_sets = {run.spec["dataset"]["kind"] for run in plan.runs.values()}
    unknown = sorted(name for name in data_sets if "images" not in plan.sources[name].entry)
    write_json(FOLDER / NETWORKS, costs.networks_of(plan, runs_per_job, without=unknown))
    write_json(FOLDER / TO_CHECK, _fast_paths(plan, without=unknown))
    tiny = dispatch.tiny_project(launch.project, plan)
    status = dispatch.run_workflow(launch, tiny, FOLDER)
    file = FOLDER / REPORT
    report = Report.model_validate_json(file.read_bytes()) if file.exists() else None
    tiny_plan = tiny.plan()
    is_trained = all(is_finished(FOLDER / RESULTS / path) for path in tiny_plan.runs)
    if status:
        yield from dispatch.failures(FOLDER)
    elif report and report.is_complete and is_trained:
        yield Finding("jobs", "ok", f"all have finished {'on the cluster' if report.is_remote else 'on this machine'}")
    else:
        remedy = "leave out targets and options such as --until, or raise latency-wait in the profile"
        yield Finding("jobs", "failed", "Snakemake ended without producing the jobs' results", remedy)
    yield check_downloads(plan, launch.project.config.offline)
    yield from of_hosts
    if report is None:
        return
    yield from report.findings
    yield from check_training(tiny_plan, FOLDER / RESULTS, report.reference)
    if report.costs and (timed := report.costs["networks"]):
        costs.store(COSTS[0], report.device, report.costs)
        yield Finding("costs", "ok", f"networks timed on {report.costs['device']}: {len(timed)}, in {COSTS[0]}")
    on_gpu = report.device == "cuda"
    for name in unknown if on_gpu or report.is_remote else ():
        remedy = "run `outagefl costs` with the same flags on a machine that trains"
        yield Finding("costs", "warning", f"the runs on {name} are timed only on this machine's CPU", remedy)
    if report.is_complete:
        yield from _time_own_runs(plan, on_gpu, launch.project.resolved.backend)
        jobs = (report.is_remote and getattr(launch.parsed, "jobs", None)) or launch.cores
        at_once = jobs * (runs_per_job if report.gpu_memory else 1)
        yield from capacity(plan, report, CostModel(plan, on_gpu), at_once)


def _time_own_runs(plan: Plan, on_gpu: bool, backend: str) -> Iterator[Finding]:
    """Measure, as ``estimate`` does, the runs with a user's data or plug-ins that have no recorded cost."""
    try:
        for line in costs.measure_unknown(plan, on_gpu, backend):
            yield Finding("costs", "ok", line)
    except ConfigError as error:  # the data are not downloaded yet
        yield Finding("costs", "warning", str(error))
    except TrainingError as error:
        yield Finding("networks", "failed", str(error))


def _fast_paths(plan: Plan, without: Collection[str]) -> list[tuple[Spec, ImageFacts]]:
    """Return a spec and its images for each group of runs that train alike, ``without`` those on some data sets."""
    runs = {batching_key(run.spec): run for run in costs.runs_and_trials(plan).values()}.values()
    return [(run.spec, published_images(plan, run.spec)) for run in runs if run.spec["dataset"]["kind"] not in without]


def format_findings(findings: Sequence[Finding]) -> str:
    """A line for each finding, its remedy below it, and the conclusion."""
    width = max(len(finding.check) for finding in findings)
    lines = []
    for finding in findings:
        start = f"{finding.verdict:7}  {finding.check:{width}}  "
        lines.append(start + finding.found)
        if finding.remedy:
            lines.append(f"{' ' * len(start)}-> {finding.remedy}")
    verdicts = {finding.verdict for finding in findings}
    if "failed" in verdicts:
        conclusion = f"Not ready. The logs are kept in {FOLDER} until the next `outagefl doctor`."
    else:
        ready = "Ready, with warnings" if "warning" in verdicts else "Ready"
        conclusion = f"{ready}. `outagefl estimate` with the same configuration says how long the runs will take."
    return "\n".join([*lines, "", conclusion])
