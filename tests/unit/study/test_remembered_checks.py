"""What planning remembers never stands in for a value that only compares equal."""

import pytest

from outagefl.errors import ConfigError
from outagefl.study.config import read_study
from outagefl.study.expand import experiment_runs
from outagefl.study.plain_data import memo_key
from outagefl.study.validation.checks import check_run
from tests.paths import REPOSITORY


def test_equal_values_of_different_types_get_different_keys():
    assert len({memo_key({"alpha": value}) for value in (1, 1.0, True, lambda: 1)}) == 4


def test_a_bad_run_is_refused_each_time_after_an_equal_one_has_passed():
    study = read_study(REPOSITORY / "config/studies/sfg.yaml")
    spec = next(experiment_runs("sfg", study, "outages")).spec
    check_run({**spec, "seed": 1}, "good")
    for where in ("first", "second"):
        with pytest.raises(ConfigError, match=f"{where}: seed"):
            check_run({**spec, "seed": True}, where)
