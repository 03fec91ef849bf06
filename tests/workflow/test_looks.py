"""More seeds for headline claims: only where they decide, as far as the time allows, and nothing twice."""

import pandas as pd
import pytest

from tests.workflow.conftest import Project, one_figure, outagefl

# Two or three seeds cannot decide it.
WINS = "sfg: SFG-Cut's share of wins over DFedAvg"


def reproduce(project: Project, hours: str, *flags: str) -> str:
    done = outagefl(project, "reproduce", "--cores", "2", "--hours", hours, "--config", "scale=tiny", *flags)
    assert done.returncode == 0, done.stdout[-3000:] + done.stderr[-3000:]
    return done.stdout


def trained(project: Project) -> set[tuple[str, int]]:
    """Method and seed of all runs that there are."""
    names = [path.name.split("-") for path in project.root.glob("results/runs/*/*")]
    return {(method, int(seed.removeprefix("s"))) for method, *_, seed, _ in names}


def seeds_of_the_claim(project: Project) -> int:
    return pd.read_csv(project.root / "results/tiny/claims.csv").set_index("id").loc["S3-wins", "n"]


@pytest.mark.slow
def test_open_claims_get_more_seeds_and_nothing_else_does(finished):
    finished.change(lambda study: study.update(looks=[3]))
    finished.change(one_figure)
    ordinary = trained(finished)
    output = reproduce(finished, "0")
    assert f"  {WINS}: 2, 3" in output
    assert f"{WINS}, 2 seeds: not tested (demonstration)" in output
    assert "more than the 0 allowed" in output
    assert trained(finished) == ordinary

    # More hours would not help a selection without the claim.
    output = reproduce(finished, "0", "--only", "sfg/outages")
    assert "only if --only selects them" in output
    assert "larger --hours" not in output

    before = finished.metrics()
    output = reproduce(finished, "1")
    assert "The next interim analysis trains 2 runs." in output
    assert seeds_of_the_claim(finished) == 3
    assert trained(finished) - ordinary == {("dfedavg", 102), ("sfg_cut", 102)}
    assert before.items() < finished.metrics().items()
    assert finished.planned() == {}  # every command sees the same plan
    assert outagefl(finished, "verify", "--config", "scale=tiny").returncode == 0

    # Runs that exist are not announced as training.
    (finished.root / "results/tiny/more_seeds/wanted.json").unlink()
    assert "The next interim analysis trains 0 runs, and takes 2 that exist." in reproduce(finished, "1")

    # A look that was interrupted goes on. A new method gets the ordinary seeds.
    [lost] = finished.root.glob("results/runs/sfg/sfg_cut-*-s102-*")
    (lost / "metrics.parquet").unlink()
    assert finished.planned()["train"] == 1
    finished.change(lambda study: study["experiments"]["outages"]["methods"].append("local"))
    before = trained(finished)
    reproduce(finished, "1")
    assert seeds_of_the_claim(finished) == 3
    assert trained(finished) - before == {("local", 100), ("local", 101)}
