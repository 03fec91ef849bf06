"""Backbones: how clients train and what they keep to themselves, in a form that combines with any rule."""
