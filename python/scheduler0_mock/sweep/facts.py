"""Tells the server what only this process can see: who makes each call, what a handler raised, when the test failed."""

import functools
import json
import sys
from contextlib import ExitStack, suppress
from types import BuiltinFunctionType
from typing import Any, Optional
from urllib.parse import quote

import pytest

from .. import control
from ..dependencies import WATCHERS, Dependency
from ..errors import MockError
from ..receivers.handling import HANDLING, Handling
from ..receivers.receiver import Receiver
from ..world import World
from .callers import Callers
from .dependencies import intercept
from .failures import describe_handler_error, describe_text, is_thread_conflict
from .labels import Labels
from .turns import Turns

_CONTAINER_PACKAGES = {"asyncio", "collections", "concurrent", "multiprocessing", "queue"}


class FactReporter:
    """It reports on one run of a test, from the first `watch` to `close`."""

    def __init__(self, item: pytest.Item) -> None:
        self.callers = Callers(item)
        self.has_thread_conflict = False
        self.turns: Optional[Turns] = None
        #: The test's first failure.
        self.failure: Optional[dict[str, Any]] = None
        self._worlds: list[World] = []
        self._patch = pytest.MonkeyPatch()
        self._undo = ExitStack()
        self._labels = Labels(self.callers.describe_stack, self._note_soft_failure, self._patch)

    def watch(self, world: World) -> None:
        if not self._worlds:
            self._watch_handlers_and_control_calls()
        self._worlds.append(world)
        self._labels.add_server(world.url)
        self._patch.setitem(WATCHERS, world.url, functools.partial(self._declare, world))
        if not self.turns and _send(world, "GET", "sweep")["overlaps"]:
            self.turns = Turns(self.callers.sources, self._patch)
            self._undo.callback(self.turns.close)

    def close(self) -> None:
        self._worlds = []
        self._undo.close()
        self._patch.undo()

    def failed(self, failure: dict[str, Any]) -> None:
        if self.failure:
            return
        self.failure = failure
        for world in self._worlds:
            with suppress(MockError):  # The test may have stopped a server of its own.
                _send(world, "POST", "sweep/failure", failure)

    def _note_soft_failure(self) -> None:
        """pytest-check has no hook, and tells pytest of its failures only after the test."""
        log = sys.modules.get("pytest_check.check_log")
        if log and (failures := log.get_failures()):
            self.failed(describe_text(failures[0]))

    def _watch_handlers_and_control_calls(self) -> None:
        call, handle = World.call, Receiver.handle

        def watched_call(*arguments: Any, **named: Any) -> Any:
            self._note_soft_failure()
            return call(*arguments, **named)

        def watched_handle(receiver: Receiver, handling: Handling) -> None:
            handle(receiver, handling)
            self._describe_handler(receiver, handling)

        self._patch.setattr(World, "call", watched_call)
        self._patch.setattr(Receiver, "handle", watched_handle)

    def _describe_handler(self, receiver: Receiver, handling: Handling) -> None:
        assert handling.response
        self.has_thread_conflict |= receiver.met_blocked_loop or any(map(is_thread_conflict, handling.errors))
        facts: dict[str, Any] = {"collects": _only_collects(receiver.target.application)}
        facts["seesHeaders"] = receiver.sees_headers
        if handling.errors:
            facts["error"] = describe_handler_error(handling.errors[0], handling.response.status, self.callers.sources)
        handling.response.headers = [*handling.response.headers, ("X-Mock-Handler", quote(json.dumps(facts)))]

    def _declare(self, world: World, dependency: Dependency) -> None:
        def should_fail() -> bool:
            handling = HANDLING.get(None)
            if not self._worlds or not handling or handling.is_responded:
                return False
            call = {"name": dependency.name, "caller": self.callers.describe_handler_stack()}
            return bool(_send(world, "POST", "sweep/dependency", call)["fails"])

        _send(world, "POST", "sweep/dependency", {"name": dependency.name})
        intercept(dependency, should_fail, self.callers.sources, self._undo)


def _send(world: World, method: str, path: str, body: Any = None) -> Any:
    """Unlike `World.call`, it does not lend the thread to webhook handlers meanwhile."""
    return control.call(f"{world.url}/__admin/{path}", method, body, world._token)


def _only_collects(target: Any) -> bool:
    """Whether a target runs none of the user's code, as `list.append`, `Queue.put` and a bare `Mock` do."""
    if isinstance(target, functools.partial):
        return _only_collects(target.func) and not any(map(callable, target.args))
    if hasattr(target, "_mock_children"):
        mock = getattr(target, "_mock_delegate", None) or target
        effects = [mock.side_effect, getattr(mock, "_mock_wraps", None)]
        return all(_only_collects(each) for each in effects if callable(each))
    owner = type(getattr(target, "__self__", None))
    return isinstance(target, BuiltinFunctionType) or owner.__module__.partition(".")[0] in _CONTAINER_PACKAGES
