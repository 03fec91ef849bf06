"""Write a study's methods paragraph as Markdown and LaTeX, and its references as BibTeX."""

from collections.abc import Iterable, Iterator
from pathlib import Path

import pandas as pd

from outagefl import __version__
from outagefl.analysis.measurements.runs import read_index
from outagefl.analysis.report.methods import ExperimentText
from outagefl.analysis.wording.citations import bibliography
from outagefl.analysis.wording.markup import to_latex, to_markdown
from outagefl.analysis.wording.settings import Phrases, listing
from outagefl.conversion import as_model
from outagefl.execution.provenance.records import read
from outagefl.execution.provenance.steps import Step
from outagefl.files import replacing
from outagefl.study.settings import ExperimentAnalysis


def write_methods(step: Step, root: Path) -> None:
    """Write the files of a step that ``analysis.steps.planning`` has planned.

    Args:
        step: The step.
        root: The results folder.
    """
    phrases, texts = Phrases(step.params["citations"]), []
    more = [read_index(path) for path in step.input["more_seeds"]]
    for path, planned in zip(step.input["indexes"], step.params["experiments"], strict=True):
        index = read_index(path)
        further = pd.concat([index[:0], *more])[index.columns]
        further = further[(further["study"] == step.wildcards["study"]) & (further["experiment"] == planned["name"])]
        analysis = as_model(ExperimentAnalysis, planned["analysis"])
        added = planned.get("added", [])
        texts.append(ExperimentText(index, further, root, analysis, planned["is_partial"], phrases, added))
    titles = [planned["title"].rstrip(".") for planned in step.params["experiments"]]
    if step.params["is_rehearsal"]:
        titles = [f"{title} (only a rehearsal)" for title in titles]
    paragraphs = list(zip(titles, _paragraphs(texts), strict=True))
    contents = {
        "md": "\n".join(f"**{to_markdown(title)}.** {to_markdown(text)}\n" for title, text in paragraphs),
        "tex": "\n".join(f"\\paragraph{{{to_latex(title)}.}}\n{to_latex(text)}\n" for title, text in paragraphs),
        "bib": bibliography(phrases.citations),
    }
    for key, content in contents.items():
        with replacing(step.output[key]) as new:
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
    records = [read(text.root / run / "run.json") for run in sorted({*text.index["run"], *text.further["run"]})]
    versions = {
        "outagefl": [record.version for record in records],
        "PyTorch": [record.content["packages"].get("torch") for record in records],
        "Python": [record.content["python"] for record in records],
    }
    software = [f"{name} {listing(sorted(filter(None, each)), 'or')}" for name, each in versions.items() if any(each)]
    devices = listing(sorted({"cpu": "CPUs"}.get(each.content["device"], each.content["device"]) for each in records))
    analysed = "" if set(versions["outagefl"]) == {__version__} else f", and analysed with outagefl {__version__}"
    return f"The runs were trained on {devices} with {listing(software)}{analysed}."
