"""Detects that executor 456's webhooks went to a sink because `deliver_to` was called without a path."""

from collections.abc import Callable
from contextlib import suppress
from typing import Any, Optional

from .errors import MockError
from .printing import warn

_SINK = "/__sink/"


class _Watch:
    def __init__(self, call: Callable[[str, str], Any], about_target: str) -> None:
        self._call = call
        self._about_target = about_target
        self._last_delivery = max((row["id"] for row in call("GET", "deliveries?limit=1")["deliveries"]), default=0)

    def advice(self) -> Optional[str]:
        rows = self._call("GET", f"deliveries?executor=456&since={self._last_delivery}&limit=100000")["deliveries"]
        if not (count := sum(_SINK in row["url"] for row in rows)):
            return None
        return (
            f"{count} of executor 456's webhooks went to a sink instead of the target of deliver_to(); "
            f'to receive them, pass a path, such as path="/hooks/due"{self._about_target}'
        )

    def can_reach_target(self) -> bool:
        urls = [executor.get("webhookUrl") for executor in self._call("GET", "state")["executors"]]
        return any(url and _SINK not in url for url in urls)


#: The key is the world's URL.
_WATCHES: dict[str, _Watch] = {}


def watch(url: str, call: Callable[[str, str], Any], about_target: str = "") -> None:
    _WATCHES[url] = _Watch(call, about_target)


def note_call(url: str, path: str) -> None:
    """Stops watching when a test reads or configures a sink, because that test knows where its webhooks go."""
    if path.startswith("sinks/"):
        _WATCHES.pop(url, None)


def advice(url: str) -> list[str]:
    """Returns the lines to add to a failed test's report."""
    with suppress(MockError):
        if url in _WATCHES and (text := _WATCHES[url].advice()):
            return [text]
    return []


def end(url: str) -> None:
    """Stops watching, and warns if webhooks went to the sink.

    An application with an executor of its own needs no path, so it gets no warning.
    """
    with suppress(MockError):
        if (ended := _WATCHES.pop(url, None)) and (text := ended.advice()) and not ended.can_reach_target():
            warn(text, stacklevel=1)


def end_on_server(url: str) -> None:
    for each in [each for each in _WATCHES if each == url or each.startswith(url + "/")]:
        end(each)
