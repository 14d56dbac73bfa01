"""Tests that were written for a released package pass with today's package and program, and with a later server."""

import hashlib
import json
import re
import shutil
import sys

import pytest
import requests
from support.checkout import ROOT
from support.client_packages import succeed, write_go_module
from support.receivers import receiver
from support.released_files import RELEASES
from support.swift_programs import SWIFT_TESTING, build_tests

from scheduler0_mock import Server

SUITES = sorted(file.with_name("suites") for file in RELEASES.glob("*/version.txt") if "0.1.0" not in file.read_text())


# Each of these prepares a folder. It returns the command, the arguments that select one test, and the sign of a pass.


def python(_folder):
    return [sys.executable, "-m", "pytest"], ["-k", "week"], r"\d+ passed"


def go(folder):
    write_go_module(folder, "1.19")
    succeed(folder, "go", "test", "-c", "-o", "tests")
    return ["./tests", "-test.v"], ["-test.run=Week"], "--- PASS"


def node(folder):
    shutil.copytree(ROOT / "node", folder / "node_modules/scheduler0-mock")
    return ["node", "--test", "--test-reporter=tap"], ["--test-name-pattern=week"], "# pass [1-9]"


def swift(folder):
    return [build_tests(folder, [folder / "ReleaseTests.swift"]), *SWIFT_TESTING], ["--filter", "Week"], r"\(\) passed"


PACKAGES = [python, *(pytest.param(each, marks=pytest.mark.extra) for each in (go, node, swift))]


@pytest.fixture(scope="module", params=SUITES, ids=lambda folder: folder.parent.name)
def sources(request):
    return request.param


def prepared(package, sources, tmp_path):
    folder = shutil.copytree(sources, tmp_path / "suite")
    return folder, *package(folder)


def test_no_suite_was_edited(sources):
    files = [file for file in sources.iterdir() if file.is_file()]
    lines = {f"{hashlib.sha256(file.read_bytes()).hexdigest()}  suites/{file.name}" for file in files}
    assert lines == set(sources.with_suffix(".sha256").read_text().splitlines()), "change the product, not these tests"


@pytest.mark.parametrize("package", PACKAGES)
def test_a_released_suite_passes(package, sources, tmp_path):
    folder, command, _, passed = prepared(package, sources, tmp_path)
    assert re.search(passed, succeed(folder, *command))


@pytest.mark.parametrize("package", PACKAGES)
@pytest.mark.parametrize("version", ["0.10.2", "1.0.0"])
def test_a_package_accepts_a_later_server(package, version, tmp_path):
    """Today's package checks the version, so one release's suite is enough."""

    def forward(request):
        response = requests.request(
            request.command, server.url + request.path, data=request.body, headers=dict(request.headers), timeout=60)
        is_health = request.path == "/__admin/health"
        body = json.dumps({**response.json(), "version": version}).encode() if is_health else response.content
        request.reply(response.status_code, body, {"Content-Type": "application/json"})

    folder, command, one_test, passed = prepared(package, SUITES[-1], tmp_path)
    with Server() as server, receiver(forward) as later:
        assert re.search(passed, succeed(folder, *command, *one_test, SCHEDULER0_MOCK_URL=later.url))
    assert "/__admin/health" in dict(later.seen)
