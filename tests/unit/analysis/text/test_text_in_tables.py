"""Users' text stays text in labels, CSV, LaTeX and HTML, and on a terminal."""

import csv
import io
import os
import subprocess
import sys

import pandas as pd
import pytest
from hypothesis import example, given
from hypothesis import strategies as st

from outagefl.analysis.claims.stored import read_claims
from outagefl.analysis.claims.verdicts import REPRODUCED, ClaimResult, from_table, to_table
from outagefl.analysis.measurements.runs import level_names, read_index, read_table
from outagefl.analysis.report.sections import read_csv
from outagefl.analysis.steps.indexes import merge_indexes
from outagefl.analysis.tables.engine.layout import wide
from outagefl.analysis.tables.engine.writers import html_table, write_csv, write_latex, write_long_latex
from outagefl.analysis.theory.result import Finding, read_findings, tabulate
from outagefl.analysis.wording.latex import SPELLINGS, latex
from outagefl.commands.common.display import display
from outagefl.study.config import read_study
from outagefl.study.display import label
from outagefl.study.styles import styles_of, use_styles
from tests.conftest import REPOSITORY
from tests.latex import compile_tables


@pytest.mark.parametrize("name", ["only_fresh", "only_fill", "hub", "my_hub", "as_released"])
def test_a_method_is_not_named_after_a_level_of_a_packaged_study(name):
    with use_styles(styles_of([{"methods": {name: {}}}])):
        assert label(name) == name.replace("_", " ")


SINE = {"kind": "independent", "probability": {"kind": "sine", "base": {"kind": "common"}}}


@pytest.mark.parametrize(
    ("factor", "level", "declared", "printed"),
    [
        ("availability", "hub", {"named": {"availability": {"hub": {"kind": "markov"}}}}, "hub"),
        ("topology", "hub", {"named": {"topology": {"hub": {"kind": "my_star"}}}}, "hub"),
        ("topology", "hub", {"named": {"topology": {"hub": {"kind": "barabasi_albert"}}}}, "graph with hubs"),
        ("topology", "hub", {"styles": {"hub": {"label": "graph with hubs"}}}, "graph with hubs"),
        ("availability", "markov", {}, "Markov outages"),
        ("availability", "markov", {"methods": {"markov": {}}, "styles": {"markov": {"label": "M"}}}, "Markov outages"),
        ("availability", "sine", {"named": {"availability": {"sine": SINE}}}, "sine availability"),
        ("availability", "periodic", {"named": {"availability": {"periodic": {"kind": "diurnal"}}}}, "periodic"),
        ("site", "local", {"presets": {"site": {"local": {}}}}, "local"),
        ("site", "local", {"presets": {"site": {"local": {}}}, "styles": {"local": {"label": "LAN"}}}, "LAN"),
        ("site", "released", {"presets": {"site": {"released": {}}}}, "released"),
        ("protocol", "released", {"presets": {"protocol": {"released": {}}}}, "released code"),
        ("protocol", "only_clipping", {"presets": {"protocol": {"only_clipping": {}}}}, "only clipping"),
        ("rule", "local", {}, "Local"),
    ],
)
def test_a_level_has_a_packaged_label_only_where_it_means_the_same(factor, level, declared, printed):
    with use_styles(styles_of([{**declared, "experiments": {"e": {"factors": {factor: [level]}}}}])):
        assert level_names(pd.DataFrame({factor: [level]}), [factor]).tolist() == [printed]


def test_a_level_that_is_added_to_a_packaged_study_leaves_its_namesake_the_label():
    study = read_study(REPOSITORY / "config/studies/sfg.yaml")
    study["named"]["availability"]["hub"] = {"kind": "always"}
    study["experiments"]["outages"]["factors"]["availability"].append("hub")
    with use_styles(styles_of([study])):
        assert (label("hub", "availability"), label("hub", "topology")) == ("hub", "graph with hubs")


@pytest.mark.parametrize(("rule", "printed"), [("local", "Local"), ({"kind": "fedavg_active"}, "local")])
def test_a_method_has_a_packaged_label_only_with_the_same_rule(rule, printed):
    with use_styles(styles_of([{"methods": {"local": {"rule": rule}}}])):
        assert label("local") == printed


@pytest.mark.parametrize("name", ["sfg", "fedswe", "dflaa"])
def test_a_packaged_study_that_was_stored_without_styles_has_all_its_labels(name):
    study = read_study(REPOSITORY / f"config/studies/{name}.yaml")
    del study["styles"]
    assert all(style["label"] for style in styles_of([study]).values())


def test_names_that_would_be_printed_alike_keep_their_rows_and_settings():
    cells = pd.DataFrame({"method": ["a_b", "a b", "_a"], "setting": "s", "text": ["1", "2", "3"]})
    assert wide(cells, ["method"], ["setting"], "text")["s"].to_dict() == {"a b (a_b)": "1", "a b": "2", "_a": "3"}
    assert level_names(cells, ["method"]).is_unique


def test_no_cell_or_heading_is_a_formula_and_numbers_stay_numbers(tmp_path):
    formulas = ["=1+1", "+ours", "-1+1", "@home", "\t=1"]
    write_csv(pd.DataFrame({"=name": formulas, "gain": -1.5, "level": "-1e-3"}), tmp_path / "t.csv")
    heading, *rows = csv.reader((tmp_path / "t.csv").read_text().splitlines())
    assert heading == ["'=name", "gain", "level"]
    assert rows == [[f"'{text}", "-1.5", "-1e-3"] for text in formulas]


