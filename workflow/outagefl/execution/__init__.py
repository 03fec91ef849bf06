"""The execution layer: which runs are asked for, which of them exist, and how the others are trained.

- ``project``: the configuration of the current folder. ``selected_work`` makes its plan.
- ``cache``: the key of every run and input, the plan, and its jobs.
- ``selection``: the part of a plan that ``--only`` and ``--budget`` leave.
- ``store``: open, verify and copy stored runs. ``provenance``: the records of how each file was made.
- ``training``: the jobs that train, and their checkpoints.
- ``orchestration``, ``slurm`` and ``gpu``: Snakemake, clusters and devices. ``costs``: the time and memory of a run.
"""
