"""Includes the servers that tests start themselves in a run that checks or reports its findings."""

import pytest

from . import run_report
from .options import has_gate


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
