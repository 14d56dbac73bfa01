"""Holds the code that reads bytecode. Bytecode differs between versions of Python, so each reader has a probe."""

import dis
import sys
from collections.abc import Callable, Iterator
from types import FrameType, TracebackType
from typing import Optional

from .probe import probe


def has_returned(frame: FrameType) -> bool:
    """Whether a profiler's `return` event is for a return. Python sends the same for an exception and a `yield`."""
    return dis.opname[frame.f_code.co_code[frame.f_lasti]] in ("RETURN_VALUE", "RETURN_CONST")


def origin(entry: TracebackType) -> str:
    """Returns what this entry of a traceback was executing: a `raise`, a `call` or another `operation`."""
    instruction = dis.opname[entry.tb_frame.f_code.co_code[entry.tb_lasti]]
    if entry.tb_next is None and instruction == "RAISE_VARARGS":
        return "raise"
    return "call" if "CALL" in instruction else "operation"


def _raises() -> None:
    raise KeyError


@probe
def can_read_returns() -> bool:
    def yields() -> Iterator[None]:
        yield

    def on_event(frame: FrameType, event: str, _: object) -> None:
        # The garbage collector may run other code at any time.
        if event == "return" and frame.f_globals is globals():
            seen.append(has_returned(frame))

    seen: list[bool] = []
    sys.setprofile(on_event)
    try:
        list(yields())
        (lambda: seen)()
        _raises()
    except KeyError:
        pass
    finally:
        sys.setprofile(None)
    return seen == [False, True, True, False]


@probe
def can_read_origins() -> bool:
    def origin_in(function: Callable[[], object]) -> Optional[str]:
        try:
            function()
        except (KeyError, ValueError) as error:
            assert error.__traceback__ and error.__traceback__.tb_next
            return origin(error.__traceback__.tb_next)
        return None

    return list(map(origin_in, [_raises, lambda: int("x"), lambda: {0: 0}[1]])) == ["raise", "call", "operation"]
