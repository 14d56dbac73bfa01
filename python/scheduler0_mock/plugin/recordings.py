"""`--scheduler0-mock-save`: writes the recordings of failed tests and sweep findings."""

import hashlib
import json
import os
import re
import shlex
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path
from typing import Any, Optional

import pytest

from ..errors import MockError
from ..files import real_files
from ..printing import encodable, printable
from .options import IS_RERUN, was_read_by_exec


def pytest_addoption(parser: pytest.Parser) -> None:
    parser.getgroup("scheduler0-mock").addoption(
        "--scheduler0-mock-save", metavar="DIR", help="write a recording of each failed test and sweep finding to DIR"
    )


def pytest_configure(config: pytest.Config) -> None:
    if config.option.scheduler0_mock_save is None and not was_read_by_exec(config, "save"):
        config.option.scheduler0_mock_save = os.environ.get("SCHEDULER0_MOCK_SAVE") or None
    if directory := folder(config):
        try:
            directory.mkdir(parents=True, exist_ok=True)
        except OSError as error:
            raise pytest.UsageError(f"--scheduler0-mock-save: cannot create {directory}: {error.strerror}") from None
        config.pluginmanager.register(_Saver())


class _Saver:
    def __init__(self) -> None:
        self._worlds: dict[str, Any] = {}
        #: The recordings fetched just before the worlds are deleted, in case a fixture's teardown has failed.
        self._last: dict[str, Any] = {}

    def pytest_scheduler0_mock_world_ready(self, item: pytest.Item, name: str, world: Any) -> None:
        if IS_RERUN not in item.stash:
            self._worlds[name] = world
            self._last.pop(name, None)

    def pytest_scheduler0_mock_world_finished(self, name: str, world: Any) -> None:
        if name in self._worlds:
            with suppress(MockError):
                self._last[name] = world.call("GET", "recording")

    @pytest.hookimpl(hookwrapper=True, tryfirst=True)
    def pytest_runtest_makereport(self, item: pytest.Item, call: "pytest.CallInfo[None]") -> Iterator[None]:
        outcome: Any = yield
        failed = not outcome.excinfo and outcome.get_result().failed
        for name, world in self._worlds.items() if failed else ():
            try:
                recording = self._last.get(name) or world.call("GET", "recording")
                with real_files():
                    text = f"scheduler0-mock replay {shlex.quote(save(item, [name], recording))} --serve"
                if recording["incomplete"]:
                    text += f"\nThe recording is incomplete, because {recording['incomplete']}."
            except (MockError, OSError) as error:
                text = f"cannot save the recording: {error}"
            outcome.get_result().sections.append(("scheduler0-mock recording", encodable(printable(text))))
        if failed or call.when == "teardown":
            self._worlds, self._last = {}, {}


def folder(config: pytest.Config) -> Optional[Path]:
    given: Optional[str] = config.getoption("scheduler0_mock_save")
    return None if given is None else config.invocation_params.dir / os.path.expanduser(given)


def save(item: pytest.Item, labels: list[str], recording: Any) -> str:
    """Writes a recording and returns its path.

    The digest in the file name keeps tests with similar names apart, even across xdist workers.
    """
    directory = folder(item.config)
    assert directory
    name = re.sub(r"\W+", "-", " ".join([item.name, *labels]), flags=re.ASCII)[:120].strip("-")
    digest = hashlib.sha256(ascii([item.nodeid, labels]).encode()).hexdigest()[:8]
    path = directory / f"{name}-{digest}.json"
    path.write_text(json.dumps(recording, indent=2) + "\n", encoding="utf-8")
    return os.path.join(os.path.expanduser(item.config.getoption("scheduler0_mock_save")), path.name)
