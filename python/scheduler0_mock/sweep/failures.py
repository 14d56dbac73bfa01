"""Describes the exception of a test or a handler by its types and frames. The server decides what it means."""

import re
from types import TracebackType
from typing import Any

import pytest

from . import bytecode
from .callers import Callers
from .sources import Role

#: Colour codes, object addresses, ports and world names are removed from messages, because they differ between runs.
VOLATILE = re.compile(r"\x1b\[[\d;]*m| at 0x[0-9a-f]+|(?<=127\.0\.0\.1):\d+|/worlds/[^/\s'\"]+")
MOST_EXPLANATION_LINES = 4
#: The description has to fit in a header, so a deep stack keeps only this many frames at each end.
OUTER_FRAMES = 10


class VariantTimeout(pytest.fail.Exception):  # type: ignore[misc, name-defined]
    """Ends a rerun at its time limit. It is not an `Exception`, so that a retry loop does not catch it."""


def describe_error(error: BaseException, callers: Callers) -> dict[str, Any]:
    error = _first_of_group(error)
    entries = _entries(error)
    own = [each for each in entries if callers.sources.has_frame(each.tb_frame)]
    del own[OUTER_FRAMES:-OUTER_FRAMES]
    facts = {
        "message": _message(error),
        "types": [f"{each.__module__}.{each.__name__}" for each in type(error).__mro__[:-2]],
        "frames": [_describe_frame(each, callers) for each in own],
        "module": str(entries[-1].tb_frame.f_globals.get("__name__")) if entries else "",
        "isWhileHandling": error.__context__ is not None,
    }
    if bytecode.can_read_origins():
        facts["origin"] = bytecode.origin(own[-1]) if own else "operation"
    if isinstance(error, VariantTimeout):
        facts["kind"] = "timeout"
    return facts


def describe_text(text: str) -> dict[str, Any]:
    """Describes a failure that has a report but no exception, such as a soft assertion."""
    return {"kind": "test", "message": _first_line(text)}


def _describe_frame(entry: TracebackType, callers: Callers) -> dict[str, Any]:
    file = entry.tb_frame.f_code.co_filename
    if callers.is_test_code(entry.tb_frame):
        role = "test"
    else:
        role = "applicationAmongTests" if callers.sources[file] is Role.TEST else "application"
    return {"file": callers.sources.shown(file), "line": max(entry.tb_lineno or 0, 0), "role": role}


def _first_of_group(error: BaseException) -> BaseException:
    group = getattr(error, "exceptions", None)
    is_group = isinstance(group, (list, tuple)) and group and isinstance(group[0], BaseException)
    return _first_of_group(group[0]) if group and is_group else error


def _entries(error: BaseException) -> list[TracebackType]:
    entries, entry = [], error.__traceback__
    while entry:
        entries.append(entry)
        entry = entry.tb_next
    return entries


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
    """Returns what pytest says about a failed comparison, without the values of its parts and the full diff."""
    lines = [line for line in text.partition("Full diff:")[0].splitlines()[1:] if line.strip()]
    return [line for line in lines if not re.match(r" \+  +(where|and) |\s*Use -v", line)][:MOST_EXPLANATION_LINES]
