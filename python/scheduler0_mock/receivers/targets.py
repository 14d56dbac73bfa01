"""The target of `deliver_to`, with what its other arguments say about it."""

import inspect
from collections.abc import Awaitable, Mapping
from typing import Any, Optional

from . import asgi, frameworks, functions, wsgi
from .addresses import checked_root, split_host
from .handling import Handling
from .header_dict import HeaderDict, register_with_yaml
from .interfaces import INTERFACES, parameters_of
from .lifespans import given_lifespan
from .wrappers import layers_of


class Target:
    def __init__(
        self,
        target: Any,
        interface: Optional[str] = None,
        lifespan: Any = None,
        host: Optional[str] = None,
        root_path: Optional[str] = None,
    ) -> None:
        if not callable(target):
            raise TypeError(
                f"deliver_to() takes an ASGI or WSGI application, a function or a base URL, not {type(target).__name__}"
            )
        if any((each.__module__, each.__name__) == ("aiohttp.web_app", "Application") for each in type(target).__mro__):
            raise TypeError(
                "deliver_to() cannot call an aiohttp application, which is neither ASGI nor WSGI. Serve it with "
                'aiohttp.test_utils.TestServer, pass str(server.make_url("")) and your path, and use advance_async()'
            )
        if interface not in (None, *INTERFACES):
            raise ValueError(f'deliver_to(): interface={interface!r} must be "asgi", "wsgi" or "function"')
        is_asgi_asked_for = interface == "asgi" or lifespan is not None
        self.application = target if is_asgi_asked_for else frameworks.as_test_client_calls(target)
        parameters = parameters_of(self.application)
        if parameters.required > 3 and not interface:
            raise TypeError(
                f"deliver_to() calls a function with one argument, but {target!r} needs {parameters.required}; "
                "if a decorator supplies the others, pass interface="
            )
        self.interface = interface or parameters.interface
        self.is_function = self.interface == "function"
        if lifespan is not None and self.interface == "wsgi":
            raise TypeError("deliver_to(): lifespan= does not apply to a WSGI application")
        if root_path is not None and self.is_function:
            raise TypeError("deliver_to(): root_path= does not apply to a function; for an application pass interface=")
        #: Whether the interface was inferred from a signature that also fits another. A decorator's wrapper may report
        #: the wrapped function's signature instead of its own.
        self.is_ambiguous = not interface and (
            parameters.is_ambiguous or (not self.is_function and hasattr(target, "__wrapped__"))
        )
        #: This is False for a plain function even if it returns a coroutine.
        self.is_async = self.interface == "asgi" or inspect.iscoroutinefunction(target)
        self.sees_headers = not self.is_function or parameters.has_headers
        if self.is_function and self.sees_headers:
            register_with_yaml()
        self.layers = [] if self.is_function else layers_of(self.application)
        self.lifespan = None if lifespan is None else given_lifespan(lifespan)
        #: If `scheme` is None, the scheme of the executor's URL is used.
        self.scheme, self.host = (None, frameworks.host_of(self.layers)) if host is None else split_host(host)
        self._host_header = {} if host is None else {"Host": self.host}
        self._root_path = "" if root_path is None else checked_root(root_path)

    def call(self, handling: Handling, state: Mapping[str, Any]) -> Optional[Awaitable[None]]:
        """Calls the target and returns an awaitable if asynchronous work remains. `state` is the lifespan state."""
        if self.interface == "asgi":
            return self._call_asgi(handling, state)
        if self.interface == "wsgi":
            wsgi.call(self.application, handling, self._root_path)
            return None
        headers = HeaderDict(handling.webhook.headers, **self._host_header) if self.sees_headers else None
        return functions.call(self.application, handling, headers)

    async def _call_asgi(self, handling: Handling, state: Mapping[str, Any]) -> None:
        async with frameworks.finishing_background_tasks(self.layers):
            await asgi.call(self.application, handling, self._root_path, state)
