"""Recordings written by each release's own program (see record_release.py) replay."""

import re

import pytest
from support.released_files import (
    RELEASES,
    as_written_by,
    comparable,
    read_recording,
    recording_releases,
    recordings,
    revision,
    version,
)


def each_recording(pattern):
    """A revision selects old rules, so each is a case. CI takes the first and the last."""
    return pytest.mark.parametrize("release, file", [
        pytest.param(release, file, id=f"{release.name}/{file.name}",
                     marks=[pytest.mark.slow] if release in releases[1:-1] else [])
        for file, releases in recordings(pattern).items()
        for release in releases
    ])


@each_recording("*")
def test_a_released_recording_replays(cli, tmp_path, release, file):
    count = len(read_recording(file)["steps"])
    result = cli("replay", as_written_by(release, file, tmp_path))
    assert result.returncode == 0, result.stdout + result.stderr
    assert f"Replayed {count} of {count} steps" in result.stdout


def test_the_revision_of_recordings_has_risen(scheduler0_mock):
    """A recording of the current revision is replayed without excuses."""
    assert max(map(revision, recording_releases())) < scheduler0_mock.call("GET", "recording")["revision"]


@pytest.mark.parametrize("name, has_prompts", [("test_hours-1-2", True), ("test_manual_runs-server", False)])
def test_replay_says_that_it_has_not_compared_older_prompts(cli, name, has_prompts):
    (file,) = [file for file, releases in recordings(f"{name}-*").items() if RELEASES / "46fdd14" in releases]
    assert re.findall(r"Not compared: (\d+) prompts", cli("replay", file).stdout) == ["16"] * has_prompts


@each_recording("test_unused_fields_and_prompts-*")
@pytest.mark.parametrize("position", [0, -1], ids=["ordinary", "urgent"])
def test_a_correction_excuses_no_other_change(cli, tmp_path, release, file, position):
    text = as_written_by(release, file, tmp_path).read_text()
    year = list(re.finditer(r'send_at\\?": ?\\?"(2026)', text))[position]
    (tmp_path / "changed.json").write_text(text[: year.start(1)] + "1999" + text[year.end(1) :])
    assert cli("replay", tmp_path / "changed.json").returncode == 1


def test_each_recording_is_stored_once_and_belongs_to_a_release():
    stored = set(RELEASES.glob("*/recordings/*"))
    assert stored == set(recordings())
    assert len({(file.name, comparable(file)) for file in stored}) == len(stored)


def test_the_readme_has_each_release():
    rows = re.findall(r"^\| `(\w{7})` \| ([\d.]+) \|", (RELEASES / "README.md").read_text(), re.MULTILINE)
    assert dict(rows) == {file.parent.name: version(file.parent) for file in RELEASES.glob("*/version.txt")}
