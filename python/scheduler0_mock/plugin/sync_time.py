"""The option `sync_time`: Python's clock follows the world's."""

import threading
import time
from collections.abc import Callable
from typing import TYPE_CHECKING, Any, Dict

import pytest

from . import monotonic
from .options import fail, is_switched_on, marked
from .pytest_internals import add_last_finalizer

if TYPE_CHECKING:
    from ..world import World


class WorldTime:
    """Reads the time of a world.

    A frozen clock's time is kept between control calls. During a call, such as an advance whose webhook handlers read
    the time, and while the clock runs, each reading is a request to the server.
    """

    def __init__(self, world: "World") -> None:
        self.world = world
        self._call = world.call
        self._lock = threading.RLock()
        self._calls = 0
        self._is_reading = False
        self._is_current = False
        self.last_reading = 0
        world.call = self._tracked_call  # type: ignore[method-assign]

    def close(self) -> None:
        self.world.call = self._call  # type: ignore[method-assign]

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

    def time_ns(self) -> int:
        from ..errors import MockError
        from ..rows import Clock, read
        from ..world import start_call

        with self._lock:
            if not self._is_current and not self._is_reading:
                self._is_reading = True
                try:
                    clock = read(Clock, start_call(self.world, "GET", "clock")())
                    self.last_reading = round(clock.now.timestamp() * 1000) * 1_000_000
                    self._is_current = clock.mode == "frozen" and not self._calls
                except MockError:
                    pass  # pytest reads the time too, so this must not raise. The test's next call reports it.
                finally:
                    self._is_reading = False
            return self.last_reading


_TIME = pytest.StashKey[WorldTime]()


def _travel(item: pytest.Item) -> Callable[[], None]:
    """Makes time-machine return the time of the test's world, or the real time while the test has no world.

    The returned function undoes this. time-machine always stops its newest `travel`, so this one cannot be stopped
    before those that started later.
    """
    import time_machine

    def time_ns() -> int:
        source = item.stash.get(_TIME, None)
        return source.time_ns() if source else time_machine.escape_hatch.time.time_ns()

    travel = time_machine.travel(time_ns() / 1e9 + 1e6, tick=False)
    travel.start().time_ns = time_ns  # type: ignore[method-assign]
    if not monotonic.keep_running():
        travel.stop()
        fail("sync_time=True cannot keep time.monotonic() running in this interpreter: install 'time-machine>=3'")
    return travel.stop


def take_over(request: pytest.FixtureRequest) -> None:
    """Makes the world's time override an earlier fixture's `time_machine.travel`, until this fixture ends."""
    if _TIME in request.node.stash:
        request.addfinalizer(_travel(request.node))


def is_wanted(item: pytest.Item) -> bool:
    """Whether `sync_time` is on. An invalid marker is reported when its test is set up, not during collection."""
    try:
        return is_switched_on("sync_time", marked(item), item.config)
    except pytest.fail.Exception:
        return False


def pytest_scheduler0_mock_configure(item: pytest.Item, options: Dict[str, Any]) -> None:
    if is_switched_on("sync_time", options, item.config):
        try:
            import time_machine  # noqa: F401
        except ImportError:
            fail("sync_time=True needs time-machine: pip install 'scheduler0-mock[time]'")


def pytest_scheduler0_mock_world_ready(item: pytest.Item, world: "World") -> None:
    if is_switched_on("sync_time", marked(item), item.config) and _TIME not in item.stash:
        source = item.stash[_TIME] = WorldTime(world)
        add_last_finalizer(item, _travel(item))
        if time.time_ns() != source.last_reading:
            fail("sync_time=True cannot control the clock: remove other clock patches, or install 'time-machine<4'")


@pytest.hookimpl(tryfirst=True)
def pytest_scheduler0_mock_world_finished(item: pytest.Item) -> None:
    if _TIME in item.stash:
        item.stash[_TIME].close()
        del item.stash[_TIME]
