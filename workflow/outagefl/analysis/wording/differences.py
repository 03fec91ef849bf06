"""A phrase for each way in which runs differ from the paper's (``measurements.differences``)."""

from collections.abc import Iterable

from outagefl.analysis.measurements import differences
from outagefl.analysis.measurements.differences import Difference, SettingValue
from outagefl.analysis.measurements.runs import last_rounds
from outagefl.analysis.measurements.searches import key_name

OWN_SETTINGS = "the source gives no settings, so the full ones are our own"
NAMES = {  # of the dotted keys whose own words would not do
    "dataset": "data set",
    "model": "network",
    "horizon": "simulated seconds",
    "chunk": "parameters in a packet",
    "slot_minutes": "minutes in a slot of availability",
    "clock.share": "share of stragglers",
    "clock.late": "handling of late clients",
    "devices.samples_per_second": "samples a second",
    "devices.compute_spread": "spread of compute speeds",
    "devices.bandwidth_spread": "spread of bandwidths",
    "devices.download_mbps": "download Mbit/s",
    "devices.upload_mbps": "upload Mbit/s",
    "evaluation.by_client": "evaluation by client",
    "evaluation.global_model": "evaluation of the global model",
    "evaluation.costs": "recording of steps and traffic",
    "evaluation.consensus": "recording of the consensus distance",
    "round_seconds": "seconds in a round",
    "offline": "work of offline clients",
    "training.order": "order of batches",
    "training.steps": "local steps",
    "partition.test_images": "test images of a client",
    "evaluation.every": "evaluation interval",
    "evaluation.last": "densely evaluated rounds",
    "evaluation.images": "evaluated test images",
    "evaluation.train_images": "evaluated training images",
}


def describe_differences(found: Iterable[Difference]) -> str:
    """List differences with semicolons between them. Those that read alike and are equally serious appear once."""
    distinct = dict.fromkeys((each.level, describe_difference(each)) for each in found)
    return "; ".join(text for _, text in distinct)


def describe_difference(difference: Difference) -> str:
    """Describe one difference, as in ``batch size 32 instead of 128``."""
    match difference:
        case differences.ChangedSetting(key=key, ours=ours, papers=papers):
            text = f"{_name(key)} {_value(ours, key)} instead of {_value(papers, key)}"
        case differences.TunedSetting(key=key):
            text = f"{_name(key)} tuned"
        case differences.OtherCandidates(key=key):
            text = f"{_name(key)} chosen from candidates that the study's file does not have"
        case differences.UnpublishedValue(key=key, value=value):
            text = f"{_name(key)} {value}, which the paper leaves open"
        case differences.OtherNormalisation():
            text = _normalisation(difference)
        case differences.PartOfSettings(run=run, claimed=claimed):
            text = f"{run} of the claim's {claimed} settings"
        case differences.OtherScoringWindow(tail=tail, papers_tail=papers_tail):
            text = f"scored on the {last_rounds(tail)} instead of the {last_rounds(papers_tail)}"
        case differences.NoFullSetting(method=method):
            text = f"the study's file has no full setting for {method}"
        case differences.OwnSettings():
            text = OWN_SETTINGS
        case differences.DataNote() | differences.DeclaredDemonstration() | differences.StoredDifference():
            text = difference.text
        case _:
            raise NotImplementedError(f"wording.differences has no phrase for {difference!r}")
    return text


def _name(key: str) -> str:
    return NAMES.get(key) or key_name(key)


def _value(value: SettingValue, key: str) -> str:
    if value is None:
        return "all" if key.endswith("images") else "none"
    if isinstance(value, str):
        return value
    options = ", ".join(f"{name} {each}" for name, each in value.options)
    return f"{value.name} ({options})" if options else value.name


def _normalisation(difference: differences.OtherNormalisation) -> str:
    own_statistics = "their own mean and standard deviation"
    used = "other constants" if difference.we_have_constants else own_statistics
    expected = "the authors' constants" if difference.paper_has_constants else own_statistics
    return f"images normalised by {used} instead of {expected}"
