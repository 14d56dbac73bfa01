"""Passes a result from one thread to another. A `Future` would cost more than a typical handler."""

from collections.abc import Callable
from concurrent.futures import Future
from typing import Generic, Optional, TypeVar, Union

from .threads import Signal, new_lock

__tracebackhide__ = True
Result = TypeVar("Result")


class Outcome(Generic[Result]):
    """The part of `Future` that a single waiting thread needs."""

    _value: Result

    def __init__(self) -> None:
        self.error: Optional[BaseException] = None
        self._claim = new_lock()
        self._settled = Signal()

    def claim(self) -> bool:
        """Returns True to the first caller only, who then runs the work or withdraws it."""
        return self._claim.acquire(blocking=False)

    def set_result(self, value: Result) -> None:
        self._value = value
        self._settled.set()

    def set_exception(self, error: BaseException) -> None:
        self.error = error
        self._settled.set()

    def wait(self, seconds: float) -> bool:
        """Call either this or `result`, and only once."""
        return self._settled.wait(seconds)

    def result(self) -> Result:
        self._settled.wait()
        if self.error is not None:
            raise self.error
        return self._value

    def settle(self, work: Callable[[], Result]) -> None:
        """Runs `work` and stores its result or exception, unless the outcome has been claimed."""
        if self.claim():
            settle(self, work)


def settle(outcome: "Union[Outcome[Result], Future[Result]]", work: Callable[[], Result]) -> None:
    try:
        outcome.set_result(work())
    except BaseException as error:
        outcome.set_exception(error)
