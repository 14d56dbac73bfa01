"""Access to real files while a test has replaced the file system with pyfakefs."""

import os
import sys
from contextlib import contextmanager, nullcontext
from typing import Iterator, Union


@contextmanager
def real_files() -> Iterator[None]:
    """Pauses pyfakefs, if it is active."""
    module = sys.modules.get("pyfakefs.fake_filesystem_unittest")
    patcher = module.Patcher.PATCHER if module and "pyfakefs" in getattr(open, "__module__", "") else None
    if patcher:
        patcher.pause()
    try:
        yield
    finally:
        if patcher:
            patcher.resume()


def read_bytes(path: "Union[str, os.PathLike[str]]") -> bytes:
    """Reads a file that the test has faked, or else the real one."""
    with nullcontext() if os.path.exists(path) else real_files(), open(path, "rb") as file:
        return file.read()
