"""The two products that the benchmarks measure: this checkout's and the last release's."""

import os
import shutil
import subprocess
import sys
import time
from dataclasses import dataclass
from pathlib import Path
from typing import Optional

REPOSITORY = Path(__file__).resolve().parents[1]
#: Each of these variables may name a program that is already built.
PROGRAM_VARIABLE, RELEASE_VARIABLE = "SCHEDULER0_MOCK_BINARY", "S0MOCK_LAST_RELEASE"
_BUILT_PROGRAM = ".build/release/scheduler0-mock"


@dataclass(frozen=True)
class Subject:
    """A program with its Python package, and how much work to give them."""

    program: str
    #: The folder that holds the package `scheduler0_mock`.
    package: Path
    #: The last release is measured only for the floors, so a benchmark leaves out its peers.
    is_release: bool = False
    scale: float = 1
    max_rounds: Optional[int] = None

    def scaled(self, amount: int) -> int:
        """Returns a count or a number of seconds, reduced for a trial run."""
        return max(1, round(amount * self.scale))

    def rounds(self, usual: int) -> int:
        return min(usual, self.max_rounds or usual)

    @property
    def bare_server(self) -> str:
        return self.tool("bare-server")

    def tool(self, name: str) -> str:
        """Both products share the one that was built with the program under test."""
        path = Path(program_under_test()).with_name(name)
        if not path.exists():
            raise SystemExit(f"{path} is missing: build the product {name} beside the program under test")
        return str(path)

    def run_pytest(self, file: Path, *arguments: str, plugin: str = "scheduler0_mock") -> tuple[float, str]:
        """Returns the wall time and the output of a pytest run that loads only one package's plugin."""
        environment = {name: value for name, value in os.environ.items() if name != "PYTHONDONTWRITEBYTECODE"}
        environment |= {
            "PYTEST_DISABLE_PLUGIN_AUTOLOAD": "1", "PYTHONPATH": str(self.package), PROGRAM_VARIABLE: self.program,
        }
        command = [sys.executable, "-m", "pytest", "--quiet", "-p", "no:cacheprovider", "-p", f"{plugin}.pytest_plugin"]
        started = time.perf_counter()
        done = subprocess.run(
            [*command, *arguments, file.name], cwd=file.parent, env=environment, capture_output=True, text=True
        )
        if done.returncode:
            raise SystemExit(f"{file.name} failed:\n{done.stdout}{done.stderr}")
        return time.perf_counter() - started, done.stdout


def program_under_test() -> str:
    return _named_program(PROGRAM_VARIABLE) or str(REPOSITORY / _BUILT_PROGRAM)


@dataclass(frozen=True)
class Release:
    version: str
    program: str
    package: Path


def last_release(repository: Path = REPOSITORY) -> Release:
    """Returns the newest release in Fixtures/releases. Its source is unpacked and built once, under .build."""
    files = (repository / "Fixtures/releases").glob("*/version.txt")
    newest = max(files, key=lambda file: [int(part) for part in file.read_text().split(".")])
    commit, version = newest.parent.name, newest.read_text().strip()
    source = repository / ".build/last-release" / commit
    if not source.exists():
        _unpack(repository, commit, source)
    program = _named_program(RELEASE_VARIABLE) or _build(source)
    found = subprocess.run([program, "--version"], capture_output=True, text=True).stdout.strip()
    if found != version:
        raise SystemExit(f"{program} has the version {found!r}, but the last release is {version}")
    return Release(version, program, source / "python")


def _named_program(variable: str) -> Optional[str]:
    path = os.environ.get(variable)
    if path and not os.path.isfile(path):
        raise SystemExit(f"{variable}: there is no program at {path}")
    return os.path.abspath(path) if path else None


def _unpack(repository: Path, commit: str, destination: Path) -> None:
    archive = subprocess.run(["git", "archive", commit], cwd=repository, capture_output=True)
    if archive.returncode:
        raise SystemExit(f"the last release, {commit}, is not in this clone: fetch the history, or pass --no-floors")
    # The folder gets its name last, so an interrupted run leaves nothing that looks complete.
    partial = destination.with_suffix(".partial")
    shutil.rmtree(partial, ignore_errors=True)
    partial.mkdir(parents=True)
    subprocess.run(["tar", "-x"], input=archive.stdout, cwd=partial, check=True)
    partial.rename(destination)


def _build(source: Path) -> str:
    program = source / _BUILT_PROGRAM
    if not program.exists():
        print(f"Building the last release in {source}. That is needed only once.", flush=True)
        # The release is built with its own Makefile's defaults, not with the variables given to `make bench`.
        environment = {name: value for name, value in os.environ.items() if name != "MAKEFLAGS"}
        if subprocess.run(["make", "build"], cwd=source, env=environment).returncode:
            raise SystemExit(f"the last release did not build; {RELEASE_VARIABLE} can name its program instead")
    return str(program)
