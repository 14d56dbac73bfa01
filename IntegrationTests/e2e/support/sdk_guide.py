"""The commands and the checklist that the manual gives the authors of an SDK."""

import re

from support.checkout import ROOT

PAGE = (ROOT / "docs/reference/sdk.md").read_text()


def pytest_commands():
    commands = re.findall(r"- run: (pytest --s.*|SCHEDULER0_MOCK_FAULTS=.*)", (ROOT / "docs/guides/ci.md").read_text())
    assert len(commands) == 2
    return commands


def exec_scripts(tests):
    """A shell script for each command under "Other languages", with its set-up, that runs the command `tests`."""
    lines = re.findall(r"```sh\n(.*?)```", PAGE, re.DOTALL)[-1].replace("go test ./...", tests).splitlines()
    assert [tests in line for line in lines] == [False, False, True, True]
    return ["\n".join([*lines[:2], command]) for command in lines[2:]]


def checklist():
    return re.findall(r"^\| (.+?) \|", PAGE.split("## Checklist")[1].split("\n## ")[0], re.MULTILINE)[1:]
