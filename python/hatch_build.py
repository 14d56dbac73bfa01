"""The build hook that compiles the Swift program and adds it to the wheel, with the licences of what it links.

To package a program that is already built, set S0MOCK_PREBUILT to a folder with `scheduler0-mock` and `NOTICES`.
"""

import os
import shutil
import struct
import subprocess
from collections.abc import Iterator
from pathlib import Path
from typing import Any, Optional

from hatchling.builders.hooks.plugin.interface import BuildHookInterface

NAME = "scheduler0-mock"
MACOS_LIBRARIES = ("/usr/lib/", "/System/Library/")
MACH_O = b"\xcf\xfa\xed\xfe"
# SwiftNIO makes the program link this part of Swift's runtime, which macOS has only from version 26 on.
SPAN_LIBRARY = "libswiftCompatibilitySpan.dylib"
# LC_LOAD_DYLIB, LC_LOAD_WEAK_DYLIB, LC_REEXPORT_DYLIB and LC_LOAD_UPWARD_DYLIB; LC_RPATH.
LIBRARY_COMMANDS = (0xC, 0x80000018, 0x8000001F, 0x80000023)
SEARCH_PATH_COMMANDS = (0x8000001C,)
REQUIREMENTS = (
    f"Building {NAME} from source needs Swift 6.3 or later (https://www.swift.org/install/), make, and the headers of "
    "SQLite, libyaml and zlib (Debian, Ubuntu: libsqlite3-dev libyaml-dev zlib1g-dev; macOS: brew install libyaml). "
    "A wheel made with `make wheel` on another machine installs without them."
)


class ProgramHook(BuildHookInterface):  # type: ignore[type-arg]  # Its parameters differ between hatchling versions.
    def initialize(self, version: str, build_data: dict[str, Any]) -> None:
        prebuilt = os.environ.get("S0MOCK_PREBUILT")
        folder = Path(prebuilt).resolve() if prebuilt else compile_program(Path(self.root), version == "editable")
        program, notices = folder / NAME, folder / "NOTICES"
        if not (program.is_file() and notices.is_file()):
            raise SystemExit(f"{folder} must contain {NAME} and NOTICES")
        build_data["pure_python"] = False
        contents = program.read_bytes()
        library = span_library(contents, folder)
        build_data["tag"] = f"py3-none-{platform_tags(contents, packs_span_library=library is not None)}"
        build_data["shared_scripts"] = {str(file): file.name for file in (program, library) if file}
        licences = f"scheduler0_mock-{self.metadata.version}.dist-info/licenses"
        build_data["force_include"][str(notices)] = f"{licences}/NOTICES"
        if version == "editable":
            link_package(Path(self.root, ".editable"))


def link_package(folder: Path) -> None:
    """Makes the folder that an editable install puts on `sys.path`. A clone has it, but a source distribution not."""
    if (folder / "scheduler0_mock").is_symlink():
        return
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir()
    (folder / "scheduler0_mock").symlink_to("../python/scheduler0_mock")


def compile_program(root: Path, is_editable: bool) -> Path:
    """Makes the release build, or for an editable install the build of `make run`, and returns its folder."""
    for tool in ("swift", "make"):
        if not shutil.which(tool):
            raise SystemExit(f"`{tool}` is not on the PATH. {REQUIREMENTS}")
    for target in ["debug-program", "debug-static"] if is_editable else ["notices"]:
        if subprocess.run(["make", target], cwd=root).returncode:
            raise SystemExit(f"The build failed; its output is above. {REQUIREMENTS}")
    return root / ".build" / ("static" if is_editable else "release")


def span_library(program: bytes, folder: Path) -> Optional[Path]:
    """The toolchain's copy of that library, if the program in `folder` needs it and would find it beside itself."""
    if program[:4] != MACH_O or f"@rpath/{SPAN_LIBRARY}" not in paths(program, LIBRARY_COMMANDS):
        return None
    searched = paths(program, SEARCH_PATH_COMMANDS)
    if "@loader_path" not in searched:
        return None
    folders = [path.replace("@loader_path", str(folder)) for path in searched if not path.startswith(MACOS_LIBRARIES)]
    return next(filter(Path.is_file, (Path(each, SPAN_LIBRARY) for each in folders)), None)


def platform_tags(program: bytes, packs_span_library: bool = False) -> str:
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
    if program[:4] == MACH_O:
        machine = {0x01000007: "x86_64", 0x0100000C: "arm64"}[struct.unpack_from("<L", program, 4)[0]]
        others = [name for name in paths(program, LIBRARY_COMMANDS) if not name.startswith(MACOS_LIBRARIES)]
        if foreign := [name for name in others if name != f"@rpath/{SPAN_LIBRARY}"]:
            raise SystemExit(f"the program needs libraries that macOS does not provide: {', '.join(foreign)}")
        for kind, command in load_commands(program):
            if kind == 0x32:  # LC_BUILD_VERSION: platform, then the oldest system as major.minor.patch.
                oldest = struct.unpack_from("<L", command, 12)[0]
                if others and not packs_span_library:
                    oldest = max(oldest, 26 << 16)
                return f"macosx_{oldest >> 16}_{oldest >> 8 & 0xFF}_{machine}"
    raise SystemExit("the program is not a Linux or macOS executable")


def load_commands(program: bytes) -> Iterator[tuple[int, bytes]]:
    """The type and the bytes of each load command of a 64-bit Mach-O file."""
    place = 32
    for _ in range(struct.unpack_from("<L", program, 16)[0]):
        kind, size = struct.unpack_from("<LL", program, place)
        yield kind, program[place : place + size]
        place += size


def paths(program: bytes, kinds: tuple[int, ...]) -> list[str]:
    """The paths in the load commands of these types."""
    return [
        command[struct.unpack_from("<L", command, 8)[0] :].partition(b"\0")[0].decode()
        for kind, command in load_commands(program)
        if kind in kinds
    ]
