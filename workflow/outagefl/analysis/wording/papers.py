"""The order in which reports, the terminal and the manual name the packaged papers, and how they cite one."""

from collections.abc import Iterable

from outagefl.analysis.wording.settings import listing
from outagefl.study.formats.study import Paper

ORDER = ("sfg", "dflaa", "fedswe")  # CSV files keep the order of the configuration's ``studies``


def place_of(study: str) -> int:
    """Return a study's place in ``ORDER``. All other studies share the place after those."""
    return ORDER.index(study) if study in ORDER else len(ORDER)


def in_order(studies: Iterable[str]) -> list[str]:
    """Sort the packaged papers among some studies. The other studies keep their places."""
    names = list(studies)
    papers = iter(sorted((name for name in names if name in ORDER), key=place_of))
    return [next(papers) if name in ORDER else name for name in names]


def short_name(title: str) -> str:
    """Return the name with which a study's title begins, such as ``SFG``."""
    return title.partition(": ")[0]


def cite(paper: Paper) -> str:
    """Cite a paper in plain text."""
    return f'{listing(paper.authors)}, "{paper.title}". {paper.url}'.strip()
