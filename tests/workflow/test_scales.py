"""The largest scale has every rule, and the manual shows their graph."""

import html
import re

from tests.workflow.conftest import REPOSITORY, Project
from tests.workflow.test_snakemake_options import edges

STUDIES = ("sfg", "fedswe", "dflaa")


def test_the_manual_shows_the_rule_graph_of_scale_paper(project_folder):
    project = Project.new(project_folder, STUDIES)
    # Only an audit needs the rule choice. Fewer seeds and larger jobs give the same graph of rules sooner.
    (project.root / "config/local.yaml").write_text("only: [papers, audits]\nruns_per_job: 100")
    one_seed = {study: {"seeds": 1} for study in STUDIES}
    graph = project.finish("results/paper/report.html", "--rulegraph", scale="paper", config=f"overrides={one_seed}")
    drawn = html.unescape((REPOSITORY / "docs/contributing/rulegraph.svg").read_text())
    names = dict(re.findall(r'class="node">\s*<title>(\d+)</title>.*?<text[^>]*>(\w+)<', drawn, re.DOTALL))
    shown = sorted((names[one], names[other]) for one, other in re.findall(r"<title>(\d+)->(\d+)<", drawn))
    assert shown == edges(graph), "draw it again, as docs/contributing/architecture.md says"
    assert ("download", "data") in shown
