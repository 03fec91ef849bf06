"""The figure of headline claims."""

import re

import numpy as np
import pandas as pd
import pytest

from outagefl.analysis.claims.verdicts import MISPRINT, NOT_RUN, VERDICTS
from outagefl.analysis.figures.engine.drawing import save
from outagefl.analysis.figures.standard.claims import draw
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.support.headlines import MIXED, RAN, results

pytestmark = pytest.mark.usefixtures("theme")


def words(figure):
    texts = [*figure.texts, *(text for axes in figure.axes for text in axes.texts)]
    return " ".join(" ".join([*(text.get_text() for text in texts), figure.get_label()]).split())


def legend(figure):
    return [text.get_text() for text in figure.legends[0].get_texts()]


def test_all_headline_claims_fit_a_page_of_a_paper(tmp_path):
    names = results({})["id"]
    figure = draw(results(dict.fromkeys(names, ("direction holds, size open", 2.0, 1.0))))
    assert sum(len(axes.texts) for axes in figure.axes) == 2 * len(names)
    assert figure.get_figwidth() <= 7
    assert figure.get_figheight() <= 9.5
    assert_nothing_is_cut_off_or_overlaps(figure)
    save(figure, tmp_path / "claims.pdf", tmp_path / "claims.png")


def test_a_row_has_the_claim_in_words_with_its_value_and_outcome():
    figure = draw(results(MIXED))
    assert [text.get_text() for text in figure.axes[0].texts[:2]] == [
        "Gain of SFG-Cut over DFedAvg",
        "3.0 points\nholds but smaller",
    ]
    interval, ours, published = figure.axes[0].lines[1:4]
    assert list(interval.get_xdata()) == pytest.approx([2.35, 3.65])
    assert (ours.get_xdata()[0], published.get_xdata()[0]) == (3.0, 3.97)
    assert RAN["sfg"] in words(figure)
    assert set(MIXED).isdisjoint(words(figure).split())
    assert legend(figure)[:4] == ["holds", "holds but smaller", "does not hold", "undecided"]


def test_a_demonstration_is_not_drawn_beside_the_published_value():
    outcomes = {name: ("demonstration", *numbers) for name, (_, *numbers) in MIXED.items()}
    figure = draw(results(outcomes, fidelity="demonstration"))
    assert "does not judge the paper" in words(figure)
    assert "−2.0" in words(figure)
    assert not re.search(r"\b(holds?|published)\b", words(figure))
    assert legend(figure) == ["not tested", "95 % interval", "no effect"]


def test_every_interval_says_its_level_and_the_papers_have_their_order():
    outcomes = dict.fromkeys(("D3-emnist-50", "D3-order", "S3"), ("reproduced", 6.0, 1.0))
    table = results(outcomes)
    figure = draw(table.assign(level=np.where(table["id"] == "S3", 0.95, 0.975))[::-1])
    assert "97.5 % interval, unless stated" in legend(figure)
    assert figure.axes[0].texts[1].get_text() == "6.0 points\n(95 % interval)\nholds"
    assert "%" not in figure.axes[1].texts[1].get_text()
    assert "97.5 % interval" in legend(draw(table.assign(level=0.975)))


def test_only_one_protocol_is_drawn():
    table = results({"D3-emnist-50": ("reproduced", 6.0, 1.0)})
    figure = draw(pd.concat([table.assign(protocol="released", verdict="not reproduced"), table]))
    assert [text.get_text() for text in figure.axes[0].texts[1:]] == ["6.0 points\nholds"]


@pytest.mark.slow
@pytest.mark.parametrize("verdict", [verdict for verdict in VERDICTS if verdict not in (NOT_RUN, MISPRINT)])
def test_one_claim_with_an_endless_interval(verdict):
    assert_nothing_is_cut_off_or_overlaps(draw(results({"S3": (verdict, 3.0, np.inf)})))


def test_claims_that_were_all_not_run():
    assert words(draw(results({}))) == "No headline claim was run."
