"""What a sweep costs per variant: the whole time of a rerun, for tests that make one request."""

import re
import tempfile
from collections.abc import Iterator
from pathlib import Path

from figures import Figure, cost
from subjects import Subject

TESTS = """
import urllib.request
import pytest

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({{}}))

def application(url):
    OPENER.open(url + "/api/v1/healthcheck").close()

@pytest.mark.parametrize("number", range({count}))
def test_it(scheduler0_mock, number):
    application(scheduler0_mock.url)
"""


def measure(subject: Subject) -> Iterator[Figure]:
    count = subject.scaled(100)
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "test_it.py")
        file.write_text(TESTS.format(count=count))
        plain, _ = subject.run_pytest(file)
        swept, summary = subject.run_pytest(file, "--scheduler0-mock-sweep")
    variants = int(re.findall(rf"in (\d+) variants of {count} test", summary)[0])
    milliseconds = (swept - plain) / variants * 1000
    yield cost("sweep, time per variant including the test itself", milliseconds, "ms", at_most=10, negligible=0.1)
