"""Measure the rates that the design of the analysis aims at."""

from collections.abc import Iterator, Sequence

import numpy as np

from outagefl.study.formats.claim import HEADLINE, OTHER
from power.calibrations import Fault, with_faulty
from power.reproductions import Key, Reproduction, Simulation
from power.worlds import Truth

# In a pilot under FedSWE's protocol `paper`, FedAvg had not reached 30 % by round 130, where Table 7 has round 20.
FAULTS = {"ten points off": Fault(points=10), "five times as slow": Fault(slower=5)}
FALSE_WORLDS = {
    "the methods are equal": (Truth.EQUAL,),
    "every effect is reversed": (Truth.REVERSED,),
    "half the claims just fail": (Truth.RIGHT, Truth.NEARLY),
}

Row = tuple[str, str, str]  # a world, what is measured, and its value


def _percent(share: float | np.floating) -> str:
    return f"{100 * share:.1f} %"


def chances(simulation: Simulation, reproductions: Sequence[Reproduction]) -> dict[Key, float]:
    """Return the share of these reproductions that affirm each claim whose truth the paper's numbers give."""
    known = [key for key, each in simulation.claims.items() if each.is_known]
    return {key: float(np.mean([key in each.affirmed for each in reproductions])) for key in known}


def power_rows(
    simulation: Simulation, reproductions: Sequence[Reproduction], *, each_claim: bool = False
) -> Iterator[Row]:
    """Yield how often true claims are affirmed, and what that costs. Headline claims, or each claim, get a row."""
    world, claims = "the papers are exactly right", simulation.plan.claims
    chance = {
        key: each for key, each in chances(simulation, reproductions).items() if claims[key].published is not None
    }
    for key in sorted(key for key in chance if each_claim or claims[key].headline):
        yield world, f"{key[1]} is affirmed", _percent(chance[key])
    others = [each for key, each in chance.items() if not claims[key].headline]
    yield world, f"share affirmed of the {len(others)} other claims with published numbers", _percent(np.mean(others))
    yield world, "share of them that have a chance of 80 %", _percent(np.mean(np.array(others) >= 0.8))
    hours = [each.hours for each in reproductions]
    yield world, "modelled GPU-hours: first analysis, and most", f"{simulation.plan.hours:.1f}, {max(hours):.1f}"


def error_rows(simulation: Simulation) -> Iterator[Row]:
    """Yield the error rates in each world with false claims, for the study in which they are highest."""
    for world, truths in FALSE_WORLDS.items():
        reproductions = list(simulation.reproduce(*truths))
        any_wrong, false_shares = [], []
        for study in simulation.plan.cells:
            any_wrong.append(np.mean([_false_share(simulation, each, study, HEADLINE) > 0 for each in reproductions]))
            false_shares.append(np.mean([_false_share(simulation, each, study, OTHER) for each in reproductions]))
        yield world, "any wrong affirmation of a headline claim, worst study", _percent(max(any_wrong))
        yield world, "false discovery rate among the others, worst study", _percent(max(false_shares))


def _false_share(simulation: Simulation, reproduction: Reproduction, study: str, family: str) -> float:
    """Return the share of the affirmed claims of a family that are false, or 0 if none is affirmed."""
    affirmed = [
        key for key in reproduction.affirmed if key[0] == study and simulation.plan.claims[key].family == family
    ]
    return sum(reproduction.truths[key] != Truth.RIGHT for key in affirmed) / max(len(affirmed), 1)


def calibration_rows(simulation: Simulation) -> Iterator[Row]:
    """Yield how often calibration withholds claims, with faithful baselines and with one faulty baseline at a time."""
    plan = simulation.plan
    studies = [study for study in plan.cells if plan.tolerance(study).baselines]
    faithful = {study: simulation.comparisons(study, Fault()) for study in studies}
    for study in studies:
        keys = [key for key in plan.claims if key[0] == study]
        withheld = [simulation.is_withheld(key, each) for each in faithful[study] for key in keys]
        yield "our code is faithful", f"claims of {study} withheld", _percent(np.mean(withheld))
    for name, fault in FAULTS.items():
        caught, bystanders = [], []
        for study in studies:
            cells = [cell for own in plan.cells[study].values() for cell in own]
            if fault.slower > 1:  # only published rounds can show that a baseline is slow
                published = {cell.run.method for cell in cells if cell.marks}
            else:
                published = {cell.run.method for cell in cells if cell.entries}
            faulty = simulation.comparisons(study, fault)
            for method in published.intersection(plan.tolerance(study).baselines).difference(plan.collapsed(study)):
                resting = simulation.resting_on(study, method)
                others = [key for key, claim in plan.claims.items() if key[0] == study and method not in claim.methods]
                worlds = [with_faulty(*pair, method) for pair in zip(faithful[study], faulty, strict=True)]
                caught.append(np.mean([all(simulation.is_withheld(key, each) for key in resting) for each in worlds]))
                if study == "fedswe":  # DFL-AA has values for one baseline only, which must stand for all
                    bystanders += [simulation.is_withheld(key, each) for each in worlds[::10] for key in others]
        world = f"a baseline is {name}"
        if caught:
            yield world, "all claims that rest on it are withheld, worst baseline", _percent(min(caught))
        if bystanders:
            yield world, "FedSWE's claims without it that are withheld too", _percent(np.mean(bystanders))
