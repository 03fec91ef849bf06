"""Read the recorded runs of releases up to 0.3.0 as listings. They have one configuration, and indexes."""

from collections.abc import Iterator

import pandas as pd

from outagefl.analysis.measurements.runs import factors, read_index
from outagefl.analysis.steps.planning import PARTIAL
from outagefl.analysis.steps.stored.listings import ListedRun, Listing, Setup, cell_of
from outagefl.execution.provenance.records import Records
from outagefl.execution.store.folders import LISTINGS
from outagefl.execution.store.run_store import RunStore
from outagefl.study.expand import ExperimentRun


def earlier_listings(store: RunStore, scale: str) -> Iterator[Listing]:
    """Yield a listing for each index of a scale, unless its configuration was itself made from listings."""
    records = store.records
    folder = f"results/{scale}"
    record = records.record(f"{folder}/config.yaml")
    if not record or LISTINGS in record.content["settings"] or not records.at(f"{folder}/config.yaml").exists():
        return
    stored = record.content["settings"]
    settings = stored["settings"]
    further = _read(records, f"{folder}/more_seeds/runs.csv")
    for study in settings["study_settings"]:
        setup = Setup.of(study, settings, stored.get("claims", {}), stored.get("full", {}))
        for name in setup.content["experiments"]:
            is_partial = f"{study}/{name}" in settings.get("left_out", ())
            index_folder = f"{study}/{name}/{PARTIAL}" if is_partial else f"{study}/{name}"
            index = _read(records, f"{folder}/{index_folder}/runs.csv")
            if index is None:
                continue
            if further is not None:
                own = further[(further["study"] == study) & (further["experiment"] == name)]
                index = pd.concat([index, own.reindex(columns=index.columns)])
            rows, cells = _rows_and_cells(index, store)
            only = settings.get("only") or []
            yield Listing(setup, name, record.content["started"], only, cells, not is_partial, rows)


def _read(records: Records, path: str) -> pd.DataFrame | None:
    if not records.at(path).exists():
        return None
    records.verified_record(path)
    return read_index(records.at(path))


def _rows_and_cells(index: pd.DataFrame, store: RunStore) -> tuple[list[ListedRun], dict[str, str]]:
    rows, cells = [], {}
    names = factors(index)
    for row in index.to_dict("records"):
        run = store.verified(row["run"])
        levels = {name: row[name] for name in names}
        cell = cell_of(ExperimentRun(levels, row["method"], row["seed"], run.spec))
        rows.append(ListedRun(cell, int(row["seed"]), row["run"]))
        cells[cell] = ""  # its runs' records say all that is known of it
    return rows, cells
