"""The words and numbers by which tables say that a device is online or offline."""

import re
from collections.abc import Mapping
from contextlib import suppress
from dataclasses import replace

import numpy as np
import pandas as pd

from outagefl.data.tables.cells import MISSING, Cells, plain
from outagefl.data.tables.table import Table
from outagefl.data.trace import OFFLINE, ONLINE, UNKNOWN, States
from outagefl.data.trace_tables.names import OUTAGE, role_of, words
from outagefl.data.trace_tables.options import Options, Value
from outagefl.errors import DataError, InputError

NO_STATE = 2
MOST_LISTED = 12  # distinct values in a message
# Online, then offline. Truth values answer the name of their column; the other words speak for themselves.
TRUTH = "1/0 true/false t/f yes/no y/n on/off wahr/falsch vrai/faux ja/nein ✓/✗ ✔/✘ ✅/❌"
BOUNDS = "start/end begin/stop"  # of a time online, unless the table lists outages
SURE = "online/offline available/unavailable uptime/downtime uptime/outage 在线/离线"
OTHERS = (
    "up/down connected/disconnected connect/disconnect active/inactive reachable/unreachable alive/dead "
    "join/leave joined/left login/logout logon/logoff present/absent awake/asleep"
)
# All that may stand beside a state in a phrase. Any other word could change its meaning, as in "login failed".
NEUTRAL = {
    "device",
    "client",
    "node",
    "host",
    "phone",
    "user",
    "link",
    "is",
    "went",
    "came",
    "back",
    "now",
    "state",
    "status",
}
NEGATIONS = {"not", "no", "without"}
FAULTS = {"lost", "error", "fault", "dropped", "dropout", "missing", "dead", "asleep", "airplane", "timeout"}
FAILURE = re.compile(
    r"fail(s|ed|ure|ing)?|fault[sy]?|errors?|timeout|crash(ed)?|broken|lost|stopped|unhealthy|critical|outage|nok|ko|bad"
)
# In the name of a column, these words say that yes means online. The second set leaves the sense of a name as it is.
SIGNS_OF_LIFE = re.compile(
    "online|available|availability|avail|uptime|up|on|connected|connection|connectivity|active|reachable|reachability"
    "|alive|live|present|presence|awake|ok|success|successful|healthy|running|ready|responding|responded|received"
    "|seen|heartbeat|participates|participated|participating|eligible|signal|coverage|internet|wifi|power|powered"
    "|charging|plugged|state|status|在线"
)
BESIDE_A_SENSE = re.compile(
    "was|has|had|flag|bool|mode|packets?|ping|probe|network|net|server|sensor|in|to|of|new|next|current|after"
)
TROUBLE = re.compile("loss(es)?|miss(ed|es)?|drops?|err|alarms?|alerts?")  # like FAILURE, but only in names of columns


def _meanings(pairs: str, *, inverted: bool = False) -> dict[str, int]:
    order = (OFFLINE, ONLINE) if inverted else (ONLINE, OFFLINE)
    return {word: state for pair in pairs.split() for word, state in zip(pair.split("/"), order, strict=True)}


def states(cells: Cells, options: Options, column: str = "") -> States:
    """The states in the cells of a ``column``, or of a matrix; DataError for a cell that holds none."""
    found = looked_up(cells, options, column)
    if (is_unknown := found == NO_STATE).any():
        advice = f"list the values that mean each ({listed(cells[is_unknown])}) in trace.online and trace.offline"
        if column and not options.intervals:
            advice += ", with trace.intervals: offline if the rows list faults of devices that are otherwise online"
        cells.refuse(is_unknown, f"is neither online nor offline; {advice}; or use trace.ignore_columns")
    return found


def listed(cells: Cells) -> str:
    """Return the first distinct values of some cells, for a message."""
    values = cells.text.unique()
    return ", ".join(repr(value[:40]) for value in values[:MOST_LISTED]) + (", …" if len(values) > MOST_LISTED else "")


