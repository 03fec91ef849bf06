#!/bin/sh
# The command in a checkout's .venv/bin. Unlike an editable install, it still works after the checkout is moved.
bin=$(cd "$(dirname "$0")" && pwd)
PYTHONPATH="${bin%/*/*}/workflow${PYTHONPATH:+:$PYTHONPATH}" exec "$bin/python" -m outagefl "$@"
