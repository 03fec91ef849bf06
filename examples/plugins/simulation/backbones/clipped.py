"""Clip each entry of a client's update, under any rule."""


def local_training(module, client, *, limit):
    client.fit(module)
    return client.update(module).clamp(-limit, limit)
