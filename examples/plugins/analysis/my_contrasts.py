"""A statistic for claims: how much lower a method's value is than the baseline's."""

from outagefl.api import effects


def reduction(values, *, method, baseline):
    return {"reduction": -effects.gain(values, method, baseline)}
