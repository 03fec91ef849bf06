"""Everything that plug-ins and scripts may import. These names keep working in every later release.

Write ``from outagefl.api import GossipView``. Each name is imported on first use, so a rule does not pay for importing
the plotting libraries. A plug-in's cache key covers only the modules behind the names that it uses.
"""

# ``plugins.api_exports`` reads the imports below: a name is exported if it is imported with ``as``.
# ruff: noqa: PLC0414, F401

import pkgutil
from typing import TYPE_CHECKING

from outagefl.plugins import api_exports

if TYPE_CHECKING:
    from outagefl.analysis.figures.engine import curves as curves
    from outagefl.analysis.figures.engine import drawing as drawing
    from outagefl.analysis.figures.engine.figure_text import literal as literal
    from outagefl.analysis.measurements import runs as runs
    from outagefl.analysis.measurements.measures import InsufficientDataError as InsufficientDataError
    from outagefl.analysis.stats import effects as effects
    from outagefl.analysis.stats.effects import Contrast as Contrast
    from outagefl.analysis.tables.engine import layout as layout
    from outagefl.analysis.tables.engine.writers import Table as Table
    from outagefl.analysis.theory.result import Checked as Checked
    from outagefl.analysis.theory.result import Finding as Finding
    from outagefl.data import readers as readers
    from outagefl.data import storage as storage
    from outagefl.data.image_data import DataSplits as DataSplits
    from outagefl.data.image_data import DataSplits as Images
    from outagefl.data.image_data import SampleShape as SampleShape
    from outagefl.data.image_data import Writers as Writers
    from outagefl.data.image_sources import ARRAY_FILE as ARRAY_FILE
    from outagefl.data.image_sources import Published as Published
    from outagefl.data.image_sources import class_folders as class_folders
    from outagefl.data.image_sources import read_images as read_images
    from outagefl.data.notes import Note as Note
    from outagefl.data.notes import NoteKind as NoteKind
    from outagefl.data.notes import joined as join_notes
    from outagefl.data.samples.hugging_face import from_hugging_face as from_hugging_face
    from outagefl.data.samples.torch_dataset import from_torch as from_torch
    from outagefl.data.trace import Trace as Trace
    from outagefl.errors import ConfigError as ConfigError
    from outagefl.errors import DataError as DataError
    from outagefl.errors import InputError as InputError
    from outagefl.errors import OutageflError as OutageflError
    from outagefl.interactive.compare import compare as compare
    from outagefl.interactive.result import CompareResult as CompareResult
    from outagefl.randomness import generator as generator
    from outagefl.simulation.fleet.cohort_view import CohortView as CohortView
    from outagefl.simulation.local.client_view import ClientView as ClientView
    from outagefl.simulation.objective import Metric as Metric
    from outagefl.simulation.objective import Objective as Objective
    from outagefl.simulation.rules.gossip_view import Floats as Floats
    from outagefl.simulation.rules.gossip_view import GossipView as GossipView
    from outagefl.simulation.rules.inbox_view import InboxView as InboxView
    from outagefl.simulation.rules.inbox_view import Memory as InboxMemory
    from outagefl.simulation.rules.inbox_view import nothing as no_inbox_memory
    from outagefl.simulation.rules.peer_view import PeerMessage as PeerMessage
    from outagefl.simulation.rules.peer_view import PeerView as PeerView
    from outagefl.simulation.rules.server import fedavg_active as fedavg_active
    from outagefl.simulation.rules.server_round import Memory as ServerMemory
    from outagefl.simulation.rules.server_round import ServerRound as ServerRound
    from outagefl.simulation.rules.server_round import combine as combine
    from outagefl.simulation.scenario.graphs import Edges as Edges
    from outagefl.simulation.scenario.partitions import Partition as Partition
    from outagefl.simulation.training.proximal import proximal_term as proximal_term
    from outagefl.study import display as styles
else:
    __all__ = list(api_exports())

    def __getattr__(name: str) -> object:
        if name not in api_exports():
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return pkgutil.resolve_name(api_exports()[name])

    def __dir__() -> list[str]:
        return __all__
