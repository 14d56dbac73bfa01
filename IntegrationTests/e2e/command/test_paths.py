"""No command writes over its input, and `~` is the home folder in every path."""

import json
import subprocess
import sys

import pytest
from support.cluster_stand_in import KEY, mock
from support.har import entry

HAR = json.dumps({"log": {"entries": [entry()]}})
FILES = {"a.har": HAR, "b.har": HAR, "known.json": '{"accepted": []}', "default.json": '{"extends": "quickstart"}'}


@pytest.fixture(autouse=True)
def files(tmp_path, monkeypatch):
    monkeypatch.setenv("HOME", str(tmp_path))
    for name, text in FILES.items():
        (tmp_path / name).write_text(text)
    (tmp_path / "link").symlink_to("a.har")
    yield
    assert {name: (tmp_path / name).read_text() for name in FILES} == FILES


@pytest.mark.parametrize(("source", "command"), [
    ("--har", "contract --har a.har b.har --report json=./b.har"),
    ("--har", "contract --har a.har --report html=link"),
    ("--har", "contract --har a.har --baseline a.har --write-baseline"),
    ("--baseline", "contract --har a.har --baseline=known.json --report json=~/known.json"),
    ("--baseline", "contract --har a.har --baseline new/a --write-baseline --report json=./new/a"),
    ("--openapi", "contract --har a.har --openapi known.json --report json=known.json"),
    ("--seed-file", "exec --seed-file default.json --report json=default.json -- true"),
    ("--seed-file", "sweep --seed-file default.json --report json=default.json -- true"),
    ("--seed-file", "serve --port 0 --seed-file default.json --ready-file default.json"),
    ("--database", "serve --port 0 --database new.db --ready-file new.db"),
    ("--ca-file", "calibrate --ca-file known.json --output known.json"),
    ("report", "report known.json --report html=known.json"),
])
def test_an_output_may_not_be_an_input(cli, source, command):
    result = cli(*command.split(), timeout=30)
    assert (result.returncode, result.stdout) == (2, "")
    assert f"it is the input of {source};" in result.stderr


def test_a_run_that_cannot_start_keeps_the_input_of_a_variable(cli, monkeypatch):
    monkeypatch.setenv("SCHEDULER0_MOCK_PROFILE_FILE", "known.json")
    assert cli("proxy", "--report=json=known.json").returncode == 2


def test_a_recording_does_not_replace_the_seed(cli, program, tmp_path):
    script = f'"{program}" advance 1h --url $SCHEDULER0_BASE_URL; false'
    cli("exec", "--seed-file=default.json", "--save=.", "--", "sh", "-c", script)
    assert (tmp_path / "default-2.json").exists()


def test_calibrate_keeps_a_checked_profile_that_it_cannot_probe(cli, tmp_path):
    profile = '{"quirks": {"unknown-nodes-removed": true}}'
    (tmp_path / "p.json").write_text(profile)
    with mock(no_admin=True) as url:
        result = cli("calibrate", "--url", url, *KEY, "--test-cluster", "--check=p.json", "--output=p.json")
    assert "kept p.json" in result.stdout
    assert (tmp_path / "p.json").read_text() == profile


def test_a_tilde_is_the_home_folder(cli, scheduler0_mock, tmp_path):
    for command in [
        "contract --har ~/a.har ~/b.har --baseline=~/out/known --write-baseline",
        "exec --seed-file=~/default.json --save=~/out/saved --report json=~/out/report --min-operations 0 -- true",
        "report ~/out/report --report json=~/out/report",
        f"save ~/out/bug --url {scheduler0_mock.url}",
        "replay ~/out/bug",
    ]:
        cli(*command.split(), check=True)
    assert {file.name for file in (tmp_path / "out").iterdir()} == {"known", "saved", "report", "bug"}
    assert not (tmp_path / "~").exists()


@pytest.mark.parametrize("command", ["contract --webhook-listen :8099", "proxy --listen 8099"])
def test_an_invalid_address_gets_an_example(cli, command):
    assert "such as 127.0.0.1:8099" in cli(*command.split()).stderr


def test_a_report_to_dev_stdout_keeps_a_redirected_log(cli, tmp_path):
    with (tmp_path / "log").open("w") as log:
        options = ["--report", "text=/dev/stdout", "--min-operations", 0]
        cli("exec", *options, "--", "echo", "child", stdout=log, capture_output=False)
    assert (tmp_path / "log").read_text().startswith("child\n") and "GREEN" in (tmp_path / "log").read_text()


def test_two_reports_with_one_file_get_a_warning(cli):
    assert "names x twice" in cli("exec", "--report=json=x", "--report=html=./x", "--", "true").stderr


def test_a_command_inherits_the_users_descriptors_and_not_the_servers(cli, tmp_path):
    with (tmp_path / "a.har").open() as file:
        listed = cli("exec", "--", "ls", "-l", "/dev/fd/", pass_fds=[file.fileno()], input="").stdout
    assert "a.har" in listed and "socket:" not in listed


def test_a_report_of_pytest_does_not_replace_its_profile_file(tmp_path):
    (tmp_path / "p.json").write_text('{"profile": "server"}')
    options = ["--scheduler0-mock-profile-file=p.json", "--scheduler0-mock-report=json=p.json"]
    result = subprocess.run([sys.executable, "-m", "pytest", *options], cwd=tmp_path, capture_output=True, check=False)
    assert b"it is the input of" in result.stderr and (tmp_path / "p.json").read_text() == '{"profile": "server"}'
