"""Accounts of files, rows and columns, and the notes and warnings that come of them."""

import numpy as np

from outagefl.data.accounting import Account, audit, notes_and_warnings
from outagefl.data.notes import NoteKind


def test_an_input_that_was_used_whole_or_has_no_account_gets_no_note():
    lines = Account("line", 31)
    lines.use("header")
    lines.use("rows", np.int64(28))
    lines.skip("that are blank", np.int64(2), kind=None)
    lines.skip("with comments", 0)
    assert audit([lines]) == audit([]) == []


def test_harmless_skips_are_notes_and_probable_losses_are_warnings():
    lines = Account("line", 1500)
    lines.use("rows", 1498)
    lines.skip("with comments", 2)
    columns = Account("column", 11)
    columns.use("label")
    columns.skip("that are not read", list("abcdefghij"), NoteKind.DATA_LOSS, "List them in ignore_columns")
    assert notes_and_warnings(audit([lines, columns])) == (
        ("lines with comments: 2 of 1,500",),
        ("columns that are not read: a, b, c, d, e, f, g, h and 2 more. List them in ignore_columns",),
    )


def test_counts_that_do_not_add_up_are_a_warning():
    lines = Account("line", 31)
    lines.use("header")
    lines.use("rows", 20)
    lines.skip("that are blank", 1, kind=None)
    [note] = audit([lines])
    assert note.kind is NoteKind.DATA_LOSS
    assert note == (
        "the input has 31 lines, but its reader accounts for 22 (1 as header, 20 as rows, 1 skipped), so 9 may have "
        "been lost or merged with others"
    )
    lines.use("rows", 11)
    assert audit([lines])[0].endswith("so 2 may have been counted twice")