@given(st.lists(st.text("'=+-@\t\r\n\",; 01.eNA我", min_size=1), min_size=1, max_size=8))
@example(["'=1", "'-1", "'tis", "a\r=1"])
def test_any_text_comes_back_from_csv(tmp_path_factory, names):
    file = tmp_path_factory.getbasetemp() / "names.csv"
    frame = pd.DataFrame({"name": names, names[0]: -1.5})
    write_csv(frame, file)
    pd.testing.assert_frame_equal(read_table(file, "names", [names[0]], texts=["name"]), frame)


@pytest.mark.parametrize("text", ["=1+1", "NA", "None", "nan", "007", "1e3", "True"])
def test_every_reader_gets_the_text_back(tmp_path, text):
    file = tmp_path / "t.csv"
    row = {"study": text, "experiment": "e", text: text, "method": text, "seed": 1, "run": "r", "checksum": "c"}
    write_csv(pd.DataFrame([row]), file)
    assert f"<td>{text}</td>" in read_csv(file)
    merge_indexes(file, [file])
    assert read_index(file).to_dict("records") == [row]
    write_csv(to_table([ClaimResult(id=text, paper=text, headline=text, text=text, note=text)]), file)
    [claim] = from_table(read_claims(file))
    assert {claim.id, claim.paper, claim.headline, claim.text, claim.note} == {text}
    write_csv(tabulate([Finding(text, text, 1, 1, True, text)], text, text), file)
    assert set(read_findings(file).loc[0, ["study", "check", "statement", "source", "note"]]) == {text}


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("[ours]", "{[}ours{]}"),
        ("*ours*", "{*}ours*"),
        ("λ_μ Ω", r"$\lambda$\_$\mu$ $\Omega$"),
        ("Zoë Zoe\u0308", r"Zo{\"e} Zo{\"e}"),
        ("--fast|x", "-{}-fast$|$x"),
        ("我的", r"{\ifdefined\Umathcode{我的}\else{WoDe}\fi}"),
    ],
)
def test_latex_spells(text, code):
    assert latex(text) == code


def test_tables_with_any_names_compile(tmp_path):
    names = ["[ours]", " [2]", "*ours", "λ_μ ≪ ∇", "Wałęsa Þór", "Nguyễn", "我的", "мой", "μέθοδος", "🚀", "a\n\nb"]
    names += ['"a" `b` !`', r"\end{tabular}", "$5 (10%) of $50", "x" * 80]
    frame = pd.DataFrame({names[0]: names, names[6]: "1"}, pd.Index(names, name="a_b"))
    write_latex(frame, tmp_path / "names.tex", " ".join(names), "50%")
    characters = "".join(map(chr, sorted({*range(0x500), *SPELLINGS})))
    rows = [characters[start : start + 20] for start in range(0, len(characters), 20)]
    write_long_latex(pd.DataFrame({"all": rows}), tmp_path / "all.tex", " ".join(names), "all", (0.1, 0.9))
    compile_tables([tmp_path / "names.tex", tmp_path / "all.tex"], tmp_path)
    assert "x" * 49 not in (tmp_path / "names.tex").read_text(encoding="utf-8").partition(r"\toprule")[2]


def test_html_escapes_the_names_of_axes_and_lets_long_names_wrap():
    page = html_table(pd.DataFrame({"x": ["a\nb"]}, pd.Index(["x" * 80], name="<i>")))
    for part in ("&lt;i&gt;", "<td>a b</td>", f'<span class="long">{"x" * 80}</span>'):
        assert part in page


def test_a_terminal_takes_no_name_for_markup(monkeypatch):
    screen = io.StringIO()
    screen.isatty = lambda: True
    monkeypatch.setattr(sys, "stderr", screen)
    monkeypatch.setenv("TERM", "xterm")
    with display(lambda: 0.5) as view:
        view.show(["[ours] :smile:"])
        view.say("[/bold] [red]")
    assert "[ours] :smile:" in screen.getvalue()
    assert "[/bold] [red]" in screen.getvalue()


def in_ascii_locale(folder, *arguments):
    locale = {"LC_ALL": "C", "PYTHONUTF8": "0", "PYTHONCOERCECLOCALE": "0"}
    environment = {**os.environ, **locale, "PYTHONPATH": str(REPOSITORY / "workflow")}
    environment.pop("PYTHONIOENCODING", None)
    done = subprocess.run([sys.executable, *arguments], cwd=folder, env=environment, capture_output=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout.decode("ascii")


@pytest.mark.slow
def test_a_command_in_an_ascii_locale_transliterates_titles_and_file_names(tmp_path):
    claim = ClaimResult("M1", "mine", "Zoë study", "headline", "Gain", "lead", verdict=REPRODUCED, ours=-1, n=2)
    write_csv(to_table([claim]), tmp_path / "données" / "claims.csv")
    (tmp_path / "données" / "report.html").touch()
    said = in_ascii_locale(tmp_path, "-m", "outagefl", "results", "données")
    for part in ("Zoe study", "-1.0", "donnees/report.html"):
        assert part in said


def test_a_stream_that_was_redirected_to_a_pipe_prints_any_text(tmp_path):
    redirect = "import os, sys; sys.stdout = open('file', 'w'); os.dup2(1, sys.stdout.fileno())"
    program = f"{redirect}; from outagefl.terminal import print_any_text; print_any_text(); print('Zo\\xeb')"
    assert in_ascii_locale(tmp_path, "-c", program) == "Zoe\n"


def test_a_job_in_an_ascii_locale_logs_any_text(tmp_path):
    job = "from outagefl.execution.orchestration.job_log import logged\nwith logged('log'): print('Zo\\xeb')"
    in_ascii_locale(tmp_path, "-c", job)
    assert (tmp_path / "log").read_text(encoding="utf-8") == "Zoë\n"
