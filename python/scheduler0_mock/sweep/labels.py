"""Adds `X-Mock-Caller` to the API calls of this process, for the official SDK, requests, urllib, httpx and aiohttp."""

import http.client
import sys
from collections.abc import Callable
from typing import Any, Optional
from urllib.parse import urlsplit

import pytest

HEADER = "X-Mock-Caller"


class Labels:
    """Patches HTTP clients so that each API call says who made it.

    `caller` returns the header's value for the current stack. `before_call` runs before each API call.
    """

    def __init__(self, caller: Callable[[], str], before_call: Callable[[], None], patch: pytest.MonkeyPatch) -> None:
        self._describe_caller = caller
        self._before_call = before_call
        self._patch = patch
        self._ports: set[Optional[int]] = set()

    def add_server(self, url: str) -> None:
        """Labels the calls to this server's port, since an application may use another name for its host or world."""
        if not self._ports:
            self._patch_http_client()
            for httpx in filter(None, map(sys.modules.get, ("httpx", "httpx2"))):
                self._patch_httpx(httpx.Client)
                self._patch_httpx(httpx.AsyncClient)
            if aiohttp := sys.modules.get("aiohttp"):
                self._patch_aiohttp(aiohttp.ClientRequest)
        address = urlsplit(url)
        self._ports.add(address.port or (443 if address.scheme == "https" else 80))

    def _caller(self) -> str:
        self._before_call()
        return self._describe_caller()

    def _is_api_call(self, port: Optional[int], path: str) -> bool:
        return port in self._ports and "/__" not in path

    def _patch_http_client(self) -> None:
        original = http.client.HTTPConnection.putrequest

        def putrequest(connection: http.client.HTTPConnection, method: str, url: str, *more: Any, **named: Any) -> None:
            original(connection, method, url, *more, **named)
            if self._is_api_call(connection.port, url):
                connection.putheader(HEADER, self._caller())

        self._patch.setattr(http.client.HTTPConnection, "putrequest", putrequest)

    def _patch_httpx(self, client_class: Any) -> None:
        original = client_class.send

        def send(client: Any, request: Any, *more: Any, **named: Any) -> Any:
            if self._is_api_call(request.url.port, request.url.path) and request.headers.get(HEADER) != "test":
                request.headers[HEADER] = self._caller()
            return original(client, request, *more, **named)

        self._patch.setattr(client_class, "send", send)

    def _patch_aiohttp(self, request_class: Any) -> None:
        original = request_class.__init__

        def initialize(request: Any, *more: Any, **named: Any) -> None:
            original(request, *more, **named)
            if self._is_api_call(request.url.port, request.url.path):
                request.headers.setdefault(HEADER, self._caller())

        self._patch.setattr(request_class, "__init__", initialize)
