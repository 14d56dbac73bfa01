"""Keeps a test that has a world away from the server in the shell's `SCHEDULER0_BASE_URL`.

A client that was built before the test, as at import, still has that URL. Python's audit events show its connections.
"""

import _socket
import os
import re
import sys
import threading
from collections.abc import Callable
from contextlib import suppress
from typing import Any, Optional
from urllib.parse import urlsplit

from .. import observers
from ..files import real_files
from .unaudited_clients import UnauditedClients
from .world_work import WorldWork

__tracebackhide__ = True
_HOST_HEADER = re.compile(rb"[A-Z]+ \S+ HTTP/1\.[01](?:\r\n[^\r]+)*?\r\nHost: ([^\r]+)")
_REQUEST = "a request to"
_URL_HOST = re.compile(r"https?://(?:[^/\s]*@)?([\w.:-]+)")
_EVENTS = {"socket.getaddrinfo", "socket.connect", "http.client.send", "subprocess.Popen", "os.system", "import"}


def _address(host: object, port: object) -> tuple[str, str]:
    name = (host.decode("latin-1") if isinstance(host, bytes) else str(host)).lower()
    return "localhost" if name in ("127.0.0.1", "::1") else name, str(port)


class ShellServer:
    def __init__(self, url: str) -> None:
        self.set_url(url)
        self._clients = UnauditedClients(self._check_host)
        self._is_hooked = False
        self._older_threads: set[threading.Thread] = set()
        self.work = WorldWork()
        #: In a child process, this says whether the server is off limits to the running test.
        self._ask_parent: Optional[Callable[[], bool]] = None
        self.is_blocked = False

    def set_url(self, url: str) -> None:
        self._host, self._port, self._authority = "", 0, ""
        with suppress(ValueError):  # No client can reach such a URL.
            parts = urlsplit(url)
            self._port = parts.port or (443 if parts.scheme == "https" else 80)
            self._host, self._authority = parts.hostname or "", parts.netloc.rpartition("@")[2].lower()
        self._address = _address(self._host, self._port)
        #: How a `Host` header or a URL may name it.
        self._names = {self._authority, f"{self._host}:{self._port}"}
        if self._port in (80, 443):
            self._names.add(self._host)

    def block(self, is_blocked: bool) -> None:
        self._ask_parent = None  # A plugin may run a whole test in a forked process.
        if is_blocked and not self.is_blocked and self._host and not self._is_mock():
            self._end_connections()
            self._older_threads = set(threading.enumerate()) - {threading.current_thread()}
        self.is_blocked = is_blocked
        self.work.mark(is_blocked and bool(self._host))
        if self._host and self.is_off_limits:
            self._watch()

    def follow(self, ask_parent: Callable[[], bool]) -> None:
        """Call this in a child process."""
        if self._host:
            self._ask_parent = ask_parent
            self._watch()

    @property
    def is_off_limits(self) -> bool:
        if self._ask_parent:
            return self._ask_parent()
        return (self.is_blocked or self.work.is_calling) and not self._is_mock()

    def _watch(self) -> None:
        if not self._is_hooked:  # A hook cannot be removed, so a run without worlds gets none.
            self._is_hooked = True
            sys.addaudithook(self._audit)
        self._clients.watch()

    def _is_mock(self) -> bool:
        return self._address in {_address(*each) for each in tuple(observers.mock_addresses)}

    def _end_connections(self) -> None:
        """A write to an open connection has no audit event. A pool opens a new one when it finds this one ended."""
        with real_files():
            for name in os.listdir("/dev/fd"):
                with suppress(OSError):  # Most are no connected sockets.
                    self._end_connection(int(name))

    def _end_connection(self, descriptor: int) -> None:
        was_blocking = os.get_blocking(descriptor)
        connection = _socket.socket(fileno=descriptor)
        try:
            os.set_blocking(descriptor, was_blocking)  # A new object applies `socket.setdefaulttimeout`.
            peer = connection.getpeername()
            if peer[1:2] == (self._port,) and peer[0] in {each[4][0] for each in _socket.getaddrinfo(self._host, 0)}:
                connection.shutdown(_socket.SHUT_RDWR)
        finally:
            connection.detach()

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if event not in _EVENTS:
            return
        if event == "socket.getaddrinfo":
            self._check_address(*arguments[:2])
        elif event == "socket.connect" and isinstance(arguments[1], tuple):
            self._check_address(*arguments[1][:2])
        elif event == "http.client.send" and isinstance(arguments[1], bytes):  # Its connection may lead to a proxy.
            if header := _HOST_HEADER.match(arguments[1]):
                self._check_host(header[1].decode("latin-1"))
        elif event in ("subprocess.Popen", "os.system"):
            for host in _URL_HOST.findall(str(arguments[:2])):
                self._check_host(host, "a command that names")
        elif event == "import":
            self._clients.watch()

    def _check_address(self, host: object, port: object) -> None:
        if _address(host, port) == self._address and self.is_off_limits:
            self._refuse(_REQUEST)

    def _check_host(self, name: str, subject: str = _REQUEST) -> None:
        if name.lower() in self._names and self.is_off_limits:
            self._refuse(subject)

    def _refuse(self, subject: str) -> None:
        message = (
            f"{subject} {self._authority} was stopped, because that server is the one in the shell's "
            "SCHEDULER0_BASE_URL, and this test, or one that shares this fixture, thread or process, has a mock world. "
            "Give the application the world's URL, or set scheduler0_mock_environment = true in pytest's ini file, "
            "which leads every test to the mock, also if the variable is read at import. If only tests without a world "
            "need that server, give them fixtures and pools of their own. If this test needs it, give the variable "
            "another name."
        )
        # An older thread may serve other tests. A child process, or work whose test has ended, cannot report a failure.
        if threading.current_thread() in self._older_threads or self._ask_parent or not self.is_blocked:
            raise ConnectionRefusedError(message)
        import pytest  # A child process need not load it.

        pytest.fail(message)  # An application would catch an ordinary error, and try again or go on.
