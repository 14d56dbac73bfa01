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


def history(subject: Subject, server: Server) -> Iterator[Figure]:
    before = server.resident_mebibytes()
    times, sizes = zip(*[(seconds_to_save(server), server.resident_mebibytes()) for _ in range(subject.scaled(100))])
    yield without_floor("the most that saving a move adds to an advance", max(times), "s", at_most=0.5)
    yield without_floor("the most memory that 100 moves add", max(sizes) - before, "MiB", at_most=256)


def measure(subject: Subject) -> Iterator[Figure]:
    with tempfile.TemporaryDirectory() as folder, firing.frozen(subject, database=Path(folder, "dev.db")) as server:
        firing.fill(server, firing.YEARLY, subject.scaled(50_000))
        if not subject.is_release:
            yield from history(subject, server)
        command = [subject.program, "advance", "1s", "--url", server.url]
        took = seconds(lambda: subprocess.run(command, check=True, capture_output=True))
        yield cost("the command advance, with 50,000 jobs in a --database", took, "s")
