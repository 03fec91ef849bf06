"""The theory checks that stand for a paper's figure have that figure's panels and axes."""

from __future__ import annotations

from importlib import import_module

import pytest

from outagefl import components
from outagefl.analysis.figures.engine import drawing
from tests.unit.analysis.theory.test_theory_checks import run

pytestmark = pytest.mark.slow


def panels_of(kind, **options):
    with drawing.theme():
        return import_module(components.module_name("theory check", kind)).draw(run(kind, **options).values).axes


def test_the_spectral_norms_have_a_range_for_each_panel():
    one, other = panels_of("mixing")
    assert [one.get_title(), other.get_title()] == ["all clients in every round", "two groups in turns"]
    assert not one.get_shared_y_axes().joined(one, other)


def test_interpolation_shows_the_gradient_above_and_both_clients_below():
    panels = panels_of("interpolation")
    assert [axes.get_title() for axes in panels] == ["without interpolation (k = 0)", "with interpolation (k = 1)"] * 2
    assert [(axes.get_ylabel(), len(axes.lines)) for axes in panels[::2]] == [("gradient", 1), ("local model", 2)]
    without, with_interpolation = (abs(axes.lines[0].get_ydata()[-1]) for axes in panels[:2])
    assert without > 5 * with_interpolation


def test_the_reception_rate_is_that_of_one_link_on_a_common_axis():
    one, other = panels_of("reception_rate", betas=[0.01, 0.3])
    assert [one.get_title(), other.get_title()] == ["β = 0.01", "β = 0.3"]
    assert [line.get_linestyle() for line in one.lines] == ["-", ":"]
    assert one.get_ylim() == other.get_ylim()
