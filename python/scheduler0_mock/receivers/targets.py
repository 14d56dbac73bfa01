"""Calls the target of `deliver_to`: a WSGI application, an ASGI application or a function."""

import asyncio
import inspect
import io
import json
import sys
from collections.abc import Awaitable, Callable
from dataclasses import dataclass, field
from typing import Any, Optional, Union
from urllib.parse import unquote

from . import frameworks

Headers = list[tuple[str, str]]


@dataclass
class Webhook:
    method: str
    path: str
    query: str
    #: Without `Host`.
    headers: Headers
    body: bytes


@dataclass
class Response:
    status: int
    headers: Headers = field(default_factory=list)
    body: bytes = b""


class Target:
    """Tells the three kinds apart by the number of arguments that they need."""

    def __init__(self, target: Any) -> None:
        if not callable(target):
            raise TypeError(
                f"deliver_to() takes an ASGI or WSGI application, a function or a base URL, not {type(target).__name__}"
            )
        self.application = frameworks.as_test_client_calls(target)
        self.host = frameworks.host_of(target)
        required, takes_headers = _parameters(self.application)
        if required > 3:
            raise TypeError(f"deliver_to() calls a function with one argument, but {target!r} needs {required}")
        self.is_asgi = required == 3
        self._is_wsgi = required == 2
        self.sees_headers = required > 1 or takes_headers
        self.is_async = self.is_asgi or inspect.iscoroutinefunction(target)

    @property
    def is_function(self) -> bool:
        return not (self.is_asgi or self._is_wsgi)

    def call(self, webhook: Webhook, state: dict[str, Any]) -> Union[Response, Awaitable[Response]]:
        """`state` is that of an ASGI application's lifespan."""
        if self.is_asgi:
            return self._call_asgi(webhook, state)
        return self._call_wsgi(webhook) if self._is_wsgi else self._call_function(webhook)

    def _call_function(self, webhook: Webhook) -> Union[Response, Awaitable[Response]]:
        more = {"headers": dict(webhook.headers)} if self.sees_headers else {}
        result = self.application(json.loads(webhook.body), **more)

        async def awaited() -> Response:
            return _function_response(await result)

        return awaited() if inspect.isawaitable(result) else _function_response(result)

    def _call_wsgi(self, webhook: Webhook) -> Response:
        name, _, port = self.host.partition(":")
        environ = {
            "REQUEST_METHOD": webhook.method,
            "SCRIPT_NAME": "",
            "PATH_INFO": unquote(webhook.path, "latin-1"),
            "QUERY_STRING": webhook.query,
            "SERVER_NAME": name,
            "SERVER_PORT": port or "80",
            "SERVER_PROTOCOL": "HTTP/1.1",
            "REMOTE_ADDR": "127.0.0.1",
            "HTTP_HOST": self.host,
            "wsgi.version": (1, 0),
            "wsgi.url_scheme": "http",
            "wsgi.input": io.BytesIO(webhook.body),
            "wsgi.errors": sys.stderr,
            "wsgi.multithread": True,
            "wsgi.multiprocess": False,
            "wsgi.run_once": False,
        }
        for header, value in webhook.headers:
            key = header.upper().replace("-", "_")
            environ[key if key in ("CONTENT_TYPE", "CONTENT_LENGTH") else f"HTTP_{key}"] = value
        response = Response(0)

        def write(data: bytes) -> None:
            response.body += data

        def start_response(status: str, headers: Headers, exc_info: object = None) -> Callable[[bytes], None]:
            response.status, response.headers = int(status.split()[0]), headers
            return write

        chunks = self.application(environ, start_response)
        try:
            for chunk in chunks or ():
                write(chunk)
        finally:
            if hasattr(chunks, "close"):
                chunks.close()
        return _started(response, "a WSGI application, because it takes two arguments")

    async def _call_asgi(self, webhook: Webhook, state: dict[str, Any]) -> Response:
        headers = [("host", self.host), *webhook.headers]
        scope = {
            "type": "http",
            "asgi": {"version": "3.0", "spec_version": "2.3"},
            "http_version": "1.1",
            "method": webhook.method,
            "scheme": "http",
            "path": unquote(webhook.path),
            "raw_path": webhook.path.encode("latin-1"),
            "root_path": "",
            "query_string": webhook.query.encode("latin-1"),
            "headers": [(name.lower().encode("latin-1"), value.encode("latin-1")) for name, value in headers],
            "client": ("127.0.0.1", 50000),
            "server": (self.host, 80),
            "state": dict(state),
        }
        unread = [{"type": "http.request", "body": webhook.body, "more_body": False}]
        response, is_complete = Response(0), asyncio.Event()

        async def receive() -> dict[str, Any]:
            if unread:
                return unread.pop()
            await is_complete.wait()
            return {"type": "http.disconnect"}

        async def send(message: dict[str, Any]) -> None:
            if message["type"] == "http.response.start":
                response.status = message["status"]
                pairs = message.get("headers", [])
                response.headers = [(name.decode("latin-1"), value.decode("latin-1")) for name, value in pairs]
            elif message["type"] == "http.response.body":
                response.body += message.get("body", b"")
                if not message.get("more_body"):
                    is_complete.set()

        try:
            await self.application(scope, receive, send)
        except Exception as error:
            # A background task that fails does not change what the server was sent.
            raise ApplicationFailed(response if is_complete.is_set() else None) from error
        return _started(response, "an ASGI application, because it takes three arguments")


class ApplicationFailed(Exception):
    """Its cause is the exception of an ASGI application, and `response` what that had sent before."""

    def __init__(self, response: Optional[Response]) -> None:
        self.response = response


def _parameters(target: Any) -> tuple[int, bool]:
    """The number of required positional parameters apart from `headers`, and whether it has that one."""
    try:
        parameters = dict(inspect.signature(target).parameters)
    except ValueError:  # Some built-in functions have no signature.
        return 1, False
    takes_headers = parameters.pop("headers", None) is not None
    required = [each for each in parameters.values() if each.default is each.empty and each.kind < each.VAR_POSITIONAL]
    return len(required), takes_headers


def _function_response(result: object) -> Response:
    return Response(result if isinstance(result, int) and 200 <= result <= 599 else 200)


def _started(response: Response, kind: str) -> Response:
    if not response.status:
        raise RuntimeError(f"the target of deliver_to() sent no response; it was called as {kind}")
    return response
