"""What happened in a world, for the person who looks at a test that failed: what explains it, and no more."""

from collections import Counter
from typing import Any, Dict, Iterator, List, Optional

from .errors import MockError, Refused
from .rows import Delivery, Message, Request, text
from .world import World

REQUESTS, WEBHOOKS, CHARACTERS = 8, 5, 300


def tell(world: World) -> str:
    """A few lines; also when the server is gone."""
    lines: List[str] = []
    for part in (_clock, _requests, _webhooks, _faults, _ignored, _breaches):
        try:
            lines += part(world)
        except Refused:
            continue  # A server that does not serve this call.
        except MockError as error:
            return "\n".join([*lines, str(error)])
    return "\n".join(lines)


def breaches(world: World) -> Dict[str, List[str]]:
    """What a strict test must not meet, by name: a difference from the real server, a breach of the OpenAPI document."""
    met = {each.name: [each.sentence, *filter(None, [each.instead])] for each in world.differences()}
    for request in world.requests():
        for each in request.violations:
            met[f"{_title(request)}, {each.in_} {each.pointer}"] = [each.sentence]
    return met


def _breaches(world: World) -> Iterator[str]:
    met = breaches(world)
    if met:
        yield "differences from the real server, and contract violations:"
    for name, words in met.items():
        yield f"  {name}: " + "\n      ".join(words)


def _ignored(world: World) -> Iterator[str]:
    lines = [f"  {row.method} {row.path}: {each.sentence}" for row in world.requests() for each in row.ignored]
    if lines:
        yield "ignored input:"
    yield from dict.fromkeys(lines)


def _clock(world: World) -> Iterator[str]:
    clock = world.clock()
    due = f"next run {text(clock.next_due)}" if clock.next_due else "no upcoming run"
    yield f"clock: {clock.mode}, {text(clock.now)}; {due}"
    if not clock.next_due:
        yield from (f"  job {job.id}, `{job.spec}`: {job.reason}" for job in world.jobs()[:WEBHOOKS] if job.reason)


def _requests(world: World) -> Iterator[str]:
    requests = world.requests(limit=REQUESTS + 1)
    if not requests:
        yield f"requests: none; a client reaches this world at {world.url}"
        return
    yield "requests:" if len(requests) <= REQUESTS else f"requests, the last {REQUESTS}:"
    for request in requests[-REQUESTS:]:
        yield f"  {request.status or '---'} {_title(request)}{_by(request.fault)}"
        if not request.fault and (request.status or 0) >= 400:
            yield from (f"      {line}" for line in _refusal(world.request(request)))


def _refusal(request: Request) -> Iterator[str]:
    """What the client was told, and what would have been right."""
    yield from _words(request.answer)
    if request.nearest:
        yield f"did you mean {request.nearest[0]}?"
    elif request.hint:
        yield request.hint


def _webhooks(world: World) -> Iterator[str]:
    """Those that failed alike are one line, with what the last of them was answered."""
    alike: Dict[str, List[Delivery]] = {}
    arrived: Dict[str, int] = Counter()
    for each in world.deliveries():
        jobs = ", ".join(map(str, each.job_ids))
        place = each.url.replace(f"{world.url}/__sink/", "the sink ")
        if each.outcome == "success":
            arrived[place] += 1
        else:
            alike.setdefault(f"job {jobs} to {place}: {each.reason}{_by(each.fault)}", []).append(each)
    if arrived:
        yield "webhooks that arrived: " + ", ".join(f"{count} at {place}" for place, count in arrived.items())
    if alike:
        yield "webhooks that failed:"
    for words, those in list(alike.items())[-WEBHOOKS:]:
        yield f"  {text(those[-1].at)} {words}" + (f", {len(those)} times" if len(those) > 1 else "")
        yield from (f"      {line}" for line in _words(world.delivery(those[-1]).answer))


def _faults(world: World) -> Iterator[str]:
    faults = world.faults()
    if faults:
        yield "faults:"
    for fault in faults:
        applied = "once" if fault.applied == 1 else f"{fault.applied} times"
        left = "" if fault.left is None else f", {fault.left} left"
        yield f"  {fault.name}: applied {applied}{left}"


def _words(answer: Optional[Message]) -> Iterator[str]:
    body: Any = answer.body if answer else None
    words = str(body.get("data", body) if isinstance(body, dict) else body or "").strip()
    if words:
        yield words if len(words) <= CHARACTERS else f"{words[:CHARACTERS]}…"


def _by(fault: Optional[str]) -> str:
    return f"  (fault {fault})" if fault else ""


def _title(request: Request) -> str:
    path = request.path[len("/api/v1") :] if request.path.startswith("/api/v1/") else request.path
    return f"{request.method} {path}" + (f"?{request.query}" if request.query else "")
