"""Text for a terminal or a CI log. It may quote a job's data or a response, which must not act as a command there."""

import re
import warnings

#: Control characters but line feed and tab, and the marks that turn the direction of text or hide in it.
_UNPRINTABLE = re.compile(
    "[\x00-\x08\x0b-\x1f\x7f-\x9f\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff\ufff9-\ufffb\ud800-\udfff]"
)
#: The first character of a command for GitHub Actions, Azure Pipelines or TeamCity.
_LOG_COMMAND = re.compile(r"^([^\S\n]*)(:)(?=:)|()(#)(?=#(?:vso|teamcity)?\[)", re.MULTILINE)


def printable(text: str) -> str:
    """Keeps lines and tabs. Text that is printable already stays as it is."""
    text = _UNPRINTABLE.sub(lambda found: _escape(found[0]), text.replace("\r\n", "\n"))
    return _LOG_COMMAND.sub(lambda found: (found[1] or "") + _escape(found[2] or found[4]), text)


def _escape(character: str) -> str:
    return f"\\u{{{ord(character):x}}}"


def warn(text: str, stacklevel: int) -> None:
    """A warning that `-W error` does not raise: the call has worked in an earlier release."""
    with warnings.catch_warnings():
        warnings.simplefilter("always")
        warnings.warn(printable(f"scheduler0-mock: {text}"), stacklevel=stacklevel + 1)
