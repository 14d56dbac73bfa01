"""Tells the application's files from those of the tests and of libraries."""

import json
import os
import re
import sysconfig
from enum import Enum
from functools import cached_property
from importlib import metadata
from importlib.machinery import PathFinder
from importlib.util import find_spec
from pathlib import Path
from types import FrameType, ModuleType
from typing import Optional

import pytest

from ..files import real_files
from ..plugin.options import as_list, command_line, option
from .collected import TEST_FILES

_SDK = "scheduler0"
#: These packages only carry a request, so it counts as made by the code that calls them.
_TRANSPORTS = {_SDK, "scheduler0_mock", "requests", "urllib3", "urllib", "http", "aiohttp"}
_TRANSPORTS |= {"httpx", "httpx2", "httpcore", "httpcore2"}
_TEST_FOLDERS = {"test", "tests"}
_TEST_FILE = re.compile(r"conftest|tests|test_.*")
_INSTALLED = re.compile(r"(.*/(?:site|dist)-packages)/([^/.]+)")
_NEVER_PROJECT = (sysconfig.get_path("stdlib") + os.sep, str(Path(__file__).parents[1]) + os.sep, "<")
OPTION = "--scheduler0-mock-source"


class Role(Enum):
    APPLICATION = "application"
    TEST = "test"
    LIBRARY = "library"


class Sources(dict[str, Role]):
    """Maps each file to its role. It is a dictionary because profile functions look a file up at every call."""

    def __init__(self, config: pytest.Config) -> None:
        self._root = config.rootpath
        self._current_folder = config.invocation_params.dir
        # An ini file in `tests` makes that folder pytest's root, but the project's root is the folder above it.
        for folder in (config.rootpath, config.rootpath.parent):
            if folder.name == "tests":
                self._root = folder.parent
        base = self._current_folder if command_line(config, "scheduler0_mock_source") else config.rootpath
        #: The folders and files that the user has named. Without any, the roles are a guess.
        self.stated = [path for name in as_list(option(config, "source")) for path in _locate(name, base)]
        self._test_files = config.stash.get(TEST_FILES, set()).difference(self.stated)
        # The SDK is the application if it is named itself. A folder that merely contains a copy of it does not count.
        self._transports = _TRANSPORTS - {_SDK} if any(map(_is_sdk, self.stated)) else _TRANSPORTS
        #: For each installed package seen so far, whether it belongs to the project.
        self._packages: dict[str, bool] = {}

    def __missing__(self, file: str) -> Role:
        self[file] = Role.LIBRARY  # A profile function may ask again before this returns.
        with real_files():
            if Path(file) in self._test_files:
                self[file] = Role.TEST
            else:
                self[file] = self._stated_role(file) if self.stated else self._guessed_role(file)
        return self[file]

    def is_transport(self, module: object) -> bool:
        return str(module).partition(".")[0] in self._transports

    def is_transport_frame(self, frame: FrameType) -> bool:
        return self.is_transport(frame.f_globals.get("__name__"))

    def has_frame(self, frame: FrameType) -> bool:
        """Whether the frame runs the code of the application or of the tests."""
        return self[frame.f_code.co_filename] is not Role.LIBRARY and not self.is_transport_frame(frame)

    def role_of_module(self, module: object) -> Role:
        # Only plain modules are inspected, because reading any attribute of a lazy module may import it.
        names = vars(module) if type(module) is ModuleType else {}
        file = names.get("__file__")
        return self[file] if file and not self.is_transport(names.get("__name__")) else Role.LIBRARY

    def has_module(self, module: object) -> bool:
        return self.role_of_module(module) is not Role.LIBRARY

    def shown(self, file: str) -> str:
        """Returns the path relative to the current folder, or to the folder in which its package is installed."""
        installed = _INSTALLED.match(file)
        return os.path.relpath(file, installed[1] if installed else self._current_folder)

    @property
    def installed_packages(self) -> list[str]:
        """The installed packages that were taken for the application."""
        return [name for name, is_ours in self._packages.items() if is_ours]

    def _stated_role(self, file: str) -> Role:
        path, installed = Path(file).resolve(), _INSTALLED.match(file)
        for source in sorted(self.stated, reverse=True):
            # A stated folder may contain a virtual environment.
            is_below_environment = installed and Path(installed[1]).is_relative_to(source)
            if path.is_relative_to(source) and not is_below_environment and not file.startswith("<"):
                return _role_within(source, path)
            if installed and (source.stem == installed[2] or _has_package(source, installed[2])):
                return _role_within(Path(installed[1]), Path(file))
        return Role.LIBRARY if installed or file.startswith(_NEVER_PROJECT) else Role.TEST

    def _guessed_role(self, file: str) -> Role:
        if installed := _INSTALLED.match(file):
            folder, package = installed.groups()
            if package not in self._packages:
                self._packages[package] = package not in _TRANSPORTS and self._is_installed_copy(Path(folder), package)
            return _role_within(Path(folder), Path(file)) if self._packages[package] else Role.LIBRARY
        return Role.LIBRARY if file.startswith(_NEVER_PROJECT) else _role_within(self._root, Path(file))

    def _is_installed_copy(self, folder: Path, package: str) -> bool:
        if _has_package(self._root, package) or _has_package(self._root / "src", package):
            return True
        # Installers leave `*-info` folders. If there is none, the package was copied here and counts as the project's.
        return package in self._distributed_packages or next(folder.glob("*-info"), None) is None

    @cached_property
    def _distributed_packages(self) -> set[str]:
        """The packages of the distributions that were installed from a folder or a wheel inside the project."""
        packages = set()
        for distribution in metadata.distributions():
            origin = json.loads(distribution.read_text("direct_url.json") or "{}")
            if f"{origin.get('url')}/".startswith(f"{self._root.as_uri()}/"):
                packages |= {Path(file.parts[0]).stem for file in distribution.files or ()}
        return packages


def _is_sdk(source: Path) -> bool:
    return source.name == _SDK and _has_package(source.parent, _SDK)


def _has_package(folder: Path, name: str) -> bool:
    return (folder / name / "__init__.py").is_file() or (folder / f"{name}.py").is_file()


def _role_within(root: Path, file: Path) -> Role:
    """Guesses a file's role from its path below the root."""
    relative = Path(os.path.relpath(file, root))
    is_test = _TEST_FOLDERS.intersection(relative.parts) or _TEST_FILE.fullmatch(relative.stem)
    return Role.TEST if is_test else Role.APPLICATION


def _locate(name: str, base: Path) -> list[Path]:
    """Resolves a folder, a file or a package's name to paths, without importing anything."""
    if (base / name).exists():
        return [(base / name).resolve()]
    top, *rest = name.split(".")
    spec = find_spec(top) if top.isidentifier() else None
    for part in rest:
        spec = spec and PathFinder.find_spec(f"{spec.name}.{part}", list(spec.submodule_search_locations or ()))
    if spec is None:
        raise pytest.UsageError(f"{OPTION}: {name!r} is neither a folder in {base} nor a package that can be imported")
    return [Path(each).resolve() for each in spec.submodule_search_locations or [str(spec.origin)]]


_SOURCES = pytest.StashKey[Sources]()


def sources_of(config: pytest.Config) -> Sources:
    if _SOURCES not in config.stash:
        config.stash[_SOURCES] = Sources(config)
    return config.stash[_SOURCES]


def describe_guess(config: pytest.Config, installed: list[str]) -> Optional[str]:
    if option(config, "source"):
        return None
    packages = f" and the installed {', '.join(sorted(set(installed)))}" if installed else ""
    return f"Application (a guess; see {OPTION}): your code outside tests{packages}"
