"""The model of the layout of a paper's table."""

from outagefl.study.formats.base import FileModel


class TableLayout(FileModel):
    """The rows and columns of a table."""
