"""Measures what the history of `undo` adds to the command `advance`, in a world with many jobs."""

import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path

import firing
from figures import Figure, cost, without_floor
from run import Server
from search import seconds
from subjects import Subject


def seconds_to_save(server: Server) -> float:
    """The command sends `undoable`, and is otherwise as before."""
    plain = seconds(lambda: server.send("POST", "/__admin/clock/advance", {"by": "PT1S"}))
    return seconds(lambda: server.send("POST", "/__admin/clock/advance?undoable=true", {"by": "PT1S"})) - plain


def measure(subject: Subject) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as folder, firing.frozen(subject, database=Path(folder, "dev.db")) as server:
        firing.fill(server, firing.YEARLY, subject.scaled(50_000))
        command = [subject.program, "advance", "1s", "--url", server.url]
        took = seconds(lambda: subprocess.run(command, check=True, capture_output=True))
        yield cost("the command advance, with 50,000 jobs in a --database", took, "s")
        if subject.is_release:
            return
        before = server.resident_mebibytes()
        slowest = max(seconds_to_save(server) for _ in range(subject.scaled(100)))
        yield without_floor("the most that saving a move has added to it", slowest, "s", at_most=0.5)
        yield without_floor("memory growth in 100 such moves", server.resident_mebibytes() - before, "MiB", at_most=256)
