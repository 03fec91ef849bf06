"""What README and docs print can be typed, what they name is there, and messages point to sections that exist."""

import re
import shlex
import shutil
import subprocess
from pathlib import Path

import pytest
import yaml

import write_results
from outagefl import __version__
from outagefl.commands.common.arguments import load_config_and_plan
from outagefl.study.formats.files import Config
from tests.platforms import time_limit
from tests.workflow import preloaded
from tests.workflow.conftest import REPOSITORY, two_runs, whole

PAGES = [REPOSITORY / "README.md", REPOSITORY / "config" / "README.md", *sorted((REPOSITORY / "docs").rglob("*.md"))]
RUNNING = REPOSITORY / "docs/how_to/running.md"
BLOCK = re.compile(r"(?:^ {4}.*\n)+", re.MULTILINE)
COMMAND = re.compile(
    r"^ {4}((?:make|outagefl|\.venv/bin/python -m snakemake|snakemake) .*?)(?: {2,}#.*)?$", re.MULTILINE
)


def commands(page: Path) -> list[str]:
    """Every command that is printed on a line of its own."""
    return COMMAND.findall("".join(BLOCK.findall(page.read_text())))


def anchors(page: Path) -> set[str]:
    """The anchors that both a host of Git repositories and the documentation site give to the headings of a page."""
    headings = re.findall(r"^#+ (.*)$", page.read_text(), re.MULTILINE)
    on_the_host = {re.sub(r"[^\w\- ]", "", heading.lower()).replace(" ", "-") for heading in headings}
    # The site joins repeated hyphens and drops letters outside ASCII.
    return {anchor for anchor in on_the_host if "--" not in anchor and anchor.isascii()}


@pytest.fixture(scope="module")
def as_it_is(tmp_path_factory):
    """A copy with the configuration of the repository, to be looked at."""
    project = whole(tmp_path_factory.mktemp("documentation") / preloaded.FOLDER)
    shutil.copy(REPOSITORY / "config" / "config.yaml", project.root / "config")
    return project


@pytest.fixture(scope="module")
def tiny_everywhere(tmp_path_factory):
    """A copy with scales of all names that take seconds."""
    project = whole(tmp_path_factory.mktemp("documentation") / preloaded.FOLDER)
    project.change(two_runs)
    figures = ["self_weight", "accuracy_over_time"]
    project.change(lambda study: study["experiments"]["outages"].update(analysis={"figures": figures}))
    for name in ("quick", "laptop", "workstation", "full_cpu", "paper"):
        shutil.copy(project.tiny, project.tiny.with_stem(name))
    return project


def call(project, command: str) -> str:
    """What a command of the README prints; make takes the environment that there is for the right one."""
    words = shlex.split(command)
    if words[0] == "outagefl":
        words[0] = ".venv/bin/outagefl"
        subprocess.run(["make", "--silent", words[0]], cwd=project.root, check=True)
    make = ["--old-file=.venv/.ready", "CORES=2"] if words[0] == "make" else []
    done = subprocess.run(
        [*time_limit(900), *words, *make], cwd=project.root, capture_output=True, text=True, check=False
    )
    assert done.returncode == 0, done.stdout[-2000:] + done.stderr[-4000:]
    return done.stdout + done.stderr


def test_the_commands_for_running_work_as_printed(as_it_is, tiny_everywhere, subtests):
    setup, submit, *_ = commands(REPOSITORY / "docs/how_to/cluster.md")
    first_run = commands(REPOSITORY / "docs/tutorials/first_run.md")
    sharing = [each for each in commands(REPOSITORY / "docs/how_to/share.md") if "<" not in each]
    printed = [*commands(REPOSITORY / "README.md"), *first_run, *commands(RUNNING), *sharing, setup, submit]
    printed = list(dict.fromkeys(printed))
    assert len(printed) >= 10
    for command in printed:
        with subtests.test(command):
            if command == "make test":  # this very thing
                assert command in (REPOSITORY / ".ci" / "run").read_text()
            elif "--profile" in command:  # submitted for real in tests/slurm
                call(tiny_everywhere, command.replace("reproduce", "dry-run"))
            elif "snakemake" in command and "results/paper/" in command:  # planned only, since it needs a download
                assert "rule train:" in call(as_it_is, f"{command} --dry-run")
            elif command.startswith("outagefl report recorded --only"):  # the runs that come with the repository
                call(as_it_is, command.replace("recorded", shlex.quote(str(REPOSITORY / "recorded"))))
            elif re.search("--(only|budget)|(ONLY|BUDGET)=", command):  # planned only; tests/workflow trains selections
                planned = re.sub("reproduce|dry-run", "estimate", command.replace(" --offline", ""))
                assert "Wall time" in call(as_it_is, re.sub(r" --local \S+", "", planned))
            elif "outagefl estimate" in command:  # by costs that were recorded for these scales
                assert "Wall time" in call(as_it_is, command)
            else:
                call(tiny_everywhere, command)
    results = tiny_everywhere.root / "results"
    assert (results / "quick" / "report.html").stat().st_size > 50_000
    assert (results / "outagefl-quick.zip").exists()
    assert (tiny_everywhere.root / "again/results/quick/report.html").exists()
    assert (tiny_everywhere.root / "evidence/sfg-outages-accuracy_over_time.png").exists()


