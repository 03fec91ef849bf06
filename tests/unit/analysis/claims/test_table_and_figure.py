"""Claims as readers see them: table, figure, and lines in a terminal."""

import os
import re
import subprocess
import sys
from contextlib import suppress

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import (
    COLUMNS,
    MISPRINT,
    NOT_RUN,
    VERDICTS,
    WITHHELD,
    ClaimResult,
    from_table,
    to_table,
)
from outagefl.analysis.tables.engine.writers import write_csv
from outagefl.analysis.tables.standard.claims import sort_claims
from outagefl.commands.claims import format_claims
from outagefl.commands.results import show_results
from outagefl.errors import ConfigError, DataError
from tests.paths import REPOSITORY

WORKFLOW = REPOSITORY / "workflow"
DECIDED = [verdict for verdict in VERDICTS if verdict not in (NOT_RUN, MISPRINT)]
NAN = np.nan
TEXT = "A claim that goes on and on, for so many words that no line of a terminal could hold it to its very end"


def evaluated(count=40):
    """Claims of two studies and all units and verdicts, some not run, with wild intervals."""
    rng = np.random.default_rng(0)
    rows = []
    for place in range(count):
        verdict = NOT_RUN if place % 5 == 4 else DECIDED[place % len(DECIDED)]
        says, unit = [("effect", "points"), ("about", "%"), ("effect", "×"), ("finding", "share")][place % 4]
        ours = NAN if verdict == NOT_RUN else rng.uniform(0.5, 9)
        wide = rng.choice([0.2, 2, 500])
        ends = (ours / wide, ours * wide) if unit == "×" else (ours - wide, ours + wide)
        row = {"id": f"X{place}-claim", "study": "sfg" if place % 3 else "dflaa", "verdict": verdict, "says": says}
        row |= {
            "family": "other",
            "text": TEXT,
            "source": "Table 3",
            "published": NAN if place % 7 == 0 else 4.0,
            "unit": unit,
        }
        row |= {"ours": ours, "low": ends[0], "high": ends[1], "p": 0.0004, "p_against": 1.0, "n": 3 * (ours == ours)}
        row |= {
            "scale": "quick",
            "protocol": "released" if place % 6 == 0 else "paper",
            "ran": "digits",
            "data": "JPEG",
        }
        rows.append(row | {"note": NAN})
    return pd.DataFrame(rows).reindex(columns=COLUMNS)


def test_decided_claims_come_first_then_open_ones_and_those_that_were_not_run_last():
    verdicts = list(sort_claims(evaluated())["verdict"])
    measured = [verdict for verdict in verdicts if verdict != NOT_RUN]
    is_open = [verdict in ("unresolved", "too close to call here", *WITHHELD) for verdict in measured]
    assert is_open == sorted(is_open)
    assert set(is_open) == {False, True}
    assert set(verdicts[len(measured) :]) == {NOT_RUN}


def with_errata():
    """Claims of which one is a headline claim, and a misprint."""
    frame = evaluated().astype({"note": object})
    frame.loc[12, ["family", "verdict"]] = "headline", "reproduced"
    frame.loc[3, ["family", "verdict", "note"]] = "errata", MISPRINT, "the paper has it right elsewhere: (5)"
    return frame


def test_headline_claims_are_first_and_errata_last():
    frame = with_errata()
    shown = sort_claims(frame)
    assert [shown["id"].iloc[0], shown["id"].iloc[-1]] == ["X12-claim", "X3-claim"]
    text = format_claims(frame, 160)
    assert text.index("\nsfg: ") < text.index("\ndflaa: ")
    lines = text.partition("\ndflaa: ")[2].splitlines()
    assert lines[[line.startswith("claim ") for line in lines].index(True) + 1].startswith("X12-claim (released)")


def test_verdicts_are_read_as_they_were_written(tmp_path):
    write_csv(evaluated(), tmp_path / "claims.csv")
    back = read_claims(tmp_path / "claims.csv")
    assert back["p"].equals(evaluated()["p"])
    assert list(back["verdict"]) == list(evaluated()["verdict"])


def test_lines_fit_a_terminal_and_show_every_claim_that_was_tested():
    lines = format_claims(evaluated(), 120).splitlines()
    assert max(map(len, lines)) <= 120
    assert "[[" not in "".join(lines)
    assert max(map(len, format_claims(evaluated(), 160).splitlines())) == 160
    assert all((f"X{place}-claim" in "\n".join(lines)) == (place % 5 != 4) for place in range(40))
    assert [
        line
        for line in lines
        if line.startswith("X1-claim ") and "≈" in line and "holds (size uncertain" in line and "size open" not in line
    ]
    assert [line for line in lines if line.startswith("sfg: 21 of 26 claims") and "report.html" in line]


