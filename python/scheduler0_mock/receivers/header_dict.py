"""The `headers` of a function."""

from typing import Any


class HeaderDict(dict[str, str]):
    """Its keys are spelt as they were sent, and are looked up in any case."""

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
