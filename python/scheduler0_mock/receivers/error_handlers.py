"""Finds the failed assertions that an application's error handler or middleware turns into a response.

No framework has a signal for those, but each passes a view's exception to one function before a handler gets it.
"""

import sys
from collections.abc import Iterable
from functools import wraps
from typing import Any

from .handling import HANDLING

#: The module, the class if there is one, and the name of each such function. FastAPI uses Starlette's.
_FUNCTIONS = [
    ("django.core.handlers.base", "BaseHandler", "process_exception_by_middleware"),
    # This one gets no exception. It runs when Django has imported the views, and with them the REST framework.
    ("django.core.handlers.base", "BaseHandler", "make_view_atomic"),
    ("rest_framework.views", "APIView", "handle_exception"),
    ("flask.app", "Flask", "handle_user_exception"),
    ("quart.app", "Quart", "handle_user_exception"),
    ("starlette._exception_handler", "", "_lookup_exception_handler"),
]


def watch_error_handlers(flask_applications: Iterable[object] = ()) -> None:
    """Calling this twice does no harm."""
    for module, kind, name in _FUNCTIONS:
        if owner := sys.modules.get(module):
            _watch(getattr(owner, kind, None) if kind else owner, name)
    for application in flask_applications:  # An extension may have given it a function of its own.
        _watch(application, "handle_user_exception")


def _watch(owner: object, name: str) -> None:
    function = getattr(owner, name, None)
    if function is None or hasattr(function, "notes_assertions"):
        return

    @wraps(function)
    def noting(*arguments: Any, **keywords: Any) -> Any:
        if handling := HANDLING.get(None):
            watch_error_handlers()
            for each in arguments:
                # A view may raise an HTTP error in the place of any other.
                for error in (each.__context__, each) if isinstance(each, Exception) else ():
                    if isinstance(error, AssertionError):
                        handling.caught_assertion = error
        return function(*arguments, **keywords)

    vars(noting)["notes_assertions"] = True
    setattr(owner, name, noting)
