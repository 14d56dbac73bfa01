"""In a pytest run, the `SCHEDULER0_*` connection variables lead to the running test's world, or else nowhere."""

import os
import re
from collections.abc import Iterator, Mapping
from contextlib import suppress
from typing import TYPE_CHECKING, Optional
from urllib.parse import urlsplit

import pytest

from .keys import WORLDS
from .options import EXEC, detect_exec, environment_lines, fail, is_on, option
from .proxies import exemptions, has_proxy

if TYPE_CHECKING:
    from ..world import World

URL = "SCHEDULER0_BASE_URL"
#: Nothing listens on this port. A client's error shows the path, and with it the remedies.
NOWHERE = {
    URL: "http://127.0.0.1:1/use-the-fixture-scheduler0_mock/or/scheduler0_mock_environment/or/"
    "--scheduler0-mock-keep-variables",
    "SCHEDULER0_ACCOUNT_ID": "123", "SCHEDULER0_API_KEY": "api-key", "SCHEDULER0_API_SECRET": "api-secret",
    "SCHEDULER0_USERNAME": "username", "SCHEDULER0_PASSWORD": "password",
}
_VARIABLES = pytest.StashKey["Variables"]()
_OVERWRITTEN = (
    f"{URL} was overwritten before the tests began, so this test could reach a real server. Remove it from "
    "conftest.py or pytest-env's settings, or let it be a default: load_dotenv() without override=True, "
    "os.environ.setdefault, or D: in pytest-env. If tests need that URL, pass --scheduler0-mock-keep-variables"
)


@pytest.hookimpl(hookwrapper=True)
def pytest_load_initial_conftests(early_config: pytest.Config) -> Iterator[None]:
    """As a wrapper, this runs before pytest-env, pytest-dotenv and pytest-django, in any order of the plugins."""
    variables_of(early_config)
    yield


def variables_of(config: pytest.Config) -> "Variables":
    if _VARIABLES not in config.stash:
        detect_exec(config)
        config.stash[_VARIABLES] = Variables(config)
        config.pluginmanager.register(config.stash[_VARIABLES])
    return config.stash[_VARIABLES]


def _server(url: Optional[str]) -> object:
    """A value that is equal for two URLs of one server."""
    with suppress(ValueError):
        parts = urlsplit(url if "://" in (url or "") else f"//{url or ''}")
        return "127.0.0.1" if parts.hostname == "localhost" else parts.hostname, parts.port
    return url


def _host(url: str) -> str:
    with suppress(ValueError):
        return urlsplit(url if "://" in url else f"//{url}").hostname or "localhost"
    return "localhost"  # No client can connect to it.


def _is_loopback(host: str) -> bool:
    return bool(re.fullmatch(r"(.+\.)?localhost|127(\.\d+){3}|0\.0\.0\.0|::1", host))


class _CheckAfterFixtures:
    """A fixture may have loaded a .env file. This is registered with the run's first world."""

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_call(self, item: pytest.Item) -> None:
        if WORLDS in item.stash and (url := os.environ.get(URL)):
            host = _host(url)
            if not _is_loopback(host) and host not in [_host(each.url) for each in item.stash[WORLDS].worlds.values()]:
                fail(
                    f"a fixture has set {URL} to {host}, so this test could reach a real server. Let it be a default: "
                    "load_dotenv() without override=True, or os.environ.setdefault. If tests need that URL, pass "
                    "--scheduler0-mock-keep-variables"
                )


class _Refusal:
    def pytest_runtest_setup(self, item: pytest.Item) -> None:
        """This runs after a test is skipped, and before its first fixture."""
        if "scheduler0_mock_worlds" in getattr(item, "fixturenames", ()):
            fail(_OVERWRITTEN)


class Variables:
    """A pytest plugin that sets the variables as soon as it is created."""

    def __init__(self, config: pytest.Config) -> None:
        self._config = config
        self._keeps = is_on(option(config, "keep_variables"))
        self._has_fixed_url = bool(environment_lines(config))
        self._of_run, self._of_test = pytest.MonkeyPatch(), pytest.MonkeyPatch()
        config.add_cleanup(self._of_run.undo)
        self._has_world = False
        #: The environment between tests. A variable that differs from it was set by a fixture, and stays.
        self._between_tests: Mapping[str, str] = {}
        given = os.environ.get(URL)
        replaces = not self._keeps and not (given and _server(given) == _server(config.stash[EXEC].get("url")))
        self._has_replaced_url = replaces and bool(given) and given != NOWHERE[URL]
        if replaces:
            self._set(NOWHERE, self._of_run)
        self._avoid_proxy(NOWHERE[URL], self._of_run)  # A client may read the proxy's variables at import.
        self._first_url = os.environ.get(URL)

    def set_for_run(self, values: Mapping[str, str]) -> None:
        """A URL that another plugin has overwritten stays, so that the order of the plugins does not matter."""
        is_intact = os.environ.get(URL) == self._first_url
        self._set({name: value for name, value in values.items() if is_intact or name != URL}, self._of_run)

    @staticmethod
    def _set(values: Mapping[str, str], patch: pytest.MonkeyPatch) -> None:
        for name, value in values.items():
            patch.setenv(name, value)

    def _avoid_proxy(self, url: str, patch: pytest.MonkeyPatch) -> None:
        if has_proxy():
            self._set(exemptions(urlsplit(url).hostname or ""), patch)

    def pytest_report_header(self) -> list[str]:
        line = f"scheduler0-mock: the shell's {URL} is replaced; --scheduler0-mock-keep-variables keeps it"
        return [line] if self._has_replaced_url else []

    def pytest_collection_finish(self) -> None:
        self._between_tests = dict(os.environ)
        url = os.environ.get(URL)
        if url and not self._keeps and _server(url) != _server(self._first_url):
            from .run_servers import servers_of

            mocks = [option(self._config, "url"), *servers_of(self._config).urls]
            if _server(url) not in map(_server, mocks):
                self._config.pluginmanager.register(_Refusal())

    def pytest_scheduler0_mock_world_ready(self, name: str, world: "World") -> None:
        """A named world gets the variables only until the fixture's own world is ready."""
        if not self._keeps and not self._config.pluginmanager.has_plugin(_CheckAfterFixtures.__name__):
            self._config.pluginmanager.register(_CheckAfterFixtures(), _CheckAfterFixtures.__name__)
        if self._has_fixed_url or (name and self._has_world):
            return
        self._of_test.undo()
        self._has_world = True
        if self._is_unchanged(URL):  # A fixture's URL keeps its login.
            for key, value in world.environment.items():
                if value != self._between_tests.get(key) and self._is_unchanged(key):
                    self._of_test.setenv(key, value)
        self._avoid_proxy(world.url, self._of_test)

    def _is_unchanged(self, name: str) -> bool:
        return os.environ.get(name) == self._between_tests.get(name)

    @pytest.hookimpl(trylast=True)
    def pytest_scheduler0_mock_world_finished(self) -> None:
        self._of_test.undo()
        self._has_world = False
