"""Every packaged example can be checked, priced, examined and rehearsed."""

import json
import re
import shutil
from pathlib import Path

import numpy as np
import pytest
import yaml

from outagefl.__main__ import command_line
from outagefl.commands import doctor
from outagefl.commands.common import sample_runs, timing
from outagefl.commands.common.arguments import RESULTS, format_bytes
from outagefl.commands.common.launch import prepare
from outagefl.commands.doctor_checks import dispatch
from outagefl.commands.doctor_checks.protocol import REPORT, Report
from outagefl.execution.cache.plan import is_finished
from outagefl.execution.costs import COSTS, run_bytes
from outagefl.execution.training.train_job import make_inputs, train_missing
from outagefl.files import write_json
from tests.paths import REPOSITORY
from tests.support.recorded_results import write

pytestmark = pytest.mark.slow

EXAMPLES = sorted(file.parent.name for file in REPOSITORY.glob("examples/*/study.yaml"))


def shrink_with_phones(study):
    """Replace the trace that would be downloaded, and search less."""
    online = np.random.default_rng(0).random((241, 723)) < 0.03  # in three slots, fewer phones than clients
    np.save("phones.npy", online.astype(float))
    study["experiments"]["main"]["tune"] = {
        "space": {"training.learning_rate": {"low": 0.01, "high": 0.02}},
        "trials": 3,
    }
    study["setting"]["training"]["steps"] = 1
    return ["--local", "flash_matrix=phones.npy"]


def shrink_one_fleet(study):
    """Also keep only the papers' own methods, one for each engine."""
    study["experiments"]["main"]["methods"] = ["fedswe_km", "sfg_cut", "dflaa"]
    study["analysis"]["baseline"] = "fedswe_km"
    return shrink_with_phones(study)


def shrink_language_model(study):
    """Replace DistilGPT-2 by a tiny GPT-2 with a vocabulary of words."""
    transformers, tokenizers = pytest.importorskip("transformers"), pytest.importorskip("tokenizers")
    pytest.importorskip("peft")
    words = list("abcdefghij")
    tokenizer = tokenizers.Tokenizer(tokenizers.models.WordLevel({word: i for i, word in enumerate(words)}, "a"))
    tokenizer.pre_tokenizer = tokenizers.pre_tokenizers.Whitespace()
    transformers.PreTrainedTokenizerFast(tokenizer_object=tokenizer).save_pretrained("words")
    config = transformers.GPT2Config(vocab_size=len(words), n_embd=8, n_layer=1, n_head=1)
    transformers.GPT2LMHeadModel(config).save_pretrained("gpt")
    for user in range(study["setting"]["clients"]):
        write(f"texts/{user}.txt", " ".join(np.random.default_rng(user).choice(words, 700)))
    study["setting"]["dataset"]["tokenizer"] = "words"
    study["setting"]["model"]["pretrained"] = "gpt"
    return ["--local", "texts=texts"]


@pytest.fixture(params=EXAMPLES)
def parse(request, tmp_path, monkeypatch, no_plugins):
    """Return a function that parses a command for a copy of the example."""
    monkeypatch.chdir(tmp_path)
    monkeypatch.setattr(timing, "ENOUGH", 0.001)
    monkeypatch.setattr(sample_runs, "ENOUGH_SECONDS", 0)
    folder = shutil.copytree(REPOSITORY / "examples" / request.param, tmp_path / request.param)
    flags = ["--study", str(folder), "--config", "backend=autograd", "device=cpu"]
    shrinkers = {
        "forecasting": shrink_with_phones,
        "one_fleet": shrink_one_fleet,
        "language_model": shrink_language_model,
    }
    if shrink := shrinkers.get(request.param):
        study = yaml.safe_load((folder / "study.yaml").read_bytes())
        flags += shrink(study)
        write(folder / "study.yaml", yaml.safe_dump(study))
    return lambda *words: command_line(words).parse_args([*words, *flags])


def output_of(arguments, capsys):
    capsys.readouterr()
    status = arguments.execute(arguments)
    output = capsys.readouterr().out
    assert status == 0, output
    return output


def test_check_finds_no_mistake(parse, capsys):
    assert "No mistakes" in output_of(parse("check"), capsys)


def test_the_doctor_and_estimate_give_the_same_price(parse, capsys, monkeypatch):
    # The doctor's jobs train its own tiny studies, which tests/workflow/test_doctor.py covers.
    report = Report(host="here", is_remote=False, memory=10**12, free_disk=10**12, device="cpu", is_complete=True)
    write_json(doctor.FOLDER / REPORT, report.model_dump())
    monkeypatch.setattr(dispatch, "run_workflow", lambda *_: 0)
    launch = prepare(parse("doctor", "--offline"))
    findings = {each.check: each for each in doctor._findings(launch, launch.project.plan())}
    assert (findings["costs"].verdict, findings.get("networks")) == ("ok", None)

    total = json.loads(output_of(parse("estimate", "--json"), capsys))["missing"]["in all"]
    assert f"about {format_bytes(total['disk_bytes'])} for data and runs" in findings["disk"].found
    number, unit = re.findall(r"about ([\d.]+) (MB|GB)", findings["memory"].found)[0]
    assert float(number) * {"MB": 1, "GB": 1000}[unit] == pytest.approx(total["memory_mb"], rel=0.06)
    assert "modelled GPU time" in output_of(parse("estimate", "--device", "cuda"), capsys)


def test_a_rehearsal_within_a_budget_trains_without_an_earlier_estimate(parse):
    plan = prepare(parse("reproduce", "--rehearse", "--budget", "10000")).project.plan()
    assert COSTS[0].exists()
    assert any("takes the whole selection" in note for note in plan.notes)
    sources = {"trace": Path("phones.npy"), "dataset": Path("texts")}
    make_inputs(plan, RESULTS, "cpu", {what: path for what, path in sources.items() if path.exists()}, "autograd")
    train_missing(plan.runs, RESULTS, "cpu", backend="autograd")
    for path, run in plan.runs.items():
        assert is_finished(RESULTS / path)
        size = sum(file.stat().st_size for file in (RESULTS / path).iterdir())
        assert size / 2 < run_bytes(run.settings) < size * 2
