"""Calls a function with a webhook's JSON, and treats its result as a framework would."""

import inspect
import json
import re
from collections.abc import AsyncIterator, Awaitable, Iterator
from typing import Any, Optional

from . import bodies
from .handling import Handling, Response

#: Where the streaming responses of Starlette, Litestar and Django keep their body.
_STREAMS = ("body_iterator", "iterator", "streaming_content")
#: One of these tells a response with a `status` from a record such as `SurveyResponse`.
_PARTS_OF_RESPONSE = {"headers", "body", "content", "content_type", "text"}


def call(function: Any, handling: Handling, headers: Optional[dict[str, str]]) -> Optional[Awaitable[None]]:
    """Calls the function. If asynchronous work remains, the caller must await the returned value."""
    result = function(json.loads(handling.webhook.body), **({} if headers is None else {"headers": headers}))

    async def finish() -> None:
        if rest := _send(await result, handling):
            await rest

    return finish() if inspect.isawaitable(result) else _send(result, handling)


def _send(result: Any, handling: Handling) -> Optional[Awaitable[None]]:
    """Turns a function's result into a response.

    A streamed body is consumed before the response is recorded, and background tasks run after it.
    """
    handling.result = result
    body, status = _split(result)
    if _is_a(body, "werkzeug", "HTTPException"):
        body = body.get_response()
    response = Response(status or _status_of_response(body) or 200)
    if _is_a(body, "werkzeug", "Response") and hasattr(body, "call_on_close"):
        body.make_sequence()  # The test can still read it afterwards.
        bodies.add(response, bodies.of_response(body))
        handling.respond(response)
        body.close()
        return None
    stream = _stream_of(body)
    if stream is None:
        bodies.add(response, bodies.of_response(body) if _is_response(body) else body)
    has_background = _is_a(body, "starlette", "Response") or _is_a(body, "litestar", "Response")
    background = body.background if has_background else None

    async def finish() -> None:
        if isinstance(stream, AsyncIterator):
            async for part in stream:
                bodies.add(response, part)
                if handling.is_released:
                    break
        handling.respond(response)
        if background is not None:
            await background()

    for part in stream if isinstance(stream, Iterator) else ():
        bodies.add(response, part)
        if handling.is_released:  # The stream may be endless.
            break
    if isinstance(stream, AsyncIterator) or background is not None:
        return finish()
    handling.respond(response)
    return None


def _split(result: Any) -> tuple[Any, Optional[int]]:
    """Splits a function's result into its body or response object and its explicit status, if it has one."""
    if type(result) is not tuple or len(result) not in (2, 3):
        return result, _valid(result)
    body, status = result[:2]
    if isinstance(status, str) and re.match(r"\d{3}( |$)", status):  # Flask also takes "401 UNAUTHORIZED".
        status = int(status[:3])
    is_body = body is None or isinstance(body, (str, bytes, dict, list)) or _is_response(body) or _stream_of(body)
    return body, _valid(status) if is_body else None


def _stream_of(body: Any) -> Any:
    if inspect.isgenerator(body) or inspect.isasyncgen(body):
        return body
    if not _is_response(body):
        return None
    return next((getattr(body, name) for name in _STREAMS if hasattr(body, name)), None)


def _is_a(value: object, package: str, name: str) -> bool:
    for each in type(value).__mro__:
        if each.__name__ == name and each.__module__.partition(".")[0] == package:
            return True
    return False


def _is_response(value: object) -> bool:
    """Recognises a response by its class, because a database row may have a `status` attribute too."""
    return any("Response" in each.__name__ for each in type(value).__mro__) or _is_a(value, "werkzeug", "HTTPException")


def _status_of_response(value: object) -> Optional[int]:
    if not _is_response(value):
        return None
    if status := _valid(getattr(value, "status_code", None)):
        return status
    return None if _PARTS_OF_RESPONSE.isdisjoint(dir(value)) else _valid(getattr(value, "status", None))


def _valid(status: object) -> Optional[int]:
    return int(status) if isinstance(status, int) and 200 <= status <= 599 else None
