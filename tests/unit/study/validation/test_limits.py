"""An oversized configuration ends in one line with key, value and limit, under caps on memory and processor time."""

import json
import re
from pathlib import Path

import pytest

from outagefl.errors import ConfigError
from outagefl.study import expand, sequential
from outagefl.study.validation import limits, sizes
from tests import capped
from tests.paths import REPOSITORY
from tests.support import fleet_study, own_study
from tests.support.own_study import first

# Each line is a command, or else Python. One process takes them all, since it starts more slowly than it refuses.
EACH = """
import contextlib, io, json, outagefl, outagefl.__main__
said = []
for line in sys.argv[1:]:
    sys.argv = ["outagefl", *line.split()]
    with contextlib.redirect_stdout(io.StringIO()) as printed:
        try:
            assert exec(line) if "(" in line else outagefl.__main__.main(), line
            said.append(printed.getvalue().splitlines()[0])
        except (SystemExit, outagefl.errors.ConfigError) as error:
            said.append(str(error))
print(json.dumps(said))
"""


def aliases(form: str) -> str:
    """Nine levels of nine aliases."""
    levels = [f"  a{n + 1}: &a{n + 1} " + form.replace("X", ", ".join([f"*a{n}"] * 9)) for n in range(9)]
    return "\n".join(["overrides:", "  a0: &a0 {x: 1}", *levels])


def upto(count: int) -> list[int]:
    return list(range(1, count + 1))


def choice(candidates: int, seeds: int) -> str:
    margin = {"kind": "best_mean", "candidates": upto(candidates), "seeds": upto(seeds), "tail": 1}
    return str({"sfg": {"rule": {"kind": "sfg_cut", "gamma": 0.5, "margin": margin}}})


def grid(side: int) -> dict[str, list[int]]:
    return dict.fromkeys(("training.steps", "training.batch_size", "training.learning_rate"), upto(side))


