"""Collects the findings of every server that a run uses, before the server ends.

A test's own worlds report through `lifecycle`. This covers the others, such as a module's or the default world.
"""

import os
import shutil
import tempfile
from collections.abc import Callable
from contextlib import suppress
from dataclasses import dataclass
from typing import Any, Optional

import pytest

from .. import observers
from ..control import query
from ..errors import MockError, ServerError
from ..files import real_files
from ..receivers.threads import start_thread
from ..server import FAULTS_VARIABLE, Server, is_ours
from . import run_report
from .options import EXEC, IS_RERUN, checked_api, has_gate, is_judged, is_on, marked, option
from .overlap import Overlap
from .pytest_internals import expects_failure, running_test
from .set_up import options_of_run, strict_options
from .strict import fail_on

_SERVERS = pytest.StashKey["RunServers"]()
#: How long a server that is about to be ended may take to hand over its findings.
_HANDOVER_SECONDS = 10


@dataclass
class _Watch:
    """The worlds to collect findings from. `names` is None if all the server's worlds belong to this process."""

    names: Optional[set[str]] = None
    #: Whether the server keeps one report over all its worlds, those of tests included.
    has_report: bool = False
    #: Whether anything but the tests' own worlds is in use. Only then does each test have to ask for findings.
    is_shared: bool = True


def servers_of(config: pytest.Config) -> "RunServers":
    if _SERVERS not in config.stash:
        config.stash[_SERVERS] = RunServers(config)
        config.pluginmanager.register(config.stash[_SERVERS])
        if item := running_test(config):
            config.stash[_SERVERS].pytest_runtest_setup(item)
    return config.stash[_SERVERS]


