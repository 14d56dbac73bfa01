"""Escapes text, such as a job's data or a response, so that it cannot act as a command in a terminal or CI log."""

import re
import sys
import warnings

#: Matches control characters other than line feed and tab, bidirectional marks and invisible characters.
_UNPRINTABLE = re.compile(
    "[\x00-\x08\x0b-\x1f\x7f-\x9f\u200b-\u200f\u2028-\u202e\u2060-\u2069\ufeff\ufff9-\ufffb\ud800-\udfff]"
)
#: The first character of a command for GitHub Actions, Azure Pipelines or TeamCity.
_LOG_COMMAND = re.compile(r"^([^\S\n]*)(:)(?=:)|()(#)(?=#(?:vso|teamcity)?\[)", re.MULTILINE)


def printable(text: str) -> str:
    """Escapes unprintable characters and CI log commands. Newlines, tabs and already escaped text are kept."""
    text = _UNPRINTABLE.sub(lambda found: _escape(found[0]), text.replace("\r\n", "\n"))
    return _LOG_COMMAND.sub(lambda found: (found[1] or "") + _escape(found[2] or found[4]), text)


def encodable(text: str) -> str:
    """Escapes the characters that the output's encoding lacks. pytest would escape the text's line breaks too."""
    encoding = getattr(sys.__stdout__, "encoding", None) or "utf-8"
    return text.encode(encoding, "backslashreplace").decode(encoding)


def _escape(character: str) -> str:
    return f"\\u{{{ord(character):x}}}"


def warn(text: str, stacklevel: int) -> None:
    """Emits a warning that `-W error` does not turn into an exception, because the call itself is valid."""
    with warnings.catch_warnings():
        warnings.simplefilter("always")
        warnings.warn(printable(f"scheduler0-mock: {text}"), stacklevel=stacklevel + 1)
