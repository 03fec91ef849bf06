"""Mark tests as slow by their folder or by their measured time. ``--update-slow-list`` measures the tests that run."""

from collections import defaultdict
from pathlib import Path
from statistics import mean

import pytest

SLOW_FOLDERS = ("tests/workflow/", "tests/slurm/", "tests/gpu/", "tests/docs/")
ALWAYS_QUICK = ("tests/workflow/test_smoke.py", "tests/workflow/test_rules.py")  # one tiny run, and a dry run
LIST = Path(__file__).with_name("slow.txt")
HEADER = "# Written by `pytest --update-slow-list`: the test functions that `make test` leaves to `make test-slow`."
SECONDS = 0.3  # for an average case of a test function, with its fixtures


def function_of(test: str) -> str:
    """Return a test's ID without its parameters."""
    return test.partition("[")[0]


def read_list() -> set[str]:
    return {line for line in LIST.read_text(encoding="utf-8").splitlines() if not line.startswith("#")}


def is_defined(function: str) -> bool:
    file, *_, name = function.split("::")
    path = LIST.parents[1] / file
    return path.is_file() and f"def {name}(" in path.read_text(encoding="utf-8")


def updated_list(listed: set[str], seconds: dict[str, float]) -> set[str]:
    """Return the slow functions, given the seconds of the tests that ran. The others stay as they are listed."""
    cases = defaultdict(list)
    for test, duration in seconds.items():
        cases[function_of(test)].append(duration)
    slow = {function for function, durations in cases.items() if mean(durations) > SECONDS}
    # The gap between the two limits keeps noise from changing the list.
    quick = {function for function, durations in cases.items() if mean(durations) < SECONDS / 2}
    return {each for each in (listed | slow) - quick if not each.startswith(SLOW_FOLDERS) and is_defined(each)}


def mark(items: list[pytest.Item]) -> None:
    listed = read_list()
    for item in items:
        runs_the_product = item.nodeid.startswith(SLOW_FOLDERS) and not item.nodeid.startswith(ALWAYS_QUICK)
        if runs_the_product or function_of(item.nodeid) in listed:
            item.add_marker(pytest.mark.slow)


class Stopwatch:
    """A plug-in of pytest that adds up the time of each test, and writes the list at the end."""

    def __init__(self) -> None:
        self.seconds: dict[str, float] = defaultdict(float)
        self.cut_short: set[str] = set()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        self.seconds[report.nodeid] += report.duration
        if not report.passed:
            self.cut_short.add(report.nodeid)

    def pytest_sessionfinish(self) -> None:
        passed = {test: seconds for test, seconds in self.seconds.items() if test not in self.cut_short}
        LIST.write_text("\n".join([HEADER, *sorted(updated_list(read_list(), passed)), ""]), encoding="utf-8")
