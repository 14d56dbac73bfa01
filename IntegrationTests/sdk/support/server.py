"""Starts and stops the built server; nothing here knows the API."""

import os
import pathlib
import subprocess

import scheduler0_mock

REPOSITORY = pathlib.Path(__file__).resolve().parents[3]


def binary():
    """The server under test: SCHEDULER0_MOCK_BINARY, or the debug build of this repository."""
    path = os.environ.get("SCHEDULER0_MOCK_BINARY") or str(REPOSITORY / ".build" / "debug" / "scheduler0-mock")
    return str(pathlib.Path(path).resolve())


def clean_environment():
    """The caller's environment without SCHEDULER0_* variables: they are options of the server."""
    return {name: value for name, value in os.environ.items() if not name.startswith("SCHEDULER0_")}


class Server(scheduler0_mock.Server):
    """The shipped launcher with the server's own default API level. It has to stop cleanly."""

    def __init__(self, **options):
        super().__init__(binary=binary(), **{"api_level": None, **options})

    def __exit__(self, kind, error, trace):
        code = self.stop()
        if kind is None:
            assert code == 0, f"exit code {code} after SIGTERM: {self.log}"
            assert "contract violation" not in self.log.lower(), self.log


def run(*arguments, timeout=10):
    """Runs the command to its end: (exit code, standard output, standard error)."""
    done = subprocess.run(
        [binary(), *map(str, arguments)],
        stdin=subprocess.DEVNULL,
        capture_output=True,
        text=True,
        timeout=timeout,
        env=clean_environment(),
    )
    return done.returncode, done.stdout, done.stderr