def of_column(table: Table, column: int, options: Options) -> States:
    """The states in a column, with a note of which values were taken for which."""
    cells = table.cells(column)
    found = states(cells, options, table.names[column])
    require_sense(table, cells, options, table.names[column])
    told = [
        f"{len(text):,} {name} ({', '.join(map(repr, text.unique()[:4]))})"
        for name, state in {"online": ONLINE, "offline": OFFLINE, "unknown": UNKNOWN}.items()
        if len(text := cells.text[found == state])
    ]
    table.notes.append(f"rows by the column {table.label(column)!r}: {', '.join(told)}")
    return found


def looked_up(cells: Cells, options: Options, column: str = "") -> States:
    """As ``states``, with NO_STATE in place of the error."""
    spoken = _meanings(f"{SURE} {OTHERS}")
    is_negative = _is_negative(column)
    meanings = _meanings(TRUTH, inverted=is_negative)
    if options.intervals == "offline":  # 1 or active may be said of the outage
        del spoken["active"], spoken["inactive"]
        if not is_negative and spoken.keys().isdisjoint(words(column)):
            meanings.clear()
    meanings |= _meanings(BOUNDS, inverted=is_negative or options.intervals == "offline")
    meanings |= spoken
    meanings |= dict.fromkeys([*map(_word, MISSING), "unknown", "?"], UNKNOWN)
    online = {word for value in options.online for word in _spellings(value)}
    offline = {word for value in options.offline for word in _spellings(value)}
    if both := online & offline:
        raise InputError(f"trace.online: {min(both)!r} is in trace.offline, too; expected it in one of them")
    meanings |= dict.fromkeys(online, ONLINE) | dict.fromkeys(offline, OFFLINE)
    codes, values = pd.factorize(cells.text)
    found = [meanings[word] if (word := _word(value)) in meanings else _of_phrase(value, spoken) for value in values]
    return np.array(found, dtype=np.int8)[codes]


def speaks_of_availability(cells: Cells) -> bool:
    """Whether most cells say online, offline or the like in so many words."""
    sure = _meanings(SURE)
    shares = cells.sample(100).text.value_counts(normalize=True)
    return bool(sum(share for text, share in shares.items() if _of_phrase(str(text), sure) != NO_STATE) > 0.5)


def are_bounds(cells: Cells) -> bool:
    """Whether cells say that something starts or ends, but not what."""
    return bool(cells.sample(100).text.str.lower().isin(list(_meanings(BOUNDS))).all())


def _of_phrase(text: str, spoken: Mapping[str, int]) -> int:
    """The state in ``DEVICE_OFFLINE``, ``🟢 On-line``, ``not connected`` or ``outage_end``; else NO_STATE."""
    if any(sign in text for sign in "!¬?"):
        return NO_STATE
    phrase = re.sub(r"\b(on|off) line\b", r"\1line", " ".join(words(text)))
    match [word for word in phrase.split() if word not in NEUTRAL]:
        case [word] | [word, "start" | "started" | "begin"] if word in spoken:
            return spoken[word]
        case ["not" | "no", word] | [word, "end" | "ended"] if word in spoken:
            return ONLINE + OFFLINE - spoken[word]
    return NO_STATE


def is_of_outages(column: str) -> bool:
    """Whether the name of a column says that it is about being offline."""
    told = words(column)
    if "not" in told:
        return not is_of_outages(" ".join(word for word in told if word != "not"))
    return any(re.fullmatch(OUTAGE, word) for word in told) and not {"online", "up"}.intersection(told)


def speaks_of_failure(text: str) -> bool:
    """Return whether a text has a word such as ``fault``. That is a reason to ask, but too little to read a state."""
    return any(map(FAILURE.fullmatch, words(text)))


