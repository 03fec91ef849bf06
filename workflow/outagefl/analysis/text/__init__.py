"""Users' text stays text: one module for each format that would take some of it for markup, or lacks its letters."""
