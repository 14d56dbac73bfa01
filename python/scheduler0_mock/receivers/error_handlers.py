"""Finds the failed assertions that an application's error handler or middleware turns into a response.

No framework has a signal for those, but each passes a view's exception to one function before a handler gets it.
"""

import sys
from collections.abc import Iterable
from types import TracebackType
from typing import Any

from .handling import HANDLING
from .patching import Listener, call_before

_REWRITE = "_pytest.assertion.rewrite"


def watch_error_handlers(flask_applications: Iterable[object] = ()) -> None:
    """Calling this twice does no harm."""
    for module, kind, name, listener in _FUNCTIONS:
        if owner := sys.modules.get(module):
            call_before(getattr(owner, kind, None) if kind else owner, name, listener)
    for application in flask_applications:  # An extension may have given it a function of its own.
        call_before(application, "handle_user_exception", _note_assertion)


def _note_assertion(arguments: list[Any], keywords: dict[str, Any]) -> None:
    if handling := HANDLING.get(None):
        for each in arguments:
            # A view may raise an HTTP error in the place of any other.
            for error in (each.__context__, each) if isinstance(each, Exception) else ():
                if isinstance(error, AssertionError):
                    handling.caught_assertion = error


def _watch_new_imports(arguments: list[Any], keywords: dict[str, Any]) -> None:
    if HANDLING.get(None):
        watch_error_handlers()


def _note_assert_of_test(arguments: list[Any], keywords: dict[str, Any]) -> None:
    """pytest formats the message before the exception exists, so this builds one like it."""
    rewrite = sys.modules[_REWRITE]
    # With the hook `pytest_assertion_pass`, it also formats the assertions that hold.
    if (handling := HANDLING.get(None)) and not rewrite._check_if_assertion_pass_impl():
        frame = sys._getframe(2)
        place = TracebackType(None, frame, frame.f_lasti, frame.f_lineno)
        handling.failed_assert = AssertionError(rewrite.util.format_explanation(*arguments)).with_traceback(place)


#: The module, the class if there is one, and the name of each function. FastAPI uses Starlette's.
_FUNCTIONS: list[tuple[str, str, str, Listener]] = [
    ("django.core.handlers.base", "BaseHandler", "process_exception_by_middleware", _note_assertion),
    ("falcon.app", "App", "_find_error_handler", _note_assertion),
    ("flask.app", "Flask", "handle_user_exception", _note_assertion),
    ("ninja.main", "NinjaAPI", "on_exception", _note_assertion),
    ("quart.app", "Quart", "handle_user_exception", _note_assertion),
    ("rest_framework.views", "APIView", "handle_exception", _note_assertion),
    ("starlette._exception_handler", "", "_lookup_exception_handler", _note_assertion),
    # Django imports the views, and with them their framework, during the first request.
    ("django.core.handlers.base", "BaseHandler", "make_view_atomic", _watch_new_imports),
    ("django.views.generic.base", "View", "__init__", _watch_new_imports),
    (_REWRITE, "", "_format_explanation", _note_assert_of_test),
]
