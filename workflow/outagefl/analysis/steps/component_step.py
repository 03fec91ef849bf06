"""What the steps for a table and for a figure of an experiment have in common."""

from collections.abc import Mapping
from dataclasses import dataclass, field
from typing import Any

from outagefl.analysis.steps.definition import UNRECORDED, WILDCARD, ResultStep
from outagefl.study.styles import Styles


@dataclass(frozen=True, kw_only=True)
class ComponentStep(ResultStep):
    """Shows an experiment's runs with a packaged table or figure, or with a plug-in.

    Attributes:
        experiment: The experiment, as ``<study>/<experiment>``.
        component: The name of the component.
        index: The path of the experiment's index.
        published: The paths of the files that the options ``published`` and ``curves`` name.
        options: The options of the component.
        title: The experiment's title.
        ran: A summary of its runs, which the report reads from the record.
        styles: The styles of its study.
    """

    experiment: str = field(metadata=WILDCARD)
    component: str = field(metadata=UNRECORDED)
    index: str = field(metadata=UNRECORDED)
    published: Mapping[str, str] = field(metadata=UNRECORDED)
    options: Mapping[str, Any]
    title: str
    ran: str
    styles: Styles

    @property
    def input(self) -> dict[str, str]:
        """The index, and the published values and curves that are shown."""
        return {"index": self.index, **self.published}
