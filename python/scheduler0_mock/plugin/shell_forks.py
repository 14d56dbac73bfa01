"""Lets a forked process, or any of `multiprocessing`, follow the test's world, because a pool may serve many tests.

The test's process writes its state to shared memory. A child reads it when a task arrives, and before it connects.
A child that has worked for a world never returns to the shell's server, because a later task may be that test's too.
"""

import mmap
import multiprocessing
import os
import sys
import tempfile
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager, suppress
from json import dumps, loads
from typing import Any, Optional

from .shell_server import ShellServer
from .shell_values import URL, ShellValues

#: The first byte says whether the shell's server is off limits. The rest is a line of JSON with the variables. It is
#: empty for the shell's, which are never written to the file.
_SIZE = 65_536
_KEY = "scheduler0_mock"


@contextmanager
def followed_by_children(values: ShellValues, server: ShellServer) -> Iterator["ShellForks"]:
    descriptor, path = tempfile.mkstemp(prefix="scheduler0-mock-")
    with open(descriptor, "wb") as file:
        file.write(b"\0\n".ljust(_SIZE))
    forks = ShellForks(path, values, server)
    os.register_at_fork(after_in_child=lambda: forks.follow(server.is_off_limits))
    # Each new process gets a copy of these settings, and unpickles it before it imports its target.
    settings = getattr(multiprocessing.current_process(), "_config", {})
    settings[_KEY] = forks
    yield forks
    settings.pop(_KEY, None)
    with suppress(FileNotFoundError):
        os.remove(path)


class ShellForks:
    def __init__(self, path: str, values: ShellValues, server: ShellServer) -> None:
        self._path, self._values, self._server = path, values, server
        with open(path, "r+b") as file:
            self._memory = mmap.mmap(file.fileno(), _SIZE)
        self._is_hooked = self._has_had_world = False

    def publish(self, variables: Mapping[str, str]) -> None:
        given = self._values.given
        line = b"" if variables is given else dumps({name: variables[name] for name in given}).encode()
        self._memory[: len(line) + 2] = b"%c%s\n" % (self._server.is_off_limits, line)

    def __reduce__(self) -> tuple[Callable[..., Optional["ShellForks"]], tuple[object, ...]]:
        current = {name: os.getenv(name) for name in self._values.given}
        return _follow_in_new_process, (self._path, self._values, current, self._server.is_off_limits)

    def follow(self, has_world: bool) -> None:
        """Call this in a new child."""
        self._has_had_world = has_world
        self._server.follow(lambda: self._has_had_world or bool(self._memory[0]))
        if not self._is_hooked:
            self._is_hooked = True
            sys.addaudithook(self._audit)

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event == "pickle.find_class":
            self._has_had_world |= bool(self._memory[0])
            if line := self._memory[1 : self._memory.find(b"\n", 1)]:
                with suppress(ValueError, KeyError):  # The line is being written.
                    self._values.set(loads(line))


def _follow_in_new_process(
    path: str, values: ShellValues, current: dict[str, Optional[str]], has_world: bool
) -> Optional[ShellForks]:
    """A child of a `forkserver` begins with the variables that the server was started with."""
    for name, value in current.items():
        os.environ.pop(name, None)
        if value is not None:
            os.environ[name] = value
    with suppress(FileNotFoundError):  # The run has ended.
        forks = ShellForks(path, values, ShellServer(values.given.get(URL, "")))
        forks.follow(has_world)
        return forks
    return None
