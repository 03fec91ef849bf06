"""Users' text in figures: as typed, wrapped, and in a font that has it."""

from functools import partial
from itertools import pairwise
from types import SimpleNamespace

import numpy as np
import pytest
from fontTools.fontBuilder import FontBuilder
from fontTools.pens.ttGlyphPen import TTGlyphPen
from matplotlib import font_manager
from matplotlib.backends.backend_agg import RendererAgg
from PIL import Image

from outagefl import plugins
from outagefl.analysis.claims.verdicts import REPRODUCED, ClaimResult, to_table
from outagefl.analysis.figures import accuracy_over_time, gain_by_level, gain_by_two_factors, paired_differences
from outagefl.analysis.figures.engine import drawing
from outagefl.analysis.figures.engine.figure_text import drawn_by
from outagefl.analysis.figures.standard import claims as verdict_figure
from outagefl.analysis.figures.standard import datasets
from outagefl.analysis.figures.standard import stability as stability_figure
from outagefl.analysis.measurements.runs import read_index
from outagefl.commands.results import show_results
from outagefl.data.image_data import PreparedData
from tests.support.drawing import assert_nothing_is_cut_off_or_overlaps
from tests.support.synthetic_runs import write_runs

MONEY = "Saves $5 (10%) of $50"
LONG = f"{MONEY} with a baseline whose name goes on for eighty characters"
NAMES = [LONG, "$5 to $9", r"a\$b \alpha", "_ours", "W" * 80, "我的" * 20]
NAMES += [
    f"variant {number} of a method with a long name that says all about how it weighs peers" for number in range(11)
]
GAIN = {"baseline": [LONG], "tail": 0.1}


@pytest.fixture
def drawn(monkeypatch):
    """The lines that reach the renderer, as ``text`` and as ``formulas``."""
    lines = SimpleNamespace(text=[], formulas=[])
    original = RendererAgg.draw_text

    def draw_text(self, gc, x, y, text, prop, angle, ismath=False, mtext=None):
        (lines.formulas if ismath else lines.text).append(text)
        original(self, gc, x, y, text, prop, angle, ismath, mtext)

    monkeypatch.setattr(RendererAgg, "draw_text", draw_text)
    return lines


def assert_readable(figure, drawn, names, height=1.2):
    assert_nothing_is_cut_off_or_overlaps(figure)
    assert not drawn.formulas
    for name in names:
        assert name.replace(" ", "") in "".join(drawn.text).replace(" ", "")
    axes = figure.axes[0]
    assert axes.bbox.width / figure.dpi > 1.6
    assert axes.bbox.height / figure.dpi > height
    for one, other in pairwise(text.get_window_extent() for text in axes.get_yticklabels()):
        assert not one.overlaps(other)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("draw", "names", "settings"),
    [
        (partial(accuracy_over_time.draw, score=LONG), NAMES, [{"graph": LONG}]),
        (partial(paired_differences.draw, **GAIN), NAMES, [{"graph": LONG}, {"graph": "W" * 80}]),
        (partial(gain_by_level.draw, level=MONEY, **GAIN), NAMES[:2], [{MONEY: "1"}]),
        (
            partial(gain_by_two_factors.draw, levels=[MONEY, "k"], **GAIN),
            NAMES[:3],
            [{MONEY: level, "k": "1"} for level in "12"],
        ),
    ],
    ids=["curves", "differences", "level", "map"],
)
def test_methods_factors_and_levels(tmp_path, theme, drawn, draw, names, settings):
    index = read_index(write_runs(tmp_path, dict.fromkeys(names, 0.0), settings=settings, seeds=1))
    assert_readable(draw(index, tmp_path), drawn, names)


@pytest.mark.parametrize("is_sheet", [True, False])
def test_classes(theme, drawn, is_sheet):
    labels = np.arange(8)
    images = np.zeros((8, 4, 4, 1), np.uint8)
    data = PreparedData(images, labels, images, labels, tuple(NAMES[:8]), (0.0,), (1.0,), "")
    partition = SimpleNamespace(train=[labels[:4], labels[4:]])
    figure = datasets.sample_sheet(data) if is_sheet else datasets.classes_by_client(partition, data)
    assert_readable(figure, drawn, data.classes)


