"""A rule that is tried from Python: page and notebook work as printed, and mistakes are named."""

import json
import re
import subprocess
import sys

import pytest
from matplotlib.text import Text

import outagefl
from outagefl.errors import ConfigError, TrainingError
from outagefl.simulation.rules.server import fedavg_active
from tests.paths import REPOSITORY

SMALL = {"seeds": 1, "rounds": 1, "clients": 5}

BEFORE = """
import sys; sys.modules["snakemake"] = None  # an import of it fails
"""


def rows(text):
    """Method → the numbers in its row of a printed table."""
    found = re.findall(r"^ *([A-Za-z][A-Za-z -]*?) +(\d+\.\d+ ±.*)$", text.replace("\xa0", " "), re.MULTILINE)
    return {name: list(map(float, re.findall(r"-?\d+\.\d+", cells.replace("−", "-")))) for name, cells in found}


def half_life(view, *, rounds=2):
    return 0.5 ** (view.gap(view.lag) / rounds)


@pytest.mark.slow
def test_the_example_of_the_readme_ends_in_its_answer(capsys):
    readme = (REPOSITORY / "README.md").read_text()
    [example] = re.findall(r"```python\n(.*?)```", readme, re.DOTALL)
    exec(example, {})
    printed = capsys.readouterr().out
    assert list(rows(readme)) == ["DFedAvg", "half life"]
    for method, numbers in rows(readme).items():
        assert rows(printed)[method] == pytest.approx(numbers, abs=0.5)  # processors round differently
    for text in (readme, printed):
        assert re.search(r"half life .*† .* undecided", text)


