"""Oversized samples and tables of devices end in one line, under caps on memory and processor time."""

import json

import numpy as np
import pytest

from tests import capped

# One process takes all cases, since it starts more slowly than it refuses.
EACH = """
import itertools, json, torch
from pathlib import Path
from outagefl.data import device_table, image_data
from outagefl.data.samples import torch_dataset as reader
from outagefl.data.samples.torch_dataset import from_torch
from outagefl.errors import DataError

class Repeated(torch.utils.data.Dataset):
    def __init__(self, sample, length=10):
        self.sample, self.length = sample, length
    def __len__(self):
        return self.length
    def __getitem__(self, index):
        return self.sample, index % 2

def own_data(name, **options):
    image_data.create({"dataset": {"kind": "own_data", **options}}, {"source": Path(name)}, Path("prepared"))

def devices(name):
    device_table.create({"device_table": {"kind": "device_table"}}, {"source": Path(name)}, Path("devices.npz"))

said = []
for line in sys.argv[1:]:
    try:
        exec(line)
        said.append("accepted")
    except DataError as error:
        said.append(str(error))
print(json.dumps(said))
"""


def assert_each_refused(folder, cases, seconds=30):
    done = capped.python(EACH, *cases, cwd=folder, seconds=seconds)
    assert done.returncode == 0, done.stderr
    for said, facts in zip(json.loads(done.stdout), cases.values(), strict=True):
        assert "\n" not in said
        assert all(fact in said for fact in facts), said


@pytest.mark.slow
def test_oversized_files_are_refused(tmp_path):
    (tmp_path / "wide.csv").write_text("".join(f"f{n}," for n in range(200_000)) + "label\n" + "1," * 200_000 + "x\n")
    (tmp_path / "texts.csv").write_text("text,label\n" + "a,0\nb,1\n" * 50_000)
    (tmp_path / "deep.json").write_text('{"user_data": {"a": ' + "[" * 100_000)
    for name in ("huge.csv", "huge.json"):
        with (tmp_path / name).open("wb") as sparse:
            sparse.truncate(5 * 10**9)
    np.savez(tmp_path / "names.npz", x=np.zeros((4, 2)), y=[0, 1] * 2, classes=np.arange(10**6))
    np.savez(tmp_path / "one_hot.npz", x=np.zeros((4, 2)), y=np.eye(4, 10**6, dtype=np.uint8))
    np.savez(tmp_path / "tokens.npz", x=np.full((4, 2), 10**12), y=[0, 1] * 2)
    np.savez(tmp_path / "images.npz", x=np.zeros((4, 8, 8), np.uint8), y=[0, 1] * 2)
    for name, speed in {"slow.csv": "1e-300", "fast.csv": "1e300"}.items():
        (tmp_path / name).write_text(f"samples_per_second,download_mbps,upload_mbps\n1,1,1\n1,{speed},1\n")
    cases = {
        "own_data('wide.csv')": ["200,001 columns", "100,000"],
        "own_data('texts.csv', text_column='text', length=100_000)": ["100,000 texts", "32 GiB", "dataset.length"],
        "own_data('deep.json')": ["deep.json"],
        "own_data('huge.csv')": ["5,000,000,000 bytes", "1,000,000,000"],
        "own_data('huge.json')": ["5,000,000,000 bytes", "1,000,000,000"],
        "own_data('names.npz')": ["1,000,000 class names", "10,000 classes"],
        "own_data('one_hot.npz')": ["1,000,000 entries", "10,000 classes"],
        "own_data('tokens.npz', integers='tokens')": ["x[0]", "9,999,999"],
        "own_data('images.npz', image_size=10**6)": ["1000000×1000000", "4,194,304"],
        "devices('huge.csv')": ["5,000,000,000 bytes", "1,000,000,000"],
        "devices('slow.csv')": ["line 3: download_mbps", "'1e-300'", "1e-06"],
        "devices('fast.csv')": ["line 3: download_mbps", "'1e300'", "1e+12"],
    }
    assert_each_refused(tmp_path, cases)


@pytest.mark.slow
def test_oversized_and_endless_pytorch_data_sets_are_refused(tmp_path):
    cases = {
        "from_torch(Repeated(torch.ones(2), 10**12))": ["1,000,000,000,000 items", "50,000,000"],
        "from_torch(Repeated(torch.ones(3, 224, 224), 10**6))": ["1,000,000 samples", "(3, 224, 224)", "32 GiB"],
        "from_torch(Repeated(torch.ones(1).expand(10**6, 10**6)))": ["item 0", "(1000000, 1000000)", "limit"],
        "from_torch(Repeated(torch.tensor([10**9])))": ["token 1000000000", "9999999"],
        "from_torch(Repeated(torch.tensor([1])), vocabulary=10**12)": ["vocabulary", "10,000,000"],
        "from_torch(Repeated(torch.ones(8, 8).byte()), image_size=10**6)": ["1000000×1000000", "4,194,304"],
        "from_torch(Repeated(torch.ones(2)), classes=list(map(str, range(10**6))))": ["1,000,000 classes", "100,000"],
        # Lower limits spare the test a million items and two gigabytes.
        "reader.MOST_UNCOUNTED_ITEMS //= 100; from_torch(itertools.repeat(([0.5], 'a')))": [
            "more than 10,000 items",
            "finite",
        ],
        "reader.MOST_UNCOUNTED_BYTES = 2**27; from_torch(itertools.repeat((torch.ones(999, 999), 0)))": ["__len__"],
    }
    assert_each_refused(tmp_path, cases, seconds=60)
