"""Run strategies of the package flwr on given updates. This is a script for flwr's own environment, ``.venv/flwr``.

It reads a JSON list of cases from its standard input, and prints each case's global model after every round. A case has
a ``strategy`` with its ``options``, a first ``model``, and ``rounds``, each a list of (sample count, update). Nothing
is sent anywhere: the messages are handed to the strategy directly.
"""

import json
import sys
from types import SimpleNamespace

import numpy as np
from flwr.app import ArrayRecord, ConfigRecord, Message, MetricRecord, RecordDict
from flwr.serverapp import strategy as strategies
from flwr.supercore.task_identity import TaskIdentity


def models_of(case):
    strategy = getattr(strategies, case["strategy"])(min_train_nodes=0, min_available_nodes=0, **case["options"])
    arrays = ArrayRecord([np.array(case["model"])])
    for number, updates in enumerate(case["rounds"], 1):
        grid = SimpleNamespace(get_node_ids=lambda count=len(updates): range(2, 2 + count))  # noqa: B008
        requests = strategy.configure_train(number, arrays, ConfigRecord(), grid)
        replies = [reply(request, *each) for request, each in zip(requests, updates, strict=True)]
        aggregated, _ = strategy.aggregate_train(number, replies)
        if aggregated is not None:
            arrays = aggregated
        yield arrays.to_numpy_ndarrays()[0].tolist()


def reply(request, samples, update):
    """A client's answer: the model that it was sent, minus its update."""
    [start] = request.content["arrays"].to_numpy_ndarrays()
    content = {"arrays": ArrayRecord([start - np.array(update)]), "metrics": MetricRecord({"num-examples": samples})}
    return Message(RecordDict(content), reply_to=request)


if __name__ == "__main__":
    TaskIdentity.run_id = TaskIdentity.node_id = TaskIdentity.task_id = 1  # flwr's runtime would set these
    json.dump([list(models_of(case)) for case in json.load(sys.stdin)], sys.stdout)
