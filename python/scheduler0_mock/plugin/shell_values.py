"""Replaces the connection variables that came from the shell, and puts them back."""

import os
from collections.abc import Mapping

URL = "SCHEDULER0_BASE_URL"
#: What fixtures see before and after the test's world: the sample login, and a port on which nothing listens.
NOWHERE = {
    URL: "http://127.0.0.1:1/this-fixture-needs-scheduler0_mock-or-scheduler0_mock_environment",
    "SCHEDULER0_ACCOUNT_ID": "123", "SCHEDULER0_API_KEY": "api-key", "SCHEDULER0_API_SECRET": "api-secret",
    "SCHEDULER0_USERNAME": "username", "SCHEDULER0_PASSWORD": "password",
}


def from_shell() -> dict[str, str]:
    """Call this before a conftest.py can set variables."""
    return {name: os.environ[name] for name in NOWHERE if os.environ.get(name)}


class ShellValues:
    def __init__(self, given: dict[str, str]) -> None:
        self.given = given
        #: What each variable has been set to since it had the shell's value. A `monkeypatch` may restore any of them.
        self._ours: dict[str, set[str]] = {}

    def set(self, values: Mapping[str, str]) -> None:
        """A variable that a fixture has set stays as it is. If that is the URL, so does the login."""
        if URL in self.given and URL in os.environ and not self._is_ours(URL):
            return
        for name in filter(self._is_ours, self.given):
            os.environ[name] = values[name]
            self._ours[name] = set() if values is self.given else {*self._ours.get(name, ()), values[name]}

    def _is_ours(self, name: str) -> bool:
        return os.environ.get(name) in {self.given[name], *self._ours.get(name, ())}
