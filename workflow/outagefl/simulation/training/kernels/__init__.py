"""The arithmetic of the compiled back end, written in the subset of Python that numba compiles.

Kernels get raw pointers and check nothing. Their callers in ``backends`` check every size and index first.

Other packages import only two modules, because importing a kernel's own module compiles it. ``machine_code``
returns a compiled kernel by its name. ``layouts`` has the structures that kernels read, and defines their terms.
"""
