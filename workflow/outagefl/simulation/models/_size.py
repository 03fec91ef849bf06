"""The limit on the weights of a network whose size depends on the data (docs/reference/limits.md)."""

from outagefl.errors import ConfigError

MOST_WEIGHTS = 1_000_000_000


def require_weights(inputs: int, outputs: int, key: str) -> None:
    """Raise ConfigError before a layer with too many weights is allocated. ``key`` names the option to lower."""
    if inputs * outputs > MOST_WEIGHTS:
        raise ConfigError(
            f"model.{key}: a layer of {inputs:,} × {outputs:,} is past the limit of {MOST_WEIGHTS:,} weights of a "
            "network (docs/reference/limits.md)"
        )
