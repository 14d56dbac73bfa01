"""What the control API answers, as objects: members have the names of the API's, written Python's way."""

import json
import re
from dataclasses import MISSING, dataclass, field, fields, is_dataclass
from datetime import datetime, timedelta, timezone
from typing import Any, Callable, Dict, List, Optional, Type, TypeVar, Union, get_args, get_origin, get_type_hints

from .control import camel

#: A number; for the jobs of the second API a text, `flask:<id>`.
JobID = Union[int, str]


@dataclass(frozen=True)
class Clock:
    #: `real`, `frozen` or `ticking`.
    mode: str
    now: datetime
    #: When the next job runs.
    next_due: Optional[datetime] = None


@dataclass(frozen=True)
class Stopped:
    """A job that has no next run any more."""

    job_id: JobID
    reason: str


@dataclass(frozen=True)
class Planned:
    """What an advance would run of one job."""

    job_id: JobID
    fired: int
    first: datetime
    last: datetime


@dataclass(frozen=True)
class Advance:
    from_: datetime
    to: datetime
    fired: int
    succeeded: int = 0
    failed: int = 0
    stopped: List[Stopped] = field(default_factory=list)
    #: Of a dry run only.
    jobs: List[Planned] = field(default_factory=list)


@dataclass(frozen=True)
class Run:
    """A run to come."""

    job_id: JobID
    at: datetime
    spec: str
    executor_id: Optional[int] = None


@dataclass(frozen=True)
class RunNow:
    """How a run went that was asked for."""

    job_id: JobID
    at: datetime
    #: `success` or `failed`.
    state: str
    reason: Optional[str] = None
    #: Their ids.
    deliveries: List[int] = field(default_factory=list)


@dataclass(frozen=True)
class Schedule:
    """The next runs of one job, or why there are none."""

    job_id: JobID
    next: List[datetime]
    reason: Optional[str] = None


@dataclass(frozen=True)
class LastRun:
    at: datetime
    state: str
    attempts: int = 1


@dataclass(frozen=True)
class Job:
    id: JobID
    spec: str
    #: The spec as a sentence.
    words: Optional[str] = None
    data: Any = None
    timezone: Optional[str] = None
    executor_id: Optional[int] = None
    next: Optional[datetime] = None
    reason: Optional[str] = None
    last: Optional[LastRun] = None
    #: `active` or `inactive`. It is not compared, so that a `Job` written without it stays equal.
    status: Optional[str] = field(default=None, compare=False)


@dataclass(frozen=True)
class FunctionCall:
    """One call of a Flask-APScheduler job's function."""

    at: datetime
    #: A reference such as `tasks:tea`.
    func: str
    job_id: JobID
    args: List[Any] = field(default_factory=list)
    kwargs: Dict[str, Any] = field(default_factory=dict)


@dataclass(frozen=True)
class Difference:
    """Something that the real server does otherwise, met by a request."""

    name: str
    sentence: str = ""
    #: What to write so that both do the same.
    instead: Optional[str] = None
    count: int = 1
    #: The id of the first request that met it.
    first: Optional[int] = None


@dataclass(frozen=True)
class Violation:
    """Something that breaks the OpenAPI document."""

    #: `request` or `answer`.
    in_: str
    pointer: str
    sentence: str


@dataclass(frozen=True)
class IgnoredInput:
    """A body field or query parameter that the server ignores."""

    name: str
    #: Into the body, with `*` for any element; empty for a query parameter.
    pointer: str
    sentence: str
    #: The name that was probably meant.
    suggestion: Optional[str] = None


@dataclass(frozen=True)
class Message:
    """One half of an exchange, secrets masked."""

    headers: Dict[str, str]
    #: What the JSON says; another body as text.
    body: Any = None


@dataclass(frozen=True)
class Request:
    """A request that a client sent to the API."""

    id: int
    at: datetime
    method: str
    path: str
    status: Optional[int]
    query: Optional[str] = None
    operation: Optional[str] = None
    milliseconds: Optional[float] = None
    fault: Optional[str] = None
    differences: List[Difference] = field(default_factory=list)
    violations: List[Violation] = field(default_factory=list)
    #: What to do about it, where the server knows.
    hint: Optional[str] = None
    #: The rest only from `World.request`: both messages, and for an unknown path the operations that it resembles.
    request: Optional[Message] = None
    answer: Optional[Message] = None
    nearest: List[str] = field(default_factory=list)
    ignored: List[IgnoredInput] = field(default_factory=list)


