"""Includes the servers that tests start themselves in a run's verdict and its summary."""

from typing import Any

import pytest

from .. import observers
from ..files import real_files
from . import run_report
from .options import has_gate


class _FirstServer:
    """An `Observer` that loads the real one only in a run that has a server."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config

    def started(self, server: Any) -> None:
        _observe_all_servers(self._config).started(server)

    def used(self, server: Any, world: str) -> None:
        _observe_all_servers(self._config).used(server, world)

    def ending(self, server: Any) -> None:
        """A server that is observed has the real observer."""


def pytest_configure(config: pytest.Config) -> None:
    patch = pytest.MonkeyPatch()
    patch.setattr(observers, "default", _FirstServer(config))
    config.add_cleanup(patch.undo)


def pytest_sessionstart(session: pytest.Session) -> None:
    if has_gate(session.config) or run_report.is_requested(session.config):
        _observe_all_servers(session.config)


def pytest_collection_finish(session: pytest.Session) -> None:
    marked = (item for item in session.items if "scheduler0_mock" in item.keywords)
    if any(marker.kwargs.get("strict") for item in marked for marker in item.iter_markers("scheduler0_mock")):
        _observe_all_servers(session.config)


def _observe_all_servers(config: pytest.Config) -> observers.Observer:
    with real_files():
        from .run_servers import servers_of

    servers_of(config).observe_all()
    return servers_of(config)
