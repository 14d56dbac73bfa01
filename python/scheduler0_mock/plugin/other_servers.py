"""Includes the servers that tests start themselves in a run's summary.

A run that checks or reports its findings takes all of theirs. Any other run takes only the hosts of their webhooks.
"""

import pytest

from .. import observers
from . import run_report
from .host_watch import HostWatch
from .options import has_gate


def pytest_configure(config: pytest.Config) -> None:
    watch = HostWatch(config)
    config.pluginmanager.register(watch)
    patch = pytest.MonkeyPatch()
    patch.setattr(observers, "default", watch)
    config.add_cleanup(patch.undo)


def pytest_sessionstart(session: pytest.Session) -> None:
    if has_gate(session.config) or run_report.is_requested(session.config):
        _observe_all_servers(session.config)


def pytest_collection_finish(session: pytest.Session) -> None:
    marked = (item for item in session.items if "scheduler0_mock" in item.keywords)
    if any(marker.kwargs.get("strict") for item in marked for marker in item.iter_markers("scheduler0_mock")):
        _observe_all_servers(session.config)


def _observe_all_servers(config: pytest.Config) -> None:
    from .run_servers import servers_of

    servers_of(config).observe_all()
