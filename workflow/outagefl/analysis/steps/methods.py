"""Write a study's methods paragraph as Markdown and LaTeX, and its references as BibTeX."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

import pandas as pd

from outagefl import __version__
from outagefl.analysis.measurements.runs import read_index
from outagefl.analysis.report.methods import ExperimentText
from outagefl.analysis.wording.citations import Citations, bibliography
from outagefl.analysis.wording.markup import to_latex, to_markdown
from outagefl.analysis.wording.settings import Phrases, listing
from outagefl.conversion import as_model
from outagefl.execution.provenance.records import RUN_RECORD, read
from outagefl.files import replacing
from outagefl.study.settings import ExperimentAnalysis


class StudyMethods:
    """The methods paragraphs of a study, which are collected experiment by experiment.

    Args:
        study: The study's name.
        root: The results folder.
        citations: The references of the components that its runs use.
        more_seeds: The indexes of the runs that interim analyses have added.
    """

    def __init__(self, study: str, root: Path, citations: Citations, more_seeds: Iterable[Path]) -> None:
        self._study = study
        self._root = root
        self._phrases = Phrases(citations)
        self._more_seeds = [read_index(path) for path in more_seeds]
        self._titles: list[str] = []
        self._texts: list[ExperimentText] = []

    def add_experiment(
        self,
        index_file: Path,
        *,
        name: str,
        title: str,
        is_partial: bool,
        added: Sequence[str],
        analysis: Mapping[str, Any],
    ) -> None:
        """Add the paragraph of an experiment, given its index and the keys of its ``ExperimentOutline``."""
        index = read_index(index_file)
        more = pd.concat([index[:0], *self._more_seeds])[index.columns]
        further = more[(more["study"] == self._study) & (more["experiment"] == name)]
        stated = as_model(ExperimentAnalysis, analysis)
        self._titles.append(title.rstrip("."))
        self._texts.append(ExperimentText(index, further, self._root, stated, is_partial, self._phrases, added))

    def write(self, output: Mapping[str, str], *, is_rehearsal: bool) -> None:
        """Write the paragraphs and their references to the paths under the keys ``md``, ``tex`` and ``bib``."""
        titles = self._titles
        if is_rehearsal:
            titles = [f"{title} (only a rehearsal)" for title in titles]
        paragraphs = list(zip(titles, _paragraphs(self._texts), strict=True))
        contents = {
            "md": "\n".join(f"**{to_markdown(title)}.** {to_markdown(text)}\n" for title, text in paragraphs),
            "tex": "\n".join(f"\\paragraph{{{to_latex(title)}.}}\n{to_latex(text)}\n" for title, text in paragraphs),
            "bib": bibliography(self._phrases.citations),
        }
        for key, content in contents.items():
            with replacing(output[key]) as new:
                new.write_text(content, encoding="utf-8")


def _paragraphs(texts: Iterable[ExperimentText]) -> Iterator[str]:
    """Yield a paragraph for each experiment. Later ones state only how they differ from the first.

    One with added methods states everything, because its author will quote it alone.
    """
    first: dict[str, str] = {}
    for text in texts:
        design = text.design() | {"versions": _versions(text)}
        sentences = dict(design)
        has_all_topics = first.keys() <= design.keys()  # otherwise it would seem to share a topic that it lacks
        if first and has_all_topics and not text.added:
            changed = {topic: sentence for topic, sentence in design.items() if sentence != first.get(topic)}
            sentences = {"": "The setup was that of the first experiment, except as follows.", **changed}
        first = first or design
        versions = sentences.pop("versions", "")
        yield " ".join([*sentences.values(), *text.extent(), versions]).strip()


def _versions(text: ExperimentText) -> str:
    records = [read(text.root / run / RUN_RECORD) for run in sorted({*text.index["run"], *text.further["run"]})]
    ours = [record.version for record in records]
    pytorch = [record.content["packages"].get("torch") for record in records]
    python = [record.content["python"] for record in records]
    software = []
    for name, versions in (("outagefl", ours), ("PyTorch", pytorch), ("Python", python)):
        if known := sorted(filter(None, versions)):
            software.append(f"{name} {listing(known, 'or')}")
    devices = {record.content["device"] for record in records}
    device_names = sorted({"CPUs" if device == "cpu" else device for device in devices})
    analysed = "" if set(ours) == {__version__} else f", and analysed with outagefl {__version__}"
    return f"The runs were trained on {listing(device_names)} with {listing(software)}{analysed}."
