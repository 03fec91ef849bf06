"""Weigh each message by how much of it arrived."""


def weights(view, memory):
    return view.completeness / (1 + view.completeness.sum())
