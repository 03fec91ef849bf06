"""A plug-in of pytest that starts the longest tests first, so that no worker is left alone with one at the end."""

import pytest

from tests.slow import SLOW_FOLDERS


def pytest_collection_modifyitems(items: list[pytest.Item]) -> None:
    items.sort(key=lambda item: not item.nodeid.startswith(SLOW_FOLDERS))
