"""The builds do not depend on the defaults of the installed Swift."""

import json
import os
import re
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import succeed


def test_every_build_names_its_engine():
    output = succeed(ROOT, "make", "--dry-run", "run", "debug", "notices", "bench-tools")
    commands = re.findall(r"swift (?:build|test) .*", output + (ROOT / ".ci/swift-test").read_text())
    assert len(commands) == 6 and all("--build-system native" in each for each in commands), commands


@pytest.mark.parametrize("banner, found", [
    ("Swift version 6.3.3 (swift-6.3.3-RELEASE)", None),
    ("Swift version 6.30 (swift-6.30-RELEASE)", "6.30"),
    ("swift-driver version: 1.168.5 Apple Swift version 6.4 (swiftlang-6.4.0.27.1)", "6.4"),
    ("something else", "no version"),
])
def test_an_untested_swift_gets_one_line_and_its_build(tmp_path, banner, found):
    shutil.copy(ROOT / "Makefile", tmp_path)
    shutil.copytree(ROOT / ".ci", tmp_path / ".ci")
    (tmp_path / "swift").write_text(f'#!/bin/sh\n[ "$1" = --version ] && echo "{banner}" || echo built\n')
    (tmp_path / "swift").chmod(0o755)
    output = succeed(tmp_path, "make", "--silent", "build", PATH=f"{tmp_path}:{os.environ['PATH']}", MAKEFLAGS="")
    warning = f"warning: scheduler0-mock is tested with Swift 6.3, but found {found}; "
    warning += "see docs/reference/installing.md\n"
    assert output == (warning if found else "") + "built\n"


@pytest.mark.slow
@pytest.mark.parametrize("command, limit", [("swift package dump-package", "6.0.0"), ("make --silent dump", "5.0.0")])
def test_only_the_makefile_excludes_swift_crypto_5(tmp_path, monkeypatch, command, limit):
    monkeypatch.delenv("S0MOCK_BUILD", raising=False)
    shutil.copy(ROOT / "Package.swift", tmp_path)
    (tmp_path / "Makefile").write_text((ROOT / "Makefile").read_text() + "dump:\n\tswift package dump-package\n")
    package = json.loads(succeed(tmp_path, *command.split(), MAKEFLAGS=""))
    sources = {each["sourceControl"][0]["identity"]: each["sourceControl"][0] for each in package["dependencies"]}
    assert sources["swift-crypto"]["requirement"]["range"][0]["upperBound"] == limit
