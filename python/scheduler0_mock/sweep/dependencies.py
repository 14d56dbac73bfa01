"""Intercepts the calls that a test has declared with `must_succeed`, so that the sweep can make them fail."""

import asyncio
import inspect
import sys
from collections.abc import Callable
from contextlib import ExitStack
from typing import Any

from ..dependencies import RAISES, Dependency
from .sources import Sources

#: Maps each dependency's name to whether its last real call had to be awaited. The plain run at the start of a sweep
#: fills this in before any call has to fail.
_WAS_AWAITABLE: dict[str, bool] = {}


class _Intercepted:
    """Wraps a declared function. It forwards attributes, so that a test can still configure a mock and assert on it."""

    def __init__(self, original: Any, call: Callable[..., Any]) -> None:
        vars(self).update(__wrapped__=original, _intercepted_call=call)

    def __call__(self, /, *arguments: Any, **named: Any) -> Any:
        return self._intercepted_call(self.__wrapped__, arguments, named)

    def __get__(self, instance: Any, owner: Any = None) -> Any:
        bind = getattr(type(self.__wrapped__), "__get__", None)
        return _Intercepted(bind(self.__wrapped__, instance, owner), self._intercepted_call) if bind else self

    def __getattr__(self, name: str) -> Any:
        return getattr(self.__wrapped__, name)

    def __setattr__(self, name: str, value: Any) -> None:
        setattr(self.__wrapped__, name, value)

    @property  # type: ignore[misc]
    def __class__(self) -> Any:
        return self.__wrapped__.__class__


def intercept(dependency: Dependency, should_fail: Callable[[], bool], sources: Sources, undo: ExitStack) -> None:
    owner, attribute = dependency.owner, dependency.attribute

    async def fail_when_awaited() -> Any:
        return dependency.fail()

    def call(original: Any, arguments: Any, named: Any) -> Any:
        if not should_fail():
            result = original(*arguments, **named)
            _WAS_AWAITABLE[dependency.name] = inspect.iscoroutine(result) or asyncio.isfuture(result)
            return result
        return fail_when_awaited() if _fails_when_awaited(dependency, original) else dependency.fail()

    # The class is patched instead of the object in two cases: an object with __slots__ cannot take a new attribute, and
    # Python looks for __call__ only in the class.
    has_room = hasattr(owner, "__dict__") or inspect.ismemberdescriptor(inspect.getattr_static(owner, attribute, None))
    if not has_room or (attribute == "__call__" and not inspect.isclass(owner)):
        owner = type(owner)
    original = getattr(owner, attribute)
    if type(original) is _Intercepted:
        return
    if inspect.isclass(owner):
        original = inspect.getattr_static(owner, attribute)
    places = [(owner, attribute)]
    if inspect.ismodule(owner):
        # `from mail import send` has copied the function into the application's modules.
        importers = [each for each in list(sys.modules.values()) if each is not owner and sources.has_module(each)]
        places += [(each, name) for each in importers for name, value in vars(each).items() if value is original]
    for place, name in places:
        _replace(place, name, _Intercepted(original, call), undo)


def _fails_when_awaited(dependency: Dependency, function: Any) -> bool:
    if inspect.iscoroutinefunction(function) or hasattr(type(function), "assert_awaited"):
        return True
    if dependency.returns is RAISES or inspect.isawaitable(dependency.returns):
        return False
    if dependency.name in _WAS_AWAITABLE:
        return _WAS_AWAITABLE[dependency.name]
    # No real call has been seen, as when a single variant runs without a sweep. A decorator around a coroutine function
    # is then assumed to return the coroutine if a loop is running, and otherwise to run it itself.
    try:
        asyncio.get_running_loop()
    except RuntimeError:
        return False
    return inspect.iscoroutinefunction(inspect.unwrap(function))


def _replace(owner: Any, name: str, replacement: _Intercepted, undo: ExitStack) -> None:
    """Sets an attribute without the owner's `__setattr__`, which frozen dataclasses and mocks override."""
    base: Any = type if inspect.isclass(owner) else object
    was_inherited = name not in getattr(owner, "__dict__", [name])

    def restore() -> None:
        # If the test has undone a patch of its own, the wrapper is already gone and nothing must be restored.
        if getattr(owner, "__dict__", {name: replacement}).get(name) is not replacement:
            return
        if was_inherited:
            base.__delattr__(owner, name)
        else:
            base.__setattr__(owner, name, replacement.__wrapped__)

    base.__setattr__(owner, name, replacement)
    undo.callback(restore)