def _is_negative(column: str) -> bool:
    """Whether yes in a column of states means offline. Unlike a title, its name is known to speak of that."""
    told = words(column)
    if NEGATIONS.intersection(told):
        return not _is_negative(" ".join(word for word in told if word not in NEGATIONS))
    return is_of_outages(column) or bool(FAULTS.intersection(told))


def has_certain_sense(column: str) -> bool:
    """Return whether the name of a column of states leaves no doubt about what yes and 1 mean. So does no name."""
    role = role_of(column)
    if role and role[0] == "state":
        return True
    told = words(column)
    senses = [word for word in told if word in FAULTS or re.fullmatch(OUTAGE, word)]
    signs = [word for word in told if SIGNS_OF_LIFE.fullmatch(word)]
    fillers = filter(BESIDE_A_SENSE.fullmatch, told)
    others = set(told).difference(senses, signs, fillers, NEGATIONS, NEUTRAL)
    is_mixed = bool(senses) and not {"online", "up", "ok", "success"}.isdisjoint(told)
    return not told or (bool(senses or signs) and not others and not is_mixed)


def names_trouble(text: str) -> bool:
    """Return whether the name of a column has a word such as ``loss`` or ``error``."""
    has_word = any(word in FAULTS or TROUBLE.fullmatch(word) for word in words(text))
    return has_word or speaks_of_failure(text) or is_of_outages(text)


def require_sense(table: Table, cells: Cells, options: Options, column: str, *, of_matrix: bool = False) -> None:
    """Raise DataError for values such as 1 and 0, if neither the column's name nor the options say which is online.

    The name of a column ``of_matrix`` is a device's, so it never decides.
    """
    pairs = [] if has_certain_sense(column) and not of_matrix else TRUTH.split()
    if names_trouble(column):  # it may be the fault that is active
        pairs += ["active/inactive", "present/absent"]
    if not pairs:
        return
    answers = _meanings(" ".join(pairs))
    distinct = cells[~cells.text.duplicated().to_numpy()]
    spelt = distinct.text.map(_word)
    given = {word for value in (*options.online, *options.offline) for word in _spellings(value)}
    is_answer = spelt.isin(list(answers)).to_numpy()
    is_given = spelt.isin(list(given)).to_numpy()
    deciding = "" if of_matrix else column
    guessed = looked_up(distinct, replace(options, online=(), offline=()), deciding)
    agrees = (guessed == looked_up(distinct, options, deciding))[is_answer & is_given]
    is_confirmed = len(agrees) > 0 and agrees.all()  # trace.online: 1 leaves no doubt about 0
    if is_confirmed or is_given[is_answer].all():
        return
    meant = spelt.map(answers)
    yes = ",".join(distinct.text[meant == ONLINE]) or "1"
    no = ",".join(distinct.text[meant == OFFLINE]) or "0"
    raise DataError(
        f"{table.source}: the name {column!r} does not say for certain which of {listed(distinct[is_answer])} means "
        f"online. If {yes} means that a device is offline, set trace.online: {no} and trace.offline: {yes}. If it "
        f"means online, set trace.online: {yes} and trace.offline: {no}"
    )


def assume_online(table: Table, options: Options) -> list[str]:
    """Return the assumption that rows without a state are times online, or warn if a title suggests otherwise."""
    if options.intervals:
        return []
    if title := next(filter(is_of_outages, table.titles), None):
        table.warnings.append(
            f"rows are read as times online, though {title[:80]!r} suggests outages; set trace.intervals to offline "
            "or online"
        )
        return []
    return [
        "rows are read as the times when a device is online; if they are outages, set trace.intervals: offline, "
        "or pass --trace-option intervals=offline"
    ]


def _spellings(value: Value) -> list[str]:
    if isinstance(value, bool):
        return ["true", "yes", "on"] if value else ["false", "no", "off"]
    return [_word(str(value))]


def _word(text: str) -> str:
    word = plain(text).casefold().rstrip(".")
    with suppress(ValueError):
        return f"{float(word.replace(',', '.')):g}"
    return word
