"""Recordings written by each release's own program (see record_release.py) run to their end."""

import json
import re

import pytest
from support.released_files import RELEASES, comparable, read_recording, recordings, version


def listed_differences():
    """Maps a recording to its steps that differ. A row must follow the comment with its reason."""
    steps = {}
    for section in (RELEASES / "differences.tsv").read_text().split("\n\n")[1:]:
        reason, *rows = section.splitlines()
        assert reason.startswith("# ") and rows, section
        for name, numbers in (row.split("\t") for row in rows):
            steps.setdefault(RELEASES / name, set()).update(map(int, numbers.split()))
    return steps


# `make test` replays every fifth recording, which covers each release, and `test-e2e-slow` the others.
ROWS = [
    pytest.param(file, id=f"{file.parents[1].name}/{file.name}", marks=[pytest.mark.slow] if number % 5 else [])
    for folder in sorted({file.parent for file in recordings()})
    for number, file in enumerate(sorted(folder.iterdir()))
]


@pytest.mark.parametrize("file", ROWS)
def test_a_released_recording_differs_only_as_listed(cli, tmp_path, file):
    recording = read_recording(file)
    (tmp_path / "recording.json").write_text(json.dumps(recording))
    result = cli("replay", tmp_path / "recording.json")
    count = len(recording["steps"])
    assert f"Replayed {count} of {count} steps" in result.stdout, result.stdout + result.stderr
    steps = set(map(int, re.findall(r"^(?:First d|D)ifference at step (\d+) ", result.stdout, re.MULTILINE)))
    row = f"{file.relative_to(RELEASES)}\t{' '.join(map(str, sorted(steps)))}"
    assert steps == listed_differences().get(file, set()), f"{row}\n{result.stdout}"
    assert result.returncode == bool(steps)
    assert not steps or f"It was recorded by {version(file.parents[1])}" in result.stdout


def test_each_listed_recording_exists():
    assert set(listed_differences()) <= set(recordings())


def test_the_revision_of_recordings_has_risen(scheduler0_mock):
    latest = max(read_recording(file).get("revision", 0) for file in recordings())
    assert latest < scheduler0_mock.call("GET", "recording")["revision"]


def test_each_recording_is_stored_once():
    assert len({(file.name, comparable(file)) for file in recordings()}) == len(recordings())


def test_the_readme_has_each_release():
    rows = re.findall(r"^\| `(\w{7})` \| ([\d.]+) \|", (RELEASES / "README.md").read_text(), re.MULTILINE)
    assert dict(rows) == {file.parent.name: version(file.parent) for file in RELEASES.glob("*/version.txt")}
