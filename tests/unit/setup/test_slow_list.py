"""The list of slow tests follows the measured times."""

import pytest

from tests.slow import SECONDS, updated_list

FUNCTION = "tests/unit/setup/test_slow_list.py::test_a_function_is_listed_by_its_average_case"


@pytest.mark.parametrize(
    ("was_listed", "shares_of_limit", "is_listed"),
    [
        (False, [3, 0], True),
        (False, [0.9, 0.9], False),
        (True, [0.9], True),
        (True, [0.1], False),
        (True, [], True),
    ],
)
def test_a_function_is_listed_by_its_average_case(was_listed, shares_of_limit, is_listed):
    seconds = {f"{FUNCTION}[{case}]": share * SECONDS for case, share in enumerate(shares_of_limit)}
    assert (FUNCTION in updated_list({FUNCTION} if was_listed else set(), seconds)) == is_listed


def test_functions_that_were_removed_leave_the_list():
    assert updated_list({f"{FUNCTION}_no_more", "tests/unit/absent.py::test_it"}, {}) == set()
