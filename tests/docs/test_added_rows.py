"""The configurations for a row in a paper's table reuse the recorded baselines, and train only that row."""

import re
import textwrap

import pytest

from outagefl.__main__ import main
from tests.paths import REPOSITORY

PAGE = (REPOSITORY / "docs/how_to/add_a_row.md").read_text(encoding="utf-8")
BLOCKS = [textwrap.dedent(block) for block in re.findall(r"(?:^ {4}.*\n)+", PAGE, re.MULTILINE)]


def block_with(text):
    (block,) = (each for each in BLOCKS if text in each)
    return block


@pytest.mark.slow
@pytest.mark.usefixtures("no_plugins")
@pytest.mark.parametrize(
    ("study", "words", "reused", "own"),
    [("sfg", "studies: [sfg]", 15, 5), ("fedswe", "method=fedau+", 9, 3), ("fedswe", "method=fedavg_all+", 3, 3)],
    ids=["sfg", "fedswe, our seeds", "fedswe, the authors' seeds"],
)
def test_only_the_added_row_is_missing(tmp_path, monkeypatch, capsys, study, words, reused, own):
    files = {
        "config/local.yaml": block_with(words),
        "mine/simulation/rules/gossip/half_life.py": block_with("def scores"),
    }
    for path, text in files.items():
        (tmp_path / path).parent.mkdir(parents=True)
        (tmp_path / path).write_text(text, encoding="utf-8")
    (tmp_path / "recorded").symlink_to(REPOSITORY / "recorded")
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr("sys.argv", ["outagefl", "estimate", "--device", "cpu"])
    assert main() == 0
    out, err = capsys.readouterr()
    assert f"reuse: {reused} of {reused + own} runs taken from recorded" in err
    assert re.search(rf"^{study} +(\d+) ", out, re.MULTILINE)[1] == str(own)
