"""Which macOS programs the build hook packs. The headers are made here, because no Mac is available."""

import struct
import zipfile
from pathlib import Path

import pytest
from hatch_build import SPAN_LIBRARY, platform_tags
from hatchling.builders.wheel import WheelBuilder
from support.checkout import ROOT

SYSTEM = ["/usr/lib/libSystem.B.dylib", "/System/Library/Frameworks/Foundation.framework/Versions/C/Foundation"]
SPAN = f"@rpath/{SPAN_LIBRARY}"


def macos_program(libraries, search_paths=()):
    commands = [struct.pack("<6L", 0x32, 24, 1, 15 << 16, 26 << 16, 0)]
    commands += [struct.pack("<6L96s", 0xC, 120, 24, 0, 0, 0, name.encode()) for name in libraries]
    commands += [struct.pack("<3L500s", 0x8000001C, 512, 12, path.encode()) for path in search_paths]
    header = struct.pack("<8L", 0xFEEDFACF, 0x0100000C, 0, 2, len(commands), sum(map(len, commands)), 0, 0)
    return header + b"".join(commands)


@pytest.mark.parametrize(
    "libraries, search_paths, version, is_packed",
    [
        ([], ["@loader_path", "{toolchain}"], 15, False),
        ([SPAN], ["@loader_path", "{toolchain}"], 15, True),
        ([SPAN], ["@loader_path", "{toolchain}/missing"], 26, False),
        ([SPAN], ["{toolchain}"], 26, False),
    ],
)
def test_the_tag_is_true_for_what_is_packed(tmp_path, monkeypatch, libraries, search_paths, version, is_packed):
    toolchain = tmp_path / "toolchain"
    toolchain.mkdir()
    (toolchain / SPAN_LIBRARY).write_bytes(b"\xca\xfe\xba\xbe\r\n\0")
    searched = ["/usr/lib/swift", *(path.format(toolchain=toolchain) for path in search_paths)]
    (tmp_path / "scheduler0-mock").write_bytes(macos_program(SYSTEM + libraries, searched))
    (tmp_path / "NOTICES").touch()
    monkeypatch.setenv("S0MOCK_PREBUILT", str(tmp_path))
    (wheel,) = WheelBuilder(str(ROOT)).build(directory=str(tmp_path), versions=["standard"])
    assert wheel.endswith(f"-macosx_{version}_0_arm64.whl")
    with zipfile.ZipFile(wheel) as files:
        scripts = {Path(name).name: files.read(name) for name in files.namelist() if ".data/scripts/" in name}
    expected = [tmp_path / "scheduler0-mock"] + [toolchain / SPAN_LIBRARY] * is_packed
    assert scripts == {file.name: file.read_bytes() for file in expected}


@pytest.mark.parametrize("library", ["/opt/homebrew/lib/libyaml-0.2.dylib", "@rpath/libTesting.dylib"])
def test_any_other_library_is_named(library):
    with pytest.raises(SystemExit, match=f"does not provide: {library}$"):
        platform_tags(macos_program([*SYSTEM, SPAN, library]))
