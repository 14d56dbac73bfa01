"""`follow_clock`: in local development, this process has the time of a running mock's world."""

import json
import os
import sys
import threading
import time
from contextlib import closing, suppress
from http.client import HTTPConnection, HTTPException, HTTPSConnection
from importlib.metadata import PackageNotFoundError, version
from traceback import walk_stack
from typing import Any, Optional
from urllib.parse import urlsplit

from .errors import MockError
from .printing import printable
from .rows import instant

#: The mock responds within ten seconds even if its clock does not move.
_RESPONSE_SECONDS = 30
#: How long the application's start waits for the mock.
_START_SECONDS = 2
#: The pause before the next attempt while the mock is not listening, and after any other failure.
_RESTART_SECONDS, _FAILURE_SECONDS = 0.05, 5

_follower: Optional["_Follower"] = None


def follow_clock(url: Optional[str] = None) -> None:
    """Makes `datetime.now()` and `time.time()` follow a world's clock, in all threads and in forked processes.

    `url` is the world's base URL, by default `SCHEDULER0_BASE_URL`. While no mock answers there, the time is real.
    Monotonic clocks and timers always are. Under pytest, and when it is called again, it does nothing.
    """
    global _follower
    if _follower or _is_under_pytest():
        return
    try:
        is_usable = int(version("time-machine").partition(".")[0]) >= 3
    except PackageNotFoundError:
        is_usable = False
    if not is_usable:  # Earlier releases stop the monotonic clock too.
        raise MockError("follow_clock() needs time-machine 3: pip install 'time-machine>=3' (Python 3.10 or later)")
    _follower = _Follower(url or os.environ.get("SCHEDULER0_BASE_URL") or os.environ.get("SCHEDULER0_MOCK_URL"))
    _follower.start()
    os.register_at_fork(after_in_child=_follower.start)


def _is_under_pytest() -> bool:
    """pytest's variables would also be those of a program that a test has started, and time-machine imports pytest."""
    frames = (frame for top in sys._current_frames().values() for frame, _ in walk_stack(top))
    return any(str(frame.f_globals.get("__name__")).startswith("_pytest.") for frame in frames)


class _NoMock(Exception):
    """A server has responded that will not let this process follow it."""


class _Follower:
    def __init__(self, url: Optional[str]) -> None:
        import time_machine

        parts = urlsplit(url or f"http://127.0.0.1:{os.environ.get('SCHEDULER0_MOCK_PORT') or 7070}")
        if parts.scheme not in ("http", "https") or not parts.hostname:
            raise MockError("follow_clock() needs an http or https URL, such as http://127.0.0.1:7070")
        self._address = parts.netloc.rpartition("@")[2]  # A login is neither sent nor printed.
        self._path = parts.path.rstrip("/").removesuffix("/api/v1")
        self._url = f"{parts.scheme}://{self._address}{self._path}"
        self._connect = HTTPSConnection if parts.scheme == "https" else HTTPConnection
        self._said = ""
        self._has_followed = False
        self._real_time = time_machine.escape_hatch.time.time
        # The travel never stops, because starting or stopping it can fail another thread that is reading the time.
        self._traveller = time_machine.travel(time.time()).start()
        self._show(None)

    def start(self) -> None:
        """Returns when the process has the world's time, or has said why not."""
        settled = threading.Event()
        threading.Thread(target=self._run, args=(settled,), name="scheduler0-mock clock", daemon=True).start()
        if not settled.wait(_START_SECONDS):
            self._use_real_time("no response")

    def _run(self, settled: threading.Event) -> None:
        """A connection also ends while a debugger has paused this process, so only a new one shows that the mock
        is gone.
        """
        while True:
            self._has_followed, pause = False, _RESTART_SECONDS
            try:
                self._follow(settled)
            except _NoMock as error:
                self._use_real_time(str(error))
                return settled.set()
            except (OSError, HTTPException) as error:
                if not self._has_followed and not isinstance(error, TimeoutError):
                    is_restart = isinstance(error, ConnectionError)
                    self._use_real_time("it is not running" if is_restart else str(error))
                    settled.set()
                    pause = _RESTART_SECONDS if is_restart else _FAILURE_SECONDS
            time.sleep(pause)

    def _follow(self, settled: threading.Event) -> None:
        """Each request acknowledges the last move, and waits for the next."""
        path = f"{self._path}/__admin/clock/followers/{os.urandom(8).hex()}"
        headers = {"Content-Type": "application/json"}
        move = None
        with closing(self._connect(self._address, timeout=_RESPONSE_SECONDS)) as connection:
            while True:
                connection.request("PUT", path, json.dumps({"move": move}).encode(), headers)
                response = connection.getresponse()
                body = _object(response.read())
                # The token goes only to a server that asks for it in the mock's words.
                token = os.environ.get("SCHEDULER0_MOCK_TOKEN")
                if token and body.get("error") == "the control API needs a token" and "Authorization" not in headers:
                    headers["Authorization"] = f"Bearer {token}"
                elif body.get("error") == "the server is stopping":
                    raise ConnectionAbortedError
                elif response.status != 200 or "clock" not in body:
                    reason = "; ".join(str(body[name]) for name in ("error", "hint") if name in body)
                    raise (HTTPException if response.status >= 500 else _NoMock)(reason or f"status {response.status}")
                elif body["move"] != move:
                    move, self._has_followed = body["move"], True
                    self._take(body["clock"])
                    settled.set()

    def _take(self, clock: dict[str, Any]) -> None:
        now = instant(clock["now"]).isoformat() if "now" in clock else None
        self._show(now, is_frozen=clock["mode"] == "frozen")
        if clock.get("rate", 1) == 1:
            self._say(f"this process follows the clock of {self._url}")
        else:
            self._say(f"this process falls behind the clock of {self._url}, whose rate is not 1")

    def _use_real_time(self, reason: str) -> None:
        self._show(None)
        self._say(f"this process keeps the real time, because it cannot follow a mock at {self._url}: {reason}")

    def _show(self, now: Optional[str], is_frozen: bool = False) -> None:
        # A datetime would also change the process's time zone, and a float would lose a microsecond.
        self._traveller.move_to(self._real_time() if now is None else now, tick=not is_frozen)
        time.time()  # A ticking clock starts at its first reading.

    def _say(self, text: str) -> None:
        if text != self._said:
            self._said = text
            # A fork could copy `sys.stderr` while its lock is held.
            with suppress(OSError):
                os.write(2, printable(f"scheduler0-mock: {text}\n").encode())


def _object(body: bytes) -> dict[str, Any]:
    try:
        value = json.loads(body)
    except ValueError:
        return {}
    return value if isinstance(value, dict) else {}
