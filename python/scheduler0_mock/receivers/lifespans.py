"""The event loop and the state of an ASGI lifespan that the test has started."""

import asyncio
from collections.abc import Iterable, Iterator, Mapping
from types import FrameType, FunctionType
from typing import Any, NamedTuple, Optional

from .event_loops import Loop
from .wrappers import closure_of


class Lifespan(NamedTuple):
    state: Mapping[str, Any]
    loop: Loop


def given_lifespan(given: Any) -> Lifespan:
    """Reads the argument `lifespan` of `deliver_to`."""
    if isinstance(given, tuple) and len(given) == 2 and isinstance(given[0], Mapping) and isinstance(given[1], Loop):
        return Lifespan(*given)
    # The test clients of Litestar and Starlette have a portal to their loop while they run.
    portal: Any = getattr(given, "blocking_portal", None) or getattr(given, "portal", None)
    if not hasattr(portal, "call"):
        raise TypeError(
            "deliver_to(): lifespan= takes a TestClient inside its `with` block, or a pair of a state and an event "
            f"loop; this {type(given).__name__} is neither"
        )
    return Lifespan(getattr(given, "app_state", {}), portal.call(asyncio.get_running_loop))


def running_lifespan(layers: list[Any], loops: Iterable[Loop]) -> Optional[Lifespan]:
    """Finds the running lifespan of the outermost layer that has one.

    ASGI keeps no record of lifespans, so this searches the tasks' stacks for a call with a lifespan scope.
    """
    calls = [
        (frame, Lifespan(scope.get("state", {}), loop))
        for loop in loops
        for task in asyncio.all_tasks(loop)
        for frame, scope in _calls_with_lifespan_scope(task.get_coro())
    ]
    return next((lifespan for layer in layers for frame, lifespan in calls if _is_call_of(layer, frame)), None)


def _calls_with_lifespan_scope(coroutine: Any) -> Iterator[tuple[FrameType, dict[str, Any]]]:
    while frame := getattr(coroutine, "cr_frame", None):
        for value in list(frame.f_locals.values()):
            if type(value) is dict and type(value.get("type")) is str and value["type"] == "lifespan":
                yield frame, value
        coroutine = coroutine.cr_await


def _is_call_of(layer: Any, frame: FrameType) -> bool:
    variables = frame.f_locals
    owner = variables.get("self")
    # The owner may also be the test client that runs the layer.
    if owner is layer or getattr(owner, "__dict__", {}).get("app") is layer:
        return True
    if type(layer) is not FunctionType or frame.f_code is not layer.__code__:
        return False
    # Functions from one factory share a code object, so only their closures tell them apart.
    return all(variables.get(name) is value for name, value in closure_of(layer).items())
