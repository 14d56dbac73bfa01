"""`World.must_succeed`: passes a declared call on to the sweep, if one is watching the world."""

import inspect
from collections.abc import Callable
from types import MethodDescriptorType
from typing import Any, NamedTuple, Union

__tracebackhide__ = True
#: The default of `returns=`, because None is a result that a failed call may have.
RAISES: Any = object()


class Dependency(NamedTuple):
    owner: Any
    attribute: str
    error: Union[BaseException, type[BaseException]]
    returns: Any

    def fail(self) -> Any:
        """Does what the call does when it fails."""
        if self.returns is RAISES:
            raise self.error
        return self.returns

    @property
    def name(self) -> str:
        """A name such as `Mailer.send`, which is the same in every run."""
        named = self.owner if inspect.ismodule(self.owner) or inspect.isclass(self.owner) else self.owner.__class__
        return f"{named.__name__}.{self.attribute}"


#: The sweep's callbacks for declared dependencies, keyed by the world's URL.
WATCHERS: dict[str, Callable[[Dependency], None]] = {}


def declare(url: str, owner: Any, attribute: Any, error: Any, returns: Any) -> None:
    """Passes a dependency to the sweep. The arguments are validated even if no sweep is running."""
    if isinstance(owner, str) or not isinstance(attribute, str):
        raise TypeError('must_succeed() takes an object, a class or a module and a name, as in (mailer, "send")')
    if hasattr(type(owner), "_get_current_object"):  # It is a proxy of Werkzeug or Celery.
        owner = owner._get_current_object()
    if error is not None and returns is not RAISES:
        raise TypeError("must_succeed() takes either error= or returns=, not both")
    error = ConnectionError("injected by the sweep") if error is None else error
    dependency = Dependency(owner, attribute, error, returns)
    if not callable(getattr(owner, attribute)) or inspect.isclass(getattr(owner, attribute)):
        raise TypeError(f"must_succeed(): {dependency.name} is not a function or a method")
    if _is_read_only(owner, attribute):
        raise TypeError(f"must_succeed(): {dependency.name} cannot be replaced; declare a function that wraps it")
    if not issubclass(error if inspect.isclass(error) else type(error), BaseException):
        raise TypeError(f"must_succeed(): error= takes an exception, not {error!r}; for a result, use returns=")
    if watcher := WATCHERS.get(url):
        watcher(dependency)


def _is_read_only(owner: Any, attribute: str) -> bool:
    """Whether the attribute is a property, a field of a named tuple, or a method of a built-in type."""
    found = inspect.getattr_static(owner, attribute, None)
    if type(found) is MethodDescriptorType:
        return inspect.isclass(owner) or not hasattr(owner, "__dict__")
    return hasattr(type(found), "__set__") and not inspect.ismemberdescriptor(found)
