"""How often verdicts are right and wrong, in simulated studies whose truth is known.

``python benchmarks/verdicts.py [STUDIES]`` tries each kind of claim alone and in small families, with interim analyses
at 5, 10, 20 and 40 seeds. A verdict counts as wrong if it is given at any of them, since a user may stop there. The
worlds and their scatter are in ``simulated_studies.py``.

``python benchmarks/verdicts.py --papers [REPRODUCTIONS]`` simulates the three papers at scale paper (``power/``).
"""

import argparse
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from power import summary
from power.reproductions import PaperPlan, Simulation
from power.worlds import Truth
from simulated_studies import FAMILIES, KINDS, SIZES, World, simulate

LOOKS = (5, 10, 20, 40)
HEADINGS = ("world", "wrong direction", "wrong size", "direction affirmed", "size reproduced", "mean seeds")
PARTS = ("power", "errors", "calibration")


def print_kinds(studies: int) -> None:
    """Measure the kinds of claims, and print a table in Markdown."""
    families = {f"{kind}: untrue": [World.untrue(kind)] for kind in KINDS}
    families |= {name: [world] for name, world in SIZES.items()}
    print(f"% of {studies:,} simulated studies\n")
    print(f"| {' | '.join(HEADINGS)} |\n|{'---|' * len(HEADINGS)}")
    for name, worlds in (families | FAMILIES).items():
        rates = simulate(worlds, LOOKS, studies)
        shares = (rates.wrong_direction, rates.wrong_size, rates.affirmed, rates.reproduced)
        cells = [name, *(f"{100 * share:.1f}" for share in shares), f"{rates.seeds:.0f}"]
        print(f"| {' | '.join(cells)} |", flush=True)


def print_papers(arguments: argparse.Namespace) -> None:
    """Simulate reproductions of the papers, and print a table in Markdown for each factor of the spreads."""
    plan, count = PaperPlan(arguments.study, arguments.configfile), arguments.count or 400
    for factor in arguments.spreads:
        simulation = Simulation(plan, count, factor, plan.further_hours if arguments.hours is None else arguments.hours)
        print(f"\n{count:,} reproductions, spreads × {factor:g}\n\n| world | measured | value |\n|---|---|---|")
        rows: list[summary.Row] = []
        if "power" in arguments.parts:
            reproductions = list(simulation.reproduce(Truth.RIGHT, calibrated=True))
            rows += summary.power_rows(simulation, reproductions, each_claim=bool(arguments.configfile))
            if arguments.chances and factor == 1:
                lines = [
                    f"{study},{name},{each:.2f}\n"
                    for (study, name), each in summary.chances(simulation, reproductions).items()
                ]
                if arguments.chances.exists():
                    stored = arguments.chances.read_text(encoding="utf-8").splitlines(keepends=True)[1:]
                    lines += [line for line in stored if line.partition(",")[0] not in plan.cells]
                arguments.chances.write_text("study,claim,chance\n" + "".join(sorted(lines)), encoding="utf-8")
        if "errors" in arguments.parts:
            rows += summary.error_rows(simulation)
        if "calibration" in arguments.parts:
            rows += summary.calibration_rows(simulation)
        print("".join(f"| {' | '.join(row)} |\n" for row in rows), end="", flush=True)


def main() -> None:
    """Run the simulation that the command line names."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("count", type=int, nargs="?", help="simulated studies (1,000) or reproductions (400)")
    parser.add_argument("--papers", action="store_true", help="simulate the three papers at scale paper")
    parser.add_argument("--study", help="with --papers, only this one; --chances keeps the rows of the others")
    parser.add_argument(
        "--configfile", type=Path, help="with --papers, overrides that narrow the plan; lists each claim"
    )
    parser.add_argument("--spreads", type=float, nargs="+", default=[1, 2], help="factors of the spreads; default: 1 2")
    parser.add_argument("--parts", choices=PARTS, nargs="+", default=PARTS, help="what to measure; default: all")
    parser.add_argument("--hours", type=float, help="GPU-hours for further seeds; default: the scale's")
    parser.add_argument("--chances", type=Path, metavar="FILE", help="write each claim's chance of being affirmed")
    arguments = parser.parse_args()
    if arguments.papers:
        print_papers(arguments)
    else:
        print_kinds(arguments.count or 1000)


if __name__ == "__main__":
    main()
