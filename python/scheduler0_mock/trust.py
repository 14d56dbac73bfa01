"""The files with which clients verify a mock on this machine that serves HTTPS."""

import atexit
import codecs
import os
import re
import shutil
import tempfile
import threading
from contextlib import suppress
from http.client import HTTPException
from importlib import import_module
from pathlib import Path
from typing import Dict, List, Optional, Union
from urllib.parse import urlsplit

from . import transport
from .errors import ServerError
from .files import real_files

#: Where Debian, Fedora, openSUSE, and macOS and Alpine keep the system's roots.
_SYSTEM_FILES = [
    "/etc/ssl/certs/ca-certificates.crt", "/etc/pki/tls/certs/ca-bundle.crt", "/etc/ssl/ca-bundle.pem",
    "/etc/ssl/cert.pem",
]
_CA_FILE = "ca"


class _Files:
    """The files of one address. Each has the server's authority, followed by other roots.

    They keep their paths when a restarted server has a new authority.
    """

    def __init__(self) -> None:
        self.roots = {_CA_FILE: b""}
        self._written: Dict[str, bytes] = {}
        self._owner = os.getpid()
        self._folder = tempfile.mkdtemp(prefix="scheduler0-mock-trust-")
        atexit.register(self._remove)

    def path(self, name: str) -> str:
        return os.path.join(self._folder, f"{name.lower()}.pem")

    def write(self, authority: bytes) -> None:
        for name, roots in self.roots.items():
            if self._written.get(name) != authority:
                with open(self.path(name), "wb") as file:
                    file.write(authority + roots)
                self._written[name] = authority

    def _remove(self) -> None:
        if os.getpid() == self._owner:
            shutil.rmtree(self._folder, ignore_errors=True)


_FILES: Dict[str, _Files] = {}
_LOCK = threading.Lock()


def ca_file(url: str) -> Optional[str]:
    """The path of the authority's certificate; None unless `url` is that of a local mock that knows its authority."""
    files = _update(url)
    return files.path(_CA_FILE) if files else None


def variables(url: str) -> Dict[str, str]:
    """The variables that make a process trust the server, as `scheduler0-mock exec --tls` sets them."""
    files = _update(url, with_roots=True)
    return {name: files.path(name) for name in files.roots if name != _CA_FILE} if files else {}


def verification(url: str) -> Union[str, bool]:
    """The value of `verify` for a session of requests that does not read the environment."""
    if not url.startswith("https:"):
        return True
    # mkcert installs its authority in the system's roots, which requests does not read.
    system = _system_files() if transport.is_local_mock(urlsplit(url)) else []
    named = [os.environ.get(name, "") for name in ("REQUESTS_CA_BUNDLE", "CURL_CA_BUNDLE", "SSL_CERT_FILE")]
    return ca_file(url) or next(filter(os.path.exists, named + system), True)


def note_start(url: str) -> None:
    """Takes note of a server that this process has started, which may have a new authority."""
    address = urlsplit(url)
    if address.scheme == "https":
        transport.LOCAL_MOCKS[address.netloc] = True
        if address.netloc in _FILES:
            _update(url)


def _update(url: str, with_roots: bool = False) -> Optional[_Files]:
    address = urlsplit(url)
    if not transport.is_local_mock(address):
        return None
    try:
        status, authority = transport.get_authority(address)
    except (OSError, HTTPException) as error:
        raise ServerError(f"no response from {address.scheme}://{address.netloc}: {error}") from error
    if status != 200:
        return None
    with _LOCK, real_files():
        files = _FILES[address.netloc] = _FILES.get(address.netloc) or _Files()
        if with_roots and len(files.roots) == 1:
            files.roots.update(_roots())
        files.write(authority)
    return files


def _roots() -> Dict[str, bytes]:
    """The roots that the readers of each variable have without the mock. Most let the variable replace their own."""

    def given(name: str) -> List[str]:
        return [os.environ[name]] if os.environ.get(name) else []

    certifi = []
    with suppress(ImportError):
        certifi.append(import_module("certifi").where())
    folders = [folder for folder in os.environ.get("SSL_CERT_DIR", "").split(os.pathsep) if folder]
    openssl = given("SSL_CERT_FILE") or _system_files() + certifi + folders
    paths = {
        "SSL_CERT_FILE": openssl,
        "CURL_CA_BUNDLE": given("CURL_CA_BUNDLE") or openssl,
        "REQUESTS_CA_BUNDLE": given("REQUESTS_CA_BUNDLE") or given("CURL_CA_BUNDLE") or certifi or openssl,
        "NODE_EXTRA_CA_CERTS": given("NODE_EXTRA_CA_CERTS"),
    }
    return {name: b"".join(map(_read, each)) for name, each in paths.items()}


def _system_files() -> List[str]:
    return [path for path in _SYSTEM_FILES if os.path.exists(path)][:1]


def _read(path: str) -> bytes:
    """The text of a file, or of the files that OpenSSL reads in a folder. What is unreadable is skipped, as it does."""
    try:
        if os.path.isdir(path):
            names = [name for name in sorted(os.listdir(path)) if re.fullmatch(r"[0-9a-f]{8}\.\d+", name)]
            return b"".join(_read(os.path.join(path, name)) for name in names)
        # A byte order mark would be in the middle of the bundle.
        return Path(path).read_bytes().replace(codecs.BOM_UTF8, b"") + b"\n"
    except OSError:
        return b""
