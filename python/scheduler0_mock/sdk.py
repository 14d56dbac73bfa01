"""Finds the official SDK, whether it is installed or only on the path, as in a checkout of its own repository."""

import re
import sys
from contextlib import suppress
from functools import lru_cache
from importlib import import_module, metadata
from importlib.util import find_spec
from typing import Any, Optional

from .errors import MockError
from .files import read_bytes, real_files


def sdk_level() -> Optional[str]:
    """The API level that the SDK speaks, or None if there is no SDK."""
    version = _version_on_disk() or getattr(sys.modules.get("scheduler0"), "__version__", None)
    return None if not version else "1.0" if str(version).startswith("1.0.") else "1.2"


def import_sdk() -> Any:
    if "scheduler0" not in sys.modules:
        with real_files():
            if find_spec("scheduler0"):
                import_module("scheduler0")
    if not hasattr(sys.modules.get("scheduler0"), "NewClient"):
        raise MockError("client() needs the official SDK: pip install scheduler0")
    return sys.modules["scheduler0"]


@lru_cache(maxsize=None)
def _version_on_disk() -> Optional[str]:
    """This imports nothing, because a module of that name may be the user's own."""
    with real_files():
        with suppress(metadata.PackageNotFoundError):
            return metadata.version("scheduler0")
        spec = None if "scheduler0" in sys.modules else find_spec("scheduler0")
    with suppress(OSError):
        source = read_bytes(spec.origin) if spec and spec.origin else b""
        if found := re.search(rb"""^__version__ *= *["'](.+?)["']""", source, re.MULTILINE):
            return found[1].decode()
    return None
