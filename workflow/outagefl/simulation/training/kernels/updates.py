"""Clipping and the optimisers, with the formulas of ``torch.optim``."""

import math

from numpy import float32

from outagefl.simulation.training.kernels.language import fma, kernel, load, load_first, splat, total
from outagefl.simulation.training.kernels.layouts import LANES, Dense, Floats

BETA1 = 0.9
BETA2 = 0.999
EPS = 1e-8


@kernel
def is_plain(net: Dense) -> bool:
    """Return whether a step is just w ← w − η (g + λ w). The backward pass then updates w without storing g."""
    has_memory = net.is_adam != 0 or net.momentum != 0
    return not has_memory and net.has_term == 0 and net.clip_norm == math.inf


@kernel
def descend(weights: Floats, gradient: Floats, count: int, rate: float) -> None:
    """Step w ← w − η g."""
    for i in range(count):
        weights[i] = fma(-rate, gradient[i], weights[i])


@kernel
def plain_step(net: Dense, first: int, count: int) -> None:
    """Step w ← w − η (g + λ w) for ``count`` parameters from the offset ``first`` on."""
    weights, gradient = net.model + first, net.gradient + first
    rate, decay = net.rate, net.weight_decay
    for i in range(count):
        weights[i] = fma(-rate, fma(decay, weights[i], gradient[i]), weights[i])


@kernel
def _add_proximal(gradient: Floats, weights: Floats, anchor: Floats, count: int, mu: float) -> None:
    """Add μ (w − anchor). There is no fused multiply-add, so that it rounds as the same term does in torch."""
    for i in range(count):
        gradient[i] += mu * (weights[i] - anchor[i])


@kernel
def _norm(numbers: Floats, count: int) -> float:
    even = odd = splat(0)  # two independent sums, which the processor can compute in parallel
    whole = count - count % (2 * LANES)
    for i in range(0, whole, 2 * LANES):
        even = fma(load(numbers + i), load(numbers + i), even)
        odd = fma(load(numbers + i + LANES), load(numbers + i + LANES), odd)
    for i in range(whole, count, LANES):
        rest = load_first(numbers + i, count - i)
        even = fma(rest, rest, even)
    return math.sqrt(total(even + odd))


@kernel
def _sgd(weights: Floats, gradient: Floats, net: Dense, scale: float) -> None:
    rate = net.rate
    momentum = net.momentum
    if momentum == 0:
        for i in range(net.parameters):
            weights[i] = fma(-rate, scale * gradient[i], weights[i])
        return
    velocities = net.state
    is_nesterov = net.is_nesterov
    for i in range(net.parameters):
        slope = scale * gradient[i]
        velocity = fma(momentum, velocities[i], slope)
        velocities[i] = velocity
        weights[i] = fma(-rate, fma(momentum, velocity, slope) if is_nesterov else velocity, weights[i])


@kernel
def _adam(weights: Floats, gradient: Floats, net: Dense, scale: float) -> None:
    means = net.state
    squares = net.state + net.parameters
    step = net.steps_done + 1.0
    rate = float32(net.rate / (1 - BETA1**step))
    correction = float32(1 / math.sqrt(1 - BETA2**step))
    for i in range(net.parameters):
        slope = scale * gradient[i]
        mean = fma(float32(1 - BETA1), slope - means[i], means[i])
        square = fma(float32(1 - BETA2) * slope, slope, float32(BETA2) * squares[i])
        means[i] = mean
        squares[i] = square
        weights[i] -= rate * mean / fma(math.sqrt(square), correction, float32(EPS))


@kernel
def update(net: Dense) -> None:
    """Clip the gradient, add the method's term and weight decay, and take a step of the optimiser."""
    weights = net.model
    gradient = net.gradient
    if is_plain(net):
        return
    scale = 1.0
    if net.clip_norm < math.inf:
        norm = _norm(gradient, net.parameters)
        if not norm <= net.clip_norm:
            scale = net.clip_norm / norm
    if net.has_term or net.weight_decay != 0:
        for i in range(net.parameters):
            gradient[i] *= float32(scale)
        scale = 1.0
    if net.is_proximal:
        _add_proximal(gradient, weights, net.term, net.parameters, net.mu)
    elif net.has_term:
        descend(gradient, net.term, net.parameters, -1)
    if net.weight_decay != 0:
        descend(gradient, weights, net.parameters, -net.weight_decay)
    if net.is_adam:
        _adam(weights, gradient, net, scale)
    else:
        _sgd(weights, gradient, net, scale)
    net.steps_done += 1
