"""A tiny FedSWE study from the command to its tables and figures."""

import pandas as pd

from tests.workflow import workspaces
from tests.workflow.conftest import Project

WANTED = [
    f"results/tiny/fedswe/{path}"
    for path in (
        "dynamics/comparison.html",
        "dynamics/tables/accuracy_table.html",
        "dynamics/tables/rounds_to_target.tex",
        "interpolation/figures/rounds_by_level.png",
        "interpolation/figures/consensus_over_time.png",
    )
]


def test_a_server_study_comes_out_in_tables_and_figures(project_folder):
    project = Project.new(project_folder, studies=("fedswe",))
    project.tiny.write_text(project.tiny.read_text().replace("runs_per_job: 4", "runs_per_job: 10"))
    project.finish("--cores", "2", *WANTED)
    results = project.root / "results" / "tiny" / "fedswe"
    compared = pd.read_csv(results / "dynamics" / "comparisons.csv")
    assert set(compared["baseline"]) == {"fedswe_km", "fedswe_k0"}
    assert compared.loc[compared["difference"].notna(), "n"].eq(2).all()

    index = pd.read_csv(results / "interpolation" / "runs.csv")
    runs = index.groupby("method")["run"].nunique()
    assert runs.to_dict() == {"fedavg_active": 2, "fedswe": 4}  # k changes nothing for FedAvg: trained once a seed

    assert project.planned(*WANTED) == {}
    more = "overrides={fedswe: {experiments: {dynamics: {factors: {availability: [sine, stationary]}}}}}"
    runs = [name for name in workspaces.planned(project, config=more) if name.startswith("run ")]
    assert ["stationary" in run for run in runs] == [True] * 20  # ten methods, two seeds
