"""What a `Server` tells the pytest plugin. Every pytest run loads this module, so it imports no other."""

from typing import Any, Callable, Optional, Protocol


class Observer(Protocol):
    """Reads a server's findings before it ends. Each method gets the `Server`."""

    def started(self, server: Any) -> None: ...
    def used(self, server: Any, world: str) -> None: ...
    def ending(self, server: Any) -> None: ...


#: Observes the servers that have no observer of their own.
default: Optional[Observer] = None
#: Is called when a `Server` hands out a world, whichever observer it has.
world_taken: Optional[Callable[[], None]] = None
#: The host and port of each server that has been used as a mock.
mock_addresses: set[tuple[str, int]] = set()
