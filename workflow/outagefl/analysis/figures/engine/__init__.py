"""The layout engine of figures. ``named`` draws the cells of a result, and ``drawing`` has the common frame."""
