"""The building blocks of kernels: the decorator ``kernel``, pointer arithmetic, and vectors of LANES numbers.

LLVM maps a vector to the registers of the processor that it compiles for. Fast-math is off, so additions happen in the
written order regardless of memory alignment, and NaN propagates as in PyTorch.
"""

import ctypes
import operator
from collections.abc import Callable, Sequence
from typing import Annotated, Any, TypeAlias, TypeVar, cast

from llvmlite import ir
from numba import njit, types
from numba.core.cgutils import alloca_once, get_or_insert_function
from numba.core.typing.templates import ConcreteTemplate, infer_global
from numba.extending import lower_builtin, models, register_model
from numpy import dtype

from outagefl.simulation.training.kernels.layouts import (
    LANES,
    Bytes,
    Convolution,
    Convolutions,
    Doubles,
    FeatureMap,
    FeatureMaps,
    Floats,
    Ints,
    Layer,
    Layers,
    Offsets,
)
from outagefl.simulation.training.kernels.processor import has_wide_registers

Vector: TypeAlias = Annotated[Any, "vector"]
Function = TypeVar("Function", bound=Callable[..., Any])

# AVX-512 has registers for 32 vectors, whereas those of AVX2 and NEON hold 8. Kernels keep more sums at once there.
IS_WIDE = has_wide_registers()
LOCAL_VECTORS = 36

_INDEX = ir.IntType(32)
_INDICES = ir.VectorType(_INDEX, LANES)
_VECTOR = ir.VectorType(ir.FloatType(), LANES)
_SUFFIX = f"v{LANES}f32"

_VectorType: Any = type("VectorType", (types.Type,), {})
register_model(_VectorType)(lambda manager, kind: models.PrimitiveModel(manager, kind, _VECTOR))
# NumPy has no type for pointers, and numba asks a record's dtype only for its size.
_StructureType: Any = type("StructureType", (types.Record,), {"dtype": property(lambda self: dtype(f"V{self.size}"))})
register_model(_StructureType)(models.RecordModel)
_TYPES: dict[Any, Any] = {
    None: types.void,
    bool: types.boolean,
    int: types.int64,
    float: types.float32,
    Vector: _VectorType("vector"),
    Floats: types.CPointer(types.float32),
    Doubles: types.CPointer(types.float64),
    Ints: types.CPointer(types.int64),
    Offsets: types.CPointer(types.int32),
    Bytes: types.CPointer(types.uint8),
}
# Arrays of structures, and their elements.
_ARRAYS = {Layers: Layer, Convolutions: Convolution, FeatureMaps: FeatureMap}


def _numba_type(annotation: Any) -> Any:
    if annotation in _TYPES:
        return _TYPES[annotation]
    if annotation in _ARRAYS:
        return types.CPointer(_numba_type(_ARRAYS[annotation]))
    fields = [
        (name, {"type": _numba_type(kind), "offset": getattr(annotation, name).offset})
        for name, kind in annotation.__annotations__.items()
    ]
    return _StructureType(fields, ctypes.sizeof(annotation), aligned=True)


def signature_of(function: Callable[..., Any]) -> Any:
    """Convert a function's annotations into a numba signature."""
    *arguments, result = map(_numba_type, function.__annotations__.values())
    return result(*arguments)


def kernel(function: Function) -> Function:
    """Compile a function for its annotated types. Only kernels can call it, and it can neither allocate nor raise."""
    compiler = njit(signature_of(function), error_model="numpy", no_cpython_wrapper=True, no_cfunc_wrapper=True)
    return cast(Function, compiler(function))


def _define(name: Any, emit: Callable[..., Any], result: Any, *arguments: Any) -> None:
    """Make numba compile a call of ``name`` with these types into the LLVM instructions that ``emit`` generates."""
    signature = _numba_type(result)(*map(_numba_type, arguments))
    infer_global(name, types.Function(type("Template", (ConcreteTemplate,), {"key": name, "cases": [signature]})))
    lower_builtin(name, *signature.args)(lambda _context, builder, _signature, values: emit(builder, *values))


def _primitive(result: Any, *arguments: Any) -> Callable[[Callable[..., Any]], Callable[..., Any]]:
    """Decorate a function that generates LLVM instructions. Kernels call it without its argument ``builder``."""

    def define(emit: Callable[..., Any]) -> Callable[..., Any]:
        _define(emit, emit, result, *arguments)
        return emit

    return define


