"""The model of each kind of configuration file. ``study.schema`` gathers them."""
