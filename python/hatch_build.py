"""The build hook that compiles the Swift program and adds it to the wheel, with the licences of what it links.

To package a program that is already built, set S0MOCK_PREBUILT to a folder with `scheduler0-mock` and `NOTICES`.
"""

import os
import shutil
import struct
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

NAME = "scheduler0-mock"
MACOS_LIBRARIES = ("/usr/lib/", "/System/Library/")
REQUIREMENTS = (
    f"Building {NAME} from source needs Swift 6.3 (https://www.swift.org/install/), make, and the headers of SQLite, "
    "libyaml and zlib (Debian, Ubuntu: libsqlite3-dev libyaml-dev zlib1g-dev; macOS: brew install libyaml). "
    "A wheel made with `make wheel` on another machine installs without them."
)


class ProgramHook(BuildHookInterface):  # type: ignore[type-arg]  # Its parameters differ between hatchling versions.
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        prebuilt = os.environ.get("S0MOCK_PREBUILT")
        folder = Path(prebuilt).resolve() if prebuilt else compile_program(Path(self.root))
        program, notices = folder / NAME, folder / "NOTICES"
        if not (program.is_file() and notices.is_file()):
            raise SystemExit(f"{folder} must contain {NAME} and NOTICES")
        build_data["pure_python"] = False
        build_data["tag"] = f"py3-none-{platform_tags(program.read_bytes())}"
        build_data["shared_scripts"] = {str(program): NAME}
        licences = f"scheduler0_mock-{self.metadata.version}.dist-info/licenses"
        build_data["force_include"][str(notices)] = f"{licences}/NOTICES"


def compile_program(root: Path) -> Path:
    """Makes the release build and returns its folder."""
    for tool in ("swift", "make"):
        if not shutil.which(tool):
            raise SystemExit(f"`{tool}` is not on the PATH. {REQUIREMENTS}")
    if subprocess.run(["make", "notices"], cwd=root).returncode:
        raise SystemExit(f"The build failed; its output is above. {REQUIREMENTS}")
    return root / ".build" / "release"


def platform_tags(program: bytes) -> str:
    """The wheel's platform tags, read from the executable's header."""
    if program[:4] == b"\x7fELF":
        machine = {0x3E: "x86_64", 0xB7: "aarch64"}[struct.unpack_from("<H", program, 18)[0]]
        start, size, count = (*struct.unpack_from("<Q", program, 32), *struct.unpack_from("<HH", program, 54))
        segments = {struct.unpack_from("<L", program, start + index * size)[0] for index in range(count)}
        interpreter = 3  # The loader of shared libraries.
        if interpreter in segments:
            raise SystemExit("the program is linked dynamically; build a static one with `make build`")
        # A static executable needs no C library, so it runs on glibc and musl systems alike.
        systems = ["manylinux2014", "manylinux_2_17", "musllinux_1_1"]
        return ".".join(f"{system}_{machine}" for system in systems)
    if program[:4] == b"\xcf\xfa\xed\xfe":
        machine = {0x01000007: "x86_64", 0x0100000C: "arm64"}[struct.unpack_from("<L", program, 4)[0]]
        commands = list(load_commands(program))
        if foreign := [name for name in libraries(commands) if not name.startswith(MACOS_LIBRARIES)]:
            raise SystemExit(f"the program needs libraries that macOS does not provide: {', '.join(foreign)}")
        for kind, command in commands:
            if kind == 0x32:  # LC_BUILD_VERSION: platform, then the oldest system as major.minor.patch.
                oldest = struct.unpack_from("<L", command, 12)[0]
                return f"macosx_{oldest >> 16}_{oldest >> 8 & 0xFF}_{machine}"
    raise SystemExit("the program is not a Linux or macOS executable")


def load_commands(program: bytes) -> Iterator[tuple[int, bytes]]:
    """The type and the bytes of each load command of a 64-bit Mach-O file."""
    place = 32
    for _ in range(struct.unpack_from("<L", program, 16)[0]):
        kind, size = struct.unpack_from("<LL", program, place)
        yield kind, program[place : place + size]
        place += size


def libraries(commands: list[tuple[int, bytes]]) -> Iterator[str]:
    for kind, command in commands:
        # LC_LOAD_DYLIB, LC_LOAD_WEAK_DYLIB, LC_REEXPORT_DYLIB, LC_LOAD_UPWARD_DYLIB
        if kind in (0xC, 0x80000018, 0x8000001F, 0x80000023):
            start = struct.unpack_from("<L", command, 8)[0]
            yield command[start:].partition(b"\0")[0].decode()
