"""The back ends of local training: autograd, compiled code for a CPU, and stacked clients for a GPU."""
