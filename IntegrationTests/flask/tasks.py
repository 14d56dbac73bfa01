"""The functions that the jobs of the cases run in the real app. Each notes its call first."""

import threading
from datetime import datetime, timezone

clock = threading.Condition()
calls = []
sleepers = []


def note(func, args, kwargs):
    with clock:
        now = datetime.now(timezone.utc).isoformat().replace("+00:00", "Z")
        calls.append({"func": func, "at": now, "args": list(args), "kwargs": kwargs})


def hello(*args, **kwargs):
    note("tasks:hello", args, kwargs)


def fail(*args, **kwargs):
    note("tasks:fail", args, kwargs)
    raise RuntimeError("no tea left")


def slow(*args, **kwargs):
    """Takes 90 seconds of the clock that the cases move."""
    note("tasks:slow", args, kwargs)
    with clock:
        end = datetime.now(timezone.utc).timestamp() + 90
        sleepers.append(end)
        clock.wait_for(lambda: datetime.now(timezone.utc).timestamp() >= end, timeout=60)
        sleepers.remove(end)
