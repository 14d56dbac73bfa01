"""Small seeds, `reset`, `run` and the recipes for bug reports."""

import json
import os
import re
import subprocess
from pathlib import Path

import pytest
import requests

from scheduler0_mock import Server

GUIDE = (Path(__file__).parents[2] / "docs/edge-cases.md").read_text()
KEY = {"X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123"}
DAILY = '{spec: "0 0 9 * * *", startDate: +9h, executorId: 456}'


@pytest.fixture
def seed(tmp_path):
    return tmp_path / "seed.yaml"


@pytest.fixture
def under(cli, program, seed):
    """Runs a subcommand against a server that was started with this seed."""

    def run(text, *arguments):
        seed.write_text(text)
        return cli("exec", "--seed-file", seed, "--now", "2026-01-01", "--", program, *arguments)

    return run


@pytest.mark.parametrize(("text", "warning"), [
    ("faults: [{name: slow}]", "has no credential, so every API key gets 401; add extends: quickstart"),
    ("executors: [{type: webhook_url}]", "/executors/0: webhookUrl is missing"),
    ('jobs: [{spec: "@daily", data: {zip: 01234}}]', "line 1, column 37: YAML reads this value as a number"),
    ('jobs: [{spec: "@daily", data: {phone: +4915550100}}]', "quote it"),
    ('jobs: [{spec: "@daily", data: {commit: 1234e56}}]', "quote it"),
    ('jobs: [{spec: "@daily", data: {text: Hello, world}}]', "quote a value that has a comma"),
])
def test_a_doubtful_seed_loads_with_a_warning(under, text, warning):
    result = under(text, "jobs")
    assert result.returncode == 0 and warning in result.stderr


@pytest.mark.parametrize("text", [
    f"---\n# Source: other.yaml\n---\nextends: quickstart\njobs: [{DAILY}]\n---\n",
    f"extends: quickstart\nx-job: &job {DAILY}\njobs: [{{<<: *job, data: {{price: 1.5, rate: 1.0, n: -3}}}}]",
    f"extends: quickstart\njobs: [{DAILY}]\nexecutors:\n- id: 456\n  webhookUrl: >\n    /__sink/orders\n",
], ids=["helm", "anchors", "folded"])
def test_a_sound_seed_runs_without_a_warning(under, text):
    result = under(text, "run", "1")
    assert re.search(r"200 from \S+/__sink/[a-z]+ in", result.stdout), result.stderr
    assert "seed.yaml" not in result.stderr


def test_extends_changes_rows_and_adds_others(scheduler0_mock):
    scheduler0_mock.call("PUT", "state", {
        "extends": "quickstart", "accounts": [{"id": 123, "tokens": 0}], "executors": [{"command": "./run"}]})
    state = scheduler0_mock.call("GET", "state")
    assert [(row["id"], row["name"], row["tokens"]) for row in state["accounts"]][1] == (123, "Quickstart", 0)
    assert [(row["id"], row["accountId"]) for row in state["executors"]] == [(456, 123), (457, 123)]
    assert requests.get(f"{scheduler0_mock.url}/api/v1/projects/123", headers=KEY).ok


def test_a_wrong_key_gets_a_hint_that_names_only_the_default_one(scheduler0_mock):
    def hint():
        requests.get(f"{scheduler0_mock.url}/api/v1/jobs", headers={**KEY, "X-API-Key": "your-api-key"})
        return scheduler0_mock.call("GET", "requests")["requests"][-1]["hint"]

    assert "api-key with the secret api-secret works here" in hint()
    scheduler0_mock.call("PUT", "state", {"credentials": [{"apiKey": "private"}]})
    assert "scheduler0-mock status" in hint() and "private" not in hint()


