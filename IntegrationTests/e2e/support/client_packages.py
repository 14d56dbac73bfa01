"""What the tests of the Go and Node packages share."""

import json
import os
import re
import shutil
import subprocess
import time
from urllib.error import URLError
from urllib.request import ProxyHandler, build_opener

import pytest

from support.checkout import ROOT

PACKAGES = ROOT / "IntegrationTests/e2e/packages"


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


def samples(language, pages="docs/*/go-and-node.md"):
    text = "".join(page.read_text() for page in sorted(ROOT.glob(pages)))
    return re.findall(rf"^```{language}\n(.*?)^```", text, re.MULTILINE | re.DOTALL)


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


def assert_verdicts(folder, *command):
    """Sweeps five tests that exist in Go and in Node, and are named after what their application does."""
    skip = "--skip=response-lost,real-server,webhook-twice,webhook-overlap,webhook-new-field,delivery-fails"
    code, output, findings = sweep(folder, skip, "--report=json=report.json", "--", *command)
    rows = [row for row in json.loads((folder / "report.json").read_text())["sweep"] if row["outcome"] != "passed"]
    assert sorted((re.search("[A-Z][a-z]+$", row["test"])[0], row["outcome"], row["rule"]) for row in rows) == [
        ("Acknowledges", "accepted", "failure-acknowledged"),
        ("Crashes", "finding", "handler-accident"),
        ("Fails", "reported", "dependency-failure-reported"),
        ("Refuses", "risk", "handler-raised"),
        ("Reports", "reported", "error-reported"),
    ], output
    assert (code, run(folder, "sh", "-c", findings["handler-crashes"])[0]) == (1, 1)


def write_go_module(folder, version):
    dependency = f"require scheduler0mock v0.0.0\nreplace scheduler0mock => {ROOT}/go\n"
    (folder / "go.mod").write_text(f"module cases\ngo {version}\n{dependency}")


def go_results(output, prefix=""):
    """From `go test -v`: by each test's name after `prefix`, whether it has passed and what it has logged."""
    parts = re.findall(rf"^=== \w+ +{prefix}(\S+)\n(.*?)(?=^=== |\Z)", output, re.MULTILINE | re.DOTALL)
    return {
        name: (outcome == "PASS", "".join(text for test, text in parts if test == name))
        for outcome, name in re.findall(rf"--- (\w+): {prefix}(\S+)", output)
    }


def tap_results(output):
    """The same from the TAP reporter of `node:test`."""
    parts = re.findall(r"^ *(not )?ok \d+ - ([^\n]*)(.*?)(?=^ *(?:not )?ok \d|\Z)", output, re.MULTILINE | re.DOTALL)
    return {name: (not failed, text) for failed, name, text in parts}


def newer_tool(package, program):
    """The path of a program from conda-forge, for what Debian's version lacks."""
    folder = ROOT / ".venv" / package.replace("=", "-")
    if not (folder / "bin" / program).exists():
        if not shutil.which("micromamba"):
            pytest.skip(f"micromamba is needed to install {package}")
        succeed(ROOT, "micromamba", "create", "--quiet", "--yes", "--prefix", folder, "--channel=conda-forge", package)
    return folder / "bin" / program
