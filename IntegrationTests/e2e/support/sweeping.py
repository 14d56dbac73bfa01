"""Runs pytest with the sweep, and reads its summary."""

import os
import re
import subprocess
import sys

SWEEP = "--scheduler0-mock-sweep"


def run_pytest(folder, *arguments, **variables):
    command = [sys.executable, "-m", "pytest", "-q", "-p", "no:cacheprovider", *arguments]
    environment = {**os.environ, "COLUMNS": "400", **variables}  # The summary is wrapped to the terminal's width.
    return subprocess.run(command, cwd=folder, env=environment, capture_output=True, text=True, timeout=300)


def paste(command, folder, **variables):
    environment = {**os.environ, **variables}
    return subprocess.run(command, shell=True, cwd=folder, env=environment, capture_output=True, text=True, check=False)


def findings(output):
    """The pairs of cause and test name in a summary."""
    blocks = re.findall(r"^\d+\. .*\[(\S+)\]\n((?:   .*\n)+)", output, re.MULTILINE)
    names = re.compile(r"^   (?:Test:|Also in:)? +\S+::(test_\w+)", re.MULTILINE)
    return {(cause, test) for cause, block in blocks for test in names.findall(block)}


def causes(output):
    return {cause for cause, _ in findings(output)}


def risks(output):
    return set(re.findall(r"^  \S.*\[(\S+)\]\n    Test:", output, re.MULTILINE))


def reproductions(output):
    """Those of the findings, not of the risks."""
    return re.findall(r"^   Reproduce: (.*)", output, re.MULTILINE)


def summary(output):
    return re.search(r"= scheduler0-mock sweep =+\n(.*^Sweep: .*?\n)", output, re.DOTALL | re.MULTILINE)[1]
