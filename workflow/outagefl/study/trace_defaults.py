"""The default options for reading and following recorded traces. Their values are written into every spec."""

from typing import Any

DEFAULTS: dict[tuple[str, str], dict[str, Any]] = {  # by family and kind
    ("availability", "trace"): {
        "unknown": "offline",
        "start_slot": 0,
        "min_coverage": 0,
        "drop_never_online": True,
        "replacement": "when_needed",
    },
    ("availability", "tied"): {"tied_to": {"kind": "stationary", "base": {"kind": "label_mix", "labels": "realised"}}},
    ("devices", "table"): {"device_table": "device_table"},
    ("trace", "custom"): {"slot_minutes": 30, "days": 7},
    ("trace", "fedscale"): {"slot_minutes": 30},
    ("trace", "flash_timers"): {"slot_minutes": 30},
    ("trace", "extrasensory"): {
        "slot_minutes": 30,
        "days": 7,
        "longest_gap_minutes": 10,
        "time_zone": "America/Los_Angeles",
    },
    ("trace", "flash_events"): {
        "slot_minutes": 30,
        "idle": "screen_off",
        "start": "2020-01-29 00:00",
        "days": 5,
        "clock_tolerance_seconds": 60,
    },
}
