"""Facts about the target of `deliver_to` that only the live object can give."""

import functools
import inspect
import re
import sys
import zlib
from contextlib import suppress
from types import BuiltinFunctionType
from typing import Any, Optional
from unittest import mock

from ..receivers.handling import Handling
from ..receivers.targets import Target
from .probe import probe
from .sources import Role, Sources

_CONTAINER_PACKAGES = {"asyncio", "collections", "concurrent", "multiprocessing", "queue"}

#: A generated ID, or a number in a path that is no error status.
_ID_IN_URL = re.compile(r"\b(?=[\w-]*\d)[\w-]{16,}|(?<=/)(?![45]\d\d\b)\d+\b")


def only_collects(target: Any) -> bool:
    """Whether a target runs none of the user's code, as `list.append`, `Queue.put` and a bare `Mock` do."""
    if isinstance(target, functools.partial):
        return only_collects(target.func) and not any(map(callable, target.args))
    if hasattr(target, "assert_called_with"):
        return not can_read_mocks() or all(map(only_collects, _effects(target)))
    owner = type(getattr(target, "__self__", None))
    return isinstance(target, BuiltinFunctionType) or owner.__module__.partition(".")[0] in _CONTAINER_PACKAGES


def _effects(target: Any) -> list[Any]:
    """Returns the functions that a mock calls."""
    return [each for each in (target.side_effect, vars(target).get("_mock_wraps")) if callable(each)]


@probe
def can_read_mocks() -> bool:
    return (_effects(mock.Mock(wraps=len)), _effects(mock.Mock())) == ([len], [])


def redirect_of(result: Any) -> Optional[int]:
    """Returns a checksum of the `Location` in a function's result, without its IDs. The URL may hold a secret."""
    for part in result if type(result) is tuple else [result]:
        with suppress(AttributeError, LookupError, TypeError):
            headers: Any = getattr(part, "headers", part)
            return zlib.crc32(_ID_IN_URL.sub("", ascii(headers["Location"])).encode())
    return None


def location_of(target: Target, handling: Handling, sources: Sources) -> Optional[str]:
    """Returns the file and line of the webhook's handler. If this is None, the summary names the route instead."""
    for layer in target.layers or [target.application]:
        with suppress(Exception):  # This layer is middleware, or has no such route.
            handler = layer if target.is_function else _view_of(layer, handling)
            code = inspect.unwrap(handler.func if isinstance(handler, functools.partial) else handler).__code__
            if sources[code.co_filename] is not Role.LIBRARY:
                return f"{sources.shown(code.co_filename)}:{code.co_firstlineno}"
    return None


def _view_of(application: Any, handling: Handling) -> Any:
    """Asks the router of Django, Flask or Starlette for the function behind the webhook's path."""
    webhook = handling.webhook
    if any(each.__module__.startswith("django.") for each in type(application).__mro__):
        view = sys.modules["django.urls"].resolve(webhook.path).func
    elif hasattr(application, "url_map"):
        view = application.view_functions[application.url_map.bind("").match(webhook.path, webhook.method)[0]]
    else:
        view = handling.scope["endpoint"]
    return getattr(getattr(view, "view_class", None), webhook.method.lower(), view)
