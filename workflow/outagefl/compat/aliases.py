"""Every name that an earlier release had, with what it is called now or what has taken its place.

Dotted names leave out the leading ``outagefl.``.
"""

from typing import Any

GUIDE = "see docs/upgrading.md"


def _moved(old: str, new: str, names: str) -> dict[str, str]:
    return {f"{old}.{name}": f"{new}.{name}" for name in names.split()}


# --- Plug-ins of 93484b3 ---

FOLDERS = {
    "rules": "simulation/rules",
    "models": "simulation/models",
    "engines": "simulation/engines",
    "training": "simulation/training",
    "inputs": "simulation/scenario",
    "inputs/speeds": "simulation/scenario",
    "inputs/communities": "simulation/scenario",
    "datasets": "data/datasets",
    "traces": "data/traces",
    "sources": "data",
}
# Family → today's folder of such modules, the function that they define, and how many arguments the caller gives to it.
FUNCTIONS = {
    "dataset": ("data/datasets", "prepare", 2),
    "speeds": ("simulation/scenario", "seconds", 2),
    "communities": ("simulation/scenario", "membership", 2),
}

# --- Python. The longest entry that a name begins with counts. ---

MOVED = {
    # 93484b3
    **{old.replace("/", "."): new.replace("/", ".") for old, new in FOLDERS.items()},
    "config": "study.config",
    "rules.age_and_reception": "simulation.rules.inbox.dflaa",
    "rules.age_and_reception.unknown_rates": "compat.rules.unknown_rates",
    "models.images": "simulation.models.cnn",
    "inputs.availabilities": "simulation.scenario.inputs",
    "inputs.availabilities.load": "simulation.scenario.inputs.load_array",
    "inputs.probabilities": "simulation.scenario.inputs",
    "inputs.probabilities.load": "simulation.scenario.inputs.load_array",
    "inputs.memberships": "simulation.scenario.availability.regional",
    "inputs.memberships.load": "compat.memberships.load",
    "inputs.chains": "simulation.scenario.availability.markov",
    "inputs.checks": "compat.option_checks",
    "inputs.groups": "simulation.scenario.partitions",
    "inputs.label_skew": "simulation.scenario.partitions",
    "inputs.networks": "simulation.scenario.graphs",
    "inputs.speeds.classes": "simulation.scenario.speeds",
    "inputs.speeds.classes.seconds": "simulation.scenario.speeds.classes",
    "inputs.storage": "data.storage",
    "inputs.traces": "data.trace",
    "datasets.arrays": "data.image_data",
    "datasets.arrays.save": "compat.readers.save",
    "datasets.array_file": "data.image_sources",
    "datasets.array_file.FORM": "data.image_sources.ARRAY_FILE",
    "datasets.decoding": "data.image_sources",
    "datasets.image_folder": "data.image_sources",
    "datasets.image_folder.form": "data.image_sources.class_folders",
    "datasets.published": "data.image_sources",
    "datasets.published.write": "compat.readers.write",
    "sources.boundary": "errors",
    "traces.slots": "data.trace",
    "traces.slots.starts": "data.trace.whole_slots",
    "traces.slots.held": "data.trace.latest_states",
    "traces.slots.blank": "compat.readers.blank",
    "traces.tables": "data.trace",
    **_moved("traces.tables", "compat.readers", "by_device name"),
    "analysis.indexes": "analysis.runs",
    **_moved("analysis.indexes", "analysis.styles", "SEPARATOR symbol"),
    "analysis.pairing": "analysis.effects",
    "analysis.records": "analysis.runs",
    "analysis.results": "analysis.runs",
    **_moved("analysis.results", "simulation.scores", "final metrics"),
    "analysis.statistics": "analysis.effects",
    # a1b42fe
    **_moved("study.expand", "study.sequential", "looks with_more_seeds"),
    **_moved("execution.plan", "study.sequential", "more_seeds_file wanted_seeds"),
    **_moved("study.claims", "compat.claims", "ACCURACY measured named_methods named_factors"),
    **_moved("study.claims", "compat.claims", "required_levels restrictions"),
    **_moved("analysis.verdicts", "study.claim", "HEADLINE OTHER ERRATA EFFECT AT_LEAST AT_MOST ABOUT WINS"),
    **_moved("analysis.verdicts", "compat.claims", "P_VALUES SIZED Row"),
    "simulation.training.stacked.stretches": "simulation.training.backends.stacked.stretches",
    **_moved("execution.slurm", "compat.slurm", "CHECKS notice_lost_jobs"),
    "analysis.verdicts.POWER": "analysis.judgement.POWER",
    "analysis.claims.NUMBERS": "analysis.verdicts.NUMBERS",
    "analysis.claims.PROTOCOLS": "analysis.claim_runs.PROTOCOLS",
    **_moved("analysis.claims", "compat.claims", "by_protocol contrasts select_runs"),
    **_moved("analysis.writers", "compat.constants", "SYMBOLS NAMES"),
    "analysis.report.sections.NUMBERS": "compat.constants.NUMBERS",
}
REPLACED = {
    # 93484b3
    "rules.gossip_view.read_age": "simulation.rules.gossip_view.GossipView.age",
    "rules.local_fill": "simulation.engines.messages",
    "inputs.communities.fluid": "simulation.scenario.communities.fluid",
    "inputs.label_skew.split_by_mix": "simulation.scenario.partition.dirichlet_common_test.split",
    "datasets.cifar_batches": "data.datasets.cifar10",
    "datasets.published.Form": "data.image_sources.official_files",
    "datasets.published.Reading": "data.image_sources.official_files",
    **{f"sources.{name}": "data.readers" for name in ("archive", "idx", "mat", "plain", "unpickle")},
    "sources.npy": "data.storage.read",
    "traces.slots.begun": "data.trace.first_instants",
    "analysis.looks": "analysis.styles",
    "analysis.style": "analysis.drawing",
    "analysis.levels": "analysis.curves",
    "analysis.level_panels": "analysis.curves",
    "analysis.statistics.bootstrap_interval": "analysis.effects.t_half_width",
    # a1b42fe: gradients by hand became compiled code
    "simulation.training.closed_form": "simulation.training.backends.compiled",
    # fff6f82: convolutions joined the compiled round
    "simulation.training.backends.image_layers": "simulation.training.backends.convolutions",
    "simulation.training.backends.pooled_convolution": "simulation.training.backends.convolutions",
    # a1b42fe: the rule for verdicts was corrected
    **_moved("analysis.verdicts", "analysis.judgement", "decide judge seeds_needed"),
    "analysis.verdicts.Estimate": "analysis.evidence.Evidence",
    "analysis.verdicts.allowed": "analysis.evidence.bounds",
    "analysis.verdicts.evidence": "analysis.evidence.weigh",
    "analysis.verdicts.estimate": "analysis.evidence.weigh",
    "analysis.verdicts.wins": "analysis.samples.Wins",
    "analysis.claims.estimate": "analysis.evidence.weigh",
}

