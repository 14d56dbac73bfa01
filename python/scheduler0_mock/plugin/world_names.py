"""The names that tests' worlds have on the server."""

import os
import re
import zlib

import pytest

from ..server import Server, is_ours

_USED_NAMES = pytest.StashKey[set[str]]()


def unused_name(item: pytest.Item, server: Server, suffix: str = "") -> str:
    """Returns a world name that is readable in a URL and has not been used in this run.

    The name seeds the world's IDs, so it has a random part only on a server that other runs may share.
    """
    base = re.sub(r"[^\w.]+", "-", item.name, flags=re.ASCII)[:45].strip(".-") or "test"
    suffix = f"-{suffix}" if suffix else ""
    if not is_ours(server):
        return f"{base}-{os.urandom(6).hex()}{suffix}"
    name, attempt = base + suffix, 0
    while name in _used_names(item.config):
        name = f"{base}-{zlib.crc32(ascii(item.nodeid).encode(), attempt):08x}{suffix}"
        attempt += 1
    return name


def reserve_name(item: pytest.Item, server: Server, suffix: str) -> str:
    """Returns an unused name, which no later world of this run will get."""
    name = unused_name(item, server, suffix)
    _used_names(item.config).add(name)
    return name


def _used_names(config: pytest.Config) -> set[str]:
    return config.stash.setdefault(_USED_NAMES, {"default"})
