"""Every test package runs the table in Fixtures/test-packages, whose README explains it."""

import json
import re
import shutil
import sys
from contextlib import ExitStack
from http.client import HTTPConnection
from urllib.parse import parse_qsl, urlsplit
from xml.etree import ElementTree

import pytest
from support.receivers import receiver
from support.checkout import ROOT
from support.client_packages import PACKAGES, go_results, run, succeed, tap_results, write_go_module
from support.login import LOGIN
from support.swift_programs import SWIFT_TESTING, build_tests

from scheduler0_mock import Server

FOLDER = ROOT / "Fixtures/test-packages"
TABLE = json.loads((FOLDER / "cases.json").read_text())


# A driver prepares a folder. It returns the command, and a function from that command's output to
# {case: (has passed, its output)}.


def python_driver(folder):
    def results(_):
        tests = ElementTree.parse(folder / "junit.xml").iter("testcase")
        return {re.split(r"[][]", each.get("name"))[1]: (len(each) == 0, "".join(each.itertext())) for each in tests}

    shutil.copy(PACKAGES / "drivers/cases.py", folder)
    return [sys.executable, "-m", "pytest", "cases.py", "--junitxml=junit.xml", "--tb=short"], results


def go_driver(folder):
    shutil.copy(PACKAGES / "drivers/cases_test.go", folder)
    write_go_module(folder, "1.19")
    succeed(folder, "go", "test", "-c", "-vet=off")
    return ["./cases.test", "-test.v"], lambda output: go_results(output, "TestCases/")


def node_driver(_):
    return ["node", "--test-reporter=tap", PACKAGES / "drivers/cases.mjs"], tap_results


def swift_driver(folder):
    def results(output):
        parts = re.split(r'Test case passing 1 argument name → "(\w+)"', output)[1:]
        return {name: ("recorded an issue" not in text, text) for name, text in zip(parts[::2], parts[1::2])}

    return [build_tests(folder, [PACKAGES / "drivers/Cases.swift"]), *SWIFT_TESTING, "--no-parallel"], results


DRIVERS = [
    python_driver, *(pytest.param(each, marks=pytest.mark.extra) for each in [go_driver, node_driver, swift_driver]),
]


@pytest.fixture(scope="module", params=DRIVERS)
def driver(request, tmp_path_factory):
    folder = shutil.copytree(FOLDER, tmp_path_factory.mktemp("cases"), dirs_exist_ok=True)
    return folder, *request.param(folder)


def send(method, url, body=None, token=None):
    headers = {"Authorization": f"Bearer {token}"} if "/__admin/" in url else LOGIN
    connection = HTTPConnection(urlsplit(url).netloc)
    connection.request(method, urlsplit(url).path, body, {**headers, "Content-Type": "application/json"})
    response = connection.getresponse()
    text = response.read()
    connection.close()
    return response.status, text


def case_runner(cases, token, seen):
    """Carries out the steps of a case while its test waits, and notes in `seen` what its world then has."""

    def respond(request):
        if request.command == "POST":
            return request.reply(404 if request.path == "/gone" else 200)
        world = dict(parse_qsl(urlsplit(request.path).query))
        case, seen[world["case"]] = cases[world["case"]], world
        for step in [TABLE["steps"][name] for name in case.get("do", []) if name != "fail"]:
            body = json.dumps(step["body"]) if "body" in step else ""
            body = body.replace("$CASE_RUNNER", f"http://{request.headers['Host']}")
            send(step["method"], world["url"] + step["path"], body, token)
        for path in case.get("has", {}).keys() - {"apiKey"}:
            world[path] = json.loads(send("GET", f"{world['url']}/__admin/{path}", token=token)[1])
        return request.reply(500 if "fail" in case.get("do", []) else 200, headers={"Connection": "close"})

    return receiver(respond)


def part_of(found, expected):
    """Only those fields of `found` that `expected` has."""
    if isinstance(expected, dict) and isinstance(found, dict):
        return {name: part_of(found.get(name), value) for name, value in expected.items()}
    if isinstance(expected, list) and len(found) == len(expected):
        return list(map(part_of, found, expected))
    return found


