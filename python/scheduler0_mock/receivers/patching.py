"""Shows the calls of another library's function, where it offers no signal for them."""

from collections.abc import Callable
from functools import wraps
from typing import Any

__tracebackhide__ = True
_LISTENERS = "scheduler0_mock_listeners"
#: Gets the arguments of a call, and may change them.
Listener = Callable[[list[Any], dict[str, Any]], None]


def call_before(owner: object, name: str, listener: Listener) -> bool:
    """Adds the listener to a function of `owner`, once. Returns False if there is no such function."""
    function = getattr(owner, name, None)
    listeners = getattr(function, "__dict__", {}).get(_LISTENERS, ())
    if function is None or listener in listeners:
        return function is not None

    @wraps(function)
    def listened_to(*arguments: Any, **keywords: Any) -> Any:
        positional = list(arguments)
        listener(positional, keywords)
        return function(*positional, **keywords)

    vars(listened_to)[_LISTENERS] = (*listeners, listener)
    setattr(owner, name, listened_to)
    return True
