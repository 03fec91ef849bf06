"""Commands refuse staging before they start Snakemake. For plain Snakemake, see ``test_other_clusters.py``."""

import argparse
from pathlib import Path

import pytest

from outagefl.commands import doctor, dry_run, reproduce
from outagefl.commands.common.launch import prepare
from outagefl.errors import ConfigError

STAGING = "default-storage-provider: fs\nshared-fs-usage: [persistence, software-deployment, sources, source-cache]\n"


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def parsed(command, words):
    parser = argparse.ArgumentParser()
    command.add_arguments(parser)
    return parser.parse_args(["--offline", *words.split()])


@pytest.mark.parametrize("command", [reproduce, dry_run, doctor])
def test_a_profile_that_stages_files_is_refused_with_both_keys(command):
    Path("site").mkdir()
    Path("site/config.yaml").write_text(f"executor: slurm\n{STAGING}")
    with pytest.raises(ConfigError, match=r"lacks input-output\..*Remove default-storage-provider and shared-fs-usage"):
        command.execute(parsed(command, "--profile site"))
    assert not Path("results").exists()


@pytest.mark.parametrize(
    ("options", "key"),
    [
        ("--default-storage-provider s3", "default-storage-provider"),
        ("--shared-fs-usage none", "shared-fs-usage"),
        ("--shared-fs-usage input-output persistence software-deployment", "shared-fs-usage"),
    ],
)
def test_a_flag_is_refused_with_its_key_alone(options, key):
    with pytest.raises(ConfigError, match=f"Remove {key} from"):
        prepare(parsed(dry_run, f"-- {options}"))


def test_snakemakes_own_caches_need_not_be_shared():
    usage = "--shared-fs-usage input-output persistence software-deployment sources"
    assert prepare(parsed(dry_run, f"-- --executor slurm --default-storage-provider none {usage}")).runs_jobs
