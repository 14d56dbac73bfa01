"""The ini option `scheduler0_mock_scoped_jobs`: the jobs of a class's or module's fixture end with that fixture.

It is not the default, because a job is attributed by the moment at which it appears. An application that creates its
job once, in a cached factory or on a thread, looks the same as a fixture that would create it again.
"""

import sys
import threading
from collections.abc import Iterator
from contextlib import contextmanager, nullcontext, suppress
from dataclasses import dataclass
from typing import Any, Optional

import pytest

from ..printing import encodable, printable
from .options import SCOPED_JOBS
from .run_world import JobID, RunWorld


def _sees_imports() -> bool:
    """Whether an import calls the private function that `JobScopes` wraps."""
    from unittest.mock import patch

    machinery: Any = sys.modules["importlib._bootstrap"]
    with suppress(AttributeError), patch.object(machinery, "_find_and_load", wraps=machinery._find_and_load) as spy:
        with suppress(ImportError):
            __import__("scheduler0_mock_has_no_such_module")
        return bool(spy.called)
    return False


@dataclass(eq=False)
class _Fixture:
    """One use of a fixture, from its set-up to its teardown."""

    name: str
    has_ended: bool = False


class JobScopes:
    """A pytest plugin that tracks which fixture created each job.

    With the option off it removes no jobs, and only mentions the inherited jobs in a failed test's report.
    """

    def __init__(self, run_world: RunWorld, is_on: bool) -> None:
        if is_on and not _sees_imports():
            raise pytest.UsageError(f"{SCOPED_JOBS} cannot see the imports of this Python; remove that option")
        self._run_world = run_world
        self._is_on = is_on
        self._lock = threading.RLock()
        #: The fixtures whose code is running, innermost last.
        self._running: list[_Fixture] = []
        self._imports = 0
        #: Maps each job's ID to the fixture that created it, or to None if the job lasts for the whole run.
        self._owners: dict[JobID, Optional[_Fixture]] = {}

    @pytest.hookimpl(hookwrapper=True)
    def pytest_fixture_setup(self, fixturedef: Any, request: pytest.FixtureRequest) -> Iterator[None]:
        if fixturedef.scope == "function":
            yield
            return
        fixture = _Fixture(fixturedef.argname)

        def end() -> None:
            fixture.has_ended = fixturedef.scope != "session"
            self._leave(fixture)

        # Finalizers run in reverse order, so these two enclose the fixture's teardown.
        request.addfinalizer(end)
        self._enter(fixture)
        with self._watching_imports() if self._is_on and fixturedef.scope != "session" else nullcontext():
            yield
        self._leave(fixture)
        request.addfinalizer(lambda: self._enter(fixture))

    @pytest.hookimpl(tryfirst=True)
    def pytest_runtest_setup(self) -> None:
        self._remove_ended_jobs()

    @pytest.hookimpl(hookwrapper=True)
    def pytest_runtest_makereport(self) -> Iterator[None]:
        outcome: Any = yield
        if not (self._is_on or outcome.excinfo) and outcome.get_result().failed and (ended := self._ended_jobs()):
            text = (
                f"Jobs were created during fixtures that have ended: {', '.join(dict.fromkeys(ended.values()))}.\n"
                f"They are copied into later tests. To end them with their fixture, set {SCOPED_JOBS} = true."
            )
            outcome.get_result().sections.append(("scheduler0-mock copied jobs", encodable(printable(text))))

    def _enter(self, fixture: _Fixture) -> None:
        with self._lock:
            self._attribute_new_jobs(self._owner)
            self._running.append(fixture)

    def _leave(self, fixture: _Fixture) -> None:
        with self._lock:
            self._attribute_new_jobs(self._owner)
            self._running.remove(fixture)
            self._remove_ended_jobs()

    @property
    def _owner(self) -> Optional[_Fixture]:
        return self._running[-1] if self._running and not self._imports else None

    def _attribute_new_jobs(self, owner: Optional[_Fixture]) -> None:
        self._owners = {job: self._owners.get(job, owner) for job in self._run_world.created_jobs()}

    def _ended_jobs(self) -> dict[JobID, str]:
        return {job: owner.name for job, owner in self._owners.items() if owner and owner.has_ended}

    def _remove_ended_jobs(self) -> None:
        if self._is_on and not self._run_world.is_aliased and (ended := self._ended_jobs()):
            self._run_world.remove_jobs(set(ended))
            self._attribute_new_jobs(self._owner)

    @contextmanager
    def _watching_imports(self) -> Iterator[None]:
        """Keeps jobs that are created during an import from being attributed to the running fixture.

        Python has no hook for the end of an import, but every first import of a module calls `_find_and_load`.
        """
        machinery: Any = sys.modules["importlib._bootstrap"]
        original = machinery._find_and_load

        def find_and_load(*arguments: Any, **keywords: Any) -> Any:
            __tracebackhide__ = True
            with self._importing():
                return original(*arguments, **keywords)

        with pytest.MonkeyPatch.context() as patch:
            patch.setattr(machinery, "_find_and_load", find_and_load)
            yield

    @contextmanager
    def _importing(self) -> Iterator[None]:
        with self._lock:
            owner, self._imports = self._owner, self._imports + 1
            if self._imports == 1:
                self._attribute_new_jobs(owner)
        try:
            yield
        finally:
            with self._lock:
                if self._imports == 1:
                    self._attribute_new_jobs(None)
                self._imports -= 1
