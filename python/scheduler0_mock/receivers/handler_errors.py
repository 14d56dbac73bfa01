"""The exceptions of a `deliver_to` handler, for a failed test's report."""

import os
import sysconfig
import traceback
from collections import Counter

from .receiver import MOST_ERRORS, Receiver

_MOST_SHOWN = 3
_LIBRARIES = (os.path.dirname(__file__) + os.sep, sysconfig.get_path("stdlib") + os.sep, "<")


def describe(receiver: Receiver) -> list[str]:
    """Returns the report's lines. Exceptions of the same type from the same line are shown once."""
    places = [(type(each), *map(tuple, traceback.extract_tb(each.__traceback__)[-1:])) for each in receiver.errors]
    counts, newest = Counter(places), dict(zip(places, receiver.errors))
    lines = []
    for place, error in list(newest.items())[:_MOST_SHOWN]:
        times = f" {counts[place]} times" if counts[place] > 1 else ""
        lines += [f"the webhook handler raised{times}:", *(f"  {line}" for line in _traceback(error).splitlines())]
    if len(newest) > _MOST_SHOWN:
        lines.append(f"and {len(newest) - _MOST_SHOWN} more from other places")
    if len(receiver.errors) == MOST_ERRORS:
        lines.append(f"only the last {MOST_ERRORS} exceptions are counted")
    return lines


def advice(receiver: Receiver, has_missed_webhooks: bool) -> list[str]:
    """What may help. `has_missed_webhooks` says whether the world has sent webhooks elsewhere."""
    lines = sorted(receiver.advice) + (receiver.advice_if_unused if has_missed_webhooks else [])
    if receiver.met_blocked_wait and receiver.errors:
        lines.append(
            "a synchronous call blocked the test's event loop, so the handler ran on another one; "
            "use `await scheduler0_mock.advance_async(...)` to advance, and a thread for any other call, "
            "as in `await asyncio.to_thread(scheduler0_mock.run, 1)`"
        )
    return lines


def _traceback(error: BaseException) -> str:
    """Formats a traceback from the application's first frame, leaving out the framework's frames before it."""
    first = error.__traceback__
    while first and _is_library(first.tb_frame.f_code.co_filename):
        first = first.tb_next
    return "".join(traceback.format_exception(type(error), error, first or error.__traceback__))


def _is_library(file: str) -> bool:
    return file.startswith(_LIBRARIES) or "site-packages" in file
