"""Copies the applications of this folder, plants their bugs, and runs pytest on them."""

import json
import os
import re
import shlex
import shutil
import subprocess
import sys
from pathlib import Path

HERE = Path(__file__).parent
ROOT = HERE.parents[1]
SWEEP = "--scheduler0-mock-sweep"
APPLICATIONS = sorted(file.name for file in (HERE / "applications").iterdir())
#: Each is one file, with an application and its tests.
CORRECT = sorted(file.stem for file in (HERE / "correct").glob("test_*.py"))
#: The correct versions of these applications would really fail on the real server.
TRUE_FINDINGS = {
    "digest": {"real-server:retry-max-three"},
    "publisher": {"real-server:retry-max-three", "real-server:planned-run-stays"},
}
#: For code that was written from the documentation, in which the sweep is to find what that costs.
AS_DOCUMENTED = {"SCHEDULER0_MOCK_PROFILE": "documented", "SCHEDULER0_MOCK_STRICT": "0"}
PLUGINS = {
    "auctions": ["pytest_asyncio.plugin"],
    "podpoller": ["pytest_asyncio.plugin"],
    "gym": ["pytest_django.plugin"],
    "rentroll": ["pytest_django.plugin"],
}
KINDS = """
    response-lost transient-503 outage retry-after task-fails task-fails-late task-unfinished task-repeated job-gone
    webhook-early webhook-twice webhook-overlap wrong-secret delivery-fails webhook-new-field webhook-late other-jobs
    dependency-fails real-server daylight-saving month-end leap-day
""".split()


def only(*causes):
    """Returns the option that skips every other kind of variant."""
    kinds = {cause.partition(":")[0] for cause in causes}
    assert kinds <= set(KINDS)
    return f"{SWEEP}-skip={','.join(kind for kind in KINDS if kind not in kinds)}"


def bugs(application):
    """A bug is a patch, or a value of the variable BUG that has a test in proofs.py."""
    folder = HERE / "applications" / application
    proofs = "".join(file.read_text() for file in folder.glob("tests/proofs.py"))
    return sorted([file.stem for file in folder.glob("bugs/*.patch")] + re.findall(r"def test_(\w+)", proofs))


def run_pytest(folder, *arguments, plugins=(), paths=(), **variables):
    """Runs pytest with this checkout's plugin and no others than those named."""
    program = Path(os.environ.get("SCHEDULER0_MOCK_BINARY", ROOT / ".build/debug/scheduler0-mock")).resolve()
    environment = {
        **os.environ,
        "COLUMNS": "1000",
        "PYTHONPATH": os.pathsep.join(map(str, [ROOT / "python", *paths])),
        "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1",
        "PYTEST_ADDOPTS": shlex.join(f"-p{name}" for name in ("scheduler0_mock.pytest_plugin", *plugins)),
        "SCHEDULER0_MOCK_BINARY": str(program),
        **variables,
    }
    command = [sys.executable, "-m", "pytest", "-q", *arguments]
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=1800)


class Sweep:
    """The result of a sweep of the project in `folder`."""

    def __init__(self, folder, *arguments, **options):
        done = run_pytest(folder, SWEEP, "--scheduler0-mock-report=json=report.json", *arguments, **options)
        self.exit_code, self.output = done.returncode, done.stdout + done.stderr
        figures = re.search(r"^Sweep: .* \((\d+) reruns?\)$", self.output, re.MULTILINE)
        assert figures, self.output
        self.reruns = int(figures[1])
        self.findings = set(re.findall(r"^\d+\. .*\[(\S+)\]$", self.output, re.MULTILINE))
        self.risks = set(re.findall(r"^  \S.*\[(\S+)\]\n    Test:", self.output, re.MULTILINE))
        self.rows = json.loads((folder / "report.json").read_text())["sweep"]


def sweep_application(folder, application, bug, *arguments, **variables):
    if application in CORRECT:
        shutil.copy(HERE / "correct" / f"{application}.py", folder)
    else:
        shutil.copytree(HERE / "applications" / application, folder, dirs_exist_ok=True)
    if (patch := folder / f"bugs/{bug}.patch").exists():
        subprocess.run(["patch", "--silent", "-p1", "-i", patch], cwd=folder, check=True)
    return Sweep(folder, *arguments, plugins=PLUGINS.get(application, []), BUG=bug or "", **variables)
