"""Every row and column of a user's published values either describes a run or causes a warning."""

import shutil

import pytest
import yaml

from outagefl.execution.project import Project
from outagefl.packaged import CONFIG
from tests.unit.test_plugins import write

pytestmark = pytest.mark.usefixtures("no_plugins")

STUDY = {
    "title": "Mine",
    "engine": "server",
    "setting": {
        "dataset": "digits",
        "model": {"kind": "mlp", "hidden": []},
        "partition": "iid",
        "clients": 4,
        "rounds": 100,
        "availability": "always",
        "training": {"steps": 1, "batch_size": 8, "learning_rate": 0.1},
    },
    "analysis": {"published": "values.csv", "curves": "curves.csv"},
    "methods": {"base": {"rule": "fedavg_active"}, "new": {"rule": "fedavg_all"}},
    "seeds": 2,
    "experiments": {
        "main": {"title": "Main", "methods": ["base", "new"]},
        "large": {"title": "Large", "methods": ["base"], "setting": {"clients": 20, "rounds": 500}, "skip": True},
    },
}
VALUES = "table,method,metric,target,mean,sd"


@pytest.fixture
def warnings(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def of(values="", curves="", **given):
        scales = {"scales/quick.yaml": "setting: {rounds: 3}", "scales/medium.yaml": "setting: {rounds: 30}"}
        files = {"study.yaml": yaml.safe_dump(STUDY), "values.csv": values, "curves.csv": curves}
        write(tmp_path / "mine", files | scales)
        return Project.resolve({"studies": ["./mine"], **given}).warnings

    return of


def table(columns, *cells, method="base"):
    return "\n".join([f"{VALUES},{columns}", *(f"1,{method},test,,90,,{each}" for each in cells)])


def test_a_row_may_describe_any_scale_a_skipped_experiment_or_an_override(warnings):
    values = table("rounds,clients", "3,4", "30,", "1e2,4.0", "500,20", "30,7", ",")
    assert warnings(values, overrides={"mine": {"setting": {"clients": 7}}}, only=["mine/main"]) == []


def test_a_mistyped_value_is_named_with_its_line_and_the_nearest_valid_one(warnings):
    values = table("dataset.kind", "digits", "Digit").replace("\n", "\n\n", 1)
    assert warnings(values) == [
        "mine/values.csv: line 4 is not used: dataset.kind: 'Digit' matches no run of the row's method; the nearest "
        "valid value is 'digits'"
    ]


@pytest.mark.parametrize(
    ("values", "expected"),
    [
        (table("rounds", "400"), "rounds: '400' matches no run of the row's method; the nearest valid value is '500'"),
        (table("rounds", "500", method="new"), "the nearest valid value is '100'"),
        (table("rounds,clients", "100,20"), "clients: '20' matches no run of the row's method with its other settings"),
        (table("partition.alpha", "0.1"), "leave the cell empty"),
        (table("ronds", "100"), "line 2 is not used: unknown column 'ronds'; did you mean 'rounds'?"),
        (table("rounds", "100", method="bsae"), "line 2 is not used: unknown method 'bsae'; did you mean 'base'?"),
        (table("rounds", "100", method=""), "unknown method ''"),
        (table("mean", "91"), "the column 'mean' occurs more than once"),
        (table("rounds", "100,4"), "line 2: more cells than the 7 columns"),
    ],
)
def test_each_way_to_match_no_run_gives_one_warning(warnings, values, expected):
    (warning,) = warnings(values)
    assert expected in warning


def test_the_points_of_a_curve_share_a_warning(warnings):
    points = [f"2,base,{time},0,50,5" for time in range(8)]
    (warning,) = warnings(curves="\n".join(["figure,method,time,time_error,accuracy,clients", *points]))
    assert warning.startswith("mine/curves.csv: lines 2, 3, 4, 5, 6 and 3 more are not used: clients: '5'")
    assert warning.endswith("the nearest valid value is '4'")


@pytest.mark.parametrize("scale", sorted(file.stem for file in (CONFIG / "scales").glob("*.yaml")))
def test_the_tables_of_the_papers_give_no_warning(tmp_path, monkeypatch, scale):
    monkeypatch.chdir(tmp_path)
    assert Project.resolve({"scale": scale, "studies": ["fedswe", "dflaa"], "offline": True}).warnings == []


def test_in_a_copy_of_a_papers_table_only_the_users_rows_are_checked(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    shutil.copytree(CONFIG / "published", "config/published")
    file = tmp_path / "config/published/dflaa.csv"
    lines = file.read_text(encoding="utf-8").splitlines()
    file.write_text("\n".join([*lines, lines[1].replace(",dflaa,", ",mine,")]), encoding="utf-8")
    (warning,) = Project.resolve({"studies": ["dflaa"]}).warnings
    assert f"line {len(lines) + 1} is not used: unknown method 'mine'" in warning
