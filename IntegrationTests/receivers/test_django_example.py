"""`Examples/django-billing`: its tests pass, and its day of development goes as the README says."""

import os
import re
import shlex
import shutil
import socket
import subprocess
import sys
import time
from contextlib import closing
from pathlib import Path

import pytest

from scheduler0_mock import Server
from scheduler0_mock.binary import find_program

EXAMPLES = Path(__file__).parents[2] / "Examples"
MONTH = [
    f"{name}@example.com: issued Mon {day:02} Jan 09:00, reminded Thu {day + 3:02} Jan 09:00"
    for day in (5, 12, 19, 26) for name in ("ada", "bob", "cy")
]
#: More than one run shows that the result does not depend on timing.
RUNS = int(os.environ.get("DJANGO_EXAMPLE_RUNS", 2))


@pytest.fixture
def project(tmp_path, monkeypatch):
    for name in [name for name in os.environ if name.startswith(("DJANGO_", "SCHEDULER0_")) and "BINARY" not in name]:
        monkeypatch.delenv(name)
    ignore = shutil.ignore_patterns("dev.db*", "*.sqlite3", "__pycache__")
    monkeypatch.chdir(shutil.copytree(EXAMPLES / "django-billing", tmp_path / "project", ignore=ignore))


def run(*command):
    done = subprocess.run(command, capture_output=True, text=True, timeout=120)
    assert done.returncode == 0, done.stdout + done.stderr
    return done


def manage(*arguments):
    return run(sys.executable, "manage.py", *arguments)


def point_env_file_at(url):
    file = Path(".env")
    file.write_text(file.read_text().replace("http://127.0.0.1:7070", url))


def test_its_tests_pass_and_leave_the_development_server_alone(project):
    with Server() as development:
        point_env_file_at(development.url)
        output = run(sys.executable, "-m", "pytest", "-p", "scheduler0_mock.pytest_plugin").stdout
        assert " 6 passed in " in output and development.world().requests() == []
        assert "No changes" in manage("makemigrations", "--check").stdout


def wait_for_port(port):
    deadline = time.monotonic() + 60
    while True:
        with socket.socket() as probe:
            if probe.connect_ex(("127.0.0.1", port)) == 0:
                return
        assert time.monotonic() < deadline
        time.sleep(0.05)


@pytest.mark.parametrize("attempt", range(RUNS))
def test_its_month_under_runserver(project, attempt):
    with closing(socket.create_server(("127.0.0.1", 0))) as free:
        port = free.getsockname()[1]
    with Server(seed_file="seed.json", database="dev.db", forward_to=port, now="2026-01-01") as mock:
        point_env_file_at(mock.url)
        manage("migrate")
        with subprocess.Popen([sys.executable, "manage.py", "runserver", str(port)], start_new_session=True) as django:
            try:
                wait_for_port(port)
                (session,) = re.findall(r"^```console\n(.*?)^```", (EXAMPLES / "README.md").read_text(), re.M | re.S)
                for line, expected in re.findall(r"^\$ (.*)\n((?:[^$].*\n)*)", session, re.M):
                    program, *words = shlex.split(line)
                    is_django = program == "./manage.py"
                    done = manage(*words) if is_django else run(find_program(), *words, "--url", mock.url)
                    assert expected in done.stdout and "clocks differ" not in done.stderr
                assert done.stdout.splitlines() == MONTH
            finally:
                os.killpg(django.pid, 15)  # The reloader has started a second process.


def test_djangos_own_runner_is_refused(project):
    done = subprocess.run([sys.executable, "manage.py", "test"], capture_output=True, text=True, timeout=120)
    assert done.returncode == 1 and "run the tests with pytest" in done.stderr
