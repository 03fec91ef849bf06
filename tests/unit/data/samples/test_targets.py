"""Numbers and tokens as targets: from tables, arrays and Python objects to a prepared data set."""

import json
import re
import warnings

import numpy as np
import pandas as pd
import pytest
import torch
from sklearn.datasets import load_diabetes

import outagefl
from outagefl.analysis.steps.description import write_description
from outagefl.api import DataSplits, from_torch
from outagefl.data import holdout, image_data
from outagefl.data.samples.summary import summarise
from outagefl.data.targets import NO_TARGET
from outagefl.errors import DataError
from outagefl.interactive.objects import GivenObjects
from outagefl.simulation.models import cnn, lstm, mlp
from outagefl.study.objectives import with_objective
from tests.support.own_data import assert_refused, prepared, sensors, written

N = NO_TARGET
TOKENS = np.arange(500, 540).reshape(10, 4)
FLOATS = np.random.default_rng(0).normal(size=(10, 3))


def saved(folder, **arrays):
    np.savez(folder / "a.npz", **arrays)
    return folder / "a.npz"


def warnings_of(folder):
    return " ".join(summarise(folder / "prepared").warnings)


def test_the_objective_chooses_the_targets():
    spec = with_objective({"dataset": {"kind": "own_data"}, "objective": {"kind": "regression"}})
    assert spec["dataset"] == {"kind": "own_data", "targets": "numbers"}


@pytest.mark.parametrize("columns", ["pressure", ["pressure", "tilt"]])
def test_columns_of_numbers_keep_their_values_and_are_no_features(tmp_path, columns):
    table = sensors().assign(label=np.arange(60) % 7, split=["train"] * 55 + ["test"] * 5)
    data = prepared(written(tmp_path / "a.csv", table), targets="numbers", label_column=columns, split_column="split")
    names = np.ravel(columns).tolist()
    assert (data.targets, data.classes, data.sample_shape) == ("numbers", tuple(names), (3 - len(names),))
    assert np.array_equal(data.y_test, table[names][55:].to_numpy(np.float32))
    assert "numeric target" in summarise(tmp_path / "prepared").summary
    assert "the targets are not rescaled" in warnings_of(tmp_path)


@pytest.mark.parametrize(
    ("options", "facts"),
    [
        ({"targets": "numbers"}, ["label", "'sit'", "not a finite number"]),
        ({"label_column": "tilt", "ignore_columns": ["label"]}, ["continuous", "objective: {kind: regression}"]),
        ({"label_column": ["tilt", "pressure"]}, ["expected one column of classes", "regression"]),
        ({"targets": "numbers", "label_column": ["tilt", "presure"]}, ["'presure'", "pressure"]),
        ({"targets": "tokens"}, ["dataset.text_column"]),
        ({"targets": "tokens", "text_column": "label", "label_column": "tilt"}, ["tilt; expected none"]),
        ({"padding": 0}, ["dataset.padding: 0 does not apply"]),
    ],
)
def test_a_table_that_does_not_fit_its_targets_is_refused(tmp_path, options, facts):
    assert_refused(written(tmp_path / "a.csv", sensors()), *facts, **options)


@pytest.mark.parametrize("y", [FLOATS[:, 0], FLOATS[:, :2], np.arange(10) * 7])
def test_arrays_of_numbers_stay_with_their_samples_in_every_split(tmp_path, y):
    data = prepared(saved(tmp_path, x=y.reshape(10, -1) * 1.0, y=y), targets="numbers")
    holdout.create({"dataset": {"kind": "a"}, "holdout": 0.25}, {"dataset": tmp_path / "prepared"}, tmp_path / "held")
    held = image_data.load(tmp_path / "held")
    assert (len(data.y_test), len(held.y_train), len(held.y_test)) == (2, 6, 2)
    for each in (data, held):
        assert np.array_equal(each.x_train, each.y_train)
        assert np.array_equal(each.x_test, each.y_test)


def test_leaf_gives_numbers(tmp_path):
    content = {"user_data": {"ann": {"x": FLOATS.tolist(), "y": [0.5] * 10}}}
    data = prepared(written(tmp_path / "a.json", json.dumps(content)), targets="numbers")
    assert data.y_test.tolist() == [[0.5], [0.5]]
    assert "constant in training: y" in warnings_of(tmp_path)


