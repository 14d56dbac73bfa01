"""What a sweep costs per variant: the whole time of a rerun, for tests that make one request."""

import os
import pathlib
import re
import subprocess
import sys
import tempfile
import time

import run

TESTS = """
import urllib.request
import pytest

OPENER = urllib.request.build_opener(urllib.request.ProxyHandler({}))

def application(url):
    OPENER.open(url + "/api/v1/healthcheck").close()

@pytest.mark.parametrize("number", range(100))
def test_it(scheduler0_mock, number):
    application(scheduler0_mock.url)
"""


def timed(folder: str, *arguments: str) -> tuple[float, str]:
    command = [sys.executable, "-m", "pytest", "-q", "-p", "scheduler0_mock.pytest_plugin", *arguments]
    environment = {
        **os.environ, "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "SCHEDULER0_MOCK_BINARY": run.PROGRAM,
        "PYTHONPATH": str(pathlib.Path(__file__).resolve().parents[1] / "python"),
    }
    start = time.perf_counter()
    output = subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, check=True).stdout
    return time.perf_counter() - start, output


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as directory:
        pathlib.Path(directory, "test_it.py").write_text(TESTS)
        plain, _ = timed(directory)
        swept, summary = timed(directory, "--scheduler0-mock-sweep")
    variants = int(re.findall(r"in (\d+) variants of 100 tests", summary)[0])
    run.report("sweep, wall time per variant", (swept - plain) / variants * 1000, "ms", 10, at_most=True)
    sys.exit(run.failed)
