"""Calls of the control API, and Python values as their JSON. Safe to use from threads and forked processes."""

import json
import math
from datetime import date, datetime, timedelta, timezone
from http.client import HTTPException
from typing import Any, Callable, Dict, Mapping, Optional, Union
from urllib.parse import urlencode, urlsplit

from . import transport
from .errors import Refused, ServerError

# pytest shows the line of the test, not those of this file.
__tracebackhide__ = True
Instant = Union[date, str]
Duration = Union[timedelta, int, float, str]


def call(url: str, method: str, body: Any = None, token: Optional[str] = None, taken: "tuple[int, ...]" = ()) -> Any:
    """The JSON that the server answers. A refusal is an error, unless its status is among `taken`."""
    return start(url, method, body, token, taken)()


def start(
    url: str, method: str, body: Any = None, token: Optional[str] = None, taken: "tuple[int, ...]" = (),
    on_headers: Optional[Callable[["set[str]"], None]] = None, more_headers: Optional[Mapping[str, str]] = None,
) -> Callable[[], Any]:
    """Sends a call. The returned function waits for its result, and gives `on_headers` the names of its headers."""
    address = urlsplit(url)
    headers = {"Content-Type": "application/json", **(more_headers or {})}
    if token:
        headers["Authorization"] = f"Bearer {token}"
    if not isinstance(body, bytes):
        body = b"" if body is None else json.dumps(as_json(body)).encode()

    def connected(step: Callable[..., Any], *arguments: Any) -> Any:
        try:
            return step(*arguments)
        except (OSError, HTTPException) as error:
            reason = error or type(error).__name__
            raise ServerError(f"no response from {address.scheme}://{address.netloc}: {reason}") from error

    def result() -> Any:
        status, names, text = connected(receive)
        if on_headers:
            on_headers(names)
        try:
            value = json.loads(text) if text else None
        except ValueError:
            raise ServerError(f"{url} is not a scheduler0-mock control API: it returned {text[:100]!r}") from None
        if status >= 400 and status not in taken:
            words = value if isinstance(value, dict) else {}
            target = address.path + ("?" + address.query if address.query else "")
            raise Refused(status, words.get("error") or f"{method} {target}: status {status}", words.get("hint") or "")
        return value

    receive = connected(transport.send, address, method, headers, body)
    return result


def query(**parameters: Any) -> str:
    """`?atLeast=3&within=PT5S`, without what is None."""
    given = {camel(name): as_json(value) for name, value in parameters.items() if value is not None}
    return "?" + urlencode(given) if given else ""


def camel(name: str) -> str:
    """`retry_after` as `retryAfter`; an underscore at the end only keeps apart from Python's own words: `for_`."""
    first, *rest = name.rstrip("_").split("_")
    return first + "".join(part.capitalize() for part in rest)


#: The members that are durations, wherever they stand.
DURATIONS = ("by", "delay", "for", "jitter", "leaseTtl", "webhookTimeout")


def members(values: Mapping[str, Any]) -> Dict[str, Any]:
    """Python's keywords as members of a JSON object, without what is None."""
    given = {camel(name): value for name, value in values.items() if value is not None}
    return {name: iso8601(value) if name in DURATIONS else value for name, value in given.items()}


def as_json(value: Any) -> Any:
    if value is None or isinstance(value, (str, int)):
        return value
    if isinstance(value, date):
        return rfc3339(value)
    if isinstance(value, timedelta):
        return iso8601(value)
    if isinstance(value, Mapping):
        return {str(name): as_json(member) for name, member in value.items()}
    if isinstance(value, (list, tuple)):
        return [as_json(member) for member in value]
    return value


def with_http_headers(fault: Any) -> Any:
    """A fault's parameters, with the dates and durations in its `headers` as HTTP writes them."""
    if not isinstance(fault, Mapping) or not isinstance(fault.get("headers"), Mapping):
        return fault
    return {**fault, "headers": {name: _header_value(value) for name, value in fault["headers"].items()}}


def seed_body(seed: Any) -> Any:
    """A seed, with `with_http_headers` applied to its faults."""
    if not isinstance(seed, Mapping) or not isinstance(seed.get("faults"), (list, tuple)):
        return seed
    return {**seed, "faults": [with_http_headers(fault) for fault in seed["faults"]]}


def _header_value(value: Any) -> Any:
    """A date without a zone is in UTC."""
    if isinstance(value, datetime):
        from email.utils import format_datetime

        return format_datetime(value.replace(tzinfo=value.tzinfo or timezone.utc).astimezone(timezone.utc), usegmt=True)
    return math.ceil(value.total_seconds()) if isinstance(value, timedelta) else value


def rfc3339(instant: Instant) -> str:
    """A date without a zone is in UTC, as the world's clock is. Other strings than ISO dates are for the server to read."""
    if isinstance(instant, str):
        try:
            return rfc3339(datetime.fromisoformat(instant.upper().replace("Z", "+00:00")))
        except (ValueError, OverflowError):
            return instant
    if not isinstance(instant, datetime):
        return f"{instant}T00:00:00Z"
    if instant.tzinfo is None:
        instant = instant.replace(tzinfo=timezone.utc)
    return instant.astimezone(timezone.utc).isoformat(timespec="milliseconds").replace("+00:00", "Z")


def iso8601(duration: Duration) -> str:
    """Numbers are seconds, texts are taken as they are."""
    if isinstance(duration, str):
        return duration
    seconds = duration.total_seconds() if isinstance(duration, timedelta) else duration
    return f"PT{seconds:.3f}".rstrip("0").rstrip(".") + "S"
