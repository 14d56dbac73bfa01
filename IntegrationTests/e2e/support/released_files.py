"""The files in Fixtures/releases. A recording that several releases wrote is stored once."""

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


def recordings():
    return sorted(RELEASES.glob("*/recordings/*"))


def comparable(file):
    """The recording without its version, its revision and what differs from run to run."""
    recording = read_recording(file)
    text = json.dumps({key: value for key, value in recording.items() if key not in ("server", "revision")})
    # Until its clock is set, a world's time is the wall time too.
    for wall in set(re.findall(r'"wall": ("[^"]+")', text)):
        text = text.replace(wall, "null")
    return re.sub("|".join([PORT, BACKUP_FOLDER, MEASURED_TIME]), "", text)


def remove_repeats(release):
    """Deletes the release's recordings that another release has written too."""
    others = {(file.name, comparable(file)) for file in recordings() if release not in file.parents}
    for file in release.glob("recordings/*"):
        if (file.name, comparable(file)) in others:
            file.unlink()
