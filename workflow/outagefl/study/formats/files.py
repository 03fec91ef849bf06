"""The pydantic model of each kind of configuration file. The models of runs are in ``study.spec``.

``study.validation.checks.check`` validates a file against its model, and ``docs/reference/options.md`` is generated
from the models. An error message shows the description of a field as what was expected.
"""

from typing import Any

from outagefl.study.formats.claim import Registry
from outagefl.study.formats.costs import Costs
from outagefl.study.formats.main import Config, Scale
from outagefl.study.formats.sources import Source
from outagefl.study.formats.study import Study

__all__ = ["FILES", "Config", "Costs", "Scale", "Source", "Study"]

FILES: dict[str, Any] = {
    "config": Config,
    "scale": Scale,
    "study": Study,
    "sources": dict[str, Source],
    "costs": Costs,
    "claims": Registry,
}
