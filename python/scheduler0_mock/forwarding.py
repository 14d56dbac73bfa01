"""`World.deliver_to`: tells the server where a world's webhooks go, and keeps the receivers of this process."""

from typing import TYPE_CHECKING, Any, Optional, Protocol

from .control import members
from .errors import Refused
from .files import real_files

if TYPE_CHECKING:
    from .receivers.receiver import Receiver

__tracebackhide__ = True

#: The open receivers. The key is the world's URL, because several `World` objects may refer to one world.
RECEIVERS: "dict[str, Receiver]" = {}


class _World(Protocol):
    url: str

    def call(self, method: str, path: str, body: Any = None) -> Any: ...

    def _report_handler_error(self, message: str) -> None: ...


def forward(world: _World, target: Any, path: Optional[str], secret: Optional[str], **about_target: Any) -> None:
    given = [name for name, value in about_target.items() if value is not None]
    if given and (target is None or isinstance(target, str)):
        raise TypeError(f"deliver_to(): {given[0]}= applies only to an application or a function in this process")
    if target is None:
        world.call("DELETE", "forwarding")
        return close_receiver(world.url)
    if isinstance(target, str):
        world.call("PUT", "forwarding", members({"to": target, "path": path, "webhook_secret": secret}))
        return close_receiver(world.url)
    with real_files():
        from .receivers.receiver import Receiver
        from .receivers.targets import Target

    receiver = Receiver(Target(target, **about_target), path is not None, world._report_handler_error)
    body = members({"to": receiver.url, "path": path, "webhook_secret": secret, "in_process": True})
    try:
        if not (path is None and receiver.target.is_function and _has_forwarded_executor(world, body)):
            world.call("PUT", "forwarding", body)
    except BaseException:
        receiver.close()
        raise
    close_receiver(world.url)
    RECEIVERS[world.url] = receiver


def _has_forwarded_executor(world: _World, body: dict[str, Any]) -> bool:
    """Tries to turn on forwarding that includes the sample executor, 456, and returns whether the server accepted it.

    A function has no routes, so any path will do. The server rejects the path if the seed has no executor 456.
    """
    try:
        world.call("PUT", "forwarding", {**body, "path": "/"})
    except Refused:
        return False
    return True


def close_receiver(url: str) -> None:
    if receiver := RECEIVERS.pop(url, None):
        receiver.close()


def close_receivers_of_server(url: str) -> None:
    for each in [each for each in RECEIVERS if each == url or each.startswith(url + "/")]:
        close_receiver(each)
