"""Watches what the application returns to a test, so that the planner can tell whether it reported a failure."""

import inspect
import re
import sys
import zlib
from collections import Counter
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from enum import Enum
from itertools import islice
from types import FrameType
from typing import Any, Optional

from . import bytecode
from .callers import Callers
from .sources import Role

MOST_STEPS = 500
MOST_FIELDS = 40
#: This matches no digits, because IDs and dates differ from run to run.
WORDS = re.compile(r"[A-Za-z][A-Za-z _-]{0,39}")
UNCAUGHT = re.compile(r"^Traceback .*\n(?:  .*\n)+([\w.]+)(?::.*)?\s*\Z", re.MULTILINE)
RUNNERS = ("_pytest", "pytest_check", "unittest")


class Steps:
    """Records each call from the test into the application.

    `count_calls` returns the number of the application's API calls so far. It is None in the passing run.
    """

    def __init__(self, callers: Callers, count_calls: Optional[Callable[[], int]]) -> None:
        self.steps: list[dict[str, Any]] = []
        self.met_profiler = False
        self._phase = ""
        self._callers = callers
        self._count_calls = count_calls
        self._seen: Counter[str] = Counter()
        #: The frame of the last step, if it ended without returning. A profile function cannot tell an exception from a
        #: suspended coroutine, so the step is recorded as raised, and is removed if the same frame appears again.
        self._undecided: Optional[FrameType] = None

    @contextmanager
    def watching(self, phase: str) -> Iterator[None]:
        self._phase = phase
        roles, own_files = self._callers.sources, self._callers.own_files

        def on_event(frame: FrameType, event: str, value: Any) -> None:
            if event != "return" or not frame.f_back:
                return
            file = frame.f_back.f_code.co_filename
            if roles[file] is Role.TEST or file in own_files:
                with suppress(Exception):  # An error here would be raised in the code under test.
                    self._returned(frame, frame.f_back, value)

        # Another profiler is left alone, because it could not be put back.
        self.met_profiler = sys.getprofile() is not None
        if not self.met_profiler and bytecode.can_read_returns():
            sys.setprofile(on_event)
        try:
            yield
        finally:
            if not self.met_profiler:
                sys.setprofile(None)
            self._undecided = None

    def _returned(self, frame: FrameType, caller: FrameType, value: Any) -> None:
        code, package = frame.f_code, str(frame.f_globals.get("__name__")).partition(".")[0]
        if frame is self._undecided:
            self._seen[self.steps.pop()["key"].rpartition("#")[0]] -= 1
            self._undecided = None
        has_returned = bytecode.has_returned(frame)
        is_suspended = not has_returned and (value is not None or code.co_flags & inspect.CO_GENERATOR)
        if is_suspended or package in RUNNERS or len(self.steps) >= MOST_STEPS or self._callers.is_test_code(frame):
            return
        if self._callers.is_test_code(caller) and self._callers.is_callback(caller):
            return
        outcome: dict[str, Any] = _outcome(frame, value) if has_returned else {"raised": True}
        # A helper class of the tests may start the application's process, or use its test client.
        is_transport = self._callers.sources.is_transport(package)
        if not self._callers.is_test_code(caller) and (is_transport or not outcome or not has_returned):
            return
        if package == "scheduler0_mock":
            outcome = {"isControl": True}
        elif has_returned and "exitCode" not in outcome:  # A process reports a failure only by its exit code.
            outcome["flags"] = self._flags(_json(value) if "status" in outcome else value)
            outcome["words"] = _words(_texts_of_response(value) if "status" in outcome else _texts(value))
        place = f"{self._phase}:{caller.f_code.co_name}:{caller.f_lineno}:{code.co_name}"
        self._seen[place] += 1
        calls = self._count_calls() if self._count_calls else 0
        self.steps.append({"key": f"{place}#{self._seen[place]}", "calls": calls, **outcome})
        self._undecided = None if has_returned else frame

    def _flags(self, value: Any) -> dict[str, str]:
        kind = type(value)
        if issubclass(kind, dict):
            fields = value.items()
        elif issubclass(kind, tuple):
            fields = enumerate(value)
        else:
            fields = getattr(value, "__dict__", {}).items() if kind.__module__ != "builtins" else ()
        flags = {f".{name}": self._flag(each) for name, each in islice(fields, MOST_FIELDS) if str(name)[:1] != "_"}
        flags = {**flags, "value": self._flag(value), "": "null" if value is None else "object"}
        return {name: flag for name, flag in flags.items() if flag}

    def _flag(self, value: Any) -> Optional[str]:
        """Reduces a value to a word that can be compared between runs, or to None if it should not be compared.

        Only a variant's run returns `filled`. So a change from empty to filled counts, as when a list of errors gains
        an entry, and the opposite change does not.
        """
        kind = type(value)
        if kind is bool or issubclass(kind, Enum) or (kind is str and WORDS.fullmatch(value)):
            return str(value)
        if value is None or (kind in (int, str, list, tuple, dict, set) and not value):
            return "empty"
        return "filled" if self._count_calls else None


def _number(value: Any, *names: str) -> Optional[int]:
    for name in names:
        # The static lookup comes first, because a mock or a lazy proxy pretends to have every attribute.
        if inspect.getattr_static(value, name, None) is not None and isinstance(number := getattr(value, name), int):
            return int(number)
    return None


def _outcome(frame: FrameType, value: Any) -> dict[str, Any]:
    """Returns the status of an HTTP response, or the exit code of a process or a command-line entry point."""
    is_response = "response" in type(value).__name__.lower()
    if status := _number(value, "status_code", *(["status"] if is_response else [])):
        return {"status": status}
    process = frame.f_locals.get("self") if frame.f_code.co_name in ("communicate", "wait") else value
    code = _number(process, "returncode", "exit_code")
    if code is None:
        return {"exitCode": value} if frame.f_code.co_name == "main" and type(value) is int else {}
    errors = vars(process).get("stderr")
    uncaught = UNCAUGHT.search(errors.decode(errors="replace") if isinstance(errors, bytes) else str(errors))
    return {"exitCode": code, "uncaught": uncaught and uncaught[1]}


def _json(response: Any) -> Any:
    with suppress(Exception):
        if "json" in response.headers["Content-Type"] and not inspect.iscoroutinefunction(response.json):
            return response.json() if callable(response.json) else response.json
    return None


def _texts(value: Any) -> list[str]:
    fields = value.values() if type(value) is dict else value if type(value) is tuple else [value]
    return [each for each in islice(fields, MOST_FIELDS) if type(each) is str]


def _texts_of_response(response: Any) -> list[str]:
    """Returns the parts of a response that may show an error: its body, its redirect and its cookie's length."""
    texts = _texts(_json(response))
    with suppress(Exception):
        headers = response.headers
        cookie = headers.get("Set-Cookie") or str(getattr(response, "cookies", {}).get("messages", ""))
        # A cookie's value differs in each run, but its length does not.
        texts += [headers.get("Location", ""), "x" * len(cookie)]
        # A streamed body is not read, because the test could then no longer read it.
        if headers["Content-Type"].startswith(("text/html", "text/plain")):
            body = response.data if "Content-Length" in headers and hasattr(response, "get_data") else response.content
            texts.append(body.decode(errors="replace"))
    return texts


def _words(texts: list[str]) -> list[int]:
    """Returns checksums of the words that have no digit, because IDs, dates and tokens differ from run to run."""
    words = {word for text in texts for word in re.findall(r"[\w-]+", text) if not any(map(str.isdigit, word))}
    return sorted(zlib.crc32(word.encode()) for word in words)
