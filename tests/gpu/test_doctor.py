"""`outagefl doctor` on the fake GPU."""

from pathlib import Path

import pytest
import yaml

from tests.gpu.build import build, obstacle
from tests.gpu.faults import emulate_checks
from tests.support.caches import own_cache
from tests.workflow import warm
from tests.workflow.conftest import REPOSITORY, Project, outagefl
from tests.workflow.test_doctor import verdicts

EMULATED = """
_one_gpu = one_gpu

@contextmanager
def one_gpu(*arguments):
    from tests.gpu.emulation import Emulation

    with _one_gpu(*arguments) as taken, Emulation():
        yield taken
"""


@pytest.mark.slow
def test_the_gpu_is_compared_with_the_cpu_and_timed(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    if reason := obstacle():
        pytest.skip(reason)
    project = Project.new(tmp_path / "project", ("fedswe",))
    (project.root / "config" / "local.yaml").write_text("overrides: {fedswe: {setting: {training: {precision: bf16}}}}")
    (project.root / "workflow" / "tests").symlink_to(REPOSITORY / "tests")
    with (project.root / "workflow/outagefl/execution/gpu/devices.py").open("a") as module:
        module.write(EMULATED)
    emulate_checks(project.root)
    environment = build(tmp_path) | {"CUDA_VISIBLE_DEVICES": "0", "XDG_CACHE_HOME": own_cache(tmp_path / "cache")}
    for name, value in environment.items():
        monkeypatch.setenv(name, value)
    python = warm.start(environment, "torch._inductor.config")
    monkeypatch.setattr(warm, "python", lambda: python)

    done = outagefl(project, "doctor", "--offline", "--scale", "tiny", "--cores", "1", "--device", "cuda")
    print(done.stdout, done.stderr)
    assert done.returncode == 0
    found = verdicts(done.stdout)
    assert set(found.values()) == {"ok"}
    assert {"server, float32", "server, bf16", "checkpoint, server", "fast path", "GPU memory"} <= found.keys()
    assert done.stdout.count("stacked on Fake GPU") == 2
    assert yaml.safe_load((project.root / "results" / "costs.yaml").read_text())["cuda"]["device"] == "Fake GPU"
    assert "Wall time of training on one GPU" in outagefl(project, "estimate", "--scale", "tiny").stdout
