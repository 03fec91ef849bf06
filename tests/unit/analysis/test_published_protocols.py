"""Published values stand only beside runs of the protocol that produced them."""

import pytest

from outagefl.analysis.claims.calibration import compare
from outagefl.analysis.claims.selection import TrainedExperiment
from outagefl.analysis.measurements.published import published_for, read_curves, read_published
from outagefl.analysis.measurements.runs import read_index
from outagefl.study.config import merge, read_study
from outagefl.study.resolve import resolve
from outagefl.study.validation.published_values import published_notes
from tests.support.synthetic_runs import write_server_runs
from tests.unit.study.test_config import CONFIG

STUDIES = {name: read_study(CONFIG / "studies" / f"{name}.yaml") for name in ("dflaa", "fedswe")}


def spec_of(name, method, **setting):
    study = STUDIES[name]
    return resolve(name, study, merge(study["setting"] | setting, study["methods"][method]), {}, name)[0]


@pytest.mark.parametrize(
    ("name", "read", "file"),
    [
        ("dflaa", read_published, "dflaa.csv"),
        ("dflaa", read_curves, "dflaa_curves.csv"),
        ("fedswe", read_published, "fedswe.csv"),
    ],
)
def test_only_runs_that_equal_a_released_run_have_published_values(name, read, file):
    facts = read(CONFIG / "published" / file)
    assert set(facts["protocol"]) == {"released"}
    for method in facts["method"].unique():
        released = spec_of(name, method, task="cifar10", protocol="released")
        for protocol in STUDIES[name]["presets"]["protocol"]:
            spec = spec_of(name, method, task="cifar10", protocol=protocol)
            assert published_for(facts, spec, method).empty == (spec != released), (method, protocol)


def test_a_run_that_another_protocol_leaves_unchanged_keeps_its_values():
    curves = read_curves(CONFIG / "published" / "dflaa_curves.csv")
    found = {
        method: len(published_for(curves, spec_of("dflaa", method, protocol="released_but_in_neighbours"), method))
        for method in ("swift", "soft_dsgd")
    }
    assert found == {"swift": 11, "soft_dsgd": 0}


def test_a_value_of_several_tables_is_found_once():
    facts = read_published(CONFIG / "published" / "fedswe.csv")
    found = published_for(facts, spec_of("fedswe", "mifa", task="svhn"), "mifa")
    assert found.loc[found["metric"] == "test", "mean"].to_list() == [84.1]


@pytest.mark.parametrize(("protocol", "passed"), [("released", [True]), ("paper", []), ("only_fill", [])])
def test_only_released_runs_pass_calibration(tmp_path, protocol, passed):
    settings = [({"protocol": protocol}, spec_of("dflaa", "swift", protocol=protocol))]
    index = read_index(write_server_runs(tmp_path, {"swift": [[0.72]]}, rounds=[20], settings=settings))
    experiment = TrainedExperiment(index, tmp_path, 0.1, 0.5, published=str(CONFIG / "published" / "dflaa.csv"))
    assert [each.passed for each in compare(experiment)] == passed


def notes_about(tmp_path, text):
    file = tmp_path / "values.csv"
    file.write_text(text)
    study = merge(STUDIES["fedswe"], {"analysis": {"published": str(file)}})
    protocols = {"released": {}, "paper": {"head_init": "kaiming"}}
    study["presets"] = study["presets"] | {"protocol": protocols}  # a copy, because other tests use STUDIES
    return list(published_notes("fedswe", study, [spec_of("fedswe", "mifa")]))


def test_a_named_protocol_must_exist_and_have_its_columns(tmp_path):
    columns, values = "table,method,metric,target,mean,sd", "2,mifa,test,,84,"
    assert notes_about(tmp_path, f"{columns}\n{values}\n") == []
    assert notes_about(tmp_path, f"{columns},protocol,head_init\n{values},released,pytorch\n") == []
    (note,) = notes_about(tmp_path, f"{columns},protocol,head_init\n{values},relesed,pytorch\n")
    assert "unknown protocol 'relesed'; did you mean 'released'" in note
    (note,) = notes_about(tmp_path, f"{columns},protocol\n{values},released\n")
    assert "has no column for head_init" in note


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("", "has no row below its header"),
        ("2,mifa,test,84,1.5,,", "line 2: target is read only for the metric rounds"),
        ("2,mifa,test,,84,,svhn\n3,mifa,test,,30,,", "line 3 also fits the runs of line 2"),
        ("2,fedswe_k0,test,,84,,", "has no row for any of calibration.baselines"),
    ],
)
def test_values_that_cannot_calibrate_get_a_warning(tmp_path, rows, expected):
    (warning,) = notes_about(tmp_path, f"table,method,metric,target,mean,sd,dataset.kind\n{rows}\n")
    assert expected in warning
