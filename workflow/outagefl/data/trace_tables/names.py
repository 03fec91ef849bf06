"""What the name of a column says: its role and its unit."""

import re
from functools import lru_cache
from itertools import pairwise

from outagefl.data.tables.cells import plain
from outagefl.data.trace import DAY

SPELLINGS = {
    "nanoseconds": "ns nanos nanosecond",
    "microseconds": "us μs micros microsecond",
    "milliseconds": "ms msec millis millisecond",
    "seconds": "s sec secs second",
    "minutes": "min mins minute",
    "hours": "h hr hrs hour",
    "days": "d day",
    "slots": "slot timeslot round rounds step steps timestep tick iteration",
}
UNITS = {word: unit for unit, words in SPELLINGS.items() for word in (unit, *words.split())}
OF_CLOCKS = {"days": DAY, "hours": 3600, "minutes": 60, "seconds": 1}  # their lengths in seconds

_ID = "( ?(id|name|no|number|idx|index|uuid|key|hash))?"
_TIME = "time ?stamp|date ?time|time|ts|t"
_WHEN = f"( ?({_TIME}|at|date))"
_OF = (
    f"((session|interval|window|period|online|available|availability|avail|active|valid|up|connection|{_TIME}|date) ?)?"
)
OUTAGE = "outages?|offline|down|downtimes?|unavailable|unreachable|inactive|disconnected|failures?|failed|incidents?"
# Role → patterns of names without their units. A column of an earlier pattern wins over one of a later.
PATTERNS = {
    "device": [
        f"(device|dev){_ID}",
        f"(client|node|phone|host|machine|worker|peer|sensor|vehicle){_ID}|imei|mac( address)?|serial( number)?|cid",
        f"(user|participant|subject){_ID}|uid|uuid|guid|(instance|entity){_ID}",
        "name",
        "id",
        f"(gateway|station|server|terminal|meter|asset|agent|car|drone|robot|edge ?(device|node)){_ID}|ip( address)?",
    ],
    "start": [
        f"{_OF}(start|starts|started|begin|begins|from|since){_WHEN}?",
        f"(online|connected|on|up){_WHEN}|(connect|(log|check) ?in|join|joined|arrival|first seen){_WHEN}?|time on",
        f"({OUTAGE}) ?(start|begin|from|since){_WHEN}?",
    ],
    "end": [
        f"{_OF}(end|ends|ended|stop|stopped|finish|finished|to|until|till){_WHEN}?",
        f"(offline|disconnected|off){_WHEN}|time off"
        f"|(disconnect|(log|check) ?out|leave|left|departure|last seen){_WHEN}?",
        f"({OUTAGE}) ?(end|stop|to|until){_WHEN}?",
    ],
    "duration": [f"{_OF}(duration|dur|length)|uptime", f"({OUTAGE}) ?(duration|length)|downtime"],
    "time": [
        "(event |log )?(time ?stamp|date ?time|time)|(created|recorded|logged|seen) at|when|last changed",
        "ts",
        "t",
    ],
    "state": [
        "((is|was|device|client) ?){0,2}(online|offline|available|unavailable|availability)( flag)?",
        "(device |online |connection |availability |new )?(state|status)",
        "(is ?)?(active|inactive|connected|disconnected|reachable|alive|up|down|outage)|event( ?(type|name))?|action",
    ],
    "date": ["date"],
    "zone": ["time ?zone|tz"],
    "remark": [
        "(remark|comment|note|total)s?|description|(is )?(weekend|weekday|holiday)|sum|count|mean|average"
        "|(n|num|number|count|total|share|fraction)( of)?( devices)? (online|available|active)"
    ],
    "unit": ["(time )?units?"],
}
RANKED = [(role, rank, re.compile(each)) for role, patterns in PATTERNS.items() for rank, each in enumerate(patterns)]
FILLERS = {"in", "utc", "gmt", "local", "unix", "epoch", "iso", "hh", "mm", "ss"}


def words(name: str) -> list[str]:
    """The words of ``startTime (ms)``, ``START_TIME_MS`` and the like, in lower case."""
    return re.findall(r"[^\W\d_]+|\d+", re.sub("(?<=[a-z])(?=[A-Z])", " ", plain(name)).casefold())


def unit_in(name: str) -> str | None:
    """The last unit among the words of a name."""
    return next((UNITS[word] for word in reversed(words(name)) if word in UNITS), None)


def unit_stated(title: str) -> str | None:
    """The unit in words such as ``Times in minutes`` or ``unit: ms``; unlike ``Last 7 days`` or ``Phones in US``."""
    stated = (word for before, word in pairwise(words(title)) if before in ("in", "unit", "units"))
    return next((UNITS[word] for word in stated if word in (*SPELLINGS, "ms", "min", "mins", "hrs")), None)


def is_index(name: str) -> bool:
    """Whether a column is named as pandas and R name the labels of rows."""
    return name.lower() in ("", "index", "unnamed: 0")


def is_vague_id(name: str) -> bool:
    """Return whether a name says that its column identifies something, but not that this is a device."""
    return bool(re.fullmatch(f"id|name|[ug]?uid|serial( number)?|(instance|entity){_ID}", " ".join(words(name))))


def identifies(name: str) -> bool:
    """Return whether a name suggests devices, or ends like ``monitor_id``."""
    role = role_of(name)
    return role[0] == "device" if role else bool(re.search(r"\b(id|uuid|name|key|url)$", " ".join(words(name))))


@lru_cache(maxsize=4096)
def role_of(name: str) -> tuple[str, int] | None:
    """The role that a name suggests, and its rank among names of that role: the lower the surer."""
    if name in ("device", "start", "end"):
        return name, -1
    if name[-1:].isdigit():  # most cells are values, or numbered columns
        return None
    told = words(name)
    core = " ".join(word for word in told if word not in UNITS and word not in FILLERS)
    if told and len(told[0]) > 2 and told[0] in {*UNITS, *FILLERS} and re.fullmatch(_ID, core):
        return "time", 1  # such as seconds, or round_id
    for role, rank, pattern in RANKED:
        if pattern.fullmatch(core):
            return role, rank
    return None
