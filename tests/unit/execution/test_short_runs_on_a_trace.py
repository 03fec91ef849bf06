"""A short run follows only the devices that are online in its slots, and its description says what that does."""

import numpy as np

from outagefl.execution.replayed_trace import ReplayedTrace, short_run_warning
from outagefl.rank.description import describe_setting

IN_TURN = ReplayedTrace({"start_slot": 0}, 10, 48, 10, 0.1, states=np.eye(10, dtype=bool))


def test_a_ranking_states_the_online_share_of_its_own_rounds():
    setting = {"availability": IN_TURN.availability, "clients": 8}
    assert "4.0 of the 8 clients" in describe_setting(IN_TURN, setting | {"rounds": 2})
    assert "0.8 of the 8 clients" in describe_setting(IN_TURN, setting | {"rounds": 10})


def test_only_a_run_with_another_online_share_gets_a_warning():
    assert "online 50 % of the time, and not 10 %" in short_run_warning(IN_TURN, 2)
    assert not short_run_warning(IN_TURN, 8)
