"""The model of the layout of a paper's figure."""

from outagefl.study.formats.base import FileModel


class FigureLayout(FileModel):
    """The panels and axes of a figure."""
