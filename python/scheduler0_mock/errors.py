"""What can go wrong, in words for the person who reads them."""

from .printing import printable


class MockError(Exception):
    """The base of all errors of this package."""


class ServerError(MockError):
    """The server cannot be found, does not start, or has ended."""


class Refused(MockError):
    """The server refused a call of the control API; the words are its own."""

    def __init__(self, status: int, error: str, hint: str = "") -> None:
        super().__init__(printable(f"{error} ({hint})" if hint else error))
        self.status = status
        self.error = error
        self.hint = hint