@pytest.mark.parametrize(
    ("x", "y", "options", "inputs", "targets"),
    [
        ([7, 9, 8, 5], None, {}, [7, 9, 8], [9, 8, 5]),
        ([7, 9, 0, 0], None, {"padding": 0}, [7, 9, 0], [9, N, N]),
        ([3, 7, 9, 8], None, {"padding": 3}, [7, 9, 8], [9, 8, N]),
        ([7, 0, 9, N], None, {}, [7, 0, 9], [0, 9, N]),
        ([7, 9, 8, 5], [9, 8, 5, 40], {}, [7, 9, 8, 5], [9, 8, 5, 40]),
        ([7, 9, 8, 5], [N, N, 8, 5], {}, [7, 9, 8], [N, 8, 5]),
        ([7, 9, 8, N], 40, {}, [7, 9, 8, 0], [N, N, 40, N]),
    ],
    ids=["shifted", "padded", "padded in front", "-100", "given", "labels with a prompt", "last only"],
)
def test_tokens_keep_their_numbers_and_padding_has_no_target(tmp_path, x, y, options, inputs, targets):
    arrays = {"x": [x] * 5} | ({} if y is None else {"y": [y] * 5})
    data = prepared(saved(tmp_path, **arrays), targets="tokens", **options)
    given = from_torch([(torch.tensor(x), y)] * 5, targets="tokens", **options)
    for found in ((data.x_test, data.y_test), given.test):
        assert [each.tolist() for each in found] == [[inputs], [targets]]
    assert len(data.classes) == data.vocabulary == given.vocabulary == max(*inputs, *targets) + 1
    assert data.targets == "tokens"


def test_parts_and_users_of_sequences_without_targets(tmp_path):
    x = np.where(np.arange(10)[:, None] == 2, [9, N, N, N], TOKENS)
    arrays = {"x_train": x, "x_test": TOKENS[:1], "user_train": np.arange(10), "user_test": [4]}
    data = prepared(saved(tmp_path, **arrays), targets="tokens", vocabulary=600)
    assert data.writers.train.tolist() == [0, 1, 3, 4, 5, 6, 7, 8, 9]
    assert "without a target that are left out: 1 of 11" in data.note
    assert summarise(tmp_path / "prepared").summary.startswith("27 tokens to predict in training, 9 training samples")


def test_texts_give_their_next_characters(tmp_path):
    table = pd.DataFrame({"text": ["abc", "ca", "cb"], "split": ["train", "train", "test"]})
    data = prepared(written(tmp_path / "a.csv", table), targets="tokens", text_column="text", split_column="split")
    assert (data.x_train.tolist(), data.y_train.tolist()) == ([[2, 3], [4, 2]], [[3, 4], [2, N]])


def test_targets_that_are_not_the_next_tokens_get_a_warning(tmp_path):
    prepared(saved(tmp_path, x=TOKENS, y=TOKENS[::-1]), targets="tokens")
    assert "not the next tokens" in warnings_of(tmp_path)


@pytest.mark.parametrize(
    ("arrays", "options", "facts"),
    [
        ({"x": FLOATS, "y": [np.nan] * 10}, {"targets": "numbers"}, ["y[0]: nan"]),
        ({"x": FLOATS, "y": np.full((10, 2), "a")}, {"targets": "numbers"}, ["expected numbers of shape"]),
        ({"x": FLOATS, "y": FLOATS}, {}, ["not one-hot", "regression", "next_token"]),
        ({"x": FLOATS}, {"targets": "tokens"}, ["numeric features", "predicts tokens"]),
        ({"x": TOKENS, "y": TOKENS[:, 1:]}, {"targets": "tokens"}, ["(10, 3)", "of shape (10, 4)"]),
        ({"x": TOKENS[:, :1]}, {"targets": "tokens"}, ["no token has a target"]),
        ({"x": TOKENS, "y": TOKENS + 1}, {"targets": "tokens", "vocabulary": 540}, ["y[9]", "token 540"]),
        ({"x": TOKENS * 5000}, {"targets": "tokens"}, ["limit: 1,000,000"]),
        ({"text": TOKENS}, {"targets": "tokens"}, ["expected x, or x_train and x_test"]),
    ],
)
def test_arrays_that_do_not_fit_their_targets_are_refused(tmp_path, arrays, options, facts):
    assert_refused(saved(tmp_path, **arrays), *facts, **options)


def test_items_may_be_bare_sequences_of_any_length():
    data = from_torch([[5, 6], [1, 2, 3], np.array([4, 4, 4, 4])], [torch.tensor([2, 1])], targets="tokens")
    assert (data.train[1].tolist(), data.test[1].tolist()) == ([[6, N, N], [2, 3, N], [4, 4, 4]], [[1, N, N]])


@pytest.mark.parametrize(
    ("items", "targets", "message"),
    [
        ([(FLOATS[0], 0.5)], "classes", r"item 0: label 0.5; .* objective: \{kind: regression\}"),
        ([(FLOATS[0], 0.5), (FLOATS[0], [1, 2])], "numbers", "item 1: label .* like that of the first"),
        ([(FLOATS[0], 0.5), (FLOATS[0], np.inf)], "numbers", "item 1: inf"),
        ([(FLOATS[0], "cat")], "numbers", "item 0: target 'cat'; expected a number"),
        ([FLOATS[0]], "tokens", "item 0: values of type float64; expected integer tokens"),
        ([([1, 2, 3], [2, 3])], "tokens", r"item 0: targets of shape \(2,\)"),
        ([[1, -2]], "tokens", "item 0: token -2"),
        ([[1, 2]], "token", "targets: unknown value 'token'"),
    ],
)
def test_an_item_that_does_not_fit_its_targets_is_named(items, targets, message):
    with pytest.raises(DataError, match=message):
        from_torch(items, targets=targets)


