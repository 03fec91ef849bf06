"""A figure's layout is checked against its study before anything is trained."""

from __future__ import annotations

import pytest
from pydantic import ValidationError

from outagefl.analysis.steps.checks.figure_layout import check
from outagefl.errors import ConfigError
from outagefl.study.formats.result import NamedResult
from outagefl.study.formats.result_figure import FigureLayout
from tests.support.simulated_cells import packaged_figures, packaged_study

BY_LOSS = {"rows": ["task"], "columns": ["links.loss"]}
CLASSES = {"show": "classes", "class_sizes": [10, 10]}
DYNAMICS = {"show": "availability", "probabilities": [0.5]}


def test_the_packaged_figures_are_valid():
    figures = packaged_figures()
    assert len(figures) == 29
    for (study, name), result in figures.items():
        check(result, packaged_study(study), name)


@pytest.mark.parametrize(
    ("study", "experiment", "layout", "message"),
    [
        ("dflaa", "loss", {"rows": ["tsak"]}, "here.figure.rows: unknown factor 'tsak'; did you mean 'task'"),
        ("dflaa", ["links", "resnet"], {"x": "links"}, "here.figure.x: unknown factor 'links'"),
        ("dflaa", "loss", {"rows": ["task"]}, "links.loss has the levels 0.1 and 0.2 in one line; expected it in rows"),
        ("dflaa", "loss", {"rows": ["task"], "lines": "links.loss"}, "method has the levels dflaa and swift"),
        ("dflaa", "loss", {**BY_LOSS, "metrics": ["acuracy"]}, "unknown metric 'acuracy'; did you mean 'accuracy'"),
        ("dflaa", "loss", {**BY_LOSS, "labels": {"mnist": "x"}}, "here.figure.labels: unknown name 'mnist'"),
        ("dflaa", None, BY_LOSS, "here: 'experiment' is missing"),
        ("sfg", "clients", {"x": "clients", "baseline": "fedavg"}, "baseline: unknown method 'fedavg'"),
        ("fedswe", "bias", {"metrics": ["bytes_sent"]}, "'bytes_sent' needs a server run with the key 'cohort'"),
        ("fedswe", "bias", {"metrics": ["global_model_accuracy"]}, "needs .* 'evaluation: {global_model: true}'"),
        ("fedswe", "bias", {"metrics": ["consensus_error"]}, r"keep their own models \(not met by fedavg_active\)"),
        (
            "fedswe",
            "bias",
            {"rows": ["method"], "in_every_panel": ["fedavg_active", "fedswe_k0"]},
            "expected at least one other method",
        ),
        ("fedswe", "bias", {"inputs": CLASSES}, "here: experiment: 'bias' .expected: none for a figure of inputs"),
        ("fedswe", None, {"inputs": {**DYNAMICS, "dynamics": ["sin"]}}, "here.figure.inputs.*did you mean 'sine'"),
        ("fedswe", None, {"inputs": {**CLASSES, "setting": {"clients": 0}}}, "here.figure.inputs.*clients: 0"),
        ("sfg", None, {"inputs": {**DYNAMICS, "dynamics": ["markov"]}}, "an availability of the kind independent"),
        ("sfg", None, {"inputs": {**CLASSES, "setting": {"task": "femnist"}}}, "needs a partition by labels"),
    ],
)
def test_a_layout_that_does_not_fit_its_study_is_refused(study, experiment, layout, message):
    result = NamedResult(title="a figure", figure=layout, **({"experiment": experiment} if experiment else {}))
    with pytest.raises(ConfigError, match=message):
        check(result, packaged_study(study), "here")


@pytest.mark.parametrize(
    ("layout", "message"),
    [
        ({"rows": ["task"], "x": "task"}, "a name that is not in rows too"),
        ({"metrics": ["accuracy", "loss"]}, "a single metric, unless rows or columns has metric"),
        ({"in_every_panel": ["mifa"]}, "both made by method"),
        ({"log": ["loss"]}, "one of the figure's metrics: accuracy"),
        ({"x": "clients", "every": 10}, "no every unless x is time"),
        ({"target": 40}, "no target unless x is a factor"),
        ({"x": "clients", "target": 40, "baseline": "mifa"}, "baseline or target, not both"),
        ({"inputs": CLASSES, "rows": ["task"]}, "no other key beside inputs"),
        ({"inputs": {"show": "classes"}}, "'class_sizes' is missing"),
        ({"inputs": {**CLASSES, "dynamics": ["sine"]}}, "no dynamics in a figure that shows classes"),
    ],
)
def test_keys_that_contradict_each_other_are_refused(layout, message):
    with pytest.raises(ValidationError, match=message):
        FigureLayout.model_validate(layout)