def _call(builder: Any, name: str, result: Any, *values: Any) -> Any:
    kind = ir.FunctionType(result, [value.type for value in values])
    return builder.call(get_or_insert_function(builder.module, kind, f"llvm.{name}"), values)


def _first_lanes(builder: Any, count: Any) -> Any:
    lanes = ir.VectorType(count.type, LANES)(list(range(LANES)))
    return builder.icmp_signed("<", lanes, splat(builder, count))


def _advance(builder: Any, pointer: Any, count: Any) -> Any:
    return builder.gep(pointer, [count])


for _pointer in (Floats, Ints, Offsets, Bytes):
    _define(operator.add, _advance, _pointer, _pointer, int)
_define(operator.add, ir.IRBuilder.fadd, Vector, Vector, Vector)
_define(operator.iadd, ir.IRBuilder.fadd, Vector, Vector, Vector)
_define(operator.sub, ir.IRBuilder.fsub, Vector, Vector, Vector)
_define(operator.mul, ir.IRBuilder.fmul, Vector, Vector, Vector)
_define(operator.truediv, ir.IRBuilder.fdiv, Vector, Vector, Vector)


@_primitive(Layer, Layers, int)
@_primitive(Convolution, Convolutions, int)
@_primitive(FeatureMap, FeatureMaps, int)
def nth(builder: Any, structures: Any, place: Any) -> Any:
    """Return the structure at an index of an array."""
    return _advance(builder, structures, place)


@_primitive(Vector, float)
def splat(builder: Any, number: Any) -> Any:
    """Return a vector with the same number in every lane."""
    first = builder.insert_element(ir.VectorType(number.type, LANES)(None), number, _INDEX(0))
    return builder.shuffle_vector(first, first, _INDICES(None))


@_primitive(Vector, Floats)
def load(builder: Any, source: Any) -> Any:
    """Load LANES numbers from memory."""
    return builder.load(builder.bitcast(source, _VECTOR.as_pointer()), align=4)


@_primitive(Vector, Bytes)
def load_bytes(builder: Any, source: Any) -> Any:
    """Load LANES bytes from memory, and convert them to floats."""
    kind = ir.VectorType(ir.IntType(8), LANES)
    return builder.uitofp(builder.load(builder.bitcast(source, kind.as_pointer()), align=1), _VECTOR)


@_primitive(Vector, Floats, int)
def load_first(builder: Any, source: Any, count: Any) -> Any:
    """Load at most ``count`` numbers from memory, and fill the other lanes with zeros."""
    mask = _first_lanes(builder, count)
    return _call(builder, f"masked.load.{_SUFFIX}.p0", _VECTOR, source, _INDEX(4), mask, _VECTOR(None))


@_primitive(None, Floats, Vector)
def store(builder: Any, target: Any, vector: Any) -> None:
    """Write all lanes to memory."""
    builder.store(vector, builder.bitcast(target, _VECTOR.as_pointer()), align=4)


@_primitive(None, Bytes, Vector)
def store_bytes(builder: Any, target: Any, vector: Any) -> None:
    """Write all lanes, which must hold whole numbers from 0 to 127, as LANES bytes."""
    kind = ir.VectorType(ir.IntType(8), LANES)
    builder.store(builder.fptosi(vector, kind), builder.bitcast(target, kind.as_pointer()), align=1)


@_primitive(None, Floats, Vector, int)
def store_first(builder: Any, target: Any, vector: Any, count: Any) -> None:
    """Write at most ``count`` lanes to memory."""
    with builder.if_else(builder.icmp_signed(">=", count, count.type(LANES)), likely=True) as (whole, part):
        with whole:  # masked stores are slow on some processors
            store(builder, target, vector)
        with part:
            mask = _first_lanes(builder, count)
            _call(builder, f"masked.store.{_SUFFIX}.p0", ir.VoidType(), vector, target, _INDEX(4), mask)


@_primitive(Floats)
def local_vectors(builder: Any) -> Any:
    """Return room for LOCAL_VECTORS vectors. They can stay in registers if only loops of constant length index them."""
    return builder.bitcast(alloca_once(builder, _VECTOR, LOCAL_VECTORS), ir.FloatType().as_pointer())


@_primitive(Floats, int)
def floats_at(builder: Any, address: Any) -> Any:
    """Convert an integer address into a pointer to floats."""
    return builder.inttoptr(address, ir.FloatType().as_pointer())