# --- Studies of 93484b3 ---

RENAMED = {
    "figures": {"accuracy_over_rounds": "accuracy_over_time", "consensus_error": "consensus_over_time"},
    "tables": {"accuracy_loss_auc": "accuracy_table"},
}
# An old name → the keys of an analysis with which the new one shows the same.
IMPLIED = {"accuracy_loss_auc": {"metrics": ["test", "loss", "AUC"]}}
# What studies used to declare, by section, family and name.
DECLARED: dict[tuple[str, str, str], dict[str, Any]] = {
    ("named", "model", "cnn_digits"): {"kind": "cnn", "channels": [16, 32], "hidden": [64]},
    ("presets", "protocol", "only_batches"): {"training.unit": "batches"},
}
# Options of the package's rules that are now fixed: the rules, the value that holds, and what replaces the others.
FIXED = {"age_reading": (("aoi_received", "aoi_inclusive"), "before_training", "the age before training")}
WITHDRAWN = {
    "figures": {
        "audit": "the table 'audit'",
        "fresh_candidates": "the theory check 'fresh_candidates'",
        "reception_rate_over_time": "the theory check 'reception_rate'",
    },
    "tables": {"memory": "the theory check 'memory'"},
    "experiments": {
        "close_comparisons": "the experiment 'outages' with a list of methods as analysis.baseline",
        "reception_rate": "the theory check 'reception_rate'",
    },
    "theory": {
        "mixing_norm": "the theory check 'mixing'",
        "mixing_bound": "the theory check 'mixing'",
        "aggregation_error": "the theory check 'aggregation_bound'",
    },
}
# Kind of file → keys that only its format at 93484b3 had, and what to do about such a file.
OLD_FORMATS = {
    "claims": ({"pairs"}, "delete it to use the packaged claims"),
    "costs": ({"run_s", "turn_ms", "number_ns"}, "delete it, and measure again with `outagefl costs`"),
}
