"""Compiles Swift tests as a user's are: outside the package, where `package` declarations are hidden.

They are linked with the objects of the last debug build, which takes seconds where SwiftPM would take minutes.
"""

import re
import shlex
from pathlib import Path

from support.checkout import ROOT
from support.client_packages import succeed

# What SwiftPM generates for a package's test program on Linux.
MAIN = """import Testing
import XCTest

@main struct Runner {
    static func main() async {
        if CommandLine.arguments.contains("swift-testing") { await Testing.__swiftPMEntryPoint() as Never }
        XCTMain([%s]) as Never
    }
}
"""
SWIFT_TESTING = ["--testing-library", "swift-testing"]


def library_objects() -> list[str]:
    listing = ROOT / ".build/debug/scheduler0-mockPackageTests.product/Objects.LinkFileList"
    return [path for path in shlex.split(listing.read_text()) if not re.search(r"Tests\.(build/|o$)", path)]


def xctest_cases(source: str) -> list[str]:
    """A file has at most one test case, whose tests are all async."""
    methods = re.findall(r"func (test\w+)\(\)", source)
    return [
        "testCase([" + ", ".join(f'("{method}", asyncTest({case}.{method}))' for method in methods) + "])"
        for case in re.findall(r"class (\w+): XCTestCase", source)
    ]


def build_tests(folder: Path, sources: list[Path], module: str = "AppTests") -> Path:
    """Returns a test program in `folder`."""
    cases = [case for source in sources for case in xctest_cases(source.read_text())]
    (folder / "Runner.swift").write_text(MAIN % ", ".join(cases))
    (folder / "objects").write_text("\n".join(map(shlex.quote, library_objects())))
    program = folder / f"{module}.xctest"
    succeed(
        folder, "swiftc", "-swift-version", "6", "-enable-upcoming-feature", "MemberImportVisibility",
        "-parse-as-library", "-whole-module-optimization", "-use-ld=lld", "-lstdc++", "-module-name", module,
        *swift_import_flags(), *sources, "Runner.swift", "@objects", "-o", program,
    )
    return program


def swift_import_flags():
    """What a Swift tool needs to import the modules of the debug build."""
    build = ROOT / ".build"
    maps = [
        *(path for path in build.glob("debug/*.build/module.modulemap") if "-Swift.h" not in path.read_text()),
        *build.glob("checkouts/*/Sources/**/module.modulemap"),
        *ROOT.glob("Sources/*/module.modulemap"),
    ]
    flags = ["-I", build / "debug/Modules"]
    for path in maps:
        flags += ["-Xcc", f"-fmodule-map-file={path}", "-Xcc", f"-I{path.parent}"]
    return flags
