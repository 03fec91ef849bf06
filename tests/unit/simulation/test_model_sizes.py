"""A layer whose size depends on the data is refused before it is allocated."""

import pytest

from tests import capped

BUILD = """
from outagefl.data.image_data import SampleShape
from outagefl.errors import ConfigError
from outagefl.simulation.models import lstm, mlp
for line in sys.argv[1:]:
    try:
        exec(line)
    except ConfigError as error:
        print(error)
"""


@pytest.mark.slow
def test_a_first_layer_with_too_many_weights_is_refused():
    cases = ["mlp.build((2048, 2048, 3), 2, hidden=[1000])"]
    cases.append("lstm.build(SampleShape((5,), 10**7), 2, hidden=[8], embedding=1000)")
    done = capped.python(BUILD, *cases)
    assert done.stdout.count("past the limit of 1,000,000,000 weights") == len(cases), done.stderr
