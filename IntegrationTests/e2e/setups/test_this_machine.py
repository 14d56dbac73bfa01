"""With no option, no login leaves for another server, and no other site reads a report."""

import json
import subprocess

import pytest
import requests
from support.login import LOGIN

PROJECT = {"name": "shop", "description": "a shop", "createdBy": "me"}


def test_a_follower_redirects_to_its_own_world(scheduler0_mock, cli):
    world = scheduler0_mock
    world.fault("follower")
    for name in "ab":
        write = {"json": {**PROJECT, "name": name}, "headers": LOGIN, "allow_redirects": False, "timeout": 10}
        location = requests.post(f"{world.url}/api/v1/projects", **write).headers["Location"]
        assert location == f"{world.url}/__leader/api/v1/projects"
        assert requests.post(location, **write).status_code == 201
    health = [requests.get(f"{world.url}{node}/api/v1/healthcheck", timeout=10).json() for node in ("", "/__leader")]
    assert [each["data"]["raftStats"]["state"] for each in health] == ["Follower", "Leader"]
    assert health[0]["data"]["leaderAddress"] == health[1]["data"]["leaderAddress"]
    cli("save", "bug.json", "--url", world.url, check=True)
    assert "every response matches" in cli("replay", "bug.json").stdout


def test_the_proxys_report_refuses_a_foreign_host(program, scheduler0_mock):
    command = [program, "proxy", "--target", scheduler0_mock.url, "--listen", "127.0.0.1:0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as proxy:
        url = proxy.stdout.readline().split()[2] + "/__proxy/report"
        responses = [requests.get(url, headers={"Host": host}, timeout=10) for host in ("shop.example", "localhost")]
        proxy.terminate()
    assert [each.status_code for each in responses] == [403, 200]


@pytest.mark.parametrize("path", ["file:dev.db", ":memory:"])
def test_a_database_that_sqlite_would_not_take_as_a_path_is_refused(cli, tmp_path, path):
    result = cli("serve", "--port=0", "--database", path)
    assert (result.returncode, list(tmp_path.iterdir())) == (2, []) and "is not a path" in result.stderr


TOKEN = "k3Jd8Zq1Lm0Xv7Rt5Yb2Nc9W"
SECRETS = [
    TOKEN, "1A530637289A03B07199A44E8D531427", "eyJhbGciOiJub25lIn0.eyJzdWIiOiIxIn0.c2ln", "open-sesame", "hush-hush",
]


def test_everyday_secrets_reach_no_shared_file(scheduler0_mock, cli, tmp_path):
    world = scheduler0_mock
    path = f"/hooks/scheduler0/oauth2callback/{TOKEN};jsessionid={SECRETS[1]}"
    data = {"note": SECRETS[2], "headers": [{"name": "X-Token", "value": SECRETS[3]}]}
    data["run"] = f"sync --token {SECRETS[4]}"

    def post(route, body):
        return requests.post(f"{world.url}/api/v1/{route}", json=body, headers=LOGIN, timeout=10).json()["data"]

    executor = {"name": "chat", "type": "webhook_url", "webhookMethod": "POST", "createdBy": "me"}
    executor = post("executors", {**executor, "webhookUrl": f"https://chat.invalid{path}"})["id"]
    job = {"projectId": 123, "executorId": executor, "timezone": "UTC", "createdBy": "me", "data": json.dumps(data)}
    task = post("jobs", [{**job, "startDate": "2026-01-01T09:00:00Z"}])
    assert requests.get(f"{world.url}/api/v1/async-tasks/{task}", headers=LOGIN, timeout=10).ok
    world.advance(days=1)
    export = ["export", "--base-url", world.url, "--api-key=api-key", "--api-secret=api-secret", "--account-id=123"]
    texts = {"export": cli(*export, check=True).stdout, "jobs": cli("jobs", "1", "--url", world.url).stdout}
    routes = ["deliveries", "deliveries/1", "requests/1", "requests/2", "requests.har", "test/summary", "recording"]
    for route in routes:
        texts[route] = requests.get(f"{world.url}/__admin/{route}", timeout=10).text
    assert [(name, secret) for name, text in texts.items() for secret in SECRETS if secret in text] == []
    assert "/hooks/scheduler0/oauth2callback/REMOVED" in texts["export"] and task in texts["requests.har"]
    assert path in cli(*export, "--keep-data").stdout
    (tmp_path / "bug.json").write_text(texts["recording"])
    assert "every response matches" in cli("replay", "bug.json").stdout
