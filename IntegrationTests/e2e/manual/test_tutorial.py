"""Follows the manual's step-by-step pages: saves their files, makes their changes and compares their output."""

import re
import shlex

import pytest
from support.checkout import ROOT
from support.client_packages import run

#: An instruction that names a file, or a block of code.
PARTS = re.compile(r"(Save this as|Add this to|Change) `([\w.]+)`|^```(\w*)\n(.*?)^```", re.MULTILINE | re.DOTALL)


def change(file, diff):
    old, new = ("".join(line[1:] for line in diff.splitlines(True) if line[0] != other) for other in "+-")
    assert file.read_text().count(old) == 1, old
    file.write_text(file.read_text().replace(old, new))


def check(folder, command, expected):
    code, output = run(folder, *shlex.split(command), PYTHONDONTWRITEBYTECODE="1")
    lines = ["(?:.*\n)*?" if line == "…" else re.escape(line).replace("…", ".*") + "\n" for line in expected]
    assert re.fullmatch("".join(lines), output), f"{command}\n{output}"
    assert "DeprecationWarning" not in output
    assert code == ("failed" in expected[-1]), output


@pytest.mark.parametrize("page, commands", [("tutorial", 8), ("pytest", 2)])
def test_each_step_prints_what_the_page_shows(tmp_path, page, commands):
    verb = file = None
    for new_verb, name, language, text in PARTS.findall((ROOT / f"docs/guides/{page}.md").read_text()):
        if new_verb:
            verb, file = new_verb, tmp_path / name
        elif language == "diff":
            change(file, text)
        elif language == "console":
            for command, *expected in map(str.splitlines, re.split(r"^\$ ", text, flags=re.MULTILINE)[1:]):
                check(tmp_path, command, expected)
                commands -= 1
        elif verb in ("Save this as", "Add this to"):
            file.write_text(text if verb == "Save this as" else f"{file.read_text()}\n{text}")
            verb = None
    assert commands == 0
    if page == "tutorial":
        check(tmp_path, "pytest -q --scheduler0-mock-profile server", ["…", "3 passed…"])


def test_the_tutorial_installs_packages_with_which_its_steps_are_tested():
    (names,) = re.findall(r"^pip install (.*)", (ROOT / "docs/guides/tutorial.md").read_text(), re.MULTILINE)
    assert set(names.split()) <= set((ROOT / ".ci/requirements/e2e.txt").read_text().split())
