"""`World.deliver_to`: tells the server where a world's webhooks go, and keeps the receivers of this process."""

from contextlib import suppress
from functools import partial
from traceback import format_exception_only
from typing import TYPE_CHECKING, Any, Optional, Protocol

from . import control, missing_path
from .control import members
from .errors import MockError, Refused
from .files import real_files
from .printing import encodable

if TYPE_CHECKING:
    from .receivers.receiver import Receiver

__tracebackhide__ = True

#: The open receivers. The key is the world's URL, because several `World` objects may refer to one world.
RECEIVERS: "dict[str, Receiver]" = {}


class _World(Protocol):
    url: str
    _token: Optional[str]

    def call(self, method: str, path: str, body: Any = None) -> Any: ...


def forward(world: _World, target: Any, path: Optional[str], secret: Optional[str], **about_target: Any) -> None:
    given = [name for name, value in about_target.items() if value is not None]
    if given and (target is None or isinstance(target, str)):
        raise TypeError(f"deliver_to(): {given[0]}= applies only to an application or a function in this process")
    missing_path.end(world.url)
    if target is None:
        world.call("DELETE", "forwarding")
        return close_receiver(world.url)
    if isinstance(target, str):
        world.call("PUT", "forwarding", members({"to": target, "path": path, "webhook_secret": secret}))
        if path is None:
            missing_path.watch(world.url, world.call)
        return close_receiver(world.url)
    with real_files():
        from .receivers.interfaces import INTERFACES
        from .receivers.receiver import Receiver
        from .receivers.targets import Target

    receiver = Receiver(Target(target, **about_target), partial(_report_assertion, world))
    body = members({"to": receiver.url, "path": path, "webhook_secret": secret, "in_process": True})
    try:
        if not (path is None and receiver.target.is_function and _has_forwarded_executor(world, body)):
            world.call("PUT", "forwarding", body)
    except BaseException:
        receiver.close()
        raise
    close_receiver(world.url)
    RECEIVERS[world.url] = receiver
    if path is None and not receiver.target.is_function:
        kind = INTERFACES[receiver.target.interface]
        doubt = f'; the target counts as {kind}, so if it is a function, pass interface="function"'
        missing_path.watch(world.url, world.call, doubt)


def _report_assertion(world: _World, error: AssertionError, run: Optional[str]) -> None:
    """The server decides whether it fails the test. Unlike `World.call`, this does not wait for other webhooks."""
    text = "".join(format_exception_only(type(error), error))[:1000]
    facts = members({"text": encodable(text), "run": run})
    with suppress(MockError):  # The test may have ended its world or its server.
        control.call(f"{world.url}/__admin/test/assertion", "POST", facts, world._token)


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
