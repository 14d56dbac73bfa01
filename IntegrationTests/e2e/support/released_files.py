"""The files in Fixtures/releases. A recording or a table of prompts that several releases wrote is stored once."""

import gzip
import json
import re

from support.checkout import ROOT

RELEASES = ROOT / "Fixtures/releases"
PORT = r"(?<=127\.0\.0\.1:)\d{5}"
BACKUP_FOLDER = r"(?<=/scheduler0-mock-backups-)\w+"
MEASURED_TIME = r'"(milliseconds|durationMs|finishedAt)\\":[^,}]+'


def read_recording(file):
    content = file.read_bytes()
    return json.loads(gzip.decompress(content) if file.suffix == ".gz" else content)


def version(release):
    return (release / "version.txt").read_text().strip()


def revision(release):
    """The revision of the release's recordings. The first ones had none, which counts as 0."""
    return int((release / "revision.txt").read_text())


def recording_releases():
    """The releases that could write recordings, oldest first."""
    releases = (file.parent for file in RELEASES.glob("*/revision.txt"))
    return sorted(releases, key=lambda each: ([*map(int, version(each).split("."))], revision(each)))


def repeats(release):
    """The files of earlier releases that this one wrote too."""
    listing = release / "repeats.txt"
    return [RELEASES / line for line in listing.read_text().splitlines()] if listing.exists() else []


def recordings(pattern="*"):
    """Maps each stored recording to the releases that wrote it, oldest first and one for each revision."""
    writers = {}
    for release in recording_releases():
        for file in sorted([*release.glob("recordings/*"), *repeats(release)]):
            if file.match(f"recordings/{pattern}"):
                writers.setdefault(file, {}).setdefault(revision(release), release)
    assert writers, pattern
    return {file: list(releases.values()) for file, releases in writers.items()}


def as_written_by(release, file, folder):
    """Returns the recording's path, or that of a copy in `folder` with the version and revision of this release."""
    if release in file.parents and file.suffix == ".json":
        return file
    copy = folder / file.name.removesuffix(".gz")
    recording = read_recording(file) | {"server": version(release), "revision": revision(release)}
    copy.write_text(json.dumps(recording, ensure_ascii=False), encoding="utf-8")
    return copy


def comparable(file):
    """The file's content. A recording loses its version, its revision and what differs from run to run."""
    if file.parent.name != "recordings":
        return file.read_bytes()
    recording = read_recording(file)
    text = json.dumps({key: value for key, value in recording.items() if key not in ("server", "revision")})
    # Until its clock is set, a world's time is the wall time too.
    for wall in set(re.findall(r'"wall": ("[^"]+")', text)):
        text = text.replace(wall, "null")
    return re.sub("|".join([PORT, BACKUP_FOLDER, MEASURED_TIME]), "", text)


def remove_repeats(release):
    """Replaces the release's files that repeat an earlier release's with lines in its repeats.txt."""
    releases = recording_releases()
    listed = set(repeats(release))
    for file in [*release.glob("recordings/*"), *release.glob("prompts.tsv")]:
        earlier = [each / file.relative_to(release) for each in releases[: releases.index(release)]]
        content = comparable(file)
        if same := next((each for each in earlier if each.exists() and comparable(each) == content), None):
            listed.add(same)
            file.unlink()
    if listed:
        (release / "repeats.txt").write_text("".join(f"{file.relative_to(RELEASES)}\n" for file in sorted(listed)))
