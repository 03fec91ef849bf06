"""The processor that the kernels are compiled for."""

from contextlib import suppress

from llvmlite import binding as llvm


def description() -> tuple[str, str, str]:
    """Return its target triple, its name and its features, as LLVM writes them."""
    features = ""
    with suppress(RuntimeError):  # LLVM cannot list the features on every system
        features = llvm.get_host_cpu_features().flatten()
    return llvm.get_process_triple(), llvm.get_host_cpu_name(), features


def has_wide_registers() -> bool:
    """Return whether it has AVX-512."""
    return "+avx512f" in description()[2].split(",")
