"""The version: the server's, which the wheel was made with."""

from importlib import metadata

from .files import real_files

try:
    with real_files():
        __version__ = metadata.version("scheduler0-mock")
except metadata.PackageNotFoundError:
    __version__ = "0"  # Run from its source.
