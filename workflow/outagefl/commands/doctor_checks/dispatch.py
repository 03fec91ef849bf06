"""Run the doctor's jobs through Snakemake, and diagnose their failures."""

import os
import re
from collections.abc import Iterator
from dataclasses import replace
from pathlib import Path

from outagefl import packaged, plugins
from outagefl.commands.common.launch import Launch, terminate_with_jobs
from outagefl.commands.doctor_checks.protocol import Finding
from outagefl.execution.cache.plan import Plan
from outagefl.execution.orchestration import events
from outagefl.execution.orchestration.job_log import last_lines
from outagefl.execution.project import Project
from outagefl.live import View, follow
from outagefl.study.config import load
from outagefl.study.display import counted
from outagefl.study.folders import replace_paths_by_names

STUDIES = packaged.ROOT / "workflow" / "doctor"
OUTPUT = "snakemake.log"
INHERITED = ("device", "jobs_per_gpu", "backend", "checkpoint_minutes")
ONE_JOB = 100  # runs_per_job: more than a tiny study has
IN_PROFILE = "in the profile's config.yaml"
REMEDIES = {  # a pattern in the output of Slurm, its plug-in or Snakemake → advice for the user
    r"invalid account|account .* appears to be invalid": f"set default-resources: slurm_account {IN_PROFILE}",
    r"invalid partition": "name your partitions (see sinfo) in the profile's partitions.yaml, or in slurm_partition",
    r"Partition file not found": f"correct slurm-partition-config {IN_PROFILE}",
    r"invalid qos": f"set default-resources: qos {IN_PROFILE}",
    r"invalid feature": f"correct the resource constraint {IN_PROFILE}",
    r"invalid generic resource|gpu model": f"correct set-resources: train: gpu_model, gres or gpu {IN_PROFILE}",
    r"time limit is invalid|MaxWallDuration": "lower max_runtime in the profile's partitions.yaml",
    r"due to time limit": f"raise set-resources: train: runtime {IN_PROFILE}",
    r"exceeded memory limit|oom.kill|'OUT_OF_MEMORY'": f"raise set-resources: train: mem_mb {IN_PROFILE}",
    r"memory specification can not": "lower max_mem_mb in the profile's partitions.yaml, or the resource mem_mb",
    r"node configuration is not available": f"compare partitions.yaml, and gpu_model {IN_PROFILE}, with sinfo",
    r"s(batch|info|queue)\b.*not found|No such file or directory: 's(batch|info)": (
        "start on a login node, or leave out --profile"
    ),
    r"Missing files after|missing locally": f"raise latency-wait {IN_PROFILE}",
    r"python\S*: No such file|ModuleNotFoundError|couldn't chdir": (
        "put outagefl, its Python and --directory on a file system that the nodes can access"
    ),
    r"torch (cannot use|finds no)": "set device to cpu, or choose another GPU with gpu_model or CUDA_VISIBLE_DEVICES",
    r"No space left|quota exceeded": "make space, or work on another file system with --directory",
}


def tiny_project(project: Project, plan: Plan) -> Project:
    """Build a project with a tiny study for each engine in a plan.

    The studies use the plan's precisions and float32, and inherit the machine settings (INHERITED) of ``project``.
    """
    precisions: dict[str, set[str]] = {}
    for run in plan.runs.values():
        used = precisions.setdefault(f"doctor_{run.settings.engine}", {"float32"})
        used.add(run.settings.training.precision)
    names = sorted(name for name in precisions if (STUDIES / name).is_dir())
    factors = {name: {"factors": {"training.precision": sorted(precisions[name])}} for name in names}
    given = {
        **{key: project.settings[key] for key in INHERITED if key in project.settings},
        "scale": "quick",
        # The engine of a plug-in has no tiny study.
        "studies": [str(STUDIES / name) for name in names or ["doctor_server"]],
        "plugins": list(map(str, plugins.folders())),
        "runs_per_job": ONE_JOB,
        "overrides": {name: {"experiments": {"main": factors[name]}} for name in names if len(precisions[name]) > 1},
    }
    # Do not merge the lower configuration layers, because a checkout's config.yaml may have the user's changes.
    main = replace_paths_by_names(given)
    return Project(main, load(main, STUDIES), STUDIES)


