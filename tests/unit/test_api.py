"""``outagefl.api``: what it exports, what importing it costs, and the cache keys of plug-ins that use it."""

import pkgutil
import re
import subprocess
import sys

import pytest

from outagefl import api, plugins
from outagefl.errors import ConfigError
from outagefl.execution.cache.fingerprint import closure
from tests.paths import LIBRARY, REPOSITORY
from tests.unit.test_plugins import write

RULE = "outagefl.simulation.rules.gossip.own"


def test_every_export_is_the_object_in_its_own_module():
    assert {"GossipView", "ServerRound", "InboxView", "compare", "runs"} <= set(api.__all__)
    for name, origin in plugins.api_exports().items():
        assert getattr(api, name) is pkgutil.resolve_name(origin)


def test_a_gossip_rule_imports_neither_torch_nor_the_plotting_libraries():
    code = "import sys; from outagefl.api import GossipView; print(*sys.modules)"
    loaded = subprocess.check_output([sys.executable, "-c", code], cwd=LIBRARY.parent, text=True).split()
    assert "outagefl.simulation.rules.gossip_view" in loaded
    assert {"torch", "matplotlib", "pandas"}.isdisjoint(loaded)


@pytest.mark.usefixtures("no_plugins")
@pytest.mark.parametrize(
    "source",
    [
        "from outagefl.api import GossipView",
        "from outagefl import api\nVIEW = api.GossipView",
        "import outagefl.api\nVIEW = outagefl.api.GossipView",
        "import outagefl.api as fl\nVIEW = fl.GossipView",
    ],
)
def test_a_plug_in_depends_only_on_the_modules_behind_the_names_it_uses(tmp_path, source):
    plugins.use([str(write(tmp_path / "mine", {"simulation/rules/gossip/own.py": source}))])
    direct = closure(["outagefl.simulation.rules.gossip", "outagefl.simulation.rules.gossip_view"])
    assert closure([RULE]).keys() == {RULE, *direct}


@pytest.mark.usefixtures("no_plugins")
def test_a_misspelt_export_is_named_before_training(tmp_path):
    plugins.use(
        [str(write(tmp_path / "mine", {"simulation/rules/gossip/own.py": "from outagefl.api import GosipView"}))]
    )
    with pytest.raises(ConfigError, match=r"own\.py: .*'GosipView'.*'GossipView'"):
        closure([RULE])


def test_the_manual_lists_every_export_and_no_other_name():
    rows = [line.split("|") for line in (REPOSITORY / "docs/reference/api.md").read_text(encoding="utf-8").splitlines()]
    listed = {name for row in rows if len(row) > 3 for name in re.findall(r"`(\w+)`", row[2])}
    assert listed == set(api.__all__)
