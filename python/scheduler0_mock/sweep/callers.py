"""Works out who makes each API call, so that the sweep injects no faults into the test's own calls."""

import dis
import inspect
import linecache
import re
import sys
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import dropwhile, islice, takewhile
from pathlib import Path
from types import CodeType, FrameType, FunctionType, ModuleType
from typing import Any, Optional
from urllib.parse import quote

import pytest

from .. import receivers
from ..files import real_files
from ..plugin.pytest_internals import fixture_definitions
from ..world import World
from .sources import Role, sources_of

MOST_LINES = 6
_HELPER_FILE = re.compile(r"_?(helper|factorie|fixture|util)s?|support")


@lru_cache(maxsize=None)
def _handles_errors(code: CodeType) -> bool:
    """Whether the function has `suppress`, or an `except` clause with a type."""
    with real_files():
        lines = [linecache.getline(code.co_filename, number) for _, number in dis.findlinestarts(code) if number]
    return "suppress" in code.co_names or any(re.match(r"\s*except\b(?!\s*:)", line) for line in lines)


class Callers:
    """Tells the code of one test, its fixtures and its helpers from the code of the application."""

    def __init__(self, item: pytest.Item) -> None:
        self.sources = sources_of(item.config)
        #: The files that have the test or one of its fixtures in them.
        self.own_files = {str(item.path)}
        self._item = item
        self._own: set[CodeType] = set()
        self._application_is_elsewhere = False
        #: The modules whose imports have been searched for the application.
        self._searched: set[str] = set()
        definitions = fixture_definitions(item)
        functions = [getattr(item, "function", None), *(each.func for many in definitions.values() for each in many)]
        for function in map(inspect.unwrap, filter(None, functions)):
            code = getattr(function, "__code__", None)
            if code and self.sources[code.co_filename] is not Role.LIBRARY:
                self._add(code)
                self._search_imports(function.__globals__)

    def _add(self, code: CodeType) -> None:
        """Marks a function as test code, with its lambdas and inner functions but not the classes that it defines."""
        self._own.add(code)
        self.own_files.add(code.co_filename)
        for inner in code.co_consts:
            if isinstance(inner, CodeType) and inner.co_flags & inspect.CO_NEWLOCALS:
                self._add(inner)

    def _search_imports(self, names: dict[str, Any]) -> None:
        """Looks for the application among what a module of the tests imports, also through its helpers."""
        name = str(names.get("__name__"))
        if self._application_is_elsewhere or name in self._searched:
            return
        self._searched.add(name)
        imported = [*map(_module_of, list(names.values())), *map(sys.modules.get, _imports(names.get("__file__")))]
        for module in imported:
            role = self.sources.role_of_module(module)
            if role is Role.APPLICATION and vars(module)["__file__"] not in self.own_files:
                self._application_is_elsewhere = True
            elif role is Role.TEST:
                self._search_imports(vars(module))

    def is_test_code(self, frame: FrameType) -> bool:
        code = frame.f_code
        if code in self._own:
            return True
        if self.sources[code.co_filename] is not Role.TEST and code.co_filename != str(self._item.path):
            return False
        if self.sources.stated:
            return Path(code.co_filename) not in self.sources.stated
        if code.co_name.startswith("<") and code.co_name != "<lambda>" and frame.f_back:
            return self.is_test_code(frame.f_back)
        if "self" in frame.f_locals and type(frame.f_locals["self"]) is getattr(self._item, "cls", None):
            return True
        # Any other function in a test file counts as a helper, unless it handles errors or the application itself seems
        # to be defined in the test files.
        if _handles_errors(code):
            return False
        if self._application_is_elsewhere or _HELPER_FILE.fullmatch(Path(code.co_filename).stem):
            return True
        arguments = [frame.f_locals.get(name) for name in code.co_varnames[: code.co_argcount]]
        return "self" not in frame.f_locals and World in map(type, arguments)

    def is_callback(self, frame: FrameType) -> bool:
        """Whether the application has called this test code, such as a clock, in the middle of a call from the test."""
        is_in_application = False
        for outer in _outwards(frame.f_back):
            if self.is_test_code(outer):
                if is_in_application:
                    return True
            elif self.sources.has_frame(outer):
                is_in_application = True
        return False

    def describe_stack(self) -> str:
        """Returns `test`, or else the application's lines from the outermost to the one that makes the request."""
        frames = list(dropwhile(self.sources.is_transport_frame, _outwards(sys._getframe())))
        if frames and self.is_test_code(frames[0]):
            return "test"
        return quote(self._lines(takewhile(lambda frame: not self.is_test_code(frame), frames)), safe="/:")

    def describe_handler_stack(self) -> str:
        return self._lines(handler_frames(sys._getframe()))

    def _lines(self, frames: Iterable[FrameType]) -> str:
        own = islice(filter(self.sources.has_frame, frames), MOST_LINES)
        lines = [f"{self.sources.shown(frame.f_code.co_filename)}:{frame.f_lineno}" for frame in own]
        return " via ".join(dict.fromkeys(reversed(lines))) or "application"


def handler_frames(frame: FrameType) -> Iterator[FrameType]:
    """Yields a handler's frames, innermost first.

    It stops at the webhook receiver, because the frames beyond that may be those of the test.
    """
    return takewhile(lambda each: each.f_globals.get("__package__") != receivers.__name__, _outwards(frame))


def _outwards(frame: Optional[FrameType]) -> Iterator[FrameType]:
    """Yields a frame and its callers up to pytest's runner. A script that launched pytest is not the application."""
    while frame and frame.f_globals.get("__name__") != pytest.CallInfo.__module__:
        yield frame
        frame = frame.f_back


def _module_of(value: Any) -> Optional[ModuleType]:
    # Only type() is safe here: any attribute of a lazy proxy may raise.
    return inspect.getmodule(value) if issubclass(type(value), (ModuleType, type, FunctionType)) else None


@lru_cache(maxsize=None)
def _imports(file: Optional[str]) -> list[str]:
    """Lists the modules that a file imports, since an object such as a Flask app does not show its module."""
    return re.findall(r"^\s*(?:from|import) ([\w.]+)", "".join(linecache.getlines(file or "")), re.MULTILINE)