@_primitive(None, Floats)
@_primitive(None, Bytes)
def prefetch(builder: Any, source: Any) -> None:
    """Ask for a cache line that will be read soon."""
    line = builder.bitcast(source, ir.IntType(8).as_pointer())
    _call(builder, "prefetch.p0", ir.VoidType(), line, _INDEX(0), _INDEX(2), _INDEX(1))


@_primitive(Vector, Vector, Vector, Vector)
@_primitive(float, float, float, float)
def fma(builder: Any, a: Any, b: Any, c: Any) -> Any:
    """Return a · b + c, in one instruction if the processor has it."""
    return _call(builder, f"fmuladd.{_SUFFIX if a.type == _VECTOR else 'f32'}", a.type, a, b, c)


@_primitive(None, Floats, Vector, Vector)
def add_product(builder: Any, target: Any, a: Any, b: Any) -> None:
    """Add a · b to the vector at ``target``."""
    store(builder, target, fma(builder, a, b, load(builder, target)))


def linear_map(matrix: Sequence[Sequence[float]], order: Sequence[int] = ()) -> Callable[..., Any]:
    """Return a primitive that multiplies a column of vectors by a constant matrix, and skips the matrix's zeros.

    It takes the source, its stride, the target and its stride. The terms are added in the ``order`` of their columns.
    """

    @_primitive(None, Floats, int, Floats, int)
    def multiply(builder: Any, source: Any, source_stride: Any, target: Any, target_stride: Any) -> None:
        def at(pointer: Any, stride: Any, place: int) -> Any:
            return _advance(builder, pointer, builder.mul(stride, stride.type(place)))

        vectors = {i: load(builder, at(source, source_stride, i)) for i in order or range(len(matrix[0]))}
        for place, row in enumerate(matrix):
            first, *others = [(_VECTOR([float(row[i])] * LANES), vector) for i, vector in vectors.items() if row[i]]
            result = builder.fmul(*first)
            for factor, vector in others:
                result = fma(builder, factor, vector, result)
            store(builder, at(target, target_stride, place), result)

    return multiply


@_primitive(Vector, Vector)
def root(builder: Any, vector: Any) -> Any:
    """The square root of each lane."""
    return _call(builder, f"sqrt.{_SUFFIX}", _VECTOR, vector)


@_primitive(Vector, Vector)
def exp(builder: Any, vector: Any) -> Any:
    """The exponential of each lane."""
    return _call(builder, f"exp.{_SUFFIX}", _VECTOR, vector)


@_primitive(Vector, Vector, Vector, Vector, Vector)
def if_above(builder: Any, a: Any, b: Any, then: Any, otherwise: Any) -> Any:
    """In each lane, select ``then`` if a > b or a is NaN, else ``otherwise``. This matches PyTorch's ReLU and max."""
    is_above = builder.or_(builder.fcmp_ordered(">", a, b), builder.fcmp_unordered("uno", a, a))
    return builder.select(is_above, then, otherwise)


@_primitive(float, Vector)
def total(builder: Any, vector: Any) -> Any:
    """The sum of all lanes, pairwise."""
    for bit in reversed(range(LANES.bit_length() - 1)):
        partners = _INDICES([lane ^ (1 << bit) for lane in range(LANES)])
        vector = builder.fadd(vector, builder.shuffle_vector(vector, vector, partners))
    return builder.extract_element(vector, _INDEX(0))


@_primitive(None, Floats, Floats)
def transpose_quarter(builder: Any, source: Any, target: Any) -> None:
    """Transpose an 8 × 8 quarter of a LANES × LANES block, with three rounds of native shuffle instructions."""
    half = ir.VectorType(ir.FloatType(), 8).as_pointer()

    def row(block: Any, number: int) -> Any:
        return builder.bitcast(_advance(builder, block, _INDEX(number * LANES)), half)

    rows = [builder.load(row(source, number), align=4) for number in range(8)]
    rounds = [
        (1, 2, [0, 8, 1, 9, 4, 12, 5, 13]),
        (2, 2, [0, 1, 8, 9, 4, 5, 12, 13]),
        (4, 4, [0, 1, 2, 3, 8, 9, 10, 11]),
    ]
    for distance, shift, lanes in rounds:
        low = ir.VectorType(_INDEX, 8)(lanes)
        high = ir.VectorType(_INDEX, 8)([lane + shift for lane in lanes])
        rows = [
            builder.shuffle_vector(
                rows[number & ~distance], rows[number | distance], high if number & distance else low
            )
            for number in range(8)
        ]
    for number, column in zip([0, 2, 1, 3, 4, 6, 5, 7], rows, strict=True):
        builder.store(column, row(target, number), align=4)
