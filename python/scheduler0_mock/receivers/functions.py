"""Calls a function with a webhook's JSON, and reads a status from its result."""

import inspect
import json
import re
from collections.abc import Awaitable
from typing import Any, Optional

from .handling import Handling, Response


def call(function: Any, handling: Handling, headers: Optional[dict[str, str]]) -> Optional[Awaitable[None]]:
    """Returns what is left to do if the function is asynchronous."""
    result = function(json.loads(handling.webhook.body), **({} if headers is None else {"headers": headers}))

    async def finish() -> None:
        handling.respond(Response(_status(await result)))

    if inspect.isawaitable(result):
        return finish()
    handling.respond(Response(_status(result)))
    return None


def _status(result: Any) -> int:
    """A result that says nothing of a status is a success."""
    if type(result) is tuple and len(result) in (2, 3):
        body, status = result[:2]
        if isinstance(status, str) and re.match(r"\d{3}( |$)", status):  # Flask also takes "401 UNAUTHORIZED".
            status = int(status[:3])
        is_body = body is None or isinstance(body, (str, bytes, dict, list)) or _is_response(body)
        return (is_body and (_valid(status) or _status_of_response(body))) or 200
    return _valid(result) or _status_of_response(result) or 200


def _is_response(value: object) -> bool:
    """The class decides, because a database row may well have a `status` too."""
    return any("Response" in each.__name__ for each in type(value).__mro__)


def _status_of_response(value: object) -> Optional[int]:
    if not _is_response(value):
        return None
    return _valid(getattr(value, "status_code", None)) or _valid(getattr(value, "status", None))


def _valid(status: object) -> Optional[int]:
    return int(status) if isinstance(status, int) and 200 <= status <= 599 else None
