"""Recognise a network by what it computes, so that a fast back end can train it however it is written."""
