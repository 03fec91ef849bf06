"""A table's own page, its parts, and the blocks of its rows."""

import pandas as pd

from outagefl.analysis.tables.engine.page import read_page
from outagefl.analysis.tables.engine.writers import Grid, write_html, write_latex

LONG_NAME = "CIFAR-10 under bursty <0.8> availability"
ROWS = pd.MultiIndex.from_tuples([(LONG_NAME, "A"), (LONG_NAME, "B"), ("short", "A")])
FRAME = pd.DataFrame({"score": ["1.0", "2.0", "3.0"]}, ROWS)


def test_the_parts_of_a_page_are_read_back_escaped(tmp_path):
    whole = Grid(FRAME.assign(other="not trained"))
    write_html(FRAME, tmp_path / "t.html", "a </p>", notes=["</li>", "b"], title="<T>", rest="`x <y>`", full=whole)
    page = read_page(tmp_path / "t.html")
    assert (page.title, page.caption, page.rest) == ("&lt;T&gt;", "a &lt;/p&gt;", "<code>x &lt;y&gt;</code>")
    assert page.notes == ["&lt;/li&gt;", "b"]
    assert "not trained" not in page.table
    assert "not trained" in page.full


def test_a_page_of_an_earlier_release_has_a_table_and_a_caption(tmp_path):
    (tmp_path / "t.html").write_text("<body><table><caption>Old.</caption><tr><td>1</td></tr></table></body>")
    page = read_page(tmp_path / "t.html")
    assert (page.table, page.caption) == ("<table><tr><td>1</td></tr></table>", "Old.")


def test_the_name_of_a_block_has_a_line_above_its_rows(tmp_path):
    write_html(FRAME, tmp_path / "t.html", "")
    words = read_page(tmp_path / "t.html").table.striptags()
    assert words == f"score {LONG_NAME} A 1.0 B 2.0 short A 3.0"
    write_latex(FRAME, tmp_path / "t.tex", "", "t", notes=["50 % of `a_b`"])
    text = (tmp_path / "t.tex").read_text()
    assert "B & 2.0 \\\\\n\\midrule\n\\multicolumn{2}{l}{\\itshape short} \\\\\nA & 3.0" in text
    assert r"50 \% of \texttt{a\_b}" in text
