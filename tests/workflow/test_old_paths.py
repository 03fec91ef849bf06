"""The result paths of earlier releases as targets of Snakemake."""

from tests.workflow.conftest import outagefl

FIGURES = "results/tiny/sfg/outages/figures"


def test_the_old_path_of_a_renamed_figure_is_made_and_a_removed_one_names_its_successor(finished):
    finished.finish(f"{FIGURES}/accuracy_over_rounds.png")
    old, new = (finished.root / FIGURES / f"accuracy_over_{name}.png" for name in ("rounds", "time"))
    assert old.read_bytes() == new.read_bytes()
    done = outagefl(finished, "dry-run", "--scale", "tiny", "--", f"{FIGURES}/audit.png")
    assert done.returncode == 1
    assert "its successor is the table 'audit'" in done.stdout + done.stderr
