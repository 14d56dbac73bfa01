"""Sends an SDK's result to the server, which compares it with the response that it came from."""

import math
import re
from collections.abc import Callable, Collection, Iterator, Mapping
from contextlib import suppress
from datetime import date, time, timedelta, tzinfo
from decimal import Decimal
from enum import Enum
from pathlib import PurePath
from typing import Any, Optional
from urllib.parse import ParseResult, SplitResult
from uuid import UUID

# pytest shows the line of the test, not those of this file.
__tracebackhide__ = True


def check(post: Callable[[dict[str, Any]], Any], value: Any, request: Optional[int], ignore: Collection[str]) -> None:
    """`post` calls `POST decoded`. Its first call fixes the response, because reading a property may send a request."""
    response = post({"request": request})
    names = [ignore] if isinstance(ignore, str) else list(ignore)
    converted = _Converter(response["fields"]).convert(value)
    failure = post({"request": response["request"], "ignore": names, "value": converted})["failure"]
    if failure:
        raise AssertionError(failure)


def _normalised(name: str) -> str:
    return name.replace("_", "").lower()


class _Converter:
    """Converts a value to JSON. It reads only the attributes that the response has, and so not a model's client."""

    def __init__(self, fields: list[str]) -> None:
        self._fields = {_normalised(name): name for name in fields}

    def convert(self, value: Any, parents: tuple[int, ...] = ()) -> Any:
        value = _unwrapped(value)
        if value is None or isinstance(value, (str, int, float)):
            return value
        if id(value) in parents:
            return None
        parents += (id(value),)
        if isinstance(value, Iterator) or hasattr(type(value), "__await__"):
            raise TypeError(f"check_decoded() got a {type(value).__name__}: await it, or make a list of one page")
        is_list = isinstance(value, (list, tuple, set, frozenset)) and not hasattr(value, "_fields")
        fields = {} if is_list else value if isinstance(value, Mapping) else self._attributes(value)
        if not fields and isinstance(value, Collection) and not isinstance(value, Mapping):
            return [self.convert(each, parents) for each in value]
        return {str(_unwrapped(name)): self.convert(each, parents) for name, each in fields.items()}

    def _attributes(self, value: Any) -> dict[str, Any]:
        aliases, stored = _aliases(value), _stored_names(value)
        # An undeclared field must not stand in for a declared one that has stayed empty.
        found = {_normalised(name): each for name, each in self._undeclared(value).items()}
        for name in sorted({*dir(value), *stored}, key=lambda name: (not name.startswith("_"), name in aliases, name)):
            if name.startswith("__") or name.startswith("_") and name not in stored:
                continue
            keys = [_normalised(each) for each in [*aliases.get(name, ()), name]]
            key = next((each for each in keys if each in self._fields), keys[-1])
            is_wanted = key in self._fields
            if is_wanted or name in stored and not name.startswith("_"):
                each = getattr(value, name, None)
                # The rows of a generic page have a name of the SDK's own, such as `items`.
                if not callable(each) and (is_wanted or isinstance(each, (list, tuple))):
                    found[key] = each
        return found

    def _undeclared(self, value: Any) -> Mapping[str, Any]:
        """The fields that pydantic and OpenAPI generators keep in a dictionary, or that `__getattr__` supplies."""
        for name in {"__pydantic_extra__", "additional_properties"} & _stored_names(value):
            if isinstance(fields := getattr(value, name, None), Mapping) and fields:
                return fields
        found = {}
        for field in self._fields.values() if hasattr(type(value), "__getattr__") else ():
            for name in {field, re.sub("(?=[A-Z])", "_", field).lower()}:
                with suppress(AttributeError, KeyError):
                    if (each := value.__getattr__(name)) is not None and not callable(each):
                        found[field] = each
        return found


def _stored_names(value: Any) -> set[str]:
    """The attributes that can be read without running the SDK's code."""
    slots = [name for base in type(value).__mro__ for name in vars(base).get("__slots__", ())]
    return {*getattr(value, "__dict__", ()), *slots, *getattr(type(value), "_fields", ())}


def _aliases(value: Any) -> dict[str, list[str]]:
    """The JSON names of the fields of a msgspec struct, or of a model or dataclass of pydantic."""
    kind = type(value)
    if hasattr(kind, "__struct_encode_fields__"):
        return {name: [alias] for name, alias in zip(kind.__struct_fields__, kind.__struct_encode_fields__)}
    aliases = {}
    names = ("__pydantic_fields__", "model_fields", "__fields__")
    fields: Mapping[str, Any] = next((getattr(kind, each) for each in names if hasattr(kind, each)), {})
    for name, field in fields.items():
        if alias := getattr(field, "validation_alias", None) or getattr(field, "alias", None):
            paths = [getattr(each, "path", [each]) for each in getattr(alias, "choices", [alias])]
            aliases[name] = [path[0] for path in paths if len(path) == 1 and isinstance(path[0], str)]
    return aliases


def _unwrapped(value: Any) -> Any:
    """Returns the string, number or list that a value of a richer type stands for, and any other value unchanged."""
    if isinstance(value, Enum):
        return _unwrapped(value.value)
    if getattr(type(value), "__pydantic_root_model__", False):
        return _unwrapped(value.root)
    if "actual_instance" in getattr(value, "__dict__", ()):  # openapi-generator keeps the value of a union here.
        return _unwrapped(value.actual_instance)
    if hasattr(type(value), "get_secret_value"):
        return _unwrapped(value.get_secret_value())
    if isinstance(value, (date, time)):
        return value.isoformat()
    if isinstance(value, (bytes, bytearray)):
        return value.decode(errors="replace")
    if isinstance(value, (ParseResult, SplitResult)):
        return value.geturl()
    is_url = type(value).__name__.lower().endswith("url")  # Those of pydantic, httpx, yarl and urllib3.
    is_nonfinite = isinstance(value, float) and not math.isfinite(value)
    is_text = isinstance(value, (Decimal, PurePath, UUID, timedelta, tzinfo)) or type(value).__module__ == "ipaddress"
    return str(value) if is_url or is_nonfinite or is_text else value
