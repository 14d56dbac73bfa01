"""Keeps a test that has a world away from the server in the shell's `SCHEDULER0_BASE_URL`.

A client that was built before the test, as at import, still has that URL. Python's audit events show its connections.
"""

import sys
from collections.abc import Iterator
from contextlib import suppress
from functools import partial
from typing import Any
from urllib.parse import urlsplit

import pytest

from .. import observers

__tracebackhide__ = True


def guard(config: pytest.Config, url: str) -> None:
    with suppress(ValueError):  # No client can reach such a URL.
        parts = urlsplit(url)
        if parts.hostname:
            port = parts.port or (443 if parts.scheme == "https" else 80)
            config.pluginmanager.register(_Guard(parts.hostname, port))


def _address(host: object, port: object) -> tuple[str, str]:
    name = (host.decode("latin-1") if isinstance(host, bytes) else str(host)).lower()
    return "localhost" if name in ("127.0.0.1", "::1") else name, str(port)


class _Guard:
    def __init__(self, host: str, port: int) -> None:
        self._address = _address(host, port)
        self._has_world = False
        #: It differs from `_has_world` only while a fixture is torn down.
        self._is_on = False
        self._is_hooked = False

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_protocol(self) -> Iterator[None]:
        yield
        self._has_world = self._is_on = False

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        if "scheduler0_mock_worlds" in getattr(item, "fixturenames", ()):
            self.pytest_scheduler0_mock_world_ready()

    def pytest_scheduler0_mock_world_ready(self) -> None:
        self._has_world = self._is_on = True
        if not self._is_hooked:  # A hook cannot be removed, so a run without worlds gets none.
            self._is_hooked = True
            sys.addaudithook(self._audit)

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, request: pytest.FixtureRequest) -> Iterator[None]:
        """A fixture of a wider scope ends after some other test, so it is guarded as it was at its set-up."""
        had_world = self._has_world
        yield
        request.addfinalizer(partial(setattr, self, "_is_on", had_world))

    def pytest_fixture_post_finalizer(self) -> None:
        self._is_on = self._has_world

    def _audit(self, event: str, arguments: tuple[Any, ...]) -> None:
        if not self._is_on:
            return
        if event == "socket.getaddrinfo":
            self._check(*arguments[:2])
        elif event == "socket.connect" and isinstance(arguments[1], tuple):
            self._check(*arguments[1][:2])
        elif event == "http.client.send":  # The connection may be older than the test.
            self._check(arguments[0].host, arguments[0].port)

    def _check(self, host: object, port: object) -> None:
        if _address(host, port) != self._address:
            return
        if self._address not in {_address(*each) for each in tuple(observers.mock_addresses)}:
            # An application would catch an ordinary error, and try again or go on.
            pytest.fail(
                f"this test has a world, so its request to {':'.join(self._address)} was stopped. That server is in "
                "the shell's SCHEDULER0_BASE_URL, which a client has read too early, probably at import. To lead the "
                "client to the mock, set scheduler0_mock_environment = true in pytest's ini file. If the test needs "
                "that server, give the variable another name."
            )
