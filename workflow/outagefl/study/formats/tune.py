"""The key ``tune`` of an experiment, and what it leaves in the specs of runs."""

from typing import Annotated, Any

from pydantic import Field

from outagefl.study.keys import Keys, Some, Unset
from outagefl.study.spec import Count, Index, Positive

Values = Annotated[Some[Any], Field(description="a list of different values to try")]
Holdout = Annotated[float, Field(gt=0, le=0.5)]


class Tune(Keys):
    """A search space, in which every method gets the same number of trials."""

    space: dict[str, Values] = Field(
        min_length=1, description="a mapping of dotted keys, such as training.learning_rate, to lists of values"
    )
    method_spaces: dict[str, dict[str, Values]] = Field(
        default={}, description="method → keys that are laid over the space for it"
    )
    trials: Annotated[Count, Field(ge=2)] | Unset = Field(
        default=None, description="a whole number, 2 or more: points that each method tries; without it, the most"
    )
    seeds: Some[Index] = Field(default=[1000, 1001], description="a list of seeds that no experiment of the study has")
    holdout: Holdout = Field(
        default=0.2, description="a number above 0 and at most 0.5: the share of training images that scores trials"
    )
    keep_untuned: bool = Field(
        default=True, description="true or false: whether the methods also run with the study's own values"
    )


class Search(Keys):
    """The trials of one method in one setting, and how they are scored."""

    trials: Some[dict[str, Any]]
    seeds: Some[Index]
    holdout: Holdout
    tail: Positive


class TuningKeys(Keys):
    """What a spec has beside the fields of its engine: ``tuning`` in a tuned run, ``holdout`` in a trial."""

    tuning: Search | Unset = None
    holdout: Holdout | Unset = None
