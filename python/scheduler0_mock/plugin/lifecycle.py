"""The worlds of one test, from set-up to deletion."""

import os
import re
import zlib
from contextlib import suppress
from functools import partial
from typing import Any, Dict, List, Optional, Set

import pytest

from .. import control, missing_path
from ..errors import MockError
from ..files import read_bytes
from ..forwarding import close_receiver
from ..printing import warn
from ..sdk import sdk_level
from ..server import Server
from ..world import World
from . import run_report
from .options import EXEC, IS_RERUN, environment_lines, fail, marked
from .pytest_internals import expects_failure
from .run_servers import servers_of
from .run_world import CopiedState, Writes, copy_of, unmute
from .set_up import set_up_request
from .strict import fail_on

_USED_NAMES = pytest.StashKey[Set[str]]()


def _has_copied_jobs(options: Dict[str, Any]) -> bool:
    seed = options.get("seed")
    return isinstance(seed, CopiedState) and bool(seed.get("jobs"))


class WorldsOfTest:
    def __init__(self, item: pytest.Item, server: Server) -> None:
        self.worlds: Dict[str, World] = {}
        self.failed = False
        self.has_passed = False
        self.next_item: Optional[pytest.Item] = None
        self._is_setting_up = True
        self._item = item
        self._server = server
        self._options: Dict[str, Dict[str, Any]] = {}
        #: The marker's keywords when the newest world was set up.
        self._markers: Dict[str, Any] = {}
        #: The state that fixtures had created in the main world (named "") when a new marker forced its replacement.
        self._carried: Optional[CopiedState] = None
        #: Tracks writes to the main world, if fixtures can reach it through the application.
        self._writes: Optional[Writes] = None
        #: Whether a seed or a hook has filled the main world, and would fill its replacement again.
        self._is_prefilled = False
        #: The worlds in which findings fail the test.
        self._strict: Set[str] = set()
        #: The findings in the strict worlds that, according to the server, fail the test.
        self._forbidden: List[Any] = []
        #: The reports that were saved before the test stopped the server, keyed by the world's name.
        self._saved: Dict[str, Any] = {}
        #: The findings that have already failed the test.
        self._reported: Set[str] = set()
        self._servers = servers_of(item.config)
        self._servers.before_end = self._save_reports
        # A server that the plugin started keeps one report for all its worlds. On any other server, the plugin collects
        # a report from each test's world.
        is_audited = server is self._servers.own and server._is_ours
        self._overlap = self._servers.overlap if is_audited and self._servers.overlap.is_usable else None
        self._last_set_up: Optional[Dict[str, Any]] = None
        self._collects_reports = not is_audited and run_report.is_wanted(item.config)

    def get(self, name: str) -> World:
        """The world that the test calls `name`, set up at its first use."""
        if name not in self.worlds:
            item = self._item
            self._markers = marked(item)
            options = self._options[name] = marked(item)
            item.ihook.pytest_scheduler0_mock_configure(item=item, options=options)
            if self._carried and not name:
                options["seed"] = self._carried
            try:
                if not self._server.is_running:
                    self._server.start()  # Another test has brought it down.
                self._servers.started(self._server)
                unique = self._unused_name(item, name)
                item.config.stash[_USED_NAMES].add(unique)
                world = self._server._world(unique)
                try:
                    world.begin(partial(self._set_up, name))
                except BaseException:
                    self._end(name, world, keep=False)
                    raise
            except (MockError, OSError, ValueError) as error:
                fail(error)
            self.worlds[name] = world
            item.ihook.pytest_scheduler0_mock_world_ready(item=item, name=name, world=world)
            if not name and environment_lines(item.config):
                self._writes = Writes(world)
                has_seed = "seed" in options and not isinstance(options["seed"], CopiedState)
                self._is_prefilled = self._writes.take() or has_seed
        return self.worlds[name]

    def discard_if_outdated(self) -> None:
        """Discards the main world if a fixture has applied a marker since its set-up.

        Resources that the application has created are carried over to the replacement.
        """
        world, markers = self.worlds.get(""), marked(self._item)
        if not world or markers == self._markers:
            return
        if self._writes and (self._carried or self._writes.has_any()):
            if self._is_prefilled or "seed" in markers:
                return  # The marker gets a warning when the test ends.
            self._carried = copy_of(world)
            self._judge("")
        self.discard("")

    def _warn_of_late_markers(self) -> None:
        if not self.worlds or IS_RERUN in self._item.stash:
            return
        given = {name for marker in self._item.iter_markers("scheduler0_mock") for name in marker.kwargs}
        with suppress(pytest.fail.Exception):  # A misspelt keyword has had no effect either.
            given = {name for name, value in marked(self._item).items() if value != self._markers.get(name)}
        if late := sorted(given - {"accept"}):  # The sweep reads `accept` after the test.
            warn(
                f"the marker's {', '.join(late)} came too late for this test's world; "
                "apply the marker before any fixture uses that world",
                stacklevel=1,
            )

    def discard(self, name: str) -> None:
        """Deletes a world that the test has not been given yet, so that `get` sets it up anew."""
        if world := self.worlds.pop(name, None):
            self._item.ihook.pytest_scheduler0_mock_world_finished(
                item=self._item, name=name, world=world, failed=False
            )
            self._end(name, world, keep=False)
        self._strict.discard(name)

    def _unused_name(self, item: pytest.Item, suffix: str) -> str:
        """Returns a world name that is readable in a URL and has not been used in this run.

        The name seeds the world's IDs, so it has a random part only on a server that other runs may share.
        """
        used = item.config.stash.setdefault(_USED_NAMES, {"default"})
        base = re.sub(r"[^\w.]+", "-", item.name, flags=re.ASCII)[:45].strip(".-") or "test"
        suffix = f"-{suffix}" if suffix else ""
        if not self._server._is_ours:
            return f"{base}-{os.urandom(6).hex()}{suffix}"
        name, attempt = base + suffix, 0
        while name in used:
            name = f"{base}-{zlib.crc32(ascii(item.nodeid).encode(), attempt):08x}{suffix}"
            attempt += 1
        return name

    def _set_up(self, name: str, world: World) -> None:
        config, options = self._item.config, self._options[name]
        set_up = self._last_set_up = {
            **set_up_request(config, options),
            "name": self._item.nodeid,
            "report": options.get("audit", True) and self._collects_reports,
            "defaults": {"apiLevel": self._server._api_level or sdk_level()},
        }
        begun = (self._overlap and self._overlap.take(world, set_up)) or world.call("PUT", "test", set_up)
        if "seed" in options:
            begun = self._load_seed(world, options)
        world._has_api_level, world._login = True, begun["login"]
        run_report.note_warnings(config, begun["warnings"])
        if begun["rules"]:
            self._strict.add(name)

    def _load_seed(self, world: World, options: Dict[str, Any]) -> Any:
        seed, place = options["seed"], "seed"
        if isinstance(seed, (str, os.PathLike)):
            place = os.fspath(seed)
            seed = read_bytes(os.path.join(self._item.path.parent, place))
        is_muted = _has_copied_jobs(options)
        try:
            begun = world.call("PUT", "test/seed?mute=true" if is_muted else "test/seed", seed)
        except MockError as error:
            raise MockError(f"{place}: {error}") from None
        if is_muted and not self._is_setting_up:  # The test itself has asked for this world, or reset it.
            unmute(world)
        return begun

    def end_set_up(self) -> None:
        """From now on, copied jobs send their webhooks like any others."""
        self._is_setting_up = False
        for name, world in self.worlds.items():
            if _has_copied_jobs(self._options[name]):
                unmute(world)

    def _has_report(self, name: str) -> bool:
        return name in self._strict or (self._collects_reports and self._options[name].get("audit", True))

    def _save_reports(self, server: Server) -> None:
        for name, world in self.worlds.items() if server is self._server else ():
            if self._has_report(name) and name not in self._saved:
                with suppress(MockError):  # The lost report is noted when the test ends.
                    self._judge(name)
                    self._saved[name] = world.call("GET", "test")

    def check(self) -> None:
        """Fails the test if its worlds have a finding that its options forbid."""
        self.has_passed = True
        try:
            for name in self.worlds:
                self._judge(name)
        except MockError as error:
            fail(error)
        self._fail_on_new_findings()

    def _judge(self, name: str) -> None:
        if name in self._strict and name not in self._saved:
            facts = {"outcome": "passed", "expectsFailure": expects_failure(self._item)}
            self._forbidden += self.worlds[name].call("POST", "test/verdict", facts)["findings"]

    def _fail_on_new_findings(self) -> None:
        new = [finding for finding in self._forbidden if finding["cause"] not in self._reported]
        self._reported.update(finding["cause"] for finding in new)
        if self.has_passed:
            fail_on(new)

    def finish(self) -> None:
        item = self._item
        self._servers.before_end = lambda server: None
        self._warn_of_late_markers()
        # A failed test's worlds can be inspected on a server that outlives the run.
        keep = self.failed and not self._server._is_ours and not item.config.stash[EXEC]
        try:
            for name, world in self.worlds.items():
                item.ihook.pytest_scheduler0_mock_world_finished(item=item, name=name, world=world, failed=self.failed)
        finally:
            self._prepare_next()
            for name, world in self.worlds.items():
                with suppress(MockError):  # `_end` notes the loss.
                    self._judge(name)  # Fixtures make requests in their teardown too.
                self._end(name, world, keep and self._options[name].get("audit", True))
        self._fail_on_new_findings()

    def _prepare_next(self) -> None:
        """Starts to set up the next test's world, if that test is likely to ask for the same set-up.

        The clock must be frozen, because a running clock would reveal that the world was set up early.
        """
        following, set_up = self.next_item, self._last_set_up
        if (
            self._overlap and following and set_up and set_up["options"].get("clock", "frozen") == "frozen"
            and "scheduler0_mock" in getattr(following, "fixturenames", ()) and self._server.url
            and following.get_closest_marker("scheduler0_mock") is self._item.get_closest_marker("scheduler0_mock")
        ):
            world = self._server._world(self._unused_name(following, ""))
            self._overlap.prepare(world, {**set_up, "name": following.nodeid})

    def _note_quota(self, name: str, headers: Set[str]) -> None:
        if "x-mock-quota" in headers and self._options[name].get("audit", True):
            run_report.note_quota(self._item.config, self._item.nodeid)

    def _end(self, name: str, world: World, keep: bool) -> None:
        missing_path.end(world.url)
        close_receiver(world.url)
        url = f"{world.url}/__admin/test" + ("?keep=true" if keep else "")
        start = partial(control.start, url, "DELETE", token=world._token, on_headers=partial(self._note_quota, name))
        try:
            if self._overlap and not self._strict:
                self._overlap.delete(start)
                return
            report = self._saved.get(name) or start()()
        except MockError:
            if name in self.worlds and self._has_report(name):
                run_report.note_loss(self._item.config)
            return
        if report and self._collects_reports:
            run_report.add_part(self._item.config, report)