@pytest.mark.parametrize(
    ("content", "message"),
    [
        (None, "claims.csv: no such file.*`outagefl reproduce --scale tiny`"),
        ("", "not a table of claims"),
        ("id,study\n", "it lacks the column 'verdict'"),
    ],
)
def test_what_is_no_table_of_claims_is_told(tmp_path, content, message):
    (folder := tmp_path / "tiny").mkdir()
    if content is not None:
        (folder / "claims.csv").write_text(content)
    with pytest.raises(DataError if content is not None else ConfigError, match=message):
        read_claims(folder / "claims.csv")


def command(folder):
    return [sys.executable, "-m", "outagefl", "claims", str(folder)]


@pytest.mark.slow
def test_the_command_cuts_nothing_where_there_is_no_terminal(tmp_path):
    write_csv(evaluated(), tmp_path / "claims.csv")
    done = subprocess.run(command(tmp_path), cwd=WORKFLOW, capture_output=True, text=True, check=True)
    assert done.stdout == format_claims(evaluated(), sys.maxsize) + "\n"
    assert done.stdout.count(TEXT) == 32
    assert "direction holds, size open" in done.stdout


@pytest.mark.slow
def test_the_command_fills_the_terminal(tmp_path):
    write_csv(evaluated(), tmp_path / "claims.csv")
    here, there = os.openpty()
    environment = {**os.environ, "COLUMNS": "140"}
    with subprocess.Popen(command(tmp_path), cwd=WORKFLOW, stdout=there, env=environment) as process:
        os.close(there)
        shown = b""
        with suppress(OSError):  # how a terminal ends
            while part := os.read(here, 4096):
                shown += part
    os.close(here)
    assert process.returncode == 0
    assert max(map(len, shown.decode().splitlines())) == 140


@pytest.mark.slow
def test_a_reader_who_leaves_ends_the_command_quietly(tmp_path):
    write_csv(evaluated(2000), tmp_path / "claims.csv")  # more than a pipe holds
    with subprocess.Popen(command(tmp_path), cwd=WORKFLOW, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as process:
        process.stdout.readline()
        process.stdout.close()
        told = process.stderr.read()
    assert (process.returncode, told) == (0, b"")


def test_a_verdict_names_its_limits_and_the_runs():
    told = format_claims(
        evaluated(4).assign(fidelity="reduced", differences="any wording", settings_run=1, settings_claimed=12), 999
    )
    assert re.search(r"holds \(run in 1 of 12 settings, reduced\)", told)
    assert "theory, reduced" in told
    assert "Runs: digits; JPEG" in told


def test_a_table_of_an_earlier_release_gets_its_limits_from_the_stored_differences(tmp_path):
    own = "the source gives no settings, so the full ones are our own"
    old = evaluated(3).drop(columns=["settings_run", "settings_claimed", "own_settings"])
    write_csv(
        old.assign(differences=["1 of the claim's 12 settings; other", f"other; {own}", ""]), tmp_path / "old.csv"
    )
    partial, unpublished, plain = from_table(read_claims(tmp_path / "old.csv"))
    assert (partial.settings_run, partial.settings_claimed) == (1, 12)
    assert np.isnan([unpublished.settings_run, plain.settings_run]).all()
    assert [each.own_settings for each in (partial, unpublished, plain)] == [False, True, False]


def test_a_table_of_an_earlier_release_has_stand_ins_only_where_the_notes_reduced_the_fidelity(tmp_path):
    notes = ["images JPEG-recompressed", "features: a, b", "3 images converted to colour from grey"]
    old = evaluated(3).drop(columns="stand_in").assign(data=notes, differences=notes)
    write_csv(old.assign(fidelity=["reduced", "as published", "reduced"]), tmp_path / "old.csv")
    assert [each.stand_in for each in from_table(read_claims(tmp_path / "old.csv"))] == [True, False, False]


def test_the_limits_of_a_result_survive_the_file(tmp_path):
    written = [ClaimResult(id="A", own_settings=True), ClaimResult(id="B", settings_run=2, settings_claimed=8)]
    write_csv(to_table(written), tmp_path / "claims.csv")
    first, second = from_table(read_claims(tmp_path / "claims.csv"))
    assert (first.own_settings, second.own_settings) == (True, False)
    assert (second.settings_run, second.settings_claimed) == (2, 8)


def test_a_study_without_a_leading_claim_is_told_where_its_claims_are(tmp_path, capsys):
    write_csv(evaluated(), tmp_path / "claims.csv")
    show_results(tmp_path)
    assert "sfg\n  Claims     `outagefl claims` lists them." in capsys.readouterr().out
