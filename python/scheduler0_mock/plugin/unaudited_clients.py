"""Shows the requests that may have no audit event: those of httpx and aiohttp behind a proxy, or on uvloop.

Each method lies below those that stub libraries replace, so a stubbed request does not reach it.
"""

import sys
from collections.abc import Callable
from functools import partial
from typing import Any

from ..receivers.patching import call_before

__tracebackhide__ = True


def _host_in_httpcore(request: Any) -> str:
    return next((value.decode("latin-1") for name, value in request.headers if name.lower() == b"host"), "")


#: The module, the class and the method that get a request, and how to read its `Host` header.
_METHODS: list[tuple[str, str, str, Callable[[Any], str]]] = [
    *(
        (module, f"{prefix}HTTP{version}Connection", method, _host_in_httpcore)
        for module in ("httpcore", "httpcore2")
        for prefix, method in [("", "handle_request"), ("Async", "handle_async_request")]
        for version in ("11", "2")
    ),
    ("aiohttp.connector", "BaseConnector", "connect", lambda request: request.headers.get("Host", "")),
]


class UnauditedClients:
    def __init__(self, check_host: Callable[[str], None]) -> None:
        self._check_host = check_host
        self._unwatched = set(_METHODS)

    def watch(self) -> None:
        """Covers the libraries that have been imported so far, even in part."""
        for each in tuple(self._unwatched):
            module, kind, name, host_of = each
            owner = getattr(sys.modules.get(module), "__dict__", {}).get(kind)
            if call_before(owner, name, partial(self._check, host_of)):
                self._unwatched.discard(each)

    def _check(self, host_of: Callable[[Any], str], arguments: list[Any], keywords: dict[str, Any]) -> None:
        for request in arguments[1:2]:
            self._check_host(host_of(request))
