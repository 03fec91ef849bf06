"""The file in which commands keep their measurements."""

from outagefl.commands.costs import _written
from outagefl.study.yaml_text import parse


def test_a_hash_that_looks_like_a_number_is_read_back_as_text():
    content = {"runs": [{"key": key} for key in ("775e9705", "12345678", "01234589")]}
    assert parse(_written(content), "costs") == content