def prefixed(variables):
    return {f"SCHEDULER0_MOCK_{name}": value for name, value in variables.items()}


@pytest.mark.parametrize("row", TABLE["runs"].values(), ids=TABLE["runs"])
def test_each_package_gives_the_results_in_the_table(driver, row):
    folder, command, read_results = driver
    shutil.rmtree(folder / "saved", ignore_errors=True)
    cases, seen = row.get("cases", {"any": {}}), {}
    variables, token = prefixed(row.get("environment", {})), row.get("server", {}).get("admin_token")
    variables["CASES"] = json.dumps({name: case.get("options", {}) for name, case in cases.items()})
    if "exec" in row:
        later = map("=".join, prefixed(row.get("afterExec", {})).items())
        command = ["scheduler0-mock", "exec", *row["exec"], "--", "env", *later, *command]
    with ExitStack() as stack:
        if "server" in row:
            variables["SCHEDULER0_MOCK_URL"] = stack.enter_context(Server(**row["server"])).url + "/"
        variables["CASE_RUNNER"] = stack.enter_context(case_runner(cases, token, seen)).url
        code, output = run(folder, *command, **variables)
        for world in seen.values() if "server" in row else ():
            world["kept"] = send("GET", f"{world['url']}/__admin/clock", token=token)[0] == 200

    if "error" in row:
        assert code != 0 and not seen, output
        assert [text for text in row["error"] if text.lower() not in output.lower()] == [], output
        return
    results, saved = read_results(output), [file.name for file in folder.glob("saved/*")]
    for name, case in cases.items():
        (has_passed, text), world = results[name], seen.get(name, {})
        assert has_passed == ("fails" not in case), (name, text)
        assert [each for each in case.get("fails", []) if each not in text] == [], (name, text)
        assert part_of(world, case.get("has", {})) == case.get("has", {}), name
        assert world.get("kept", False) == case.get("kept", False), name
        assert any(name in file for file in saved) == case.get("saved", False), name
    assert (code != 0) == any("fails" in case for case in cases.values()), output
    assert "error contract violation" not in output, output
    prints = row.get("prints", [])
    assert [text for text in prints if output.count(text) != 1] == [], output
    assert output.count("warning: SCHEDULER0_MOCK_") == sum(text.startswith("SCHEDULER0_") for text in prints), output


@pytest.mark.parametrize("version", ["0.14.0", "0.150.0"])
def test_a_server_of_another_minor_version_is_refused(driver, cli, version):
    own = cli("--version").stdout.rpartition(".")[0]
    health = json.dumps({"status": "ok", "version": version, "uptimeSeconds": 0}).encode()
    folder, command, _ = driver
    with receiver(lambda request: request.reply(body=health)) as older:
        code, output = run(folder, *command, **prefixed({"URL": older.url}), CASES='{"any": {}}')
    assert code != 0
    assert f"is of scheduler0-mock {own}, but {older.url} has version {version}" in output


@pytest.mark.parametrize("url, keeps, is_refused", [
    ("https://user:hush@shop.invalid/api/v1", "", True),
    ("shop.invalid:8080", "", True),
    ("https://shop.invalid", "1", False),
    ("http://localhost:7070", "", False),
])
def test_a_base_url_of_another_machine_is_refused(driver, url, keeps, is_refused):
    """The pytest plugin replaces the variable instead."""
    folder, command, _ = driver
    with receiver() as runner:
        variables = {"CASES": '{"any": {}}', "CASE_RUNNER": runner.url, **prefixed({"KEEP_VARIABLES": keeps})}
        code, output = run(folder, *command, SCHEDULER0_BASE_URL=url, **variables)
    assert (code != 0) == (is_refused and "cases.py" not in command) and "hush" not in output, output
    assert code == 0 or "SCHEDULER0_BASE_URL names shop.invalid" in output and not runner.seen
