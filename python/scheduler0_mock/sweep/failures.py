"""Describes the exception of a test or a handler to the planner, by its type and by where it was raised."""

import dis
import re
from types import TracebackType
from typing import Any, Optional

import pytest

from .callers import Callers
from .sources import Role, Sources

#: What code raises by accident when data is not as it assumes.
PROGRAMMING_ERRORS = (AttributeError, NameError, TypeError, LookupError, ValueError, StopIteration)
#: Addresses of objects and of worlds differ from run to run, and colours from terminal to terminal.
VOLATILE = re.compile(r"\x1b\[[\d;]*m| at 0x[0-9a-f]+|(?<=127\.0\.0\.1):\d+|/worlds/[^/\s'\"]+")
DATABASE_MODULES = ("sqlite3", "sqlalchemy", "django.db", "psycopg", "peewee")
#: What a database says about the data, not about the threads that use it.
DATA_ERRORS = {"IntegrityError", "NoResultFound", "MultipleResultsFound", "DoesNotExist"}
#: What Django, peewee and SQLAlchemy raise for a record that the code took for granted.
MISSING_RECORD = {"DoesNotExist", "NoResultFound"}
MOST_EXPLANATION_LINES = 4


class VariantTimeout(pytest.fail.Exception):  # type: ignore[misc, name-defined]
    """It is no `Exception`, so a retry loop does not catch it. pytest cleans up a fixture that it interrupts."""


def describe_failure(error: BaseException, callers: Callers) -> dict[str, Any]:
    error = _first_of_group(error)
    entries = _entries(error)
    own = [each for each in entries if callers.sources.has_frame(each.tb_frame)]
    is_crash = False
    if isinstance(error, VariantTimeout):
        kind, own = "timeout", []
    elif not own or callers.is_test_code(own[-1].tb_frame) or isinstance(error, AssertionError):
        kind = "test"
    else:
        is_crash = isinstance(error, PROGRAMMING_ERRORS) and not _is_raised_at(own[-1])
        is_in_handler = error.__context__ and isinstance(error, (AttributeError, NameError, TypeError))
        kind = "errorHandler" if is_crash and is_in_handler else "application"
    # `(job,) = jobs` and `raise ValueError` are ways to assert.
    is_from_call = bool(own) and "CALL" in _instruction(own[-1])
    return {
        "kind": kind,
        "isCrash": is_crash,
        "isInvalidValue": type(error) is ValueError and is_from_call,
        "message": _message(error),
        "location": _location(own, callers.sources),
    }


def describe_handler_error(error: BaseException, status: int, sources: Sources) -> dict[str, Any]:
    """An error that the application has mapped to a status of its choice is no crash."""
    error = _first_of_group(error)
    own = [each for each in _entries(error) if sources.has_frame(each.tb_frame)]
    is_crash = status == 500 and bool(own) and _is_accident(error, own, sources)
    return {"kind": "application", "isCrash": is_crash, "message": _message(error), "location": _location(own, sources)}


def _is_accident(error: BaseException, own: list[TracebackType], sources: Sources) -> bool:
    roles = [sources[each.tb_frame.f_code.co_filename] for each in own]
    is_from_fake = roles[-1] is Role.TEST and Role.APPLICATION in roles
    is_from_mock = _entries(error)[-1].tb_frame.f_globals.get("__name__") in ("unittest.mock", "mock.mock")
    if is_from_fake or is_from_mock or _is_raised_at(own[-1]):
        return False
    if MISSING_RECORD & {each.__name__ for each in type(error).__mro__}:
        return True
    # A library's subclass, such as a validation error, may be how the handler refuses a webhook.
    return type(error).__module__ == "builtins" and isinstance(error, (*PROGRAMMING_ERRORS, ZeroDivisionError))


def describe_text(text: str) -> dict[str, Any]:
    """A failure that only the report knows of, such as a soft assertion."""
    return {"kind": "test", "message": _first_line(text)}


def is_thread_conflict(error: BaseException) -> bool:
    """Whether a handler's exception may come from a connection or session that two threads share."""
    classes = type(error).__mro__
    is_of_database = any(each.__module__.startswith(DATABASE_MODULES) for each in classes)
    return is_of_database and not DATA_ERRORS & {each.__name__ for each in classes}


def _first_of_group(error: BaseException) -> BaseException:
    group = getattr(error, "exceptions", None)
    is_group = isinstance(group, (list, tuple)) and group and isinstance(group[0], BaseException)
    return _first_of_group(group[0]) if group and is_group else error


def _is_raised_at(entry: TracebackType) -> bool:
    return entry.tb_next is None and _instruction(entry) == "RAISE_VARARGS"


def _location(own: list[TracebackType], sources: Sources) -> Optional[str]:
    return f"{sources.shown(own[-1].tb_frame.f_code.co_filename)}:{own[-1].tb_lineno}" if own else None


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
    if isinstance(error, AssertionError):
        text = "\n".join([text, *map(_first_line, _explanation(str(error)))])
    status = getattr(getattr(error, "response", None), "status_code", None)
    return text if text.startswith("assert ") else f"{type(error).__name__}{f' {status}' if status else ''}: {text}"


def _explanation(text: str) -> list[str]:
    """What pytest says about a failed comparison, without the values of its parts and the full diff."""
    lines = [line for line in text.partition("Full diff:")[0].splitlines()[1:] if line.strip()]
    return [line for line in lines if not re.match(r" \+  +(where|and) |\s*Use -v", line)][:MOST_EXPLANATION_LINES]
