"""Upper limits on the size of a configuration. ``docs/reference/limits.md`` lists the main ones."""

from dataclasses import dataclass
from decimal import Decimal

from outagefl.errors import ConfigError, Mistake, MistakeKind


@dataclass(frozen=True)
class Limit:
    """An upper limit on a count.

    Attributes:
        most: The largest count that is allowed.
        what: What is counted, as it appears in the message.
    """

    most: int
    what: str

    def require(self, count: float, where: str, reckoning: str = "") -> None:
        """Raise ConfigError if a count exceeds the limit.

        Args:
            count: The count to check.
            where: The place in the configuration, with which messages begin.
            reckoning: The calculation that gives the count, such as "3 × 5", for the message.
        """
        if count > self.most:
            found = f"{reckoning} = {_format_count(count)}" if reckoning else _format_count(count)
            message = f"{where}: {found} is past the limit of {self.most:,} {self.what} (docs/reference/limits.md)"
            raise ConfigError(Mistake(message, MistakeKind.BAD_VALUE, where, subject=found, requirement=self.what))


def _format_count(count: float) -> str:
    exact = Decimal(count)  # a product may be too large for a float
    return f"{exact:,.0f}" if count < 10**21 else f"{exact:.1e}"


BYTES = Limit(5_000_000, "bytes in a YAML file")
CHARACTERS = Limit(5_000_000, "characters with aliases expanded")
VALUES = Limit(100_000, "keys and values with aliases expanded")
DEPTH = Limit(50, "levels of nesting")
DIGITS = Limit(100, "digits in a number")

SEEDS = Limit(1_000, "seeds")
SEED = Limit(2**63 - 1, "for the value of a seed")
LEVELS = Limit(200, "levels of a factor")
METHODS = Limit(1_000, "methods in a study")
GRID = Limit(100_000, "points in a search space")
RANGE_STEPS = Limit(1_000, "steps from low to high in a range")
TRIALS = Limit(1_000, "trials or candidates of a method")
RUNS = Limit(200_000, "runs")

CLIENTS = Limit(100_000, "clients")
NODES = Limit(10_000, "clients in a graph")  # engines hold matrices of clients × clients
ROUNDS = Limit(1_000_000, "rounds")
CLIENT_ROUNDS = Limit(100_000_000, "clients × rounds")
EVENTS = Limit(200_000_000, "activations or evaluations of nodes")
STEPS = Limit(100_000, "local steps at a time")
BATCH = Limit(1_000_000, "images in a batch")
TEST_IMAGES = Limit(10_000_000, "test images of all clients")
LAYERS = Limit(100, "layers of a kind")
WIDTH = Limit(100_000, "units or channels in a layer")
PARAMETERS = Limit(1_000_000_000, "weights of a network")
INPUT_SIZE = Limit(2_048, "pixels a side in a network")
SECONDS = Limit(1_000_000_000, "seconds in a deadline, an interval or a slot")
SPEED = Limit(1_000_000_000_000, "samples or megabits per second")
SLOWNESS = Limit(1_000_000, "seconds for a sample or a megabit")
INTERVAL_SLOTS = Limit(100_000, "slots in an interval")
REPETITIONS = Limit(1_000_000, "for a count in a theory check")
