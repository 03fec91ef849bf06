"""A rule and images of one's own, outside the repository, exactly as the docs print it."""

import hashlib
import json
import re

import numpy as np
import pandas as pd
import yaml
from PIL import Image

from outagefl.analysis.measurements.runs import diverged
from tests.workflow.conftest import REPOSITORY, outagefl, two_runs


def printed(language: str, page: str = "docs/reference/plugins.md", section: str = "Add your own rule") -> str:
    """The code in this language that a section of a page prints."""
    section = (REPOSITORY / page).read_text().partition(f"## {section}\n")[2].partition("\n## ")[0]
    [code] = re.findall(rf"```{language}\n(.*?)```", section, re.DOTALL)
    return code


def add_rule(project) -> None:
    """Follow the docs in this project."""
    rule = project.root / "my_rules" / "simulation" / "rules" / "gossip" / "half_life.py"
    rule.parent.mkdir(parents=True)
    rule.write_text(printed("python"))
    configure(project, printed("yaml"))


def configure(project, lines: str) -> None:
    """Put lines into the main configuration, in place of the keys that they begin with."""
    main = project.root / "config" / "config.yaml"
    kept = {key: value for key, value in yaml.safe_load(main.read_text()).items() if key not in yaml.safe_load(lines)}
    main.write_text(yaml.safe_dump(kept) + lines)


def test_the_rule_of_the_readme_gets_its_runs_tests_rows_and_lines(finished):
    add_rule(finished)
    before = finished.metrics()
    finished.finish("--cores", "2")
    after = finished.metrics()
    assert before.items() <= after.items()
    assert len(after) == len(before) + 2  # seeds
    assert all("/half_life-" in run for run in after.keys() - before.keys())
    outages = finished.root / "results" / "tiny" / "sfg" / "outages"
    compared = pd.read_csv(outages / "comparisons.csv")
    assert {"sfg", "half_life"} <= set(compared["method"])
    assert "half life" in (outages / "comparison.html").read_text()
    index = hashlib.sha256((outages / "runs.csv").read_bytes()).hexdigest()
    for figure in ("accuracy_over_time", "paired_differences", "self_weight"):
        record = finished.root / "results" / "provenance" / "figure" / "tiny" / "sfg" / "outages" / f"{figure}.json"
        assert json.loads(record.read_text())["from"]["results/tiny/sfg/outages/runs.csv"] == index, figure
    assert finished.planned() == {}
    told = outagefl(finished, "verify", "results/tiny")
    assert told.returncode == 0, told.stdout

    rule = finished.root / "my_rules" / "simulation" / "rules" / "gossip" / "half_life.py"
    rule.write_text(rule.read_text().replace("0.5 **", "0.25 **"))
    why = outagefl(finished, "why", "--config", "scale=tiny").stdout
    assert re.search("2 × train: new.*other code", why)
    assert "outagefl.simulation.rules.gossip.half_life" in why


def test_a_rule_that_fails_stops_no_other_method_and_is_named_at_the_end(project):
    """Beside it is a method whose training diverges, which is a result, and whose name looks like markup."""
    wild = "=[wild] $5 (10%) of $50 {λ}"
    add_rule(project)
    rule = project.root / "my_rules" / "simulation" / "rules" / "gossip" / "half_life.py"
    works = rule.read_text().replace("*, rounds", "rounds")  # an option needs no star before it
    rule.write_text(works.replace("view.gap(view.lag)", "view.lag[:, None]"))

    def beside_others(study):
        training = {"learning_rate": 1.0e30}
        study["seeds"] = 1
        study["methods"] = {wild: {"rule": {"kind": "sfg", "gamma": 0.5}, "training": training}}
        study["experiments"]["outages"]["methods"] = ["half_life", wild, "dfedavg", "sfg"]

    project.change(beside_others)
    outages = "results/tiny/sfg/outages"
    targets = ["--cores", "2", f"{outages}/comparison.html", f"{outages}/figures/effective_lag.png"]
    *_, summary, run, cause = project.fail(*targets).splitlines()
    assert re.fullmatch(
        r"outagefl: results/logs/train/sfg-digits-outages-\S+\.log: 1 of 4 runs failed, 3 finished", summary
    )
    assert run.startswith("study sfg, method half_life, seed 100 (results/runs/sfg/half_life-digits-")
    assert cause.startswith(f"    gossip rule 'half_life' ({rule}): scores: expected ndarray of shape (5, 5), ")
    kept = {path: path.stat().st_mtime_ns for path in project.root.glob("results/runs/sfg/*/run.json")}
    assert len(kept) == 3

    rule.write_text(works)
    project.finish(*targets)
    assert all(path.stat().st_mtime_ns == time for path, time in kept.items())
    scores = pd.read_csv(project.root / outages / "comparisons.csv")
    assert {"half_life", f"'{wild}"} <= set(scores["method"])
    page = (project.root / outages / "comparison.html").read_text()
    assert re.search(rf"chance level.*{re.escape(wild)} \(1\)", page)


def test_a_folder_that_is_not_there_is_named(project):
    told = project.fail("-n", config="plugins=[nowhere]")
    assert f"outagefl: config: plugins: {project.root / 'nowhere'}: expected an existing folder" in told


def test_the_images_of_the_docs_are_trained_on(project):
    noise = np.random.default_rng(0)
    for part, images in (("train", 40), ("test", 20)):
        for animal in ("cat", "dog"):
            folder = project.root / "my_images" / part / animal
            folder.mkdir(parents=True)
            for number in range(images):
                pixels = noise.integers(0, 128, (8, 8, 3), dtype=np.uint8) + (100 if animal == "dog" else 0)
                pixels[..., 2] = 0  # as from a microscope with two stains
                Image.fromarray(pixels.astype(np.uint8)).save(folder / f"{number:04}.png")
    configure(project, printed("yaml", "docs/how_to/own_images.md", "Bring your own images"))
    project.change(two_runs)
    laptop = project.finish("-n", scale="laptop")
    assert "job=data/own_images-" in laptop
    assert "cifar10" not in laptop
    project.finish("--cores", "2", "results/tiny/sfg/outages/comparison.html")
    assert all("-own_images-" in run for run in pd.read_csv(project.root / "results/tiny/sfg/outages/runs.csv")["run"])
    assert [diverged(run.parent) for run in project.root.glob("results/runs/sfg/*/run.json")] == [False, False]


def test_a_path_that_no_run_uses_is_named(project):
    output = project.finish("-n", config="local={own_images: my_images}")
    assert re.search("outagefl: note: local: own_images: not read.*scale tiny", output)
