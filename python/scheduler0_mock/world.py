"""A world: a database, a clock, ids and a record of its own, under a URL of its own."""

import os
import re
from contextlib import suppress
from datetime import datetime, timedelta
from functools import partial
from typing import Any, Callable, Dict, List, Literal, Mapping, Optional, Sequence, Union
from urllib.parse import quote

from . import control, trust
from .cancellation import Cancellation
from .control import Duration, Instant, iso8601, members, query, rfc3339
from .dependencies import RAISES, declare
from .errors import MockError, ServerError
from .files import read_bytes, real_files
from .flask_settings import normalized
from .forwarding import RECEIVERS, forward
from .printing import warn
from .rows import (
    Advance, Clock, Delivery, Difference, Fault, FunctionCall, Job, JobID, Received, Request, Run, RunNow, Schedule, read,
)
from .sdk import import_sdk, sdk_level

# pytest shows the line of the test, not those of this file.
__tracebackhide__ = True
#: The most rows that the server gives at once.
ALL = 100_000
_QUICKSTART = {
    "accountId": 123, "apiKey": "api-key", "apiSecret": "api-secret", "username": "username", "password": "password",
}


class _FromSeed(str):
    """Marks an argument that was left out. Its value is that of the quickstart seed."""


class World:
    """A world by its URL, such as `http://127.0.0.1:7070/worlds/x`; that of a server alone is its default world.

    Jobs and executors may be given by their id, or as what the SDK or this class answered. Dates are `datetime` (in UTC
    unless they say otherwise) or strings; durations `timedelta`, seconds or strings such as `1h30m`.
    """

    def __init__(
        self, url: str, token: Optional[str] = None, explain: Optional[Callable[[], None]] = None,
        api_level: Optional[str] = None,
    ) -> None:
        #: The base URL for clients of the API.
        self.url = url.rstrip("/").removesuffix("/api/v1")
        self._token = token
        self._explain = explain
        self._begin: Optional[Callable[["World"], None]] = None
        self._api_level = api_level
        #: Whether the API level has been chosen already, so that `client` leaves it alone.
        self._has_api_level = False
        self._has_handler = False
        self._login: Optional[Dict[str, Any]] = None

    def call(self, method: str, path: str, body: Any = None, taken: "tuple[int, ...]" = ()) -> Any:
        """Any call of the control API by its path, such as `clock/advance`; answers its JSON."""
        if method != "GET" and path.lstrip("/").startswith(("state", "reset", "snapshots")):
            self._login = None
        send = partial(control.call, f"{self.url}/__admin/{path.lstrip('/')}", method, body, self._token, taken)
        receiver = RECEIVERS.get(self.url)
        try:
            return receiver.wait(send) if receiver and (method != "GET" or "atLeast=" in path) else send()
        except ServerError:
            if self._explain:
                self._explain()
            raise

    # The API under test

    def client(
        self, api_key: Optional[str] = _FromSeed("api-key"), api_secret: Optional[str] = _FromSeed("api-secret"),
        account_id: Optional[str] = _FromSeed("123"), username: Optional[str] = None, password: Optional[str] = None,
    ) -> Any:
        """A client of the official SDK, by default with the seed's first usable credential.

        The world uses the API level of the installed SDK unless another was chosen.
        """
        sdk = import_sdk()
        if not self._has_api_level:
            self.settings(api_level=self._api_level or sdk_level() or "1.2")
        login = self._seed_login(None if isinstance(api_key, _FromSeed) else api_key)
        api_key, api_secret, account_id = (
            login[name] if isinstance(given, _FromSeed) else given
            for name, given in [("apiKey", api_key), ("apiSecret", api_secret), ("accountId", account_id)])
        if username:
            api_key = api_secret = None
        client = sdk.NewClient(self.url, "v1", api_key, api_secret, account_id, username, password)
        # A proxy that the environment names is not for a server on this machine.
        client.session.trust_env = False
        client.session.verify = trust.verification(self.url)
        return client

    @property
    def ca_file(self) -> Optional[str]:
        """The path of the certificate that HTTPS clients must trust; None without TLS, or for a remote server."""
        return trust.ca_file(self.url)

    def check_decoded(self, value: Any, *, request: Any = None, ignore: Sequence[str] = ()) -> None:
        """Raises AssertionError if `value`, an SDK's result, lacks or changes a field of the latest successful response.

        `request` selects another response, by its row or ID. `ignore` names the fields that are left out on purpose.
        """
        with real_files():
            from .decoded import check

        check(partial(self.call, "POST", "decoded"), value, getattr(request, "id", request), ignore)

    @property
    def environment(self) -> Dict[str, str]:
        """The connection as environment variables, those that `scheduler0-mock exec` exports."""
        login = self._seed_login()
        return {
            "SCHEDULER0_BASE_URL": self.url, "SCHEDULER0_API_KEY": login["apiKey"],
            "SCHEDULER0_API_SECRET": login["apiSecret"], "SCHEDULER0_ACCOUNT_ID": login["accountId"],
            "SCHEDULER0_USERNAME": login["username"], "SCHEDULER0_PASSWORD": login["password"],
            **trust.variables(self.url),
        }

    def _seed_login(self, api_key: Optional[str] = None) -> Dict[str, str]:
        """The quickstart values stand in where the seed has no credential, or the control API is off."""
        try:
            login = self.call("GET", "login" + query(api_key=api_key)) if api_key else self._login or self.call("GET", "login")
        except MockError:
            login = {}
        return {name: str(login.get(name) or default) for name, default in _QUICKSTART.items()}

    # Time

    def clock(self) -> Clock:
        return read(Clock, self.call("GET", "clock"))

    @property
    def now(self) -> datetime:
        return self.clock().now

    def freeze(self, at: Optional[Instant] = None) -> Clock:
        """Stops the clock, at that instant or at the one it shows."""
        return self._set_clock("frozen", at)

    def tick(self, rate: int = 1, at: Optional[Instant] = None) -> Clock:
        """Lets the clock run from that instant, `rate` times as fast as a real one."""
        return self._set_clock("ticking", at, rate=rate)

    def unfreeze(self) -> Clock:
        """Back to the real time."""
        return self._set_clock("real", None)

    def _set_clock(self, mode: str, at: Optional[Instant], **more: Any) -> Clock:
        now = None if at is None else rfc3339(at)
        return read(Clock, self.call("PUT", "clock", members({"mode": mode, "now": now, **more})))

    def advance(
        self, to: Union[Instant, timedelta, Literal[0], None] = None, *, next: Optional[int] = None,
        dry_run: bool = False, wait_for_workers: bool = False, **by: Any,
    ) -> Advance:
        """Runs everything that falls due, each at its own instant, and answers when all has settled.

        How far: `days=7, hours=1` (as `timedelta` has them, or one), `"7d"` or `"1mo"`, `to=` an instant, or `next=3`: to the third instant
        from now at which a job runs. A dry run moves nothing and tells what would run.

        With `wait_for_workers`, the clock stays at each run of a local executor until its result is reported, for at most
        the webhook timeout.
        """
        if not by and (to == 0 or isinstance(to, str) and not re.match(r"\s*\d{4}-", rfc3339(to))):
            to, by = None, {"by": to}
        if (to is not None) + (next is not None) + bool(by) != 1 or isinstance(to, (int, float)):
            raise TypeError("advance() takes one of: a duration such as days=7, to=, next=")
        duration = to if isinstance(to, timedelta) else by["by"] if list(by) == ["by"] else _duration("advance", by, '; to= moves to a date, and advance("1mo") by the calendar') if by else None
        instant = None if to is None or isinstance(to, timedelta) else rfc3339(to)
        body = members({"by": duration, "to": instant, "next": next, "dry_run": dry_run})
        if wait_for_workers:
            body["waitForWorkers"] = wait_for_workers
        return read(Advance, self.call("POST", "clock/advance", body))

    async def advance_async(
        self, to: Union[Instant, timedelta, Literal[0], None] = None, *, next: Optional[int] = None,
        dry_run: bool = False, wait_for_workers: bool = False, **by: Any,
    ) -> Advance:
        """`advance` for asyncio tests: the event loop keeps running, and handles the webhooks."""
        import asyncio

        with real_files():
            from .receivers.waiters import in_thread

        advance = partial(self.advance, to, next=next, dry_run=dry_run, wait_for_workers=wait_for_workers, **by)
        cancellation = Cancellation()
        if wait_for_workers:  # If this task is cancelled, the worker's may be too, and would never report.
            advance = partial(cancellation.run, advance)
        receiver = RECEIVERS.get(self.url)
        try:
            return await (receiver.wait_async(advance) if receiver else in_thread(advance))
        except asyncio.CancelledError:
            cancellation.cancel()
            raise

    # Jobs

    def jobs(self) -> List[Job]:
        page = self.call("GET", "jobs" + query(limit=ALL))
        if page["total"] > len(page["jobs"]):
            raise ValueError(f"the world has {page['total']:,} jobs and jobs() lists {ALL:,} at most; state() has them all")
        return [read(Job, row) for row in page["jobs"]]

    def upcoming(self, **within: float) -> List[Run]:
        """The runs to come: `upcoming(days=1)`."""
        rows = self.call("GET", "schedule" + query(for_=iso8601(_duration("upcoming", within or {"days": 1})), limit=100_000))
        if rows.get("truncated"):
            raise ValueError("more than 100,000 runs are due in that period; ask for a shorter one")
        return [read(Run, row) for row in rows["runs"]]

    def schedule(self, job: Any, count: int = 5) -> Schedule:
        """The next runs of one job, or why there are none."""
        return read(Schedule, self.call("GET", f"jobs/{_id(job)}/schedule" + query(count=count)))

    def run(self, job: Any) -> RunNow:
        """Runs a job now, whatever its plan, which stays."""
        return read(RunNow, self.call("POST", f"jobs/{_id(job)}/run"))

    # What happened

    def requests(
        self, *, method: Optional[str] = None, path: Optional[str] = None, operation: Optional[str] = None,
        status: Optional[int] = None, limit: int = ALL, since: Optional[int] = None,
        at_least: Optional[int] = None, within: Optional[Duration] = None,
    ) -> List[Request]:
        """What clients sent to the API, oldest first; with `at_least`, waits until there are so many.

        With `limit`, only the newest.
        """
        filters = query(
            method=method, path=path, operation=operation, status=status, limit=limit, since=since, at_least=at_least,
            within=_wait(at_least, within))
        return [read(Request, row) for row in _log(self.call("GET", "requests" + filters, taken=(408,)), "requests", limit)]

    def deliveries(
        self, *, job: Any = None, executor: Any = None, outcome: Optional[str] = None, limit: int = ALL,
        since: Optional[int] = None, at_least: Optional[int] = None, within: Optional[Duration] = None,
    ) -> List[Delivery]:
        """The webhooks sent, oldest first; with `at_least`, waits until there are so many. With `limit`, the newest."""
        filters = query(
            job=None if job is None else _id(job), executor=None if executor is None else _id(executor),
            outcome=outcome, limit=limit, since=since, at_least=at_least, within=_wait(at_least, within))
        return [read(Delivery, row) for row in _log(self.call("GET", "deliveries" + filters, taken=(408,)), "deliveries", limit)]

    def request(self, request: Any) -> Request:
        """One request with its messages, by its row or its id."""
        return read(Request, self.call("GET", f"requests/{_id(request)}"))

    def delivery(self, delivery: Any) -> Delivery:
        """One webhook with its messages, by its row or its id."""
        return read(Delivery, self.call("GET", f"deliveries/{_id(delivery)}"))

    def differences(self) -> List[Difference]:
        """Where requests met something that the real server does otherwise."""
        return [read(Difference, row) for row in self.call("GET", "differences")["differences"]]

    def function_calls(self, name: Optional[str] = None) -> List[FunctionCall]:
        """The calls that Flask-APScheduler's jobs made of one function, such as `tasks:tea`, or of all; oldest first."""
        path = "functions" if name is None else f"functions/{_segment(name)}"
        return [read(FunctionCall, row) for row in _log(self.call("GET", path + query(limit=ALL)), "calls", ALL)]

    def sink(self, name: str) -> "Sink":
        """A receiver for webhooks that keeps what arrives."""
        return Sink(self, name)

    # What is to happen

    def deliver_to(
        self, target: Any, path: Optional[str] = None, secret: Optional[str] = None, *, interface: Optional[str] = None,
        lifespan: Any = None, host: Optional[str] = None, root_path: Optional[str] = None,
    ) -> None:
        """Sends this world's webhooks to an ASGI or WSGI application, a function or a base URL; None ends that.

        Executors keep their path and query, whatever their host. With `path`, executor 456 calls that path, and with
        `secret` it sends that secret. A function gets the webhook's JSON, and its `headers` if it has that parameter.

        `interface` is "asgi", "wsgi" or "function". `lifespan` is the running `TestClient`, or a pair of a state and an
        event loop. `host` is the `Host` that the handler sees, and `root_path` the prefix that it is mounted under.
        """
        forward(self, target, path, secret, interface=interface, lifespan=lifespan, host=host, root_path=root_path)
        self._has_handler = True

    def _report_handler_error(self, message: str) -> None:
        with suppress(MockError):  # The world may have ended.
            start_call(self, "POST", "test/handler-error", {"message": message})()

    def must_succeed(self, owner: Any, name: str, error: Any = None, *, returns: Any = RAISES) -> None:
        """Tells a sweep that the handler must not acknowledge a webhook when `owner.name()` has raised `error`.

        With `returns`, the failed call returns that value instead of raising.
        `owner` is an object, a class or a module. A plain run is unaffected.
        """
        declare(self.url, owner, name, error, returns)

    def fault(self, name: str, **parameters: Any) -> Fault:
        """Switches a fault of the catalogue on: `fault("status", status=503, times=1, where={"path": "/jobs"})`."""
        return read(Fault, self.call("PUT", f"faults/{_segment(name)}", members(control.with_http_headers(parameters))))

    def faults(self) -> List[Fault]:
        return [read(Fault, row) for row in self.call("GET", "faults")["faults"]]

    def end_faults(self, name: Optional[str] = None) -> None:
        """Switches one fault off, or all."""
        self.call("DELETE", f"faults/{_segment(name)}" if name else "faults")

    def outcomes(self, executor: Any, *results: Union[str, Mapping[str, Any], Sequence[Any]], then: str = "success") -> None:
        """How an executor's next runs end, in place of real calls: `outcomes(456, "failure", "timeout")`."""
        script = [{"result": result} if isinstance(result, str) else members(result) for result in _each(results)]
        self.call("PUT", f"executors/{_id(executor)}/outcomes", {"outcomes": script, "then": then})

    def end_outcomes(self, executor: Any) -> None:
        """Sends the executor's webhooks again. `outcomes(…, then="live")` does so when its results are used up."""
        self.call("DELETE", f"executors/{_id(executor)}/outcomes")

    def function(
        self, name: str, result: str = "success", message: Optional[str] = None, delay: Optional[Duration] = None,
    ) -> None:
        """Sets what a function of Flask-APScheduler's jobs does: `success`, `raises` (with `message`) or `missing`.

        `delay` is how long a call takes on the world's clock.
        """
        stub = self.call("PUT", f"functions/{_segment(name)}", members({"result": result, "message": message, "delay": delay}))
        if stub.get("warning"):
            warn(stub["warning"], stacklevel=2)

    def prompts(self, *stubs: Union[Mapping[str, Any], Sequence[Any]]) -> None:
        """Stubs the AI endpoints: `prompts({"prompt": "Envía*", "jobs": [{"cronExpression": "0 9 * * 1"}]})`.

        The first match wins, and the grammar answers other prompts. The stubs replace those of an earlier call.
        """
        self.call("PUT", "prompts", {"answers": list(_each(stubs))})

    def tasks(self, mode: str, delay: Optional[Duration] = None) -> None:
        """How async tasks move: `immediate`, `after` (a delay in each state) or `manual`."""
        self.call("PUT", "tasks", members({"mode": mode, "delay": delay}))

    def move_task(self, request_id: str, state: int, output: Optional[str] = None) -> None:
        """In the mode `manual`: to state 1, 2 (done) or 3 (failed, with that output)."""
        self.call("POST", f"tasks/{request_id}", members({"state": state, "output": output}))

    # The whole

    def settings(self, **changes: Any) -> Dict[str, Any]:
        """`api_level`, `profile`, `quirks`, `deliveries`, `execution_quota`, `lease_ttl`: changes those given, answers all."""
        if changes.get("api_level") is not None:
            self._api_level = changes["api_level"] = str(changes["api_level"])
        body = members(normalized(changes)) or None
        settings: Dict[str, Any] = self.call("PUT" if body else "GET", "settings", body)
        return settings

    def state(self) -> Dict[str, Any]:
        """All that the world holds, in the form of a seed file."""
        state: Dict[str, Any] = self.call("GET", "state")
        return state

    def load(self, state: "Union[Mapping[str, Any], bytes, str, os.PathLike[str]]") -> None:
        """Replaces the world's contents with a seed or a `state()`: a mapping, a file's path, or a file's bytes."""
        self.call("PUT", "state", read_bytes(state) if isinstance(state, (str, os.PathLike)) else control.seed_body(state))

    def snapshot(self, name: str = "snapshot") -> "Snapshot":
        self.call("PUT", f"snapshots/{_segment(name)}")
        return Snapshot(self, name)

    def begin(self, how: Callable[["World"], None]) -> None:
        """Prepares the world: now, and after each reset."""
        self._begin = how
        how(self)

    def reset(self) -> None:
        """Back to how the world began, in pytest to what the test was given."""
        self.call("POST", "reset")
        if self._begin:
            self._begin(self)

    def __repr__(self) -> str:
        return f"World({self.url!r})"


