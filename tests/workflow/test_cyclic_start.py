"""FedSWE's short cyclic runs are the beginning of the paper's, and fill figures of their own."""

import pandas as pd
import yaml

from tests.workflow.test_named_results import call, states

SMALL = {"dataset": "digits", "model": {"kind": "cnn", "channels": [], "hidden": [8]}}
FIGURES = {"figure_6_start", "figure_10_start", "figure_10_windows", "figure_10_fedavg", "figure_12_start"}
FEDSWE = ("--scale", "paper", "--study", "fedswe", "--device", "cpu", "--hours", "0", "--config", "runs_per_job=12")


def shrink(project):
    """Make the study's file small, but keep the two experiments of the beginning as they are."""
    file = project.root / "config/studies/fedswe.yaml"
    study = yaml.safe_load(file.read_text())
    study["presets"]["task"] |= {"cifar10_start": SMALL | {"rounds": 200}, "cifar10_long": SMALL | {"rounds": 300}}
    study["setting"]["clients"] = 10
    study["setting"]["training"] |= {"steps": 1, "batch_size": 8}
    study["experiments"]["interpolation"]["seeds"] = 1
    for name in ("tuning", "local_rates", "server_rates"):  # planning their thousand cells would take the longest
        factors = study["experiments"][name]["factors"]
        study["experiments"][name]["factors"] = {key: levels[:1] for key, levels in factors.items()}
    study["results"]["figure_12"]["where"] |= {"availability": "periodic", "rule.k": 100}
    del study["results"]["figure_12"]["figure"]["labels"]
    study["results"] = {name: study["results"][name] for name in ("figure_12", *sorted(FIGURES))}
    study["theory"] = {}
    file.write_text(yaml.safe_dump(study, sort_keys=False))
    claims = project.root / "config/claims.yaml"
    claims.write_text(yaml.safe_dump(yaml.safe_load(claims.read_text()) | {"fedswe": {}}, sort_keys=False))


def test_the_short_runs_begin_the_long_ones_and_have_figures_only_once_trained(project):
    shrink(project)
    results = project.root / "results/paper"
    call(project, "reproduce", "--only", "fedswe/figure_12", *FEDSWE)
    assert states(results) == {"figure_12": "complete"}

    call(project, "reproduce", "--only", "fedswe/cyclic_start,fedswe/cyclic_start_seeds", *FEDSWE)
    assert states(results) == dict.fromkeys(["figure_12", *FIGURES], "complete")
    runs = pd.read_csv(results / "runs.csv")
    assert runs.query("experiment != 'interpolation'")["run"].nunique() == 9

    paths = runs.query("method == 'fedswe' and `rule.k` == 100 and seed == 100").set_index("experiment")["run"]
    short, long = (
        pd.read_parquet(results.parent / paths[name] / "metrics.parquet").pivot(
            index="round", columns="metric", values="value"
        )
        for name in ("cyclic_start", "interpolation")
    )
    common = ([50, 100, 150, 200], ["accuracy", "loss", "consensus_error"])
    assert short.loc[common].to_numpy().tolist() == long.loc[common].to_numpy().tolist()
    assert short["global_model_accuracy"].dropna().index.tolist() == list(range(25, 201, 25))
