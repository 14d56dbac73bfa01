"""What the tests of the Go and Node packages share."""

import os
import re
import subprocess
import time
from pathlib import Path
from urllib.error import URLError
from urllib.request import ProxyHandler, build_opener

ROOT = Path(__file__).resolve().parents[2]


def run(folder, *command, **variables):
    """Returns the exit code and all output. No registry is asked for anything."""
    environment = {**os.environ, "GOPROXY": "off", "npm_config_offline": "true", **variables}
    done = subprocess.run(
        list(map(str, command)), cwd=folder, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, timeout=600, check=False,
    )
    return done.returncode, done.stdout


def succeed(folder, *command, **variables):
    code, output = run(folder, *command, **variables)
    assert code == 0, output
    return output


def samples(language, page="docs/go-and-node.md"):
    return re.findall(rf"^```{language}\n(.*?)^```", (ROOT / page).read_text(), re.MULTILINE | re.DOTALL)


def servers(output):
    return set(re.findall(r"(http://127\.0\.0\.1:\d+)/worlds/", output))


def assert_stops(server):
    deadline = time.monotonic() + 60
    while time.monotonic() < deadline:
        try:
            build_opener(ProxyHandler({})).open(f"{server}/__admin/health").close()
        except (URLError, ConnectionError):
            return
        time.sleep(0.1)
    raise AssertionError(f"{server} is still running")


def sweep(folder, *arguments):
    """Returns the exit code, the output, and the reproduction of each finding by its cause."""
    code, output = run(folder, "scheduler0-mock", "sweep", "--timeout=5m", *arguments)
    findings = re.findall(r"^\d+\. [^\n]*\[(\S+)\]$.*?Reproduce: ([^\n]*)", output, re.MULTILINE | re.DOTALL)
    return code, output, dict(findings)
