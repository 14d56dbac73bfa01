"""Encodes the body that a handler function returns. It only goes to the delivery log, so nothing here fails a run."""

import json
from contextlib import suppress
from datetime import date, time
from decimal import Decimal
from uuid import UUID

from .handling import Response

#: The server reads no more of a response.
_MOST_BYTES = 64 << 10
#: Where responses keep a finished body: Starlette's, those of Django and Litestar, Werkzeug's and Quart's.
_PLACES = ("body", "content", "response", "data", "text")


def add(response: Response, part: object) -> None:
    """Adds a body, or one part of a streamed body."""
    if response.status not in (204, 304) and len(response.body) < _MOST_BYTES:
        response.body = (response.body + _encoded(part))[:_MOST_BYTES]


def of_response(response: object) -> object:
    """The body of a response object that is not streamed."""
    for name in _PLACES:
        with suppress(Exception):  # A property may raise anything, as Django's does before a template is rendered.
            body = getattr(response, name)
            if name == "response":
                return b"".join(map(_encoded, body)) if isinstance(body, (list, tuple)) else getattr(body, "data", None)
            return body
    return None


def _encoded(body: object) -> bytes:
    if isinstance(body, (bytes, bytearray, memoryview)):
        return bytes(body)
    if isinstance(body, (dict, list)):
        try:
            body = json.dumps(body, ensure_ascii=False, default=_as_text)
        except (TypeError, ValueError, RuntimeError) as error:
            body = f"<a {type(body).__name__} that is not JSON: {error}>"
    return body.encode(errors="replace") if isinstance(body, str) else b""


def _as_text(value: object) -> str:
    """Other objects are only named, because `str` could run the application's code, such as a query."""
    return str(value) if isinstance(value, (date, time, Decimal, UUID)) else f"<{type(value).__name__}>"
