"""Starts this package's own threads, even while a test patches `threading`. Import it before any test runs."""

import socket
import threading
from collections.abc import Callable
from typing import Optional

_Event, _Condition, _Lock = threading.Event, threading.Condition, threading.Lock


class _Thread(threading.Thread):
    # Inherited methods would follow a patch such as `threading.Thread.start`.
    __init__ = threading.Thread.__init__
    start = threading.Thread.start
    run = threading.Thread.run
    join = threading.Thread.join


def has_green_threads() -> bool:
    """Whether gevent or eventlet has replaced the socket type, so that one greenlet runs while another waits."""
    return socket.socket.__module__.startswith(("gevent", "eventlet"))


def new_lock() -> threading.Lock:
    return threading.Lock() if has_green_threads() else _Lock()


class Signal:
    """Wakes one thread, now or at its next wait. It costs a fraction of what an `Event` or a `Future` does."""

    def __init__(self) -> None:
        self._lock = new_lock()
        self._lock.acquire()

    def set(self) -> None:
        try:
            self._lock.release()
        except RuntimeError:  # It is set already.
            return

    def wait(self, seconds: Optional[float] = None) -> bool:
        return self._lock.acquire(timeout=-1 if seconds is None else min(seconds, threading.TIMEOUT_MAX))


def new_event() -> threading.Event:
    event = _Event()
    if threading.Lock is not _Lock and not has_green_threads():
        vars(event)["_cond"] = _Condition(_Lock())  # With a mock for its lock, `wait` can miss a `set` and hang.
    return event


def start_thread(purpose: str, work: Callable[..., object], *arguments: object) -> threading.Thread:
    kind = threading.Thread if has_green_threads() else _Thread
    thread = kind(target=work, args=arguments, name=f"scheduler0-mock {purpose}", daemon=True)
    if kind is _Thread and (threading.Event is not _Event or threading.Lock is not _Lock):
        vars(thread)["_started"] = new_event()  # With a mock here, the thread would seem to have started already.
    thread.start()
    return thread