@pytest.mark.parametrize(
    ("draw", "height"), [(verdict_figure.draw, 0.5), (stability_figure.draw, 1.2)], ids=["claims", "stability"]
)
def test_headlines_titles_and_units(theme, drawn, draw, height):
    headlines = [MONEY, "W" * 56]
    facts = {
        "verdict": REPRODUCED,
        "unit": "$ per $",
        "data": LONG,
        "scale": "_s",
        "ours": 1,
        "low": 0,
        "high": 2,
        "n": 3,
    }
    table = to_table(ClaimResult(text[0], "mine", LONG, "headline", text, "lead", **facts) for text in headlines)
    assert_readable(draw(table.assign(percent=100)), drawn, [*headlines, "$ per $"], height)


@pytest.mark.slow
def test_a_long_note_is_text_and_powers_of_ten_are_formulas(tmp_path, theme, drawn):
    figure, [axes] = drawing.panels([""], "", "")
    axes.semilogy([1, 1000])
    drawing.save(figure, tmp_path / "f.pdf", tmp_path / "f.png", note=LONG * 25)
    assert r"$\mathdefault{10^{2}}$" in drawn.formulas
    assert any(line.startswith(f"Data: {MONEY}") for line in drawn.text)
    assert axes.bbox.height / figure.dpi > 1.8


def save_with_title(title, png):
    with drawing.theme():
        figure, _ = drawing.panels([title], "", "")
        drawing.legend(figure, drawing.lines([title]))
    drawing.save(figure, png.with_suffix(".pdf"), png)
    return figure


@pytest.mark.slow
@pytest.mark.filterwarnings("error")
def test_without_a_font_there_is_one_note_and_no_warning(tmp_path, monkeypatch, capsys):
    monkeypatch.setattr(font_manager, "findSystemFonts", list)
    note = "no installed font contains them (CJK)"
    for name in ("one.png", "two.png"):
        assert note in save_with_title("我的", tmp_path / name).get_label()
    show_results(tmp_path)
    said = capsys.readouterr().out
    assert said.count(note) == said.count("two.png") == 1


def write_font(file, character):
    """A font whose only glyph is a filled square."""
    pen = TTGlyphPen(None)
    pen.moveTo((0, 0))
    for corner in ((0, 900), (900, 900), (900, 0)):
        pen.lineTo(corner)
    pen.closePath()
    glyphs = {".notdef": TTGlyphPen(None).glyph(), "square": pen.glyph()}
    font = FontBuilder(1000)
    font.setupGlyphOrder(list(glyphs))
    font.setupCharacterMap({ord(character): "square"})
    font.setupGlyf(glyphs)
    font.setupHorizontalMetrics(dict.fromkeys(glyphs, (1000, 0)))
    font.setupHorizontalHeader(ascent=900, descent=-100)
    font.setupNameTable({"familyName": "Squares", "styleName": "Regular", "psName": "Squares"})
    font.setupOS2()
    font.setupPost()
    font.save(file)


def test_a_font_that_was_just_installed_is_used(tmp_path, monkeypatch):
    write_font(tmp_path / "squares.ttf", "我")
    (tmp_path / "damaged.ttf").write_text("no font")
    monkeypatch.setattr(font_manager, "findSystemFonts", lambda: list(map(str, tmp_path.glob("*.ttf"))))
    monkeypatch.setattr(font_manager.fontManager, "ttflist", list(font_manager.fontManager.ttflist))
    assert not save_with_title("我", tmp_path / "f.png").get_label()
    assert b"Squares" in (tmp_path / "f.pdf").read_bytes()
    dark = np.asarray(Image.open(tmp_path / "f.png").convert("L"))[:50] < 100
    assert np.lib.stride_tricks.sliding_window_view(dark, (15, 15)).all(axis=(2, 3)).any()


@pytest.mark.slow
@pytest.mark.parametrize(("kind", "formulas"), [("mine", {r"gain by $\alpha$"}), ("accuracy_over_time", set())])
@pytest.mark.usefixtures("no_plugins")
def test_only_the_figure_of_a_plugin_keeps_its_formulas(tmp_path, drawn, kind, formulas):
    (tmp_path / "analysis/figures").mkdir(parents=True)
    (tmp_path / "analysis/figures/mine.py").write_text("def draw(index, root): ...\n")
    plugins.use([str(tmp_path)])
    with drawing.theme(), drawn_by("figure", kind):
        figure, _ = drawing.panels([r"gain by $\alpha$"], xlabel=MONEY, ylabel=r"$\nonsense$")
    drawing.save(figure, tmp_path / "a.pdf", tmp_path / "a.png")
    assert set(drawn.formulas) == formulas
    assert {MONEY, r"$\nonsense$"} <= set(drawn.text)
