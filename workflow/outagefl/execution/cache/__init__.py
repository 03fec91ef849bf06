"""The run cache: every run and input is stored under a key made from everything that can change its numbers.

- ``keys``: how a key is made. ``fingerprint`` and ``revisions`` supply the part that represents code.
- ``content_keys``: the part that represents a published data set, whatever file it came in.
- ``key_resolver``: from a run's spec to its path, and to those of its inputs and its ``tuning``.
- ``plan``: the runs and inputs that a configuration asks for. ``reuse``: which of them are taken from other stores.
- ``jobs``: which of them share a job, and which are missing. ``fill`` is what these jobs do.
- ``retrain_reasons``: why a stored run with the same settings is not reused. ``legacy_keys``: the rare cases in which
  a key depends on what an earlier release did.
"""