OVERRIDES = [
    ("seeds: 1e9", "mine: seeds: 1,000,000,000", limits.SEEDS),
    ("seeds: 1e300", "seeds: 1.0e+300", limits.SEEDS),
    (f"seeds: {upto(1001)}", "seeds: 1,001", limits.SEEDS),
    ("seeds: [1e20]", "seeds: 100,000,000,000,000,000,000", limits.SEED),
    ("looks: [5, 1000000]", "looks: 1,000,000", limits.SEEDS),
    (first("skip: true, seeds: 1000000"), "first.seeds: 1,000,000", limits.SEEDS),
    (first(f"tune: {{space: {grid(2)}, seeds: {upto(1001)}}}"), "tune.seeds: 1,001", limits.SEEDS),
    (f"methods: {choice(2, 1001)}", "rule.margin.seeds: 1,001", limits.SEEDS),
    (f"methods: {choice(1001, 1)}", "rule.margin.candidates: 1,001", limits.TRIALS),
    (f"methods: {choice(1000, 1000)}", "= 1,000,004", limits.RUNS),
    (f"methods: { ({f'm{n}': {'rule': 'local'} for n in range(999)}) }", "methods: 1,001", limits.METHODS),
    (first(f"factors: {{rounds: {upto(201)}}}"), "factors.rounds: 201", limits.LEVELS),
    (first(f"factors: {grid(100)}"), "first: 100 (training.steps) × 100", limits.RUNS),
    (first(f"factors: {grid(100)}, skip: true"), "= 2,000,000", limits.RUNS),
    (first(f"factors: {grid(10)}, method_settings: {choice(20, 20)}"), "= 404,000", limits.RUNS),
    (first(f"tune: {{space: {grid(100)}}}"), "= 4,000,008", limits.RUNS),
    (first(f"tune: {{space: {grid(100)}, trials: 9}}"), "the grid of dfedavg: 1,000,000", limits.GRID),
    (first(f"tune: {{space: {grid(11)}}}"), "the whole grid = 1,331", limits.TRIALS),
    (first("tune: {space: {training.momentum: {low: 0, high: 0.5, step: 1e-4}}}"), "5,000", limits.RANGE_STEPS),
    ("setting: {clients: 1e7}", "clients: 10,000,000", limits.NODES),
    ("setting: {rounds: 1e9}", "rounds: 1,000,000,000", limits.ROUNDS),
    ("setting: {clients: 1000, rounds: 1e6}", "clients, rounds: 1,000 × 1,000,000", limits.CLIENT_ROUNDS),
    (first("factors: {training.steps: [1, 1e6]}"), "training.steps: 1,000,000", limits.STEPS),
    (first("factors: {training.batch_size: 1e7}"), "batch_size: 10,000,000", limits.BATCH),
    (first("factors: {partition.test_images: 1e7}"), "test_images: 6 × 10,000,000", limits.TEST_IMAGES),
    (first("factors: {model.hidden: 1e6}"), "model.hidden: 1,000,000", limits.WIDTH),
    (first(f"factors: {{model.hidden: [{upto(101)}]}}"), "model.hidden: 101", limits.LAYERS),
    ("theory: {a: {kind: echoing, repetitions: 1e7}}", "theory.a.repetitions: 10,000,000", limits.REPETITIONS),
]
DEVICES = {"kind": "lognormal", "samples_per_second": 50, "download_mbps": 20, "upload_mbps": 5}
SERVER_SETTINGS = [
    ({"model": {"kind": "mlp", "hidden": [10**5] * 2}}, "model.hidden: 10,000,000,000", limits.PARAMETERS),
    ({"model": {"kind": "lstm", "hidden": [10**5]}}, "model.hidden: 40,00", limits.PARAMETERS),
    ({"model": {"kind": "lstm", "hidden": [8], "embedding": 10**9}}, "model.embedding: 1,000,000,000", limits.WIDTH),
    ({"model": {"kind": "torchvision", "name": "resnet18", "input_size": 10**5}}, "input_size", limits.INPUT_SIZE),
    ({"devices": DEVICES | {"samples_per_second": 1e-300}}, "samples_per_second: 1 / 1e-300", limits.SLOWNESS),
    ({"devices": DEVICES | {"upload_mbps": 1e-320}}, "devices.upload_mbps", limits.SLOWNESS),
    ({"devices": DEVICES | {"download_mbps": 1e300}}, "download_mbps: 1.0e+300", limits.SPEED),
    ({"devices": DEVICES, "slot_minutes": 1e308}, "slot_minutes: 60 × 1e+308", limits.SECONDS),
    ({"devices": DEVICES, "slots": 10**9}, "slots: 1,000,000,000", limits.ROUNDS),
    ({"devices": DEVICES, "clock": {"kind": "synchronous", "deadline": 1e300}}, "clock.deadline", limits.SECONDS),
    ({"devices": DEVICES, "clock": {"kind": "synchronous", "interval": 1e300}}, "clock.interval", limits.SECONDS),
    (
        {"devices": DEVICES, "slot_minutes": 0.001, "clock": {"kind": "synchronous", "interval": 86400}},
        "clock.interval, slot_minutes",
        limits.INTERVAL_SLOTS,
    ),
]
FILES = [
    *((f"overrides: {{mine: {{{keys}}}}}", words, limit) for keys, words, limit in OVERRIDES),
    *(
        (json.dumps({"studies": "./server", "overrides": {"server": {"setting": setting}}}), words, limit)
        for setting, words, limit in SERVER_SETTINGS
    ),
    ("studies: fedswe\noverrides: {fedswe: {setting: {clients: 1e6}}}", "clients: 1,000,000", limits.CLIENTS),
    ("studies: dflaa\noverrides: {dflaa: {setting: {horizon: 1e9}}}", "horizon, speeds.intervals", limits.EVENTS),
    (aliases("[X]"), ".yaml: line 7", limits.VALUES),
    (aliases("{<<: [X]}"), ".yaml: line 7", limits.VALUES),
    (f"a: &a {'x' * 10_000}\nb: [{'*a, ' * 1000}]", "line 2: 5,010,000", limits.CHARACTERS),
    ("a: " + "[" * 100_000, ".yaml: ", limits.DEPTH),
    ("a0: &a0 1\n" + "".join(f"a{n + 1}: &a{n + 1} [*a{n}]\n" for n in range(99)), "line 51: 51", limits.DEPTH),
    ("a: " + "9" * 5000, "line 1: 5,000", limits.DIGITS),
]


