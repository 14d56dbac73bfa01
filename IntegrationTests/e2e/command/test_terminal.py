"""What the commands print on a terminal, and `tail`."""

import json
import os
import re
import subprocess
import unicodedata

import pytest
import requests
from support.login import LOGIN
from support.ports import reserved_port
from support.terminal import on_terminal, open_terminal, tail

from scheduler0_mock import Server

LABELS = ["plain", "毎日のレポートを営業チームの全員に送信する", "🎉 party 🎉" * 4, "cafe\u0301"]
JOB = {"spec": "0 30 9 * * MON-FRI", "timezone": "America/New_York", "startDate": "2026-01-01T09:30", "executorId": 456}


def columns(text):
    return sum(0 if unicodedata.combining(c) else 1 + (unicodedata.east_asian_width(c) in "WF") for c in text)


@pytest.mark.parametrize("width", [60, 80])
@pytest.mark.scheduler0_mock(deliveries="simulated")
def test_tables_fit(scheduler0_mock, program, cli, width):
    scheduler0_mock.call("PUT", "state", {"jobs": [{**JOB, "data": label} for label in LABELS] * 75})
    url = ["--url", scheduler0_mock.url]
    before = on_terminal([program, "jobs", *url], width)
    starts = {columns(line[: line.index("in 14h 30m")]) for line in before if "in 14h 30m" in line}
    assert starts == {before[0].index("NEXT RUN")} and sum("in 14h 30m" in line for line in before) == 300
    advance = on_terminal([program, "advance", "7d", *url], width)
    assert "300 jobs have no next run: quota." in advance
    others = [line for name in ("jobs", "status") for line in on_terminal([program, name, *url], width)]
    tables = before + [line for line in advance if not line.startswith("Advanc")] + others
    lists = [line for name in ("routes", "faults", "differences") for line in on_terminal([program, name], width)]
    # A suggested command stays on one line, so that it can be pasted.
    assert max(columns(line) for line in tables + lists if not line.startswith("'scheduler0-mock ")) <= width

    header, *piped = cli("jobs", *url).stdout.splitlines()
    assert len(piped) == 300 and "2026-01-06T14:30:00Z success" in piped[0]
    assert {columns(line[: line.index("none: ")]) for line in piped} == {header.index("NEXT RUN")}


def test_serve_says_how_to_connect_only_on_a_terminal(program):
    ours, theirs = open_terminal(80)
    command = [program, "serve", "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=theirs, text=True) as server:
        url = server.stdout.readline().split()[-1]
        shown = ""
        while "API level" not in shown:
            shown += os.read(ours, 4096).decode()
        server.terminate()
        assert server.stdout.read() == ""
    for descriptor in (ours, theirs):
        os.close(descriptor)
    assert re.search(rf"Web UI +{url}\s+Base URL +{url}\s+API key +api-key\s+API secret +api-secret", shown)
    with subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.PIPE) as server:
        server.stdout.readline()
        server.terminate()
        assert b"api-secret" not in server.stderr.read()


def test_bash_completes_a_seed_file(program, tmp_path):
    (tmp_path / "seed.yaml").touch()
    script = f"""source <({program} --generate-completion-script bash)
        COMP_WORDS=(scheduler0-mock serve --seed-file se) COMP_CWORD=3
        _scheduler0-mock scheduler0-mock se --seed-file; echo "${{COMPREPLY[@]}}" """
    assert subprocess.run(["bash", "-c", script], cwd=tmp_path, capture_output=True, text=True).stdout == "seed.yaml\n"


def job_ids(lines):
    return [int(json.loads(line)["path"].rpartition("/")[2]) for line in lines]


def get_job(server, number):
    requests.get(f"{server.url}/api/v1/jobs/{number}", headers=LOGIN)


def test_tail_misses_nothing_between_resets_or_before_a_stop(program):
    with Server() as server:
        get_job(server, 99)
        with tail(program, server.url) as process:
            for number in range(1, 21):
                server.world().call("POST", "reset")
                get_job(server, number)
            server.stop()
            assert job_ids(process.stdout) == list(range(1, 21))
            assert process.wait() == 2


def test_tail_filters_and_continues_after_a_restart(program):
    options = ["--reconnect", "--method", "get", "--path", "/jobs/{id}", "--status", "4xx"]
    with reserved_port() as port, Server(port=port) as first, tail(program, first.url, *options) as process:
        get_job(first, 1)
        first.stop()
        with Server(port=port) as second:
            get_job(second, 2)
            for method, path in [("GET", "jobs"), ("GET", "projects/7"), ("DELETE", "jobs/8")]:
                requests.request(method, f"{second.url}/api/v1/{path}", headers=LOGIN)
            get_job(second, 3)
            assert job_ids(process.stdout.readline() for _ in range(3)) == [1, 2, 3]


@pytest.mark.scheduler0_mock(accept_difference="unused")
def test_a_timed_fault_on_a_frozen_clock_is_explained(scheduler0_mock, cli):
    assert "advance 15s" in cli("faults", "on", "leader-change", "--url", scheduler0_mock.url).stderr
