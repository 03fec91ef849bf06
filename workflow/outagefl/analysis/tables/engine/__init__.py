"""The layout engine of tables. ``named`` lays out the cells of a result, and ``writers`` writes the files."""
