"""The settings of the runs whose inputs a figure samples. Checking a figure needs them, but not Matplotlib."""

from outagefl.errors import ConfigError
from outagefl.study.expand import StudyContent, experiment_runs
from outagefl.study.formats.result_figure import InputSample
from outagefl.study.typed_run import Spec

ANY_STUDY = "study"  # a study's name changes nothing that is checked or drawn here


def sample_specs(sample: InputSample, study: StudyContent, where: str) -> list[Spec]:
    """Return the spec of the first seed for each of a sample's dynamics, or a single spec if it has none.

    Raises:
        ConfigError: If the sample's setting or dynamics make no valid run. The message begins with ``where``.
    """
    experiment = {
        "methods": list(study["methods"])[:1],
        "setting": sample.setting,
        "factors": {"availability": sample.dynamics} if sample.dynamics else {},
        "skip": True,
    }
    try:
        runs = list(experiment_runs(ANY_STUDY, {**study, "experiments": {"sample": experiment}}, "sample"))
    except ConfigError as error:
        place = f"studies.{ANY_STUDY}.experiments.sample"
        raise ConfigError(str(error).replace(place, where)) from None
    return [run.spec for run in runs if run.seed == runs[0].seed]
