"""Tables of the packaged headline claims with outcomes that a test chooses."""

import numpy as np
import pandas as pd

from outagefl.analysis.claims.verdicts import COLUMNS, FINDING, NOT_RUN
from outagefl.study.config import read_claims, read_yaml
from tests.paths import CONFIG

RAN = {"sfg": "EMNIST; 100 clients; 100 rounds", "fedswe": "EMNIST; 100 clients; 150 rounds"}
RAN |= {"dflaa": "EMNIST; 20 clients; 120 seconds; 3 batches at a time"}


def results(outcomes, seeds=10, fidelity="as published"):
    """The table of all headline claims. ``outcomes``: id → verdict, our value and half the width of its interval.

    A claim without an outcome was not run.
    """
    rows = []
    for study, claims in read_claims(CONFIG / "claims.yaml").items():
        title = read_yaml(CONFIG / "studies" / f"{study}.yaml")["title"]
        for name, claim in claims.items():
            if "headline" in claim:
                verdict, ours, half = outcomes.get(name, (NOT_RUN, np.nan, np.nan))
                row = {key: value for key, value in claim.items() if key in COLUMNS}
                row |= {"id": name, "study": study, "paper": title, "family": "headline", "protocol": "paper"}
                row |= {"says": claim.get("says", FINDING if "finding" in claim else "effect"), "verdict": verdict}
                row |= {"ours": ours, "low": ours - half, "high": ours + half, "scale": "laptop"}
                row |= {
                    "n": 0 if verdict == NOT_RUN or "finding" in claim else seeds,
                    "ran": RAN[study],
                    "minutes": 30.0,
                    "cpu_minutes": 12.0,
                    "level": 0.95,
                    "fidelity": "" if verdict == NOT_RUN else fidelity,
                }
                rows.append(row)
    return pd.DataFrame(rows).reindex(columns=COLUMNS).astype({"published": float})


MIXED = {
    "S3": ("direction only", 3.0, 0.65),
    "S3-wins": ("reproduced", 100.0, 15.0),
    "S-receiver": ("reproduced", 1.4, 0.8),
    "S4-behind": ("direction only", 1.0, 0.6),
    "F2-km": ("not reproduced", -2.04, 1.3),
    "F3": ("direction only", 4.1, 2.0),
    "FP-order": ("not reproduced", -3.3, 1.1),
    "FP-interpolation": ("unresolved", 1.8, 2.1),
    "D3-order": ("unresolved", 0.19, 0.9),
    "D3-emnist-50": ("reproduced", 6.6, 1.9),
    "D3-local-fill": ("not reproduced", -1.3, 0.7),
    "D3-ipw": ("negligible", 0.04, 0.03),
}