@dataclass(frozen=True)
class Delivery:
    """One attempt to send a webhook."""

    id: int
    at: datetime
    job_ids: List[JobID]
    executor_id: Optional[int]
    attempt: int
    url: str
    status: Optional[int]
    #: `success` or `failed`.
    outcome: str
    reason: Optional[str] = None
    fault: Optional[str] = None
    milliseconds: Optional[float] = None
    #: Both messages, only from `World.delivery`.
    request: Optional[Message] = None
    answer: Optional[Message] = None


@dataclass(frozen=True)
class Fault:
    name: str
    fault: str
    matched: int = 0
    applied: int = 0
    #: None: without end.
    left: Optional[int] = None


@dataclass(frozen=True)
class Received:
    """What arrived at a sink."""

    id: int
    at: datetime
    method: str
    path: str
    headers: Any
    body: str = ""

    @property
    def json(self) -> Any:
        """The body, read as JSON. A job's `data` is the text that it was made with."""
        return json.loads(self.body)


Row = TypeVar("Row")


def read(kind: Type[Row], value: Dict[str, Any]) -> Row:
    """The row that a JSON object stands for; members this version does not know are left out."""
    members: Dict[str, Any] = {}
    for known in fields(kind):  # type: ignore[arg-type]
        member = value.get(camel(known.name))
        if member is not None:
            members[known.name] = _READERS[kind][known.name](member)
        elif known.default is MISSING and known.default_factory is MISSING:
            members[known.name] = None
    return kind(**members)


_RFC3339 = re.compile(r"(\d{4})-(\d\d)-(\d\d)T(\d\d):(\d\d):(\d\d)(?:\.(\d{1,6})\d*)?(?:Z|([-+])(\d\d):(\d\d))")


def instant(text: str) -> datetime:
    found = _RFC3339.fullmatch(text)
    if not found:
        raise ValueError(f"{text!r} is not an RFC 3339 date")
    year, month, day, hour, minute, second = map(int, found.groups()[:6])
    fraction, sign, hours, minutes = found.groups("0")[6:]
    offset = timedelta(hours=int(hours), minutes=int(minutes)) * (-1 if sign == "-" else 1)
    return datetime(year, month, day, hour, minute, second, int(fraction.ljust(6, "0")), timezone.utc) - offset


def _reader(kind: Any) -> Callable[[Any], Any]:
    if kind is datetime:
        return instant
    if is_dataclass(kind):
        return lambda value: read(kind, value)  # type: ignore[arg-type]
    if get_origin(kind) is list:
        element = _reader(get_args(kind)[0])
        return lambda value: [element(member) for member in value]
    if get_origin(kind) is Union and len(get_args(kind)) == 2 and type(None) in get_args(kind):
        return _reader(get_args(kind)[0])
    return lambda value: value


def text(instant: datetime) -> str:
    """As the API writes it."""
    return instant.isoformat().replace("+00:00", "Z")


def _shown(row: Any) -> str:
    """What a failed assertion prints of a row: members that say something, dates as the API writes them."""
    values = ((each.name, getattr(row, each.name)) for each in fields(row))
    said = (
        f"{name}={text(value) if isinstance(value, datetime) else repr(value)}"
        for name, value in values
        if value is not None and value != []
    )
    return f"{type(row).__name__}({', '.join(said)})"


_KINDS = [kind for kind in list(globals().values()) if isinstance(kind, type) and is_dataclass(kind)]
for _kind in _KINDS:
    setattr(_kind, "__repr__", _shown)

# Made here and now: libraries that stop the time put classes of their own in the place of `datetime` later.
_READERS: Dict[Any, Dict[str, Callable[[Any], Any]]] = {
    kind: {name: _reader(hint) for name, hint in get_type_hints(kind).items()} for kind in _KINDS
}
