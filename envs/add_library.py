"""Put the checkout's library on the path of this environment's Python, so that ``import outagefl`` works.

The path is relative, so unlike an editable install it still works after the checkout is moved.
"""

import os
import sysconfig
from pathlib import Path

WORKFLOW = Path(__file__).resolve().parents[1] / "workflow"

if __name__ == "__main__":
    packages = Path(sysconfig.get_path("purelib")).resolve()
    (packages / "outagefl-checkout.pth").write_text(f"{os.path.relpath(WORKFLOW, packages)}\n", encoding="utf-8")
