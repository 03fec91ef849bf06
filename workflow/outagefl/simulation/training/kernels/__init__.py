"""The arithmetic of the compiled back end, in the part of Python that numba compiles.

Kernels get bare pointers and check nothing. Their callers in ``backends`` check every size and index first.
Only ``layouts`` and ``machine_code`` are for import from outside: importing any other module here compiles it.
"""