class Snapshot:
    """What a world was, to go back to."""

    def __init__(self, world: World, name: str) -> None:
        self.name = name
        self._world = world

    def restore(self) -> None:
        self._world.call("POST", f"snapshots/{_segment(self.name)}/restore")

    def forget(self) -> None:
        self._world.call("DELETE", f"snapshots/{_segment(self.name)}")


class Sink:
    """A receiver for webhooks; it answers 200 unless told otherwise."""

    def __init__(self, world: World, name: str) -> None:
        self.name = name
        #: The address for executors.
        self.url = f"{world.url}/__sink/{_segment(name)}"
        self._world = world
        self._path = f"sinks/{_segment(name)}"

    def received(self, limit: int = ALL) -> List[Received]:
        """What has arrived, oldest first; with `limit`, only the newest."""
        return [read(Received, row) for row in _log(self._world.call("GET", self._path + query(limit=limit)), "received", limit)]

    def wait(self, count: int = 1, timeout: Duration = 5) -> List[Received]:
        """Waits until that many have arrived and answers what has; a TimeoutError says how many came in time."""
        filters = query(at_least=count, within=iso8601(timeout), limit=ALL)
        rows = _log(self._world.call("GET", self._path + filters, taken=(408,)), "received", ALL)
        if len(rows) < count:
            raise TimeoutError(f"the sink {self.name!r} got {len(rows)} of {count} requests in time")
        return [read(Received, row) for row in rows]

    def answer(self, *answers: Union[int, Mapping[str, Any], Sequence[Any]]) -> None:
        """What it answers to the next requests, the last one to all that follow: `answer(500, 200)`."""
        script = [{"status": each} if isinstance(each, int) else members(each) for each in _each(answers)]
        self._world.call("PUT", self._path, {"answers": script})

    def forget(self) -> None:
        self._world.call("DELETE", self._path)