def test_reset_reads_the_seed_again(cli, seed):
    seed.write_text(f"jobs: [{DAILY}]")
    with Server(seed_file=seed) as server:
        world, url = server.world(), ["--url", server.url]
        assert cli("run", 1, *url).returncode == 0
        seed.write_text(f"jobs: [{DAILY}, {DAILY}]")
        world.call("POST", "reset")
        assert len(world.jobs()) == 1
        assert cli("reset", *url).returncode == 0
        assert cli("run", 2, *url).returncode == 0

        for text, place in [("jobs:\n- spec: nonsense", "line 2, column 9"), ("jobs: [", "line 2, column 1")]:
            seed.write_text(text)
            result = cli("reset", *url)
            assert result.returncode == 2 and place in result.stderr and "nothing was changed" in result.stderr
        assert world.call("GET", "deliveries")["total"] == 1
        assert cli("save", "new/bug.json", *url).returncode == 0

        seed.unlink()
        assert "no longer exists" in cli("reset", *url).stderr
        assert len(world.jobs()) == 2
    assert "every response matches" in cli("replay", "new/bug.json").stdout


def test_run_runs_paused_and_completed_jobs(scheduler0_mock, cli):
    scheduler0_mock.call("PUT", "state", {"jobs": [
        {"startDate": "+1h", "executorId": 456}, {"spec": "@daily", "status": "inactive", "executorId": 456}]})
    scheduler0_mock.advance(hours=2)
    for job in (1, 2):
        assert f"Job {job} succeeded" in cli("run", job, "--url", scheduler0_mock.url).stdout
    assert [job["reason"] for job in scheduler0_mock.call("GET", "jobs")["jobs"]] == ["completed", "inactive"]
    assert len(scheduler0_mock.sink("quickstart").received()) == 3


def test_run_runs_a_flask_job_while_its_scheduler_is_paused(scheduler0_mock, cli):
    job = {"id": "report", "func": "app:report", "trigger": "interval", "seconds": 60}
    assert requests.post(f"{scheduler0_mock.url}/scheduler/jobs", json=job).ok
    assert requests.post(f"{scheduler0_mock.url}/scheduler/pause").ok
    assert "succeeded" in cli("run", "flask:report", "--url", scheduler0_mock.url).stdout


def test_a_timed_fault_on_a_frozen_clock_is_explained(scheduler0_mock, cli):
    assert "advance 15s" in cli("faults", "on", "leader-change", "--url", scheduler0_mock.url).stderr


def test_url_names_the_server_of_export(scheduler0_mock, cli):
    login = ["--api-key", "api-key", "--api-secret", "api-secret", "--account-id", "123"]
    assert json.loads(cli("export", "--url", scheduler0_mock.url, *login).stdout)["projects"][0]["id"] == 123


@pytest.mark.parametrize("number", range(4))
def test_a_recipe_fails_as_described_and_its_recording_replays(seed, tmp_path, number):
    attach, *commands = re.findall(r"```bash\n(.*?)```", GUIDE, re.S)
    seed.write_text(re.findall(r"```yaml\n(.*?)```", GUIDE, re.S)[number])
    lines = [line.partition("  # ") for line in (commands[number] + attach).splitlines()]
    script = [re.search(r"^api\(\).*", GUIDE, re.M)[0]] + [f"{line[0]}\nprintf '\\0'" for line in lines]
    with Server(seed_file=seed, api_level="1.0") as server:
        variables = {**os.environ, "W": server.url, "SCHEDULER0_BASE_URL": server.url, "no_proxy": "127.0.0.1"}
        done = subprocess.run(
            ["bash", "-ec", "\n".join(script)], cwd=tmp_path, env=variables, capture_output=True, text=True)
    assert done.returncode == 0, done.stdout + done.stderr
    outputs = done.stdout.split("\0")
    for (command, _, expected), output in zip(lines, outputs):
        assert expected in output, command
    assert re.search(r"^1 .* api +(GET|POST) /api/v1/\S+ +\d{3}$", outputs[-3], re.M), outputs[-3]
