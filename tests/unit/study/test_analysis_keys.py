"""The rounds that a score is averaged over, from the configuration to captions, and levels that must be numbers."""

import numpy as np
import pytest

from outagefl.analysis.measurements.runs import last_rounds
from outagefl.analysis.report.sections import environment
from outagefl.errors import ConfigError
from outagefl.simulation.scores import final
from outagefl.study.config import merge
from outagefl.study.expand import analysis_of
from tests.unit.study.test_presets import fedswe


def tail_of(settings, experiment="dynamics"):
    return analysis_of("fedswe", settings, experiment)["tail"]


@pytest.mark.parametrize(
    ("analysis", "count", "words"),
    [
        ({"last_rounds": 1}, 1, "last round"),
        ({"last_rounds": 2}, 2, "last 2 rounds"),
        ({"tail": 50}, 50, "last 50 rounds"),
        ({"tail": 0.1}, 2000, "last 10 % of the rounds"),
        ({"tail": 1}, 20000, "last 100 % of the rounds"),
    ],
)
def test_scores_and_captions_have_the_rounds_that_were_asked_for(analysis, count, words):
    tail = tail_of(fedswe(analysis=analysis))
    rounds = np.arange(1, 20001)
    assert final(rounds, rounds, tail) == rounds[-count:].mean()
    assert last_rounds(tail) == words
    caption = environment().get_template("captions/comparisons.html.jinja")
    assert f"over the {words}." in " ".join(caption.render(settings={"analysis": {"tail": tail}}).split())


def test_the_key_of_the_later_layer_wins():
    settings = fedswe("quick", analysis={"last_rounds": 3})
    assert tail_of(settings) == 3
    assert tail_of(merge(settings, {"analysis": {"tail": 0.5}})) == 0.5
    assert tail_of(settings, "periodic") == 500  # the experiment's own
    for name in ("dynamics", "periodic"):
        assert tail_of(fedswe("quick", experiments={name: {"analysis": {"last_rounds": 4}}}), name) == 4


@pytest.mark.parametrize(
    ("analysis", "message"),
    [
        ({"last_rounds": 0}, "last_rounds: 0 .*1 or more"),
        ({"last_rounds": 0.5}, "last_rounds: 0.5 .*whole number"),
        ({"last_rounds": 2, "tail": 0.5}, "analysis.tail: 0.5 .*not both"),
    ],
)
def test_rounds_that_are_unclear_are_refused(analysis, message):
    with pytest.raises(ConfigError, match=message):
        fedswe(analysis=analysis)


@pytest.mark.parametrize("level", ["1.2.3", ".", "nan", "inf", True, None])
def test_a_level_on_an_axis_must_be_a_number(level):
    settings = fedswe(experiments={"heterogeneity": {"factors": {"partition.alpha": [level]}}})
    with pytest.raises(ConfigError, match="is not a number"):
        analysis_of("fedswe", settings, "heterogeneity")
