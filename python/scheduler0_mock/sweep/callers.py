"""Tells who makes an API call, so that a sweep spares the calls of the test itself."""

import dis
import inspect
import os
import re
import sys
import sysconfig
from collections.abc import Callable
from functools import lru_cache
from pathlib import Path
from types import CodeType, FrameType, ModuleType
from typing import Any, Optional
from urllib.parse import quote

import pytest

from ..plugin.pytest_internals import fixture_definitions
from ..world import World

#: Packages that only carry a request; whoever calls them makes it.
TRANSPORTS = {"scheduler0", "scheduler0_mock", "requests", "urllib3", "urllib", "http", "aiohttp"}
TRANSPORTS |= {"httpx", "httpx2", "httpcore", "httpcore2"}
MOST_LINES = 6
HELPER_FILE = re.compile(r"conftest|test_.*|.*_test|_?(helper|factorie|fixture|util)s?|support")
LIBRARIES = tuple(sysconfig.get_path(name) + os.sep for name in ("stdlib", "purelib", "platlib"))


def is_library(file: str) -> bool:
    return file.startswith((*LIBRARIES, "<")) or "site-packages" in file


def is_transport(module: object) -> bool:
    return str(module).partition(".")[0] in TRANSPORTS


def is_project_code(frame: FrameType) -> bool:
    """The application's or the tests'."""
    return not is_library(frame.f_code.co_filename) and not is_transport(frame.f_globals.get("__name__"))


@lru_cache(maxsize=None)
def _is_helper_file(file: str) -> bool:
    path = Path(file)
    is_among_tests = path.parent.name in ("test", "tests") or "test" in path.stem
    return is_among_tests and HELPER_FILE.fullmatch(path.stem) is not None


@lru_cache(maxsize=None)
def _handles_errors(code: CodeType) -> bool:
    """Whether it has an `except` clause with a type. The instruction was renamed in Python 3.11."""
    return any(each.opname in ("CHECK_EXC_MATCH", "JUMP_IF_NOT_EXC_MATCH") for each in dis.get_instructions(code))


class Callers:
    """Tells the code of one test, its fixtures and its helpers from the code of the application."""

    def __init__(self, item: pytest.Item) -> None:
        self._item = item
        self._own: set[CodeType] = set()
        #: Whether a file has test code in it.
        self.test_files = _TestFiles(self._is_test_file)
        definitions = fixture_definitions(item)
        functions = [getattr(item, "function", None), *(each.func for many in definitions.values() for each in many)]
        self._application_is_elsewhere = False
        for function in filter(None, functions):
            function = inspect.unwrap(function)
            code = getattr(function, "__code__", None)
            if code and not is_library(code.co_filename) and not is_transport(function.__module__):
                self._add(code)
                self._application_is_elsewhere |= any(map(self._is_application, list(function.__globals__.values())))

    def _add(self, code: CodeType) -> None:
        """With its lambdas, comprehensions and inner functions, but not the classes that it defines."""
        self._own.add(code)
        self.test_files[code.co_filename] = True
        for inner in code.co_consts:
            if isinstance(inner, CodeType) and inner.co_flags & inspect.CO_NEWLOCALS:
                self._add(inner)

    def _is_test_file(self, file: str) -> bool:
        return file == str(self._item.path) or _is_helper_file(file)

    def _is_application(self, value: Any) -> bool:
        # By type() only: any attribute of a lazy proxy may raise.
        if not issubclass(type(value), (ModuleType, type, type(is_library))):
            return False
        module = inspect.getmodule(value)
        file = getattr(module, "__file__", None)
        return bool(
            module and file and not (is_library(file) or is_transport(module.__name__) or self._is_test_file(file))
        )

    def is_test_code(self, frame: FrameType) -> bool:
        code = frame.f_code
        if code in self._own:
            return True
        if not self._is_test_file(code.co_filename):
            return False
        if code.co_name.startswith("<") and code.co_name != "<lambda>" and frame.f_back:
            return self.is_test_code(frame.f_back)
        if "self" in frame.f_locals:
            return type(frame.f_locals["self"]) is getattr(self._item, "cls", None)
        # A function among the tests is a helper, unless it handles errors or the application is written there.
        if _handles_errors(code):
            return False
        arguments = [frame.f_locals.get(name) for name in code.co_varnames[: code.co_argcount]]
        return self._application_is_elsewhere or World in map(type, arguments)

    def is_callback(self, frame: FrameType) -> bool:
        """Whether the application has called this test code, such as a clock, in the middle of a call from the test."""
        is_in_application = False
        outer = frame.f_back
        while outer:
            if self.is_test_code(outer):
                if is_in_application:
                    return True
            elif is_project_code(outer):
                is_in_application = True
            outer = outer.f_back
        return False

    def place(self, frame: FrameType, line: int) -> str:
        return f"{os.path.relpath(frame.f_code.co_filename, self._item.config.invocation_params.dir)}:{line}"

    def describe_stack(self) -> str:
        """`test`, or the application's lines from the outermost to the one that makes the request."""
        frame: Optional[FrameType] = sys._getframe()
        while frame and is_transport(frame.f_globals.get("__name__")):
            frame = frame.f_back
        if frame and self.is_test_code(frame):
            return "test"
        places: list[str] = []
        while frame and not self.is_test_code(frame) and len(places) < MOST_LINES:
            if is_project_code(frame):
                places.append(self.place(frame, frame.f_lineno))
            frame = frame.f_back
        return quote(" via ".join(dict.fromkeys(reversed(places))), safe="/:") or "application"


class _TestFiles(dict[str, bool]):
    """A cache that is fast enough to be asked at every return."""

    def __init__(self, is_test_file: Callable[[str], bool]) -> None:
        self._is_test_file = is_test_file

    def __missing__(self, file: str) -> bool:
        return self.setdefault(file, self._is_test_file(file))