# The plugin's access to a world. These are not methods, because every public method is promised to users.


def start_call(
    world: World, method: str, path: str, body: Any = None, on_headers: Optional[Callable[["set[str]"], None]] = None,
    headers: Optional[Mapping[str, str]] = None,
) -> Callable[[], Any]:
    """Sends a control call, and returns the function that waits for its result. It runs no handler of `deliver_to`."""
    url = f"{world.url}/__admin/{path}"
    return control.start(url, method, body, world._token, on_headers=on_headers, more_headers=headers)


def begin_teardown(world: World) -> None:
    """Keeps the requests of a test's fixtures from calling its handler, whose patches may have ended."""
    if world._has_handler:
        with suppress(MockError):  # The test may have ended its server.
            start_call(world, "POST", "test/teardown")()


def note_set_up(world: World, login: Dict[str, Any]) -> None:
    """Notes that a test's set-up has chosen the API level and returned the login, so that `client` needs no call."""
    world._has_api_level, world._login = True, login


def _log(page: Dict[str, Any], name: str, limit: int) -> List[Any]:
    """The rows of a log. Warns if there were more than it returns, unless the caller's limit is the reason."""
    rows: List[Any] = page[name]
    if page.get("warning"):
        warn(page["warning"], stacklevel=3)
    if page.get("evicted") and len(rows) < limit:
        warn(f"this list is incomplete: the server has evicted the {page['evicted']:,} oldest entries of its log", stacklevel=3)
    elif page["total"] > len(rows) and limit == ALL:
        warn(f"this list has {len(rows):,} of {page['total']:,} entries", stacklevel=3)
    return rows


def _duration(method: str, units: Dict[str, Any], alternative: str = "") -> timedelta:
    known = ["weeks", "days", "hours", "minutes", "seconds", "milliseconds", "microseconds"]
    for name in units:
        if name not in known:
            raise TypeError(
                f"{method}() has no argument {name}: a duration has {', '.join(known)}; "
                f"months and years are not accepted{alternative}")
    return timedelta(**units)


def _segment(name: str) -> str:
    return quote(name, safe="")


def _each(things: Sequence[Any]) -> Sequence[Any]:
    """Those given one by one, or as one list."""
    return things[0] if len(things) == 1 and isinstance(things[0], (list, tuple)) else things


def _wait(at_least: Optional[int], within: Optional[Duration]) -> Optional[str]:
    return None if at_least is None else iso8601(5 if within is None else within)


def _id(thing: Any) -> str:
    """The id of a job or an executor: itself, or the `id` of an object or of the SDK's dictionary."""
    if isinstance(thing, Mapping):
        row = thing if "id" in thing else thing.get("data")
        if not isinstance(row, Mapping):
            raise TypeError(f"no id in {thing}: a new job's id is in the output of client.get_async_task(…), and in jobs()")
        thing = row["id"]
    return _segment(str(getattr(thing, "id", thing)))