@pytest.fixture(autouse=True)
def _own_study(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    own_study.write()


@pytest.mark.slow
def test_every_limit_and_every_command_gives_one_line():
    cases = {}
    for number, (text, words, limit) in enumerate(FILES):
        Path(f"{number}.yaml").write_text(text)
        cases[f"estimate --configfile {number}.yaml"] = (words, limit)
    for command in ("reproduce", "check", "dry-run", "why", "describe", "doctor", "costs"):
        cases[f"{command} --configfile 0.yaml"] = FILES[0][1:]
    Path("server").mkdir()
    Path("server/study.yaml").write_text(fleet_study.STUDY)
    with Path("large.yaml").open("wb") as sparse:
        sparse.truncate(5 * 10**9)
    Path("trace.csv").write_text("device,start,end\na,0,86400\nb,0,43200\n")
    cases |= {
        "results --configfile large.yaml": ("large.yaml: 5,000,000,000", limits.BYTES),
        "estimate --config overrides=" + "[" * 1000: ("--config: overrides", limits.DEPTH),
        "rank --trace trace.csv --seeds 1000000000": ("rank: seeds: 1,000,000,000", limits.SEEDS),
        "rank --trace trace.csv --rounds 1000000000": ("rounds: 1,000,000,000", limits.ROUNDS),
        "outagefl.compare(seeds=10**9)": ("seeds: 1,000,000,000", limits.SEEDS),
        "outagefl.compare(seeds=list(range(10**6)))": ("config: overrides", limits.VALUES),
        "a = []; a.append(a); outagefl.compare(rounds=a)": ("config: overrides", limits.DEPTH),
    }
    done = capped.python(EACH, *cases, seconds=40)
    assert done.returncode == 0, done.stderr
    for said, (words, limit) in zip(json.loads(done.stdout), cases.values(), strict=True):
        assert words in said
        assert f"is past the limit of {limit.most:,} {limit.what}" in said
        assert "\n" not in said
    assert {limit for _, limit in cases.values()} == set(declared())


@pytest.mark.slow
def test_snakemake_by_itself_gives_the_line_too():
    Path("aliases.yaml").write_text(aliases("[X]"))
    arguments = ["-n", "--snakefile", REPOSITORY / "Snakefile", "--configfile", "aliases.yaml"]
    done = capped.python("from snakemake.cli import main; main()", *arguments)
    assert done.returncode == 1
    assert re.search(r"^outagefl: .*aliases.yaml: line 7: .* past the limit", done.stderr, re.MULTILINE)
    assert "Traceback" not in done.stderr


def test_an_alias_within_itself():
    with pytest.raises(ConfigError, match=r"local.yaml: line 1: .*alias \*a .*own anchor"):
        own_study.project(overrides="setting: &a {<<: *a}")


def test_the_limits_themselves_are_allowed():
    assert len(own_study.project(overrides="seeds: 1000, setting: {clients: 100, rounds: 1e6}").plan().runs) == 2000
    largest = own_study.project(overrides=first(f"seeds: 100, factors: {grid(10)}"))
    assert sizes.count_runs(largest.settings["study_settings"]["mine"]) == limits.RUNS.most


@pytest.mark.parametrize("keys", [first(f"tune: {{space: {grid(2)}}}"), f"methods: {choice(3, 2)}"])
def test_as_many_runs_are_counted_as_are_planned(keys):
    project = own_study.project(overrides=keys)
    assert sizes.count_runs(project.settings["study_settings"]["mine"]) == len(project.plan().runs)


def test_the_runs_of_an_interim_analysis_are_counted_first():
    members = [expand.ExperimentRun({"rounds": str(rounds)}, "sfg", 100, {}) for rounds in upto(201)]
    with pytest.raises(ConfigError, match=r"looks: .* 201,000 is past the limit"):
        next(sequential.with_more_seeds(members, [{"methods": ["sfg"], "levels": {}, "seeds": 1000}]))


def declared() -> list[limits.Limit]:
    return [each for each in vars(limits).values() if isinstance(each, limits.Limit)]


def test_the_docs_state_the_real_limits():
    page = (REPOSITORY / "docs/reference/limits.md").read_text(encoding="utf-8")
    section = page.partition("## Configuration")[2].partition("\n## ")[0]
    rows = re.findall(r"^\| ([^|:]+)[^|]* \| ([\d,]+) \|", section, re.MULTILINE)
    assert {"seeds", "runs", "clients", "rounds"} <= dict(rows).keys()
    assert set(rows) <= {(limit.what.removeprefix("for "), f"{limit.most:,}") for limit in declared()}
