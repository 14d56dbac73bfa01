"""The type of the `headers` argument that a handler function receives."""

import importlib
from contextlib import suppress
from functools import cache
from typing import Any


class HeaderDict(dict[str, str]):
    """A dictionary with case-insensitive lookup, whose keys keep the spelling in which they were sent."""

    def _key(self, name: Any) -> Any:
        return next((key for key in self if key.lower() == str(name).lower()), name)

    def __getitem__(self, name: str) -> str:
        return super().__getitem__(self._key(name))

    def __setitem__(self, name: str, value: str) -> None:
        super().__setitem__(self._key(name), value)

    def __delitem__(self, name: str) -> None:
        super().__delitem__(self._key(name))

    def __contains__(self, name: object) -> bool:
        return super().__contains__(self._key(name))

    def get(self, name: str, default: Any = None) -> Any:
        return super().get(self._key(name), default)

    def pop(self, name: str, *default: Any) -> Any:
        return super().pop(self._key(name), *default)

    def copy(self) -> "HeaderDict":
        return HeaderDict(self)


def register_with_yaml() -> None:
    """Lets each dumper write a `HeaderDict` as it writes a `dict`. Dumpers look a value up by its exact type."""
    dumpers = list(_base_representers())
    for dumper in dumpers:
        dumpers += dumper.__subclasses__()
        if represent := vars(dumper).get("yaml_representers", {}).get(dict):
            dumper.add_representer(HeaderDict, represent)


@cache
def _base_representers() -> list[Any]:
    """Imports the libraries that are installed, because a handler may import one only when it is called."""
    found = []
    for library in ("yaml", "ruamel.yaml"):
        with suppress(ImportError):
            found.append(importlib.import_module(f"{library}.representer").BaseRepresenter)
    return found
