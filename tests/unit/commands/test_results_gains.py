"""`outagefl results` prints the gains in a table of differences, which it knows by its declaration."""

import pandas as pd
import pytest
import yaml

from outagefl.commands.results import selection_lines

GAIN = {"method": "a", "setting": "all", "baseline": "b", "difference": 1.5, "low": 1, "high": 2}


@pytest.mark.parametrize(
    ("name", "declaration", "gains"),
    [
        ("table_1_differences", {"differences": ["a"]}, ["  Gain of a over b (all): +1.5 [95\u00a0% CI: 1, 2]"]),
        ("paired", {"differences": ["a"]}, ["  Gain of a over b (all): +1.5 [95\u00a0% CI: 1, 2]"]),
        ("table_1_differences", {"table": {}}, []),
    ],
)
def test_the_declaration_and_not_the_name_makes_a_table_one_of_differences(tmp_path, name, declaration, gains):
    configuration = {"study_settings": {"mine": {"methods": {}, "results": {name: declaration}}}}
    (tmp_path / "config.yaml").write_text(yaml.safe_dump(configuration))
    entry = {"study": "mine", "name": name, "label": "L", "title": "T", "file": f"{name}.csv", "trained": 2, "cells": 2}
    pd.DataFrame([entry | {"omitted": ""}]).to_csv(tmp_path / "contents.csv", index=False)
    pd.DataFrame([GAIN]).to_csv(tmp_path / f"{name}.csv", index=False)
    assert list(selection_lines(tmp_path, ()))[1:] == gains
