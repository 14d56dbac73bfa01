"""Tells the server what only this process can see: who makes each call, what a handler raised, when the test failed."""

import functools
import json
import sys
from contextlib import ExitStack, suppress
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
from .failures import describe_error, describe_text
from .labels import Labels
from .self_check import can_read_soft_failures, failed_checks, soft_failures
from .targets import location_of, only_collects, redirect_of
from .turns import Turns

#: Only this many errors are reported for one webhook, because they have to fit in a header.
_MOST_ERRORS = 3


class FactReporter:
    """Reports on one run of a test, from the first `watch` to `close`."""

    def __init__(self, item: pytest.Item) -> None:
        self.callers = Callers(item)
        self.turns: Optional[Turns] = None
        #: The test's first failure.
        self.failure: Optional[dict[str, Any]] = None
        self._failed_checks = failed_checks(item)
        self._worlds: list[World] = []
        self._patch = pytest.MonkeyPatch()
        self._undo = ExitStack()
        self._labels = Labels(self.callers.describe_stack, self._note_soft_failure, self._patch)

    def watch(self, world: World) -> None:
        if not self._worlds:
            self._watch_handlers_and_control_calls()
        self._worlds.append(world)
        for check in self._failed_checks:
            send(world, "POST", "sweep/self-check", check)
        self._labels.add_server(world.url)
        self._patch.setitem(WATCHERS, world.url, functools.partial(self._declare, world))
        if not self.turns and send(world, "GET", "sweep")["overlaps"]:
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
                send(world, "POST", "sweep/failure", failure)

    def _note_soft_failure(self) -> None:
        if "pytest_check" in sys.modules and can_read_soft_failures() and (failures := soft_failures()):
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
        facts = {
            "collects": only_collects(receiver.target.application),
            "seesHeaders": receiver.sees_headers,
            "metBlockedLoop": receiver.met_blocked_loop,
            "location": location_of(receiver.target, handling, self.callers.sources),
            "redirect": redirect_of(handling.result) if 300 <= handling.response.status < 400 else None,
            "errors": [describe_error(each, self.callers) for each in handling.errors[:_MOST_ERRORS]],
        }
        handling.response.headers = [*handling.response.headers, ("X-Mock-Handler", quote(json.dumps(facts)))]

    def _declare(self, world: World, dependency: Dependency) -> None:
        def should_fail() -> bool:
            handling = HANDLING.get(None)
            if not self._worlds or not handling or handling.is_responded:
                return False
            call = {"name": dependency.name, "caller": self.callers.describe_handler_stack()}
            return bool(send(world, "POST", "sweep/dependency", call)["fails"])

        send(world, "POST", "sweep/dependency", {"name": dependency.name})
        intercept(dependency, should_fail, self.callers.sources, self._undo)


def send(world: World, method: str, path: str, body: Any = None) -> Any:
    """Calls the control API. Unlike `World.call`, it runs no webhook handlers on this thread while it waits."""
    return control.call(f"{world.url}/__admin/{path}", method, body, world._token)
