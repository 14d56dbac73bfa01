"""Ends a control call from another thread. The server cancels an advance when its client disconnects."""

import socket
from collections.abc import Callable
from contextlib import suppress
from contextvars import ContextVar
from typing import Any, Optional, TypeVar

Result = TypeVar("Result")
CANCELLATION: "ContextVar[Optional[Cancellation]]" = ContextVar("scheduler0_mock_cancellation", default=None)


class Cancellation:
    def __init__(self) -> None:
        self._connections: list[Any] = []
        self._is_cancelled = False

    def run(self, call: Callable[[], Result]) -> Result:
        """Makes a call, during which the transport passes its connections to `watch`."""
        token = CANCELLATION.set(self)
        try:
            return call()
        finally:
            CANCELLATION.reset(token)

    def watch(self, connection: Any) -> None:
        self._connections.append(connection)
        if self._is_cancelled:
            self.cancel()

    def cancel(self) -> None:
        self._is_cancelled = True
        for connection in self._connections:
            with suppress(OSError):  # The call has ended, and has closed it.
                connection.shutdown(socket.SHUT_RDWR)
