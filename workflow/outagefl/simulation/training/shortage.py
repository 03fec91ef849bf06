"""Recognise the errors with which a GPU reports that it is out of memory."""

import re

# The out-of-memory messages of torch's allocator, CUDA, cuBLAS and cuDNN.
EXHAUSTED = re.compile(r"CUDA (error: )?out of memory|CU\w+_STATUS_\w*ALLOC\w*_FAILED")
_NO_ALGORITHM = re.compile(r"unable to find an engine|Unable to find a valid cuDNN algorithm")


def is_out_of_memory(error: BaseException) -> bool:
    """Return whether an error says that the GPU, or this job's share of it, is or may be full."""
    has_message = isinstance(error, RuntimeError) and EXHAUSTED.search(str(error)) is not None
    has_type = type(error).__name__ == "OutOfMemoryError"  # by name, because importing torch is slow
    return has_message or has_type or found_no_algorithm(error)


def found_no_algorithm(error: BaseException) -> bool:
    """Return whether all of cuDNN's algorithms have failed. PyTorch hides why, and one cause is too little memory."""
    return isinstance(error, RuntimeError) and _NO_ALGORITHM.search(str(error)) is not None
