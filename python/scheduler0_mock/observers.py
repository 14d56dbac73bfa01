"""What a `Server` tells the pytest plugin. Every pytest run loads this module, so it imports no other."""

from typing import Any, Optional, Protocol


class Observer(Protocol):
    """Reads a server's findings before it ends. Each method gets the `Server`."""

    def started(self, server: Any) -> None: ...
    def used(self, server: Any, world: str) -> None: ...
    def ending(self, server: Any) -> None: ...


#: Observes the servers that have no observer of their own.
default: Optional[Observer] = None
