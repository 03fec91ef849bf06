"""People who train parts of one small table in folders of their own, without Snakemake."""

import json
import shutil
from contextlib import chdir, contextmanager
from graphlib import TopologicalSorter
from pathlib import Path
from unittest.mock import patch

import pandas as pd
import yaml

from outagefl.analysis.steps.stored.record import record_scale
from outagefl.execution.cache.fill import make_choices, make_inputs, train
from outagefl.execution.cache.jobs import manifest, plan_jobs
from outagefl.execution.cache.reuse import update_copies
from outagefl.execution.project import RESULTS, Project
from outagefl.execution.provenance.records import CHECKSUM_KEY, WHOLE_METRICS, checksum, with_checksum
from outagefl.study.config import merge
from tests.support import own_study

STUDY = merge(
    yaml.safe_load(own_study.STUDY),
    {
        "setting": {"rounds": 3, "clients": 3, "training": {"learning_rate": 0.2}},
        "analysis": {"figures": [], "tables": []},
        "experiments": {"first": {"factors": {"training.steps": [1, 2]}}},
        "results": {
            "table_1": {
                "title": "Accuracy",
                "experiment": "first",
                "table": {"rows": ["method"], "columns": ["training.steps"], "metrics": ["test"]},
            }
        },
    },
)


@contextmanager
def working_in(folder):
    folder.mkdir(exist_ok=True)
    with chdir(folder):
        own_study.write(yaml.safe_dump(STUDY, sort_keys=False))
        yield


def project(*reuse, experiment=None, setting=None, **main):
    overrides = {"experiments": {"first": experiment or {}}, "setting": setting or {}}
    return Project.resolve({"reuse": list(map(str, reuse)), "overrides": {"mine": overrides}, **main})


def missing(plan):
    """The runs and tuning results that the workflow would make."""
    jobs = plan_jobs(plan, RESULTS, 100).by_name.values()
    return {path for job in jobs for path in job.missing if not path.startswith("inputs/")}


def fill_cache(plan):
    jobs = {manifest(name): job for name, job in plan_jobs(plan, RESULTS, 100).by_name.items()}
    update_copies(plan, RESULTS)
    for name in TopologicalSorter({name: job.needs for name, job in jobs.items()}).static_order():
        job = jobs[name]
        if job.name.startswith("train/"):
            with patch("outagefl.execution.cache.fill.listen"), patch("outagefl.execution.cache.fill.gc"):
                train(job, "cpu", 1, 0, "autograd")
        elif job.name.startswith("choice/"):
            make_choices(job)
        else:
            make_inputs(job)


def contribute(folder, target=None, **changes):
    """Train and record in a folder, and return the folder of recorded runs."""
    target = target or folder / "recorded"
    with working_in(folder):
        own = project(**changes)
        fill_cache(own.plan())
        record_scale(own, target)
    return target


def copied_together(target, *folders):
    for folder in folders:
        shutil.copytree(folder, target, dirs_exist_ok=True)
    return target


def first_run(results):
    return min(Path(results).glob("runs/*/*"))


def as_from_another_processor(run):
    metrics = pd.read_parquet(run / "metrics.parquet")
    metrics.loc[metrics["metric"] == "accuracy", "value"] += 0.002
    metrics.to_parquet(run / "metrics.parquet")
    record = json.loads((run / "run.json").read_text())
    record = {key: value for key, value in record.items() if key not in (CHECKSUM_KEY, WHOLE_METRICS)}
    record |= {"made": dict.fromkeys(record["made"], checksum(run / "metrics.parquet")), "processor": "Other CPU"}
    (run / "run.json").write_text(json.dumps(with_checksum(record)))
