"""Names the argument or call that may help when a handler fails on something that `deliver_to` has assumed."""

import inspect
import re
from collections.abc import Iterator

from .handling import Handling
from .interfaces import INTERFACES
from .targets import Target

#: How libraries refuse a connection that belongs to another thread or loop.
_OF_THREADS = re.compile(r"\b(thread|loop|greenlet)\b|is locked", re.IGNORECASE)


def no_response(target: Target) -> str:
    return f"the target of deliver_to() sent no response; {_other_interfaces(target)}"


def advice_without_path(target: Target) -> list[str]:
    """A function with further parameters is taken for an application, which needs a path."""
    if target.is_function or not target.is_ambiguous or not inspect.isroutine(target.application):
        return []
    kind = INTERFACES[target.interface]
    return [f'the target of deliver_to() counts as {kind}; if it is a function, pass interface="function"']


def advice_for(target: Target, handling: Handling) -> Iterator[str]:
    def raised(*kinds: type) -> bool:
        return any(isinstance(error, kinds) for error in handling.errors)

    if target.is_ambiguous and handling.errors:
        yield f"the signature of the target is ambiguous; {_other_interfaces(target)}"
    if handling.lacks_lifespan and raised(AttributeError):
        yield (
            "no running lifespan was found for the application; if it needs one, start it with "
            "`with TestClient(app) as client`; if it has been started, pass lifespan=client to deliver_to()"
        )
    if handling.is_outside_wait and any(_OF_THREADS.search(str(error)) for error in handling.errors):
        yield (
            "the webhook came outside an advance, so the handler ran beside the test, as in production; to run it on "
            "the test's thread and event loop, give its job a later startDate, and advance"
        )
    if handling.is_inside_loop and raised(RuntimeError):
        yield (
            "the synchronous handler ran inside the test's event loop; if it starts a loop of its own, as asyncio.run "
            "and Flask's async views do, use `await asyncio.to_thread(scheduler0_mock.advance, ...)`"
        )
    if not target.is_function and handling.response and handling.response.status in (400, 404, 421):
        yield (
            f"the application was called as {handling.webhook.scheme}://{handling.webhook.host}; if the route is "
            "right, but needs another host or a path prefix, pass host= or root_path= to deliver_to()"
        )


def _other_interfaces(target: Target) -> str:
    others = " or ".join(f'interface="{name}"' for name in INTERFACES if name != target.interface)
    return f"it was called as {INTERFACES[target.interface]}, and if it is none, pass {others} to deliver_to()"
