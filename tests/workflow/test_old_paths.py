"""The result paths of earlier releases as targets of Snakemake."""

FIGURES = "results/tiny/sfg/outages/figures"


def test_the_old_path_of_a_renamed_figure_is_made_and_a_removed_one_names_its_successor(finished):
    finished.finish(f"{FIGURES}/accuracy_over_rounds.png", "--cores", "1")
    old, new = (finished.root / FIGURES / f"accuracy_over_{name}.png" for name in ("rounds", "time"))
    assert old.read_bytes() == new.read_bytes()
    assert "its successor is the table 'audit'" in finished.fail(f"{FIGURES}/audit.png", "--cores", "1")
