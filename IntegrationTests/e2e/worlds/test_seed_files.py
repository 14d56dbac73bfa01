"""Seed files: their warnings, `extends`, and `reset`, which reads them again."""

import re

import pytest
import requests
from support.login import LOGIN

from scheduler0_mock import Server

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
    assert requests.get(f"{scheduler0_mock.url}/api/v1/projects/123", headers=LOGIN).ok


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
