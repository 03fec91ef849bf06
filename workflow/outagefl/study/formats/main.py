"""The models of the main configuration and of a scale."""

from typing import Annotated, Any, Literal

from pydantic import Field

from outagefl.study.formats.base import Distinct, FileModel, Some, Unset
from outagefl.study.spec import Count, NotNegative, Positive

FileName = Annotated[str, Field(pattern="^[a-z0-9_-]+$")]
LocalPath = Annotated[str, Field(description="<source>: <path>, with a space after the colon")]
Auto = Annotated[str, Field(pattern="^auto$")]  # in the editors' schema, a Literal would also exclude numbers
Overlays = dict[str, dict[str, Any]]

OVERLAYS = "a mapping of a study's name to settings that override the study's"
ONLY = "a list of what to train: results, claims, experiments, studies, headline, papers, appendix or audits"
RUNS_PER_JOB = "how many runs one training job takes, 1 or more"
JOBS_PER_GPU = "how many training jobs share a GPU, 1 or more, or auto for as many as its memory allows"


class Config(FileModel):
    """A main configuration, with scale, studies and device."""

    scale: FileName = Field(description="the name of a file in config/scales")
    studies: Some[Annotated[str, Field(pattern=r"^[a-z0-9_-]+$|/|^\.\.?$")]] = Field(
        description="a list of names of files in config/studies, or of paths of study folders"
    )
    device: Literal["auto", "cpu", "cuda"] = Field(description="cpu, cuda, or auto for the GPU if there is one")
    runs_per_job: Count | Unset = Field(default=None, description=RUNS_PER_JOB)
    jobs_per_gpu: Count | Auto | Unset = Field(default=None, description=JOBS_PER_GPU)
    backend: Literal["auto", "autograd"] = Field(
        default="auto", description="auto for the fastest back end of local training, or autograd for plain PyTorch"
    )
    checkpoint_minutes: NotNegative = Field(
        default=10,
        description="minutes of training between checkpoints; with 0, a run is saved only when it is stopped",
    )
    offline: bool = Field(default=False, description="true or false: whether to forbid network access")
    local: dict[str, LocalPath] = Field(
        default={}, description="a mapping of a source's name to the path of a file or folder"
    )
    reuse: Distinct[str] = Field(
        default=[], description="a list of folders or archives whose runs are taken instead of trained"
    )
    plugins: Distinct[str] = Field(default=[], description="a list of folders with components or a study of your own")
    describe: Distinct[str] = Field(
        default=[], description="a list of further data sets and traces for `outagefl describe` to plot"
    )
    only: Distinct[str] = Field(default=[], description=ONLY)
    budget: Positive | None = Field(default=None, description="the maximum hours of training, above 0")
    unavailable: Distinct[str] = Field(default=[], description="a list of sources whose runs are left out")
    rehearse: bool = Field(
        default=False, description="true or false: whether to shorten every run to a few rounds, as a test"
    )
    overrides: Overlays | None = Field(default={}, description=OVERLAYS)


class ByDevice(FileModel):
    """A number for each kind of device."""

    cpu: Count
    gpu: Count


class Scale(FileModel):
    """A scale, with runs_per_job and studies."""

    runs_per_job: Count | ByDevice = Field(description=f"{RUNS_PER_JOB}, or {{cpu: N, gpu: N}}")
    jobs_per_gpu: Count | Auto = Field(default=1, description=JOBS_PER_GPU)
    hours: NotNegative | Unset = Field(default=None, description="hours of training that interim analyses may add")
    only: Distinct[str] = Field(default=[], description=f"{ONLY}; the user's selection replaces it")
    studies: Overlays = Field(description=OVERLAYS)
    without: dict[str, Overlays] = Field(
        default={},
        description="a mapping of a source's name to further overrides, which apply when that source is unavailable",
    )
