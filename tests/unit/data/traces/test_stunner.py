"""The manual's recipe for STUNner, on files in the form that the publishers' export scripts write."""

import re
from pathlib import Path

import numpy as np
import pandas as pd
import pytest
import yaml

from outagefl.data.trace import read_checked
from tests.paths import CONFIG

SETTINGS = yaml.safe_load((CONFIG / "studies" / "sfg.yaml").read_bytes())["named"]["trace"]
WIFI, MOBILE, UNPLUGGED = 1, 0, -1


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def export(device, local_time, zone, connection=WIFI, plugged=1, *, written_zone=None):
    """Append a measurement of 62 fields to the file of its phone and month."""
    utc = pd.Timestamp(local_time) - pd.Timedelta(hours=zone)
    unix_ms = utc.value // 10**6
    fields = [unix_ms + 7_200_000, unix_ms + 60_000, device, "", unix_ms, zone, 5, 21, 13, connection, *[""] * 52]
    fields[5] = zone if written_zone is None else written_zone
    fields[35:38] = 2, plugged, 80
    fields[49:53] = "Türkiye", '"An unclosed quote, Ltd', "Asia", "hu.uszeged.inf.wlab.stunner"
    file = Path("stunner", f"{utc:%Y-%m}", device)
    file.parent.mkdir(parents=True, exist_ok=True)
    with file.open("a", encoding="utf-8") as stream:
        print(*fields, sep=";", file=stream)


def convert():
    manual = (CONFIG.parent / "docs/how_to/own_traces.md").read_text(encoding="utf-8")
    exec(re.search(r"## STUNner.*?```python\n(.*?)```", manual, re.DOTALL)[1], {})
    return Path("stunner.csv")


@pytest.mark.parametrize("name", ["stunner", "stunner_6day"])
def test_every_phone_begins_its_day_at_local_midnight(name):
    """Each phone charges on Wi-Fi from 01:00 to 04:00 of its own time, in a week that spans two months."""
    for device, zone, plugged in [("tokyo", 9, 1), ("0123", 0, 2), ("chicago", -6, 4)]:
        for time in pd.date_range("2015-10-31 11:59:59.750", "2015-11-08", freq="30min"):
            hour = time.ceil("min").hour
            export(device, time, zone, WIFI if hour < 4 else MOBILE, plugged if 1 <= hour < 6 else UNPLUGGED)
    export("tokyo", "1970-01-02", 9)  # a clock that was reset
    export("tokyo", "2037-01-02", 9)
    export("tokyo", "2015-11-02 12:00", 9, written_zone="")
    Path("stunner/tokyo.").touch()
    Path("stunner/.DS_Store").write_bytes(b"\xff\0")

    trace = read_checked(convert(), SETTINGS[name])

    hours = np.arange(300) * trace.slot_minutes // 60 % 24
    is_online = (hours >= 1) & (hours < 4)
    assert trace.state.T.tolist() == [is_online.astype(int).tolist()] * 3


def test_time_without_measurements_is_not_covered():
    logs = {"kept": ("00:00", [1, UNPLUGGED, 4]), "late": ("01:30", [1, 1, 1]), "short": ("00:00", [2])}
    for device, (first, states) in logs.items():
        times = pd.date_range(f"2015-11-02 {first}", periods=len(states), freq="30min")
        for time, plugged in zip(times, states, strict=True):
            export(device, time, 1, plugged=plugged)
    window = {"hours": 2, "slot_minutes": 10, "begins": "any_midnight", "min_coverage": 0.6}
    trace = read_checked(convert(), SETTINGS["stunner"] | {"days": 2, "device_window": window})
    assert trace.state.T.tolist() == [[1, 1, 1, 0, 0, 0, 1, 1, 1, 1, 1, -1]]


def test_a_time_zone_in_another_unit_stops_the_recipe():
    export("tokyo", "2015-11-02", 9, written_zone=9 * 3_600_000)
    with pytest.raises(AssertionError, match="column 5: expected the hours from UTC"):
        convert()
