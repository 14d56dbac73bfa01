"""Names the other machines to which a test's own server has refused to send webhooks."""

import os
from contextlib import suppress
from typing import TYPE_CHECKING

import pytest

from . import run_report

if TYPE_CHECKING:
    from ..server import Server

#: How long a server that is about to be ended may take to respond. The test may have suspended it.
_LIMIT_SECONDS = 1


class HostWatch:
    """An `Observer` that asks each server once, at its end."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config
        self._process = os.getpid()
        self._servers: set[Server] = set()

    def started(self, server: "Server") -> None:
        if server.pid:  # A server that was given by its URL also has the hosts of other runs.
            self._servers.add(server)

    def used(self, server: "Server", world: str) -> None:
        """The hosts are those of all worlds."""

    def ending(self, server: "Server") -> None:
        from ..receivers.threads import start_thread

        if server in self._servers and self._process == os.getpid():
            self._servers.remove(server)
            start_thread("hand-over", self._note_hosts, server).join(_LIMIT_SECONDS)

    def _note_hosts(self, server: "Server") -> None:
        from ..errors import MockError

        with suppress(MockError):  # The server has crashed.
            for row in server._control("GET", "webhook-hosts")["unlistedHosts"]:
                run_report.note_host(self._config, row["host"], row["warning"])

    def pytest_sessionfinish(self) -> None:
        for server in list(self._servers):
            self.ending(server)
