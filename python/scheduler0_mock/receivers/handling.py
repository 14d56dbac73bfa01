"""A webhook, its response, and what happened while it was handled."""

from collections.abc import Callable
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any, Optional

from .threads import Signal

Headers = list[tuple[str, str]]


@dataclass
class Webhook:
    """A request as the handler is to see it."""

    method: str
    path: str
    query: str
    #: All headers except `Host`.
    headers: Headers
    body: bytes
    scheme: str = "http"
    host: str = "testserver"

    @property
    def server(self) -> tuple[str, int]:
        name, has_colon, port = self.host.rpartition(":")
        if has_colon and port.isdecimal():
            return name, int(port)
        return self.host, 443 if self.scheme == "https" else 80

    def take_headers(self, *names: str) -> list[Optional[str]]:
        """Removes the headers that are meant for the receiver, and returns their values. `names` are in lower case."""
        values = {name.lower(): value for name, value in self.headers}
        self.headers = [header for header in self.headers if header[0].lower() not in names]
        return [values.get(name) for name in names]


@dataclass
class Response:
    status: int
    headers: Headers = field(default_factory=list)
    body: bytes = b""


class Handling:
    """One call of the handler, including the background work that follows its response."""

    def __init__(self, webhook: Webhook, is_paired: bool) -> None:
        self.webhook = webhook
        #: Whether it is one of two copies that must be handled at the same time.
        self.is_paired = is_paired
        #: Whether it came while the test was not waiting for an advance or another control call.
        self.is_outside_wait = False
        #: This is None until the handler has sent a complete response.
        self.response: Optional[Response] = None
        #: What a function has returned. Its headers are not part of the response.
        self.result: object = None
        #: The scope of an ASGI application, to which its router may add the `endpoint`.
        self.scope: dict[str, Any] = {}
        #: The exceptions of the handler and its background work, even those the framework turned into a response.
        self.errors: list[BaseException] = []
        #: Exceptions that count as errors only if the response is a server error.
        self.announced: list[Exception] = []
        #: Whether a synchronous handler was called on a thread that has a running event loop.
        self.is_inside_loop = False
        #: Whether an ASGI application was called without the state of a lifespan.
        self.lacks_lifespan = False
        #: Whether the handler has finished or timed out, so that nothing need wait for it.
        self.is_released = False
        #: What `release` calls.
        self.on_release: list[Callable[[], None]] = []
        self._responded = Signal()

    @property
    def is_responded(self) -> bool:
        return self.response is not None

    def respond(self, response: Response) -> None:
        """The first complete response counts, whatever happens afterwards."""
        self.response = self.response or response
        self._responded.set()

    def wait_for_response(self, seconds: float) -> None:
        if self._responded.wait(seconds):
            self._responded.set()  # Another thread may wait too.

    def release(self) -> None:
        self.is_released = True
        for each in self.on_release:
            each()

    def note(self, error: Optional[BaseException]) -> None:
        if error is not None and not any(error is each for each in self.errors):
            self.errors.append(error)


#: The current call of the handler. Tasks and threads that inherit the handler's context see it too.
HANDLING: ContextVar[Handling] = ContextVar("scheduler0_mock_handling")