@pytest.mark.parametrize(
    ("y", "message"),
    [(np.full((10, 1), np.nan, np.float32), "target 0 holds nan"), (np.ones((10, 2), np.float32), "names in classes")],
)
def test_the_targets_of_a_plugin_are_checked(y, message):
    part = FLOATS.astype(np.float32), y
    with pytest.raises(DataError, match=message):
        image_data._check(DataSplits("own", ["load"], part, part), "own")


def test_whole_numbers_with_hundreds_of_values_are_taken_for_regression(tmp_path):
    x, y = load_diabetes(return_X_y=True)
    prepared(saved(tmp_path, x=x, y=y))
    expected = r"214 different whole numbers from 25 to 346.* likely a regression task.*objective: \{kind: regression\}"
    assert re.search(expected, summarise(tmp_path / "prepared").warnings[0])
    with warnings.catch_warnings(action="error", category=UserWarning), pytest.raises(UserWarning, match=expected):
        outagefl.compare(dataset=(x, y), model=lambda *_: pytest.fail("the warning must precede the training"))


@pytest.mark.parametrize(
    ("dataset", "shape"),
    [((FLOATS, FLOATS[:, 0]), (2, 1)), ((FLOATS, np.arange(10) % 2), (2,)), ((TOKENS, TOKENS + 1), (2, 4))],
)
def test_the_type_of_the_labels_tells_the_targets_of_a_bare_loss(dataset, shape):
    given = GivenObjects.of(None, dataset, None, lambda outputs, targets: outputs.sum())
    assert given.functions["dataset"](None).test[1].shape == shape


def test_many_real_classes_get_no_warning():
    with warnings.catch_warnings():
        warnings.simplefilter("error")
        given = GivenObjects.of(None, (np.ones((600, 2)), np.arange(600) % 200), None)
    assert len(given.functions["dataset"](None).classes) == 200


def test_tokens_that_are_read_as_classes_get_a_warning(tmp_path):
    prepared(saved(tmp_path, x=np.arange(600).reshape(300, 2), y=np.arange(300) % 60 * 9), integers="tokens")
    assert "renumbered from 0; if they are tokens, set objective: {kind: next_token}" in warnings_of(tmp_path)


def test_the_packaged_networks_return_what_the_targets_need(tmp_path):
    data = prepared(saved(tmp_path, x=TOKENS), targets="tokens")
    network = lstm.build(data.sample_shape, len(data.classes), hidden=[4])
    x = torch.tensor(data.x_test).long()
    assert network(x).shape == (2, 3, 540)
    torch.testing.assert_close(network(x)[:, :2], network(x[:, :2]))  # no position sees a later one
    data = prepared(saved(tmp_path, x=np.ones((10, 1, 4, 4)), y=FLOATS), targets="numbers")
    for network in (
        mlp.build(data.sample_shape, 3, hidden=[4]),
        cnn.build(data.sample_shape, 3, channels=[2], hidden=[]),
    ):
        assert network(torch.tensor(data.x_test)).shape == data.y_test.shape


@pytest.mark.slow
@pytest.mark.parametrize(("arrays", "targets"), [({"x": TOKENS}, "tokens"), ({"x": FLOATS, "y": FLOATS}, "numbers")])
def test_data_without_classes_are_described(tmp_path, arrays, targets):
    prepared(saved(tmp_path, **arrays), targets=targets)
    output = {name: str(tmp_path / f"out.{name}") for name in ("classes", "reading", "pdf", "png")}
    write_description(output, {"dataset": str(tmp_path / "prepared")}, "dataset", "Own data")
    assert pd.read_csv(output["classes"]).iloc[-1].tolist() == ["all", 8, 2]


@pytest.mark.slow
@pytest.mark.parametrize(
    ("objective", "dataset", "model", "score"),
    [
        ("regression", (np.tile(FLOATS, (9, 1)), np.tile(FLOATS[:, 0], 9)), {"kind": "mlp", "hidden": [8]}, "rmse"),
        ("next_token", np.tile(TOKENS % 5, (9, 1)), None, "perplexity"),
    ],
)
@pytest.mark.filterwarnings("ignore:.*also among the training samples")
def test_compare_learns_from_arrays_without_classes(objective, dataset, model, score):
    setting = {"objective": objective, "partition": "iid", "availability": "always", "clients": 2, "rounds": 8}
    found = outagefl.compare(
        study="fedswe", methods=["fedavg_active"], seeds=1, dataset=dataset, model=model, cores=1, **setting
    )
    curve = found.metrics.query("metric == @score").sort_values("round")["value"]
    assert curve.iloc[-1] < curve.iloc[0]
