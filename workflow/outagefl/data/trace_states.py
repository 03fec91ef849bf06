"""The states that a device can have in a slot of a trace."""

import numpy as np
from numpy.typing import NDArray

UNKNOWN, OFFLINE, ONLINE = -1, 0, 1

States = NDArray[np.int8]
