"""A value that means "nothing here" gets one warning, and ordinary data get none."""

import numpy as np
import pandas as pd
import pytest

from outagefl.data import image_data
from outagefl.data.samples.summary import summarise
from outagefl.data.samples.torch_dataset import from_torch
from outagefl.errors import DataError
from outagefl.execution.provenance.input_summaries import summarise_source
from tests.support.own_data import written

ROWS = np.arange(300)
NOISE = np.random.default_rng(0).normal(size=(3, 300))
RAIN = np.exp(NOISE[2])
TOKENS = np.random.default_rng(0).integers(1, 12, (300, 20))
IS_PADDING = np.arange(20) >= 8 + ROWS[:, None] % 13


def of_table(tmp_path, targets, **columns):
    source = written(
        tmp_path / "t.csv", pd.DataFrame({"wind": NOISE[0], "heat": NOISE[0, ::-1], "label": NOISE[1]} | columns)
    )
    return summarise_source("dataset", {"kind": "own_data", "targets": targets}, source).warnings


def of_items(tmp_path, *parts, **options):
    image_data.save(tmp_path / "p", from_torch(*parts, **options))
    return summarise(tmp_path / "p").warnings


def with_code(values, code):
    return np.where(ROWS % 13 == 0, code, values)


@pytest.mark.parametrize(
    ("column", "values", "code"),
    [
        *[("label", RAIN, code) for code in (-200, -1, -99.9, 999, 255)],
        ("label", ROWS % 5, 99),
        ("wind", RAIN, -9999),
        ("wind", 300 * RAIN, -200),
    ],
)
def test_a_code_for_missing_numbers_is_found(tmp_path, column, values, code):
    [warning] = of_table(tmp_path, "numbers", **{column: with_code(values, code)})
    assert f": {code} in " in warning
    assert column in warning


@pytest.mark.parametrize(
    "values",
    [RAIN * (ROWS % 4 == 0), with_code(RAIN + 50, 0), NOISE[2].clip(-1, 1), ROWS % 3 - 1, 10 ** (ROWS % 3), ROWS % 100],
)
def test_zeros_limits_and_scales_are_no_codes(tmp_path, values):
    assert not of_table(tmp_path, "numbers", label=values)
    assert not of_table(tmp_path, "numbers", wind=values)


@pytest.mark.parametrize(("token", "side"), [(0, "end"), (12, "end"), (0, "start")])
def test_padding_is_found_unless_it_is_marked(tmp_path, token, side):
    rows = np.where(IS_PADDING, token, TOKENS)[:, :: 1 if side == "end" else -1]
    [warning] = of_items(tmp_path, rows, targets="tokens")
    assert f"the token {token} fills the {side}" in warning
    assert not of_items(tmp_path, rows, targets="tokens", padding=token)


@pytest.mark.parametrize("rows", [TOKENS % 3, np.where(np.arange(20) == 19, 0, TOKENS)])
def test_frequent_tokens_and_a_closing_token_are_no_padding(tmp_path, rows):
    assert not of_items(tmp_path, rows, targets="tokens")


@pytest.mark.parametrize("name", ["#N/A", "#DIV/0!", "#WERT!", "Err:502", "-", "unknown"])
def test_an_error_value_among_labels_or_users_is_found(tmp_path, name):
    names = with_code((ROWS % 2).astype(str), name)
    [of_label] = of_table(tmp_path, "classes", label=names)
    [of_user] = of_table(tmp_path, "numbers", user=names)
    assert f"the label {name} is read as a class" in of_label
    assert of_user.endswith(f"without a user: {name}")


@pytest.mark.parametrize("targets", ["classes", "numbers"])
def test_an_index_as_the_third_value_is_named(tmp_path, targets):
    items = list(zip(NOISE.T, ROWS % 2, ROWS, strict=True))
    with pytest.raises(DataError, match="third value of an item is read as its user"):
        from_torch(items, targets=targets)
    assert "third value" in of_items(tmp_path, items[:200], items[200:], targets=targets)[0]


def test_a_rising_series_is_no_leak_unless_its_windows_overlap_the_targets(tmp_path):
    windows = np.lib.stride_tricks.sliding_window_view(RAIN.cumsum() / 100, 10)
    assert not of_items(tmp_path, [(each[:6], each[6:]) for each in windows], targets="numbers")
    [warning] = of_items(tmp_path, [(each[:6], each[4:]) for each in windows], targets="numbers")
    assert "give away the targets 'y0', 'y1': x[:, 4], x[:, 5];" in warning
