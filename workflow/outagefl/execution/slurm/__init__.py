"""Slurm, through Snakemake's plug-in: what long training on a shared cluster needs and the plug-in lacks."""

from typing import TYPE_CHECKING

from outagefl.compat.imports import old_names

if not TYPE_CHECKING:  # or any misspelt name would pass
    __getattr__ = old_names(__name__)
