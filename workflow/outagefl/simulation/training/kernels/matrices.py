"""Matrix products, and changes between the layouts of a batch (see ``layouts``).

BLAS first copies both factors into a layout of its own, which for a small batch takes about as long as the product.
Here activations have that layout already, and weights are read where they lie.
"""

from collections.abc import Callable

from outagefl.simulation.training.kernels.language import (
    IS_WIDE,
    Vector,
    add_product,
    fma,
    kernel,
    load,
    load_first,
    local_vectors,
    splat,
    store,
    store_first,
    transpose_quarter,
)
from outagefl.simulation.training.kernels.layouts import LANES, TILE, Floats

HALF = LANES // 2
ADDRESS = (1 << 48) - 1  # the bits that an offset in memory can have


@kernel
def padded(count: int) -> int:
    """Round up to a multiple of LANES."""
    return (count + LANES - 1) // LANES * LANES


def _tile_of(blocks: int) -> Callable[..., None]:
    """Compile the product of up to TILE rows of A with this number of blocks of B. The arguments are ``product``'s."""

    @kernel
    def tile(
        rows: int,
        depth: int,
        columns: int,
        a: Floats,
        a_row: int,
        a_column: int,
        b: Floats,
        b_block: int,
        c: Floats,
        c_row: int,
        c_block: int,
        adds: bool,
        factor: float,
        decay: float,
    ) -> None:
        sums = local_vectors()  # (TILE, blocks)
        for i in range(TILE * blocks):
            store(sums + i * LANES, splat(0))
        place = 0
        for k in range(depth):
            for row in range(TILE):
                of_row = a + min(row, rows - 1) * a_row  # a short tile repeats its last row
                value = splat(of_row[place])
                for block in range(blocks):
                    add_product(sums + (row * blocks + block) * LANES, value, load(b + block * b_block + k * LANES))
            place = (place + a_column) & ADDRESS  # without the mask, LLVM advances a pointer for each row
        if rows >= TILE and columns >= blocks * LANES:
            for i in range(TILE * blocks):
                target = c + i // blocks * c_row + i % blocks * c_block
                result = load(sums + i * LANES)
                store(target, _added(load(target), result, factor, decay) if adds else result)
            return
        edge = local_vectors()  # a copy, since a loop of variable length would force the sums out of their registers
        for i in range(TILE * blocks):
            store(edge + i * LANES, load(sums + i * LANES))
        for i in range(min(rows, TILE) * blocks):
            target = c + i // blocks * c_row + i % blocks * c_block
            count = columns - i % blocks * LANES
            result = load(edge + i * LANES)
            store_first(target, _added(load_first(target, count), result, factor, decay) if adds else result, count)

    return tile


@kernel
def _added(before: Vector, sums: Vector, factor: float, decay: float) -> Vector:
    return fma(splat(factor), fma(splat(decay), before, sums), before)


_one_block = _tile_of(1)
_two_blocks = _tile_of(2) if IS_WIDE else _one_block


@kernel
def product(
    rows: int,
    depth: int,
    columns: int,
    a: Floats,
    a_row: int,
    a_column: int,
    b: Floats,
    b_block: int,
    c: Floats,
    c_row: int,
    c_block: int,
    adds: bool,
    factor: float,
    decay: float,
) -> None:
    """Compute C = A B, or C += factor (A B + decay C) if ``adds`` is set, for A (rows, depth) and B (depth, columns).

    The arguments after each matrix are its strides. B and C are stored in blocks of LANES columns, and each block of B
    is a contiguous array (depth, LANES).
    """
    for row in range(0, rows, TILE):
        block = 0
        while block * LANES < columns:
            left = columns - block * LANES
            of_a, of_b, of_c = a + row * a_row, b + block * b_block, c + row * c_row + block * c_block
            tile = (rows - row, depth, left, of_a, a_row, a_column, of_b, b_block, of_c, c_row, c_block)
            if IS_WIDE and left > LANES:
                _two_blocks(*tile, adds, factor, decay)
                block += 2
            else:
                _one_block(*tile, adds, factor, decay)
                block += 1


@kernel
def transpose(source: Floats, target: Floats) -> None:
    """Transpose LANES × LANES numbers."""
    for row in range(0, LANES, HALF):
        for column in range(0, LANES, HALF):
            transpose_quarter(source + row * LANES + column, target + column * LANES + row)


@kernel
def strips_to_panels(strips: Floats, panels: Floats, images: int, width: int) -> None:
    """Convert a batch from strips to panels.

    A panel's last block may overrun into the next panel, which is written later. The last panel must therefore be
    followed by one block of spare memory.
    """
    for image in range(0, images, LANES):
        for feature in range(0, width, LANES):
            transpose(strips + feature * padded(images) + image * LANES, panels + image * width + feature * LANES)


@kernel
def panels_to_strips(panels: Floats, strips: Floats, images: int, width: int) -> None:
    """Convert a batch from panels to strips. Lanes beyond ``width`` hold arbitrary values."""
    for image in range(0, images, LANES):
        for feature in range(0, width, LANES):
            transpose(panels + image * width + feature * LANES, strips + feature * padded(images) + image * LANES)


@kernel
def rows_to_strips(rows: Floats, strips: Floats, images: int, width: int) -> None:
    """Convert a batch from rows to strips, without reading past the end of the rows."""
    for feature in range(0, width, LANES):
        for image in range(padded(images)):
            vector = load_first(rows + min(image, images - 1) * width + feature, width - feature)
            store(strips + feature * padded(images) + image * LANES, vector)
