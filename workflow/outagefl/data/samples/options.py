"""The options of the data set ``own_data``. ``study.spec.Dataset`` says what each means."""

from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path
from typing import get_args

from outagefl.data.targets import Targets
from outagefl.errors import DataError, unknown

# The options that apply to some sources only. The last three groups depend on the samples, not on the file format.
OF_TABLES = ("label_column", "user_column", "split_column", "ignore_columns", "encoding", "sheet")
OF_IMAGE_FILES = ("image_column", "label_file", "alpha_channel", "pixel_min", "pixel_max")
OF_IMAGES = ("image_size", "channel_axis")
OF_TEXTS = ("length",)
OF_FEATURES = ("standardise",)


@dataclass(frozen=True, kw_only=True)
class Options:
    """The options that the user has set. All others but ``targets`` are None."""

    targets: Targets = "classes"
    label_column: str | Sequence[str] | None = None
    user_column: str | None = None
    split_column: str | None = None
    text_column: str | None = None
    image_column: str | None = None
    ignore_columns: Sequence[str] | None = None
    label_file: str | None = None
    test_share: float | None = None
    standardise: bool | None = None
    length: int | None = None
    integers: str | None = None
    vocabulary: int | None = None
    padding: int | None = None
    decimal: str | None = None
    encoding: str | None = None
    sheet: str | int | None = None
    image_size: int | None = None
    channel_axis: str | None = None
    alpha_channel: str | None = None
    pixel_min: float | None = None
    pixel_max: float | None = None

    def __post_init__(self) -> None:
        if self.targets not in get_args(Targets):
            raise DataError(f"targets: {unknown('value', self.targets, get_args(Targets))}")
        if self.test_share is not None and not 0 < self.test_share < 1:
            raise DataError(f"test_share: {self.test_share} (expected: a number between 0 and 1)")

    def allow_only(self, source: Path | str, content: str, *applicable: str) -> None:
        """Raise DataError if an option is set that would have no effect on this source.

        Args:
            source: The source, for the message.
            content: What the source holds, such as ``arrays of tokens``.
            applicable: The names of the options that apply to it, besides ``test_share`` and ``targets``.
        """
        for name, value in vars(self).items():
            is_set = value is not None if name == "padding" else value
            if is_set and name not in (*applicable, "test_share", "targets"):
                raise DataError(f"{source}: dataset.{name}: {value!r} does not apply to {content}; remove the option")

    def gives_role_to(self, column: str) -> bool:
        """Return whether an option names a column as the label or the user."""
        return column in (*self.label_columns, self.user_column)

    @property
    def label_columns(self) -> list[str]:
        """The names in ``label_column``, which may be one name or a list."""
        given = self.label_column or []
        return [given] if isinstance(given, str) else list(given)