class RunServers:
    """A pytest plugin that `Server` objects notify when they start, hand out a world or stop."""

    def __init__(self, config: pytest.Config) -> None:
        #: The server that the plugin has started or was given, as opposed to one of the user's.
        self.own: Optional[Server] = None
        self.overlap = Overlap()
        #: Lets the running test save the reports of its worlds.
        self.before_end: Callable[[Server], None] = lambda server: None
        self._config = config
        self._process = os.getpid()
        self._watches: dict[Server, _Watch] = {}
        #: Forbidden findings that have failed no test yet.
        self._unchecked: list[Any] = []
        #: The running test's strict-mode options, or None if no finding can fail the test.
        self._gate: Optional[dict[str, Any]] = None
        self._is_rerun = False
        self._expects_failure = False

    @property
    def urls(self) -> list[str]:
        """The URLs of the servers that the run has started, or connected to."""
        return [server.url for server in self._watches]

    def start_own(self) -> Server:
        """Connects to the server of `scheduler0-mock exec` or to the configured URL, or else starts a server."""
        given = self._config.stash[EXEC]
        url, token, binary = (option(self._config, name) for name in ("url", "token", "binary"))
        more = {"api_level": given["apiLevel"]} if given.get("apiLevel") else {}
        if not (given.get("url") or url):
            more["backup_dir"] = self._temporary_folder()
            more["for_tests"] = True
            more["tls"] = is_on(option(self._config, "tls"))
            more["faults"] = os.environ.get(FAULTS_VARIABLE) or None  # The worlds that tests share get them too.
        # Tests run one at a time, and waking a second thread costs more than a request.
        server = self.own = Server(url=given.get("url") or url, token=token, binary=binary, threads=1, **more)
        server._observer = self
        try:
            return server.start()
        except MockError as error:
            self.own = None
            server.stop()
            if "--faults" in str(error):
                raise ServerError(f"{FAULTS_VARIABLE} is passed as --faults: {error}") from None
            raise

    def _temporary_folder(self) -> str:
        """Makes a folder outside the user's project, which is removed when the run ends."""
        with real_files():
            folder = tempfile.mkdtemp(prefix="scheduler0-mock-backups-")
        owner = os.getpid()

        def remove() -> None:
            if os.getpid() == owner:
                shutil.rmtree(folder, ignore_errors=True)

        self._config.add_cleanup(remove)
        return folder

    def observe_all(self) -> None:
        """Observes every `Server`, including those that fixtures and tests create themselves."""
        patch = pytest.MonkeyPatch()
        patch.setattr(observers, "default", self)
        self._config.add_cleanup(patch.undo)

    # Notifications from `Server`

    def started(self, server: Server) -> None:
        if server in self._watches or self._process != os.getpid() or server._options.get("no_admin"):
            return
        server._observer = self
        is_of_exec = server.url == self._config.stash[EXEC].get("url")
        is_shared = "PYTEST_XDIST_WORKER" in os.environ if is_of_exec else not is_ours(server)
        watch = self._watches[server] = _Watch(({"default"} if is_of_exec else set()) if is_shared else None)
        if server is self.own and is_ours(server):
            server._control("PUT", "report" + query(api=checked_api(self._config)))
            watch.has_report, watch.is_shared = True, has_gate(self._config)
        self._take(server, watch)

    def used(self, server: Server, world: str) -> None:
        self.started(server)
        watch = self._watches.get(server)
        if watch:
            watch.is_shared = True
        if watch and watch.names is not None and world not in watch.names:
            watch.names.add(world)
            self._take(server, _Watch({world}))

    def ending(self, server: Server) -> None:
        """Collects the last findings, on a thread with a timeout because the test may have suspended the server."""
        watch = self._watches.pop(server, None)
        if watch and self._process == os.getpid():
            thread = start_thread("hand-over", self._hand_over, server, watch)
            thread.join(_HANDOVER_SECONDS)
            if thread.is_alive():
                run_report.note_loss(self._config)

    def _hand_over(self, server: Server, watch: _Watch) -> None:
        self.before_end(server)
        self._take(server, watch)
        if watch.has_report:
            self.overlap.finish()
            with suppress(MockError):  # On an error, `_take` has already noted the loss.
                run_report.add_part(self._config, server._control("GET", "report"))

    def _take(self, server: Server, watch: _Watch) -> None:
        """Fetches the findings since the last call. The first call for a world makes the server collect them."""
        if watch.names == set():
            return
        body = {**options_of_run(self._config), "options": self._gate, "expectsFailure": self._expects_failure}
        if watch.names is not None:
            body["worlds"] = sorted(watch.names)
        try:
            taken = server._control("POST", "report/take", body)
        except MockError:
            return run_report.note_loss(self._config)
        if self._is_rerun:
            return
        run_report.note_warnings(self._config, taken["warnings"])
        self._unchecked += taken["findings"]
        if not watch.has_report and run_report.is_wanted(self._config, is_ours(server)):
            for report in taken["reports"]:
                run_report.add_part(self._config, report)

    # Findings in the watched worlds count against the test that is running, or whose fixtures are running.

    def _take_all(self) -> list[Any]:
        for server, watch in list(self._watches.items()):
            if watch.is_shared or self._gate and self._gate.get("strict"):
                self._take(server, watch)
        findings, self._unchecked = self._unchecked, []
        return findings

    def _check(self) -> None:
        if self._gate:
            fail_on(self._take_all(), explains=True)

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        is_rerun = IS_RERUN in item.stash
        if is_rerun and not self._is_rerun:
            self._take_all()
        self._is_rerun, self._gate = is_rerun, None
        if is_rerun or not (is_judged(self._config) or item.get_closest_marker("scheduler0_mock")):
            return
        with suppress(pytest.fail.Exception):  # The fixture reports a wrong marker.
            gate = strict_options(self._config, marked(item))
            self._expects_failure = expects_failure(item)
            if is_judged(self._config):
                self._gate = gate
            elif gate.get("strict"):
                self._take_all()  # Findings of earlier, non-strict tests must not fail this one.
                self._gate = gate

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_call(self) -> None:
        self._check()

    @pytest.hookimpl(trylast=True)
    def pytest_runtest_teardown(self) -> None:
        self._check()

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Keeps the findings of a test that did not pass from failing its teardown or the next test."""
        if self._gate and not report.passed:
            self._take_all()

    def pytest_sessionfinish(self) -> None:
        for server in list(self._watches):
            self.ending(server)


def start_for_run(config: pytest.Config) -> Server:
    servers = servers_of(config)
    return servers.own.start() if servers.own else servers.start_own()