@pytest.mark.slow
def test_the_page_and_the_notebook_work_as_printed_without_snakemake(tmp_path):
    page = re.findall(r"```python\n(.*?)```", (REPOSITORY / "docs/how_to/python.md").read_text(), re.DOTALL)
    cells = json.loads((REPOSITORY / "docs/how_to/python.ipynb").read_text())["cells"]
    magic, *notebook = ["".join(cell["source"]) for cell in cells if cell["cell_type"] == "code"]
    assert magic == "%matplotlib inline"
    assert notebook[0] == page[0].strip()  # so it is run once
    (tmp_path / "printed.py").write_text("\n".join([BEFORE, *page, *notebook[1:]]))
    command = [sys.executable, "printed.py"]
    environment = {"PYTHONPATH": str(REPOSITORY / "workflow"), "PATH": "/usr/bin:/bin"}
    done = subprocess.run(command, cwd=tmp_path, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    documented = rows((REPOSITORY / "docs/how_to/python.md").read_text())
    assert list(documented) == ["DFedAvg", "SFG-Cut", "half life"]
    for method, numbers in documented.items():
        assert rows(done.stdout)[method] == pytest.approx(numbers, abs=0.1)  # processors round differently
    assert sorted(path.name for path in tmp_path.iterdir()) == ["half_life.pdf", "printed.py"]


@pytest.mark.slow
def test_a_trial_has_the_metrics_of_every_run_and_the_figures_of_the_study():
    def patient(view):
        return half_life(view, rounds=10)

    trial = outagefl.compare(half_life, patient, methods=["freshest"], **SMALL | {"seeds": 2})
    accuracy = trial.metrics.query("metric == 'accuracy' and client == -1")
    assert set(zip(accuracy["method"], accuracy["seed"], strict=True)) == {
        (method, seed) for method in ("freshest", "half_life", "patient") for seed in (100, 101)
    }
    assert list(trial.table.index) == ["Least-lagged", "half life", "patient"]
    assert {"paired_differences", "accuracy_over_time"} <= trial.figures.keys()


def test_a_function_may_be_named_like_a_method_that_is_not_compared():
    def age_cut(view):
        return view.candidates & ~view.neighbours

    trial = outagefl.compare(age_cut, methods=[], **SMALL)
    assert list(trial.table.index) == ["age cut"]
    assert (trial.metrics.query("metric == 'self_weight'")["value"] == 1).all()


def sfg(view):
    return half_life(view)


def needy(view, rounds):
    return half_life(view, rounds=rounds)


@pytest.mark.parametrize(
    ("rule", "setting", "message"),
    [
        (half_life, {"round": 3}, "unknown key 'round'; did you mean 'rounds'"),
        (half_life, {"methods": ["sfgcut"]}, "unknown method 'sfgcut'; did you mean 'sfg_cut'"),
        (half_life, {"dataset": "emnist"}, "emnist: only the workflow downloads data"),
        (half_life, {"tune": "yes"}, "tune: 'yes' .expected: True, or a mapping"),
        (sfg, {}, "gossip rule 'sfg' exists already"),
        (needy, {}, "gossip rule 'needy' needs the option 'rounds'"),
        (half_life, {"training": {"augmentation": "flip", "flip": False}}, "training.flip: .*expected: true"),
    ],
)
def test_a_mistake_is_named_before_anything_is_trained(rule, setting, message):
    with pytest.raises(ConfigError, match=message):
        outagefl.compare(rule, **setting)


def test_a_rule_that_returns_something_wrong_is_named_with_its_file():
    def lags(view):
        return view.lag

    with pytest.raises(TrainingError, match=rf"'lags' \({__file__}\): scores: expected ndarray of shape \(5, 5\)"):
        outagefl.compare(lags, methods=[], **SMALL)


def test_a_server_rule_with_memory_follows_a_trace(tmp_path, capsys):
    def counting(view, memory):
        memory["rounds"] += 1
        return fedavg_active.step(view, memory)

    counting.memory = lambda clients, model: {"rounds": model.new_zeros(3)}
    (tmp_path / "my.csv").write_text("device,start,end\nphone,1800,3600\n")
    trial = outagefl.compare(counting, study="fedswe", trace=tmp_path / "my.csv", **SMALL | {"rounds": 3})
    values = trial.metrics.query("client == -1").groupby(["method", "metric"], observed=True)["value"].agg(list)
    assert capsys.readouterr().err.count("rows are read as the times when a device is online") == 1
    assert values["counting", "online"] == [0, 1, 0]
    assert values["counting", "accuracy"] == values["fedavg_active", "accuracy"]
    assert values["counting", "server_memory"][0] == values["fedavg_active", "server_memory"][0] + 3


def test_an_option_with_a_default_is_tuned():
    trial = outagefl.compare(half_life, methods=[], tune={"space": {"rule.rounds": [1, 4]}, "seeds": [7]}, **SMALL)
    assert set(trial.metrics["hyperparameters"]) == {"untuned", "tuned"}
    assert [tick.get_text() for tick in trial.figures["sensitivity"].axes[0].get_xticklabels()] == ["1", "4"]


@pytest.mark.slow
def test_the_asynchronous_study_is_tuned(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    tune = {"space": {"training.learning_rate": [0.001, 0.01]}, "seeds": [7], "keep_untuned": False}
    trial = outagefl.compare(study="dflaa", seeds=1, horizon=4, tune=tune)
    assert list(trial.table.index) == ["Soft-DSGD", "DFL-AA"]


def threefold(view, memory):
    """A placebo: FedAvg with three times the server's step."""
    return view.model + 3 * (fedavg_active.step(view, memory) - view.model)


PLACEBO = {"study": "fedswe", "methods": ["fedavg_active"], "training": {"learning_rate": 0.01}}


def last_cells(table):
    """The placebo's difference and verdict."""
    difference, verdict = table.iloc[-1, -2:]
    return float(difference.replace("−", "-").rstrip("*†")), verdict


@pytest.mark.slow
def test_an_untuned_lead_gets_no_stars_and_every_rendering_says_why():
    trial = outagefl.compare(threefold, **PLACEBO)
    lead, verdict = last_cells(trial.table)
    assert lead > 10
    assert verdict == "not tested: no equal tuning"
    for text in (str(trial.table), trial.table._repr_html_(), trial.table.to_csv(), trial.table.to_json()):
        assert "no equal tuning" in text
        assert f"{lead:.2f}" in text
        assert "*" not in text
    assert set(trial.metrics["hyperparameters"]) == {"untuned"}
    assert "not tuned" in " ".join(text.get_text() for text in trial.figures["paired_differences"].findobj(Text))


@pytest.mark.slow
def test_a_placebo_does_not_win_after_tuning():
    table = outagefl.compare(threefold, tune=True, **PLACEBO).table
    assert last_cells(table)[1] == "undecided"
    assert "*" not in table.to_csv()


@pytest.mark.slow
@pytest.mark.parametrize(
    ("space", "verdict"),
    [
        (
            {"training.learning_rate": [0.005, 0.01]},
            "not tested: best value at the edge of the search (highest learning rate)",
        ),
        ({"training.learning_rate": {"low": 0.01, "high": 1}}, "not tested: server learning rate not tuned"),
    ],
)
def test_incomplete_tuning_gives_no_verdict(space, verdict):
    table = outagefl.compare(threefold, tune={"space": space, "seeds": [7], "keep_untuned": False}, **PLACEBO).table
    assert last_cells(table)[1] == verdict
    assert "*" not in table.to_csv()
