"""Choose the partition, number of clients and network that suit the user's data."""

import logging
from collections.abc import Mapping
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import numpy as np

from outagefl.data import image_data
from outagefl.execution.cache.plan import make_input

FOR_TOKENS = {"kind": "lstm", "hidden": [64]}  # the default network cannot take tokens


def setting_for(source: Path, dataset: Mapping[str, Any], clients: int) -> dict[str, Any]:
    """Read a data set, and return the keys of the setting that replace the packaged defaults for it.

    Args:
        source: The user's file or folder.
        dataset: The kind and the options of the data set.
        clients: The default number of clients. A data set with fewer users gets one client for each user.

    Raises:
        DataError: The source cannot be read.
    """
    setting: dict[str, Any] = {}
    with TemporaryDirectory() as folder:
        prepared = Path(folder, "dataset")
        logging.disable(logging.INFO)  # the job that prepares the data for training logs the same
        try:
            make_input("dataset", {"dataset": dataset}, {"source": source}, prepared)
        finally:
            logging.disable(logging.NOTSET)
        data = image_data.load(prepared)
        if data.writers:
            setting["partition"] = {"kind": "by_user"}
            setting["clients"] = min(clients, len(np.unique(data.writers.train)))
        if data.vocabulary:
            setting["model"] = FOR_TOKENS
    return setting
