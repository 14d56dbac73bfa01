"""Tells ASGI applications, WSGI applications and functions apart by the number of arguments that they need."""

import inspect
from collections.abc import Iterator
from contextlib import suppress
from typing import Any, NamedTuple

from .overrides import Use, use_of_arguments

INTERFACES = {"function": "a function", "wsgi": "a WSGI application", "asgi": "an ASGI application"}
#: The usual names of the first and the second parameter.
_USUAL_NAMES = {"wsgi": [{"environ", "env"}, {"start_response"}], "asgi": [{"scope"}, {"receive"}]}
#: Other names of the last parameter, which a function's parameter may have too.
_LAST_NAMES = {"wsgi": ("respond", "start", "sr"), "asgi": ("send",)}


class Parameters(NamedTuple):
    """A summary of a signature. `required` counts the required positional parameters other than `headers`."""

    required: int = 1
    #: Whether the signature may belong to another interface, because it has enough optional parameters for that, or
    #: because its first parameter has an unusual name for WSGI or ASGI.
    is_ambiguous: bool = False
    has_headers: bool = False

    @property
    def interface(self) -> str:
        return {2: "wsgi", 3: "asgi"}.get(self.required, "function")


def parameters_of(target: Any) -> Parameters:
    """Reads the target's own signature or, if that has no required parameter and no `headers`, an inherited one.

    Some built-in functions have no signature, and get the defaults.
    """
    methods, signatures = [], []
    for each in _callables(target):
        with suppress(ValueError, TypeError):
            signatures.append(inspect.signature(each))
            methods.append(each)
    found = [
        _read(each)
        for place, each in enumerate(signatures)
        if place == 0 or _can_stand_for(each, signatures[0], overrides=methods[1:place])
    ]
    return next((each for each in found if each.required or each.has_headers), found[0] if found else Parameters())


def _can_stand_for(inherited: inspect.Signature, own: inspect.Signature, overrides: list[Any]) -> bool:
    """A subclass may supply arguments itself, so the number of inherited parameters alone makes no application."""
    parameters = _read(inherited)
    if parameters.required <= 1:
        return not parameters.has_headers or any(each.kind is each.VAR_KEYWORD for each in own.parameters.values())
    if parameters.interface == "function":
        return False
    names = [name.strip("_") for name in inherited.parameters]
    if any(name in usual for name, usual in zip(names, _USUAL_NAMES[parameters.interface])):
        return True
    uses = {use_of_arguments(each, parameters.required) for each in overrides}
    if not uses or Use.NEEDS_FEWER in uses:
        return False
    return Use.UNKNOWN not in uses or names[parameters.required - 1].startswith(_LAST_NAMES[parameters.interface])


def _callables(target: Any) -> Iterator[Any]:
    yield target
    # Sentry's middleware keeps `__call__` in a slot, and a subclass may pass `*args` on to its framework's class.
    for base in type(target).__mro__:
        call = vars(base).get("__call__")
        if inspect.isfunction(call) or inspect.ismemberdescriptor(call):
            yield call.__get__(target, base)


def _read(signature: inspect.Signature) -> Parameters:
    others = [each for each in signature.parameters.values() if each.name != "headers"]
    positional = [each for each in others if each.kind < each.VAR_POSITIONAL]
    required = sum(each.default is each.empty for each in positional)
    takes_more = len(positional) > max(required, 1) or any(each.kind is each.VAR_POSITIONAL for each in others)
    is_oddly_named = required > 1 and positional[0].name not in ("environ", "env", "scope")
    return Parameters(required, is_oddly_named or (takes_more and required < 3), "headers" in signature.parameters)
