"""The ini option `scheduler0_mock_environment`, which sets variables that point to the running test's world.

The variables name one world for the whole run. While a test runs, the server treats that name as an alias of the test's
world.
"""

import os
import re
from collections.abc import Iterator
from contextlib import suppress
from string import Template
from typing import Any
from urllib.parse import urlsplit

import pytest

from ..errors import MockError
from ..printing import warn
from ..server import default_api_level
from ..world import World
from . import run_report
from .job_scopes import JobScopes
from .options import ENVIRONMENT, EXEC, START, fail, has_scoped_jobs, is_on, read_run_settings, with_source
from .proxies import exemptions
from .run_servers import servers_of
from .run_world import CopiedState, RunWorld, Writes
from .set_up import settings_of_run
from .variables import URL, Variables


class Environment:
    """A pytest plugin that starts the run's server and sets the variables as soon as it is created."""

    def __init__(self, config: pytest.Config, lines: list[str], of_run: Variables) -> None:
        self._name = f"pytest-{os.urandom(6).hex()}"
        templates = dict(_assignment(line) for line in lines if not is_on(line))
        try:
            self._server = servers_of(config).start_own()
            config.add_cleanup(self._stop)
            # The port is pinned so that the variables stay valid if a test restarts the server.
            self._server._options["port"] = urlsplit(self._server.url).port
            self._world = self._server.world(self._name)
            if not config.stash[EXEC].get("clock"):
                self._world.freeze(START)
            read_run_settings(config, needs_profile_file=False)  # conftest.py may be about to write it.
            self._settings = settings_of_run(config, self._server)
            self._apply_settings()
            variables = self._world.environment
            self._run_world = RunWorld(self._world)
        except MockError as error:
            raise pytest.UsageError(f"{ENVIRONMENT}: {with_source(config, error)}") from None
        config.pluginmanager.register(JobScopes(self._run_world, has_scoped_jobs(config)))
        additions = _additions_of_exec(urlsplit(self._server.url).hostname or "")
        self._variables = {**variables, **_expanded(templates, {**variables, **additions})}
        of_run.set_for_run({**additions, **self._variables})

    def _stop(self) -> None:
        with suppress(MockError):
            self._server.drop(self._name)
        self._server.stop()

    def _apply_settings(self) -> None:
        """Gives the run's world the settings of a test without a marker."""
        with suppress(MockError):  # Each test reports settings that do not fit its seed.
            defaults = {"apiLevel": default_api_level(self._server), "forTests": True}
            self._world.call("PUT", "settings", {**defaults, **self._settings})
            # Setting the clock of an unused world loads its seed again, now with these settings.
            if self._settings and self._world.call("GET", "clock")["mode"] == "frozen":
                self._world.freeze(self._world.now)

    def pytest_sessionstart(self, session: pytest.Session) -> None:
        """Applies the settings that conftest.py or another plugin has chosen since."""
        with suppress(MockError):  # Each test reports wrong settings.
            early, self._settings = self._settings, settings_of_run(session.config, self._server)
            if late := ", ".join(name for name, value in self._settings.items() if value != early.get(name)):
                self._apply_settings()
                if self._world.call("GET", "requests?limit=1")["requests"]:
                    warning = f"{late} came too late for the application's first requests; use pytest's ini file"
                    run_report.note_warnings(session.config, [warning])

    def pytest_collection_finish(self) -> None:
        for name, value in self._variables.items():
            if name != URL and os.environ.get(name) != value:  # An overwritten URL fails the tests.
                warn(
                    f"{name} was changed after {ENVIRONMENT} had set it, so the application may not reach the mock; "
                    "remove it from pytest-env's settings, .env or conftest.py",
                    stacklevel=1,
                )

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any, request: pytest.FixtureRequest) -> Iterator[None]:
        """Warns if a fixture with a wider scope first runs inside a test and writes to the mock.

        Its resources cannot be copied to later tests, because their IDs depend on what this test has created.
        """
        if not self._run_world.is_aliased or isinstance(request.node, pytest.Item):
            yield
            return
        writes = Writes(self._world)
        with suppress(MockError):
            writes.take()
        yield
        with suppress(MockError):
            if writes.take():
                warn(
                    f"the fixture {fixturedef.argname} first ran inside this test, so later tests lack what it created "
                    "in the mock; request it as an argument or with usefixtures instead of getfixturevalue",
                    stacklevel=1,
                )

    def pytest_scheduler0_mock_configure(self, options: dict[str, Any]) -> None:
        """Seeds the test's world with what the application has created outside tests, such as its executor."""
        if (state := self._run_world.state()) and "seed" not in options:
            options["seed"] = CopiedState(state)

    def pytest_scheduler0_mock_world_ready(self, name: str, world: World) -> None:
        if name:
            return
        if not world.url.startswith(self._server.url + "/"):
            fail(
                f"{ENVIRONMENT} leads to a server that starts before conftest.py is read, so the fixture "
                "scheduler0_mock_server cannot replace it; give the options to `scheduler0-mock exec -- pytest`"
            )
        world.call("PUT", f"aliases/{self._name}")
        self._run_world.is_aliased = True

    @pytest.hookimpl(trylast=True)
    def pytest_scheduler0_mock_world_finished(self, name: str, world: World) -> None:
        if not name:
            self._run_world.is_aliased = False
            with suppress(MockError):
                world.call("DELETE", f"aliases/{self._name}")


def _additions_of_exec(host: str) -> dict[str, str]:
    """Returns the variables that `scheduler0-mock exec` also merges with the user's own values.

    They name an actor for the official Scheduler0 CLI, and exempt the mock's host from HTTP proxies.
    """
    return {"SCHEDULER0_ACTOR": os.environ.get("SCHEDULER0_ACTOR") or "scheduler0-mock", **exemptions(host)}


def _assignment(line: str) -> tuple[str, str]:
    found = re.fullmatch(r"(\w+)\s*=\s*(.*)", line)
    if not found:
        raise pytest.UsageError(f"{ENVIRONMENT}: {line!r}: expected true, or lines such as MY_URL=$SCHEDULER0_BASE_URL")
    return found[1], found[2]


def _expanded(templates: dict[str, str], variables: dict[str, str]) -> dict[str, str]:
    values = {}
    for name, text in templates.items():
        try:
            values[name] = Template(text).substitute(variables)
        except (KeyError, ValueError):
            known = ", ".join(f"${each}" for each in variables)
            raise pytest.UsageError(f"{ENVIRONMENT}: {name}={text}: expected {known}, or $$ for a $") from None
    return values
