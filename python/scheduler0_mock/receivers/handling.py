"""A webhook, its response, and what happened while it was handled."""

from collections.abc import Iterator
from concurrent.futures import Future
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass, field
from typing import Any, Optional

from .threads import new_event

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

    def take_header(self, name: str) -> Optional[str]:
        """Removes a header that is meant for the receiver and not for the handler. `name` is in lower case."""
        found = next((value for each, value in self.headers if each.lower() == name), None)
        self.headers = [(each, value) for each, value in self.headers if each.lower() != name]
        return found


@dataclass
class Response:
    status: int
    headers: Headers = field(default_factory=list)
    body: bytes = b""


class Handling:
    """One call of the handler, including the background work that follows its response."""

    def __init__(self, webhook: Webhook, is_urgent: bool) -> None:
        self.webhook = webhook
        #: Whether the webhook must be handled at once, without waiting for the test to call `advance`.
        self.is_urgent = is_urgent
        #: This is None until the handler has sent a complete response.
        self.response: Optional[Response] = None
        #: What a function has returned. Its headers are not part of the response.
        self.result: object = None
        #: The scope of an ASGI application, to which its router may add the `endpoint`.
        self.scope: dict[str, Any] = {}
        #: The exceptions of the handler and its background work, even those the framework turned into a response.
        self.errors: list[BaseException] = []
        #: Whether a synchronous handler was called on a thread that has a running event loop.
        self.is_inside_loop = False
        #: Whether an ASGI application was called without the state of a lifespan.
        self.lacks_lifespan = False
        #: This future completes when the handler has finished or timed out, so that nothing need wait for it.
        self.released: Future[None] = Future()
        self._responded = new_event()

    @property
    def is_responded(self) -> bool:
        return self.response is not None

    def respond(self, response: Response) -> None:
        """The first complete response counts, whatever happens afterwards."""
        self.response = self.response or response
        self._responded.set()

    def wait_for_response(self, seconds: float) -> None:
        self._responded.wait(seconds)

    def note(self, error: Optional[BaseException]) -> None:
        if error is not None and not any(error is each for each in self.errors):
            self.errors.append(error)

    @contextmanager
    def as_current(self) -> Iterator[None]:
        token = HANDLING.set(self)
        try:
            yield
        finally:
            HANDLING.reset(token)


#: The current call of the handler. Tasks and threads that inherit the handler's context see it too.
HANDLING: ContextVar[Handling] = ContextVar("scheduler0_mock_handling")
