"""A mapping as a rule's option is refused with its cause, and the advice gives the rule that mapping."""

import re

import pytest
import yaml

from outagefl import components
from outagefl.errors import ConfigError
from outagefl.study.resolve import check_spec, component
from tests.unit.execution.training.test_train_job import SPEC


def test_the_advised_pairs_are_accepted():
    def weighted(view, *, table):
        return view.candidates

    def checked(table):
        rule = component({"kind": "weighted", "table": table}, "gossip rule", {}, "study")
        check_spec(SPEC | {"rule": rule}, "study")
        return rule["table"]

    table = {"near": 1, "far": 0.5}
    with components.defined("gossip rule", [weighted]):
        with pytest.raises(ConfigError, match=r"rule\.table: a rule's option cannot be a mapping") as refused:
            checked(table)
        pairs = yaml.safe_load(re.search(r"\[\[.*\]\]", str(refused.value))[0])
        assert dict(checked(pairs)) == table
