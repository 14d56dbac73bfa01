"""The option `sync_time`: Python's clock follows the world's."""

import threading
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from datetime import datetime
from typing import TYPE_CHECKING, Any, Dict, Optional

import pytest

from . import monotonic
from .options import EXEC, START, fail, is_switched_on, marked
from .pytest_internals import add_last_finalizer, running_test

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


class WiderFixtures:
    """A pytest plugin that gives a class's, a module's or a session's fixture the time at which a world starts.

    Such a fixture is set up before the test's world, which then begins with a copy of the jobs that it has created.
    """

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any, request: pytest.FixtureRequest) -> Iterator[None]:
        start = _start_of_worlds(request) if fixturedef.scope != "function" else None
        if start is None:
            yield
            return
        import time_machine

        travel = time_machine.travel(start, tick=False)
        traveller = travel.start()
        monotonic.keep_running()  # The test reports a failure.
        has_ended = False
        # Finalizers run in reverse order, so this one follows the fixture's teardown.
        request.addfinalizer(lambda: None if has_ended else travel.stop())
        yield
        # If the fixture has begun a travel of its own, `stop` would end that one.
        traveller.shift(1)
        if time.time() == start + 1:
            travel.stop()
            has_ended = True


def _start_of_worlds(request: pytest.FixtureRequest) -> Optional[float]:
    """When the worlds in a fixture's scope start, if the fixture is set up for a test that waits for such a time."""
    from ..control import rfc3339
    from ..errors import MockError
    from .run_servers import start_for_run

    item = running_test(request.config)
    if not item or _TIME in item.stash or "scheduler0_mock" not in getattr(item, "fixturenames", ()):
        return None
    # The test's own set-up reports a wrong marker, a missing package or a missing server.
    with suppress(pytest.fail.Exception, ImportError, MockError, ValueError):
        options = marked(request.node)
        if is_wanted(item) and marked(item).get("clock") != "real":
            import time_machine  # noqa: F401

            now = options.get("now", None if request.config.stash[EXEC].get("clock") else START)
            if now is None:
                clock = start_for_run(request.config)._control("GET", "clock")
                if clock["mode"] == "real":
                    return None
                now = clock["now"]
            return datetime.fromisoformat(rfc3339(now).replace("Z", "+00:00")).timestamp()
    return None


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
