"""Objectives. Each module defines ``objective(**options)``, which returns an ``Objective``."""
