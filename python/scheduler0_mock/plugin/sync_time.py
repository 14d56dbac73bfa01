"""The option `sync_time`: Python's clock follows the world's."""

import threading
import time
from typing import TYPE_CHECKING, Any, Dict, Optional

import pytest

from . import monotonic
from .options import fail, is_switched_on, marked
from .pytest_internals import fixture_definitions

if TYPE_CHECKING:
    from ..world import World


class SyncedClock:
    """Makes time-machine return the world's time.

    A frozen clock's time is kept between control calls. During a call, such as an advance whose webhook handlers read
    the time, and while the clock runs, each reading is a request to the server.
    """

    def __init__(self, world: "World") -> None:
        import time_machine

        self.world = world
        self._call = world.call
        self._lock = threading.RLock()
        self._calls = 0
        self._is_reading = False
        self._is_current = False
        self._nanoseconds = 0
        expected = self._time_ns()
        self._travel = time_machine.travel(expected / 1e9 + 1e6, tick=False)
        self._travel.start().time_ns = self._time_ns  # type: ignore[method-assign]
        monotonic.keep_running()
        world.call = self._tracked_call  # type: ignore[method-assign]
        if time.time_ns() != self._nanoseconds:
            self.stop()
            fail("sync_time=True cannot control the clock: remove other clock patches, or install 'time-machine<4'")

    def stop(self) -> None:
        self.world.call = self._call  # type: ignore[method-assign]
        self._travel.stop()

    def _tracked_call(self, *arguments: Any, **keywords: Any) -> Any:
        self._count(1)
        try:
            return self._call(*arguments, **keywords)
        finally:
            self._count(-1)

    def _count(self, change: int) -> None:
        with self._lock:
            self._calls += change
            self._is_current = False

    def _time_ns(self) -> int:
        from .. import control
        from ..errors import MockError
        from ..rows import Clock, read

        with self._lock:
            if not self._is_current and not self._is_reading:
                self._is_reading = True
                try:
                    clock = read(Clock, control.call(f"{self.world.url}/__admin/clock", "GET", token=self.world._token))
                    self._nanoseconds = round(clock.now.timestamp() * 1000) * 1_000_000
                    self._is_current = clock.mode == "frozen" and not self._calls
                except MockError:
                    pass  # pytest reads the time too, so this must not raise. The test's next call reports it.
                finally:
                    self._is_reading = False
            return self._nanoseconds


_CLOCK = pytest.StashKey[Optional[SyncedClock]]()


def pytest_collection_finish(session: pytest.Session) -> None:
    """Sets the world up before the test's other function-scoped fixtures, so that they see its time."""
    for item in session.items:
        names = getattr(item, "fixturenames", [])
        if "scheduler0_mock" in names and _may_sync(item):
            definitions = fixture_definitions(item)
            names.sort(key=lambda name: 1 if name == "scheduler0_mock" else _rank(definitions.get(name)))


def _may_sync(item: pytest.Item) -> bool:
    """A wrong marker is reported when its test is set up, not during collection."""
    try:
        return is_switched_on("sync_time", marked(item), item.config)
    except pytest.fail.Exception:
        return False


def _rank(definitions: Optional[list[Any]]) -> int:
    return 0 if definitions and definitions[-1].scope != "function" else 2


def pytest_scheduler0_mock_configure(item: pytest.Item, options: Dict[str, Any]) -> None:
    if is_switched_on("sync_time", options, item.config):
        try:
            import time_machine  # noqa: F401
        except ImportError:
            fail("sync_time=True needs time-machine: pip install 'scheduler0-mock[time]'")


def pytest_scheduler0_mock_world_ready(item: pytest.Item, world: "World") -> None:
    if is_switched_on("sync_time", marked(item), item.config) and not item.stash.get(_CLOCK, None):
        item.stash[_CLOCK] = SyncedClock(world)


@pytest.hookimpl(tryfirst=True)
def pytest_scheduler0_mock_world_finished(item: pytest.Item) -> None:
    clock = item.stash.get(_CLOCK, None)
    if clock:
        item.stash[_CLOCK] = None
        clock.stop()