def run_workflow(launch: Launch, tiny: Project, folder: Path) -> int:
    """Run the doctor's workflow, and return Snakemake's exit status.

    Args:
        launch: The user's launch, whose profile and options are used.
        tiny: The project from ``tiny_project``.
        folder: The doctor's working folder.
    """
    options = [*launch.options, "--snakefile", str(STUDIES / "Snakefile"), "--directory", str(folder.absolute())]
    options += [*_absolute_path_options(launch), "--retries", "0"]
    command = replace(launch, project=tiny, options=options).command(folder=folder.absolute())
    states: dict[int, str] = {}
    logs: dict[int, str] = {}

    def lines() -> Iterator[str]:
        running_logs = [folder / logs[job] for job in logs if states[job] == events.STARTED]
        if logs:
            yield (
                f"{sum(states[job] in (events.FINISHED, events.FAILED) for job in logs)} of "
                f"{counted(str(len(logs)), 'jobs')} ended."
            )
            yield from [line for log in running_logs for line in last_lines(log, 0)[-1:]] or [
                "Waiting for the next job to start."
            ]

    with open(folder / OUTPUT, "w", encoding="utf-8", buffering=1) as output:

        def read(line: str) -> bool:
            if event := events.parse(line):
                states[event.job] = event.kind
                if event.log:
                    logs[event.job] = event.log
            else:
                print(line, file=output)
            if line.startswith("outagefl: note: "):
                view.say(line)
            return True

        view = View()
        os.environ[events.VARIABLE] = "1"
        # Start in the user's folder, because the paths in their options are relative to it.
        return follow(command, read, lines, view, stdout=True, terminate=terminate_with_jobs)


def _absolute_path_options(launch: Launch) -> Iterator[str]:
    """Yield options with absolute paths for files that Snakemake would otherwise look for in the doctor's folder."""
    snakemake_args = vars(launch.parsed) if launch.parsed else {}
    partitions = snakemake_args.get("slurm_partition_config")
    if isinstance(partitions, str | Path):  # a plug-in's option that is not given has a placeholder, and not None
        yield f"--slurm-partition-config={os.path.abspath(partitions)}"
    if snakemake_args.get("use_conda") or "conda" in map(str, snakemake_args.get("software_deployment_method") or ()):
        prefix = os.path.expandvars(os.path.expanduser(snakemake_args.get("conda_prefix") or ".snakemake/conda"))
        yield f"--conda-prefix={os.path.abspath(prefix)}"


def failures(folder: Path) -> list[Finding]:
    """Diagnose the failed workflow in a folder from its output and Slurm's logs. Return at least one finding."""
    files = [folder / OUTPUT, *sorted(folder.glob(".snakemake/slurm_logs/**/*.log"))]
    texts = [file.read_text(encoding="utf-8", errors="replace") for file in files]
    lines = [line.strip() for text in texts for line in text.splitlines() if line.strip()]
    findings = []
    for pattern, remedy in REMEDIES.items():
        if matched := next((line for line in lines if re.search(pattern, line, re.IGNORECASE)), None):
            findings.append(Finding("jobs", "failed", re.sub("^outagefl: (note: )?", "", matched), remedy))
    if findings:
        return findings
    # Our own error messages include their remedy. A training job prints it on an indented line below the runs.
    own_errors = re.findall(
        r"^outagefl: (?!note: )(?:\S+\.log: )?(.*)(?:(?:\nstudy .*)+\n +(.*))?", texts[0], re.MULTILINE
    )
    errors = re.findall(r"^\S*(?:Error|Exception)\b.*:\s+\S.*", texts[0], re.MULTILINE)
    causes = [cause or first for first, cause in own_errors] or errors[:1] or lines[-1:] or ["Snakemake was killed"]
    return [Finding("jobs", "failed", " ".join(cause.split()), f"see {files[0]}") for cause in dict.fromkeys(causes)]
