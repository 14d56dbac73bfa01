"""scheduler0-mock: a stateful stand-in for a Scheduler0 cluster, and a world per test.

In pytest, ask for the fixture `scheduler0_mock`. Elsewhere:

    with scheduler0_mock.Server() as server:
        world = server.world("x")
        my_service(world.client())
        assert world.advance(days=7).fired == 7
"""

from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from .errors import MockError, Refused, ServerError
    from .following import follow_clock
    from .server import Server
    from .version import __version__
    from .world import Sink, Snapshot, World

__all__ = ["MockError", "Refused", "Server", "ServerError", "Sink", "Snapshot", "World", "__version__", "follow_clock"]


def __getattr__(name: str) -> object:
    """Loads a module when something of it is first used: pytest loads this package in every run."""
    from importlib import import_module

    if name in __all__:
        for module in ("errors", "version", "world", "server", "following"):
            home = import_module(f".{module}", __name__)
            if name in vars(home):
                return vars(home)[name]
    raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
