"""Deliver a message whole or not at all."""


def received(chunks, loss, rng):
    return (rng.random(1) >= loss).repeat(chunks)
