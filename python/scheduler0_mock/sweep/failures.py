"""Describes a test's exception to the planner, by its type and by where it was raised."""

import dis
import re
from types import TracebackType
from typing import Any

from .callers import Callers, is_project_code

#: What code raises by accident when data is not as it assumes.
PROGRAMMING_ERRORS = (AttributeError, NameError, TypeError, LookupError, ValueError, StopIteration)
#: Addresses of objects and of worlds differ from run to run.
VOLATILE = re.compile(r" at 0x[0-9a-f]+|(?<=127\.0\.0\.1):\d+|/worlds/[^/\s'\"]+")
DATABASE_MODULES = ("sqlite3", "sqlalchemy", "django.db", "psycopg", "peewee")
#: What a database says about the data, not about the threads that use it.
DATA_ERRORS = {"IntegrityError", "NoResultFound", "MultipleResultsFound", "DoesNotExist"}


class VariantTimeout(BaseException):
    """Not an `Exception`, so that a retry loop does not catch it."""


def describe_failure(error: BaseException, callers: Callers) -> dict[str, Any]:
    while group := getattr(error, "exceptions", None):
        if not isinstance(group, (list, tuple)) or not isinstance(group[0], BaseException):
            break
        error = group[0]
    entries = _entries(error)
    own = [each for each in entries if is_project_code(each.tb_frame)]
    is_crash = False
    if isinstance(error, VariantTimeout):
        kind, own = "timeout", []
    elif not own or callers.is_test_code(own[-1].tb_frame) or isinstance(error, AssertionError):
        kind = "test"
    else:
        is_deliberate = own[-1] is entries[-1] and _instruction(own[-1]) == "RAISE_VARARGS"
        is_crash = isinstance(error, PROGRAMMING_ERRORS) and not is_deliberate
        is_in_handler = error.__context__ and isinstance(error, (AttributeError, NameError, TypeError))
        kind = "errorHandler" if is_crash and is_in_handler else "application"
    return {
        "kind": kind,
        "type": type(error).__name__,
        "isCrash": is_crash,
        "message": _message(error),
        "location": callers.place(own[-1].tb_frame, own[-1].tb_lineno) if own else None,
    }


def describe_text(text: str) -> dict[str, Any]:
    """A failure that only the report knows of, such as a soft assertion."""
    return {"kind": "test", "message": _first_line(text)}


def is_thread_conflict(error: BaseException) -> bool:
    """Whether a handler's exception may come from a connection or session that two threads share."""
    classes = type(error).__mro__
    is_of_database = any(each.__module__.startswith(DATABASE_MODULES) for each in classes)
    return is_of_database and not DATA_ERRORS & {each.__name__ for each in classes}


def _entries(error: BaseException) -> list[TracebackType]:
    entries, entry = [], error.__traceback__
    while entry:
        entries.append(entry)
        entry = entry.tb_next
    return entries


def _instruction(entry: TracebackType) -> str:
    return dis.opname[entry.tb_frame.f_code.co_code[entry.tb_lasti]]


def _first_line(text: str) -> str:
    line = VOLATILE.sub("", text.strip().partition("\n")[0])
    return line if len(line) <= 200 else line[:200] + "..."


def _message(error: BaseException) -> str:
    text = _first_line(str(error))
    status = getattr(getattr(error, "response", None), "status_code", None)
    return text if text.startswith("assert ") else f"{type(error).__name__}{f' {status}' if status else ''}: {text}"
