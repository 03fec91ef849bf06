"""The generated reference of commands agrees with the parser."""

import re

import pytest

from outagefl.__main__ import NAMES, command_line
from tests.paths import REPOSITORY
from write_commands import PAGE, page


@pytest.fixture(scope="module")
def generated() -> str:
    return page()


def test_the_page_is_up_to_date(generated: str) -> None:
    assert (REPOSITORY / PAGE).read_text(encoding="utf-8") == generated, "run `make options`"


@pytest.mark.parametrize("name", NAMES)
def test_a_section_and_those_it_links_to_have_the_flags_of_the_help(
    name: str, generated: str, capsys: pytest.CaptureFixture[str]
) -> None:
    with pytest.raises(SystemExit):
        command_line([name]).parse_args([name, "--help"])
    usage = capsys.readouterr().out.partition("\n\n")[0]
    sections = {text.partition("\n")[0].lower().replace(" ", "-"): text for text in re.split("\n##+ ", generated)}
    own = f"outagefl-{name}"
    read = [own, "flags-of-every-command", *re.findall(r"\w\]\(#([\w-]+)\)", sections[own])]
    arguments = " ".join(re.findall(r"^\| `(.*?)` \|", "\n".join(sections[each] for each in read), re.MULTILINE))
    for flag, section in re.findall(r"\[`(--[\w-]+)`\]\(#([\w-]+)\)", sections[own]):
        assert re.search(rf"^\| `[^`]*{flag}[ ,`]", sections[section], re.MULTILINE)
        arguments += f" {flag}"
    assert set(re.findall(r"--[\w-]+", arguments)) == set(re.findall(r"--[\w-]+", usage))
