"""The world that an application reaches outside tests. Each test's world begins as a copy of it."""

from contextlib import suppress
from typing import Any, Optional, Union

from ..errors import MockError
from ..world import World, start_call

#: The lists in an exported state whose rows belong to a job, each with the field that holds the job's ID.
_OF_JOBS = {
    "jobs": "id", "attempts": "id", "executions": "jobId", "quotaStops": "jobId", "manualRuns": "jobId",
    "flaskJobs": "id", "flaskCalls": "jobId",
}

#: A Scheduler0 job has a number, and a Flask-APScheduler job a string.
JobID = Union[int, str]


class CopiedState(dict[str, Any]):
    """A seed that the plugin has copied from another world. Its jobs send no webhooks during the test's set-up."""


def copy_of(world: World) -> CopiedState:
    """Returns the world's state without its clock and settings."""
    return CopiedState({key: value for key, value in world.state().items() if key not in ("clock", "settings")})


class Writes:
    """Detects writes to a world by reading its request log."""

    def __init__(self, world: World) -> None:
        self._world = world
        self._last_request = 0
        self._has_any = False

    def has_any(self) -> bool:
        """Whether a request since the last `take` may have changed the world."""
        requests = self._world.call("GET", f"requests?since={self._last_request}&limit=100000")["requests"]
        self._last_request = max([self._last_request, *(each["id"] for each in requests)])
        self._has_any |= any(each["method"] != "GET" for each in requests)
        return self._has_any

    def take(self) -> bool:
        has_any, self._has_any = self.has_any(), False
        return has_any


class RunWorld:
    def __init__(self, world: World) -> None:
        self.world = world
        #: Whether this world's URL is an alias of a test's world, as it is while a test runs.
        self.is_aliased = False
        self._writes = Writes(world)
        self._state: Optional[dict[str, Any]] = None
        self._seeded_jobs = _job_ids(world.state())

    def state(self) -> Optional[dict[str, Any]]:
        """Returns the state without its clock and settings, or None if the application has changed nothing."""
        if not self.is_aliased:
            with suppress(MockError):
                if self._writes.take():
                    self._state = copy_of(self.world)
        return self._state

    def created_jobs(self) -> set[JobID]:
        return _job_ids(self.state() or {}) - self._seeded_jobs

    def remove_jobs(self, ids: set[JobID]) -> None:
        """Removes jobs without a trace, so that later jobs get the same IDs as if these had never existed."""
        state = self._state = dict(self.state() or {})
        # A schedule with a source is that of a Flask-APScheduler job, and has that job's number.
        numbers = {job["number"] for job in state.get("flaskJobs", []) if job["id"] in ids}
        state["schedules"] = [
            row for row in state.get("schedules", []) if row["jobId"] not in (numbers if row.get("source") else ids)
        ]
        state["timers"] = [
            row for row in state.get("timers", []) if row["name"] != "job-end" or row["subject"] not in ids
        ]
        for name, field in _OF_JOBS.items():
            state[name] = [row for row in state.get(name, []) if row[field] not in ids]
        with suppress(MockError):  # A test has ended the server.
            self.world.call("PUT", "state?mute=true", state)
        unmute(self.world)


def _job_ids(state: dict[str, Any]) -> set[JobID]:
    # After its last run, a Flask-APScheduler job is known only by its calls.
    return {row[_OF_JOBS[name]] for name in ("jobs", "flaskJobs", "flaskCalls") for row in state.get(name, [])}


def unmute(world: World) -> None:
    """Lets muted jobs send webhooks again.

    This bypasses `World.call`, which would run the handlers of `deliver_to` before the test asks for that.
    """
    with suppress(MockError):
        start_call(world, "DELETE", "mute")()
