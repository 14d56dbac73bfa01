"""Finds the applications inside middleware."""

import inspect
from collections.abc import Iterator
from contextlib import suppress
from types import FunctionType, MemberDescriptorType
from typing import Any

#: Where middleware classes, decorators, `functools.partial` and bound methods keep what they call.
_INNER = ("app", "_app", "application", "inner", "__wrapped__", "func", "__self__")
_MOST_LAYERS = 100


def layers_of(application: Any) -> list[Any]:
    """The application, and the callables that it refers to, outermost first."""
    layers = [application]
    for layer in layers:
        for inner in _references(layer):
            # Only `type` is safe here: any attribute of a lazy proxy may raise.
            is_candidate = callable(inner) and not issubclass(type(inner), type)
            if is_candidate and len(layers) < _MOST_LAYERS and not any(inner is each for each in layers):
                layers.append(inner)
    return layers


def closure_of(function: FunctionType) -> dict[str, Any]:
    variables = {}
    for name, cell in zip(function.__code__.co_freevars, function.__closure__ or ()):
        with suppress(ValueError):  # The cell may still be empty.
            variables[name] = cell.cell_contents
    return variables


def _references(layer: Any) -> Iterator[Any]:
    for name in _INNER:
        with suppress(AttributeError):
            value = inspect.getattr_static(layer, name)
            yield value.__get__(layer) if type(value) is MemberDescriptorType else value
    if type(layer) is FunctionType:
        yield from closure_of(layer).values()
        yield from map(layer.__globals__.get, layer.__code__.co_names)
