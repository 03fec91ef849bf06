"""Plug-ins of each kind with the name ``own``, for tests that plan runs but train none."""

from pathlib import Path

SIGNATURES = {
    "model": ("simulation/models", "build(shape, classes"),
    "rule": ("simulation/rules/gossip", "scores(view"),
    "objective": ("simulation/objectives", "objective(*"),
    "partition": ("simulation/scenario/partition", "split(data, clients, rng"),
    "topology": ("simulation/scenario/topology", "edges(clients, rng"),
    "links": ("simulation/scenario/links", "losses(links, rng"),
    "availability": ("simulation/scenario/availability", "matrix(rounds, clients, rng"),
}


def own_component(plugin: Path, field: str, options: str, declarations: str = "") -> Path:
    """Write the component for a field of a spec into a plug-in's folder, and return that folder."""
    folder, signature = SIGNATURES[field]
    (plugin / folder).mkdir(parents=True, exist_ok=True)
    (plugin / folder / "own.py").write_text(f"{declarations}\ndef {signature}, {options}): ...")
    return plugin