def test_the_first_tutorials_change_adds_only_the_runs_of_one_seed():
    [block] = re.findall(r"```yaml\n(.*?)```", (REPOSITORY / "docs/tutorials/first_run.md").read_text(), re.DOTALL)
    before, after = (load_config_and_plan(given, REPOSITORY / "config")[1] for given in ({}, yaml.safe_load(block)))
    assert before.runs.keys() < after.runs.keys()
    assert all(re.match(r"runs/sfg/.*-s105-", run) for run in after.runs.keys() - before.runs.keys())


@pytest.mark.parametrize("page", PAGES, ids=lambda page: str(page.relative_to(REPOSITORY)))
def test_links_lead_to_pages_and_headings_that_exist(page):
    for target in re.findall(r"\]\((?!https?:)([^)\s]+)\)", page.read_text()):
        path, _, anchor = target.partition("#")
        there = (page.parent / path).resolve() if path else page
        assert there.exists(), target
        assert not anchor or anchor in anchors(there), target


def test_sections_that_messages_and_comments_name_exist():
    folders = [REPOSITORY / name for name in ("workflow", "config", "profiles", "report", "benchmarks")]
    files = [
        path for folder in folders for path in folder.rglob("*") if path.suffix in (".py", ".yaml", ".jinja", ".smk")
    ]
    named = 0
    for file in files:
        text = re.sub(r"\s*\n\s*[#\"'f]*\s*", " ", file.read_text())
        for page, section in re.findall(r'(README(?:\.md)?|docs/[\w/]+\.md)(?:,? "([\w ,]+)\\?")?', text):
            there = REPOSITORY / (page if "/" in page else "README.md")
            assert there.exists(), (file, page)
            assert not section or f"\n## {section}\n" in there.read_text(), (file, page, section)
            named += bool(section)
    assert named >= 4


def test_help_lists_every_target():
    makefile = (REPOSITORY / "Makefile").read_text()
    [targets] = re.findall(r"^\.PHONY: (.*)$", makefile, re.MULTILINE)
    told = subprocess.run(["make", "help"], cwd=REPOSITORY, capture_output=True, text=True, check=True).stdout
    assert {line.split()[0] for line in told.splitlines() if not line.startswith("Options")} == set(targets.split())


def test_targets_that_pages_name_exist():
    makefile = (REPOSITORY / "Makefile").read_text()
    for page in PAGES:
        code = "\n".join([*commands(page), *re.findall(r"`([^`\n]+)`", page.read_text())])
        for target in re.findall(r"\bmake ([a-z-]+)", code):
            assert f"\n{target}:" in makefile, (page, target)


def test_the_list_of_results_is_up_to_date():
    assert write_results.PAGE.read_text() == write_results.page(), "run `make evidence`"


def test_the_page_about_the_configuration_leads_to_every_key():
    assert "options.md#the-configuration)" in (REPOSITORY / "config" / "README.md").read_text()
    options = (REPOSITORY / "docs/reference/options.md").read_text()
    page = options.partition("## The configuration\n")[2].partition("\n## ")[0]
    assert sorted(re.findall(r"^\| `(\w+)` \|", page, re.MULTILINE)) == sorted(Config.model_fields)


def test_the_citation_and_the_changelog_have_this_version():
    assert yaml.safe_load((REPOSITORY / "CITATION.cff").read_text())["version"] == __version__
    assert f"\n## {__version__}\n" in (REPOSITORY / "CHANGELOG.md").read_text()
