"""How often verdicts are wrong: ``python benchmarks/verdicts.py [STUDIES]`` (1,000).

Every simulated study has interim analyses with 5, 10, 20 and 40 seeds. A verdict counts as wrong if it is given at any
of them, since a user may stop there. The worlds and their scatter are in ``simulated_studies.py``.
"""

import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).parents[1] / "workflow"))
from simulated_studies import FAMILIES, KINDS, SIZES, World, simulate

LOOKS = (5, 10, 20, 40)
HEADINGS = ("world", "wrong direction", "wrong size", "direction affirmed", "size reproduced", "mean seeds")


def main() -> None:
    """Measure and print a table in Markdown."""
    studies = int(sys.argv[1]) if len(sys.argv) > 1 else 1000
    families = {f"{kind}: untrue": [World.untrue(kind)] for kind in KINDS}
    families |= {name: [world] for name, world in SIZES.items()}
    print(f"% of {studies:,} simulated studies\n")
    print(f"| {' | '.join(HEADINGS)} |\n|{'---|' * len(HEADINGS)}")
    for name, worlds in (families | FAMILIES).items():
        rates = simulate(worlds, LOOKS, studies)
        shares = (rates.wrong_direction, rates.wrong_size, rates.affirmed, rates.reproduced)
        cells = [name, *(f"{100 * share:.1f}" for share in shares), f"{rates.seeds:.0f}"]
        print(f"| {' | '.join(cells)} |", flush=True)


if __name__ == "__main__":
    main()
