"""Tables as people save them: from the bytes of a file to its cells, numbers and dates."""
