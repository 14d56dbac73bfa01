"""Warns if the server says that executor 456's webhooks went to a sink because `deliver_to` had no path."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any, NamedTuple

from .errors import MockError
from .printing import warn


class _Watch(NamedTuple):
    call: Callable[[str, str], Any]
    about_target: str

    def missed(self) -> Any:
        with suppress(MockError):
            return self.call("GET", "forwarding").get("missed")
        return None

    def advice(self, missed: Any) -> str:
        return (
            f"{missed['count']} of executor 456's webhooks went to a sink instead of the target of deliver_to(); "
            f'to receive them, pass a path, such as path="/hooks/due"{self.about_target}'
        )


#: The worlds that forward without a path, by their URL. The others need no request.
_WATCHES: dict[str, _Watch] = {}


def watch(url: str, call: Callable[[str, str], Any], about_target: str = "") -> None:
    _WATCHES[url] = _Watch(call, about_target)


def advice(url: str) -> list[str]:
    """Returns the lines to add to a failed test's report."""
    if (watched := _WATCHES.get(url)) and (missed := watched.missed()):
        return [watched.advice(missed)]
    return []


def end(url: str) -> None:
    """Stops watching, and warns if the forwarding needed a path."""
    if (ended := _WATCHES.pop(url, None)) and (missed := ended.missed()) and missed["needsPath"]:
        warn(ended.advice(missed), stacklevel=1)


def end_on_server(url: str) -> None:
    for each in [each for each in _WATCHES if each == url or each.startswith(url + "/")]:
        end(each)
