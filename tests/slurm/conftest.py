"""The cluster that the tests of this folder share."""

import os
import tempfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from outagefl.files import locked
from tests.slurm.cluster import Cluster, obstacle


@pytest.fixture
def turn() -> Iterator[None]:
    """Wait for the cluster of another worker to stop: the ports are fixed."""
    with locked(Path(tempfile.gettempdir()) / f"outagefl-cluster-{os.getuid()}.lock"):
        yield


@pytest.fixture
def cluster(turn: None, tmp_path_factory: pytest.TempPathFactory) -> Iterator[Cluster]:
    """A running cluster; where there can be none the test is skipped with the reason, but never in CI."""
    if reason := obstacle():
        pytest.fail(reason) if os.environ.get("CI") else pytest.skip(reason)
    cluster = Cluster(tmp_path_factory.mktemp("slurm"))
    try:
        cluster.start()
        yield cluster
    finally:
        cluster.stop()
