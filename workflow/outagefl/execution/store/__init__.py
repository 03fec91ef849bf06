"""The store of runs: open, verify and copy runs, whether they lie in the cache, a recorded folder or an archive.

- ``run_store``: ``RunStore``, the runs of one such place. Start here.
- ``run_record``: ``RunRecord``, the typed content of a run's ``run.json``.
- ``run_folder``: the files of a single run. Whether it is finished, how its record is read, and whether it is intact.
- ``metric_rows``: the metrics of a run as an Arrow table.
- ``lineage``: everything that some results were made from, which is copied with them.
- ``copies``: the two forms that a copy takes, reused and recorded. ``conflicts``: different results under one key.
- ``older_keys``: under which of several keys a run is found.
- ``folders``: unpack an archive, and recognise recorded folders and the folders of scales.

The store computes no cache key. It is given the paths of runs by ``execution.cache``.
"""
