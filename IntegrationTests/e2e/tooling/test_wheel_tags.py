"""Which macOS programs the build hook packs. The headers are made here, because no Mac is available."""

import struct

import pytest
from hatch_build import platform_tags

SYSTEM = ["/usr/lib/libSystem.B.dylib", "/System/Library/Frameworks/Foundation.framework/Versions/C/Foundation"]


def macos_program(libraries):
    commands = [struct.pack("<6L", 0x32, 24, 1, 15 << 16, 26 << 16, 0)]
    commands += [struct.pack("<6L96s", 0xC, 120, 24, 0, 0, 0, name.encode()) for name in libraries]
    header = struct.pack("<8L", 0xFEEDFACF, 0x0100000C, 0, 2, len(commands), sum(map(len, commands)), 0, 0)
    return header + b"".join(commands)


def test_a_program_with_system_libraries_is_packed():
    assert platform_tags(macos_program(SYSTEM)) == "macosx_15_0_arm64"


@pytest.mark.parametrize("library", ["/opt/homebrew/lib/libyaml-0.2.dylib", "@rpath/libswiftCompatibilitySpan.dylib"])
def test_any_other_library_is_named(library):
    with pytest.raises(SystemExit, match=f"does not provide: {library}$"):
        platform_tags(macos_program([*SYSTEM, library]))
