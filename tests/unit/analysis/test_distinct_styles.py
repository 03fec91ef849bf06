"""Methods of one figure never look alike."""

from itertools import combinations

import numpy as np
import pytest
from matplotlib.colors import to_rgb
from PIL import ImageColor

from outagefl.analysis.figures.engine.distinct_styles import distinct_looks
from outagefl.study.config import read_yaml
from outagefl.study.display import METHODS, label, line_style
from outagefl.study.styles import use_styles
from tests.paths import CONFIG


def looks(methods, styles=None):
    with use_styles(styles or {}), distinct_looks(methods):
        return {method: line_style(method) for method in methods}


@pytest.mark.parametrize("seed", range(10))
def test_no_two_methods_look_alike_in_grey(seed):
    rng = np.random.default_rng(seed)
    methods = [
        *rng.choice(list(METHODS), 8, replace=False),
        *(f"rule_{n}" for n in rng.choice(1000, 4, replace=False)),
    ]
    for one, other in combinations(looks(methods).values(), 2):
        first, second = (ImageColor.getcolor(look["color"], "L") for look in (one, other))
        assert abs(first - second) >= 60 or one["linestyle"] != other["linestyle"]


def test_methods_without_a_style_get_the_plainest_dashes_that_are_free():
    assert [look["linestyle"] for look in looks(["mine", "scaffold", "fedau", "yours"]).values()] == [
        "-",
        "-.",
        "--",
        ":",
    ]


@pytest.mark.parametrize("seed", range(10))
def test_twenty_methods_still_differ_in_colour_or_dash(seed):
    methods = [*np.random.default_rng(seed).choice(list(METHODS), 8, replace=False), *(f"rule_{n}" for n in range(12))]
    for one, other in combinations(looks(methods).values(), 2):
        distance = np.linalg.norm(np.subtract(to_rgb(one["color"]), to_rgb(other["color"])))
        assert distance >= 0.18 or one["linestyle"] != other["linestyle"]


def test_a_few_methods_without_a_style_differ_in_colour():
    assert len({look["color"] for look in looks([f"rule_{number}" for number in range(8)]).values()}) == 8


def test_a_method_without_a_style_gives_way_to_a_packaged_one_of_a_near_colour():
    own, packaged = (np.array(to_rgb(look["color"])) for look in looks(["fedavg", "mifa"]).values())
    assert np.linalg.norm(own - packaged) > 0.45


def test_declared_colours_and_labels_stay():
    styles = {"a": {"colour": "#222222"}, "b": {"colour": "#222222", "label": "Second"}}
    first, second = looks(["a", "b"], styles).values()
    assert first["color"] == second["color"] == "#222222"
    assert first["linestyle"] != second["linestyle"]
    with use_styles(styles), distinct_looks(["a", "b"]):
        assert label("b") == "Second"


@pytest.mark.parametrize("study", ["sfg", "fedswe", "dflaa"])
def test_the_methods_of_the_papers_keep_their_looks_in_every_figure(study):
    for experiment in read_yaml(CONFIG / "studies" / f"{study}.yaml")["experiments"].values():
        if experiment.get("analysis", {}).get("figures") == []:  # it is shown only in tables and labelled bars
            continue
        methods = experiment["methods"]
        assert looks(methods) == {method: line_style(method) for method in methods}
