"""`--forward-to` and `--forward-path`, beginning with the README's commands for local development."""

import json
import os
import re
import subprocess

import pytest
from support.calls import JOB, api, executor
from support.checkout import ROOT
from support.receivers import receiver

from scheduler0_mock import Server


@pytest.fixture
def app():
    with receiver(lambda request: request.reply(200 if request.path.startswith("/hooks/") else 404)) as server:
        yield server


def test_the_readmes_commands_call_the_applications_handler(app, cli, tmp_path):
    readme = (ROOT / "README.md").read_text()
    block = re.search(r"## Develop without a cluster\n.*?```sh\n(.*?)```", readme, re.DOTALL)[1]
    serve, _, commands = block.replace("http://localhost:3000", app.url).partition("\n")
    shell = {"cwd": tmp_path, "text": True, "env": {**os.environ, "SCHEDULER0_MOCK_PORT": "0"}}
    with subprocess.Popen(serve.split(), stdout=subprocess.PIPE, **shell) as server:
        try:
            url = server.stdout.readline().split()[-1]
            shell["env"]["SCHEDULER0_MOCK_PORT"] = url.rpartition(":")[2]
            assert api(Server(url=url), "POST", "/api/v1/jobs", [JOB]).ok
            done = subprocess.run(["sh", "-ec", commands], capture_output=True, **shell)
        finally:
            server.terminate()
    assert (done.returncode, " 0 failed" in done.stdout) == (0, True), done.stdout + done.stderr
    assert {path for path, _ in app.seen} == {"/hooks/due"}
    assert cli("replay", "bug.json").returncode == 0


def test_the_path_applies_only_to_the_sample_executor(app, cli):
    with Server(now="2026-01-01", forward_to=app.url, forward_path="/hooks/due?v=2") as server:
        world = server.world()
        for each in [456, executor(world, "https://shop.invalid/hooks/own")]:
            api(world, "POST", "/api/v1/jobs", [{**JOB, "executorId": each, "startDate": "2026-01-01T09:00:00Z"}])
        assert world.advance(days=1).succeeded == 2
        assert world.call("GET", "recording")["start"]["forwardPath"] == "/hooks/due?v=2"
        assert f"executor 456 calls {app.url}/hooks/due" in cli("status", "--url", server.url).stdout
    assert sorted(path for path, _ in app.seen) == ["/hooks/due?v=2", "/hooks/own"]


@pytest.mark.parametrize("name", [None, "named"])
@pytest.mark.scheduler0_mock(accept_difference="webhook-failed")
def test_a_404_for_the_path_of_a_sink_names_the_remedy(app, cli, name):
    with Server(now="2026-01-01", forward_to=app.url) as server:
        world = server.world(name) if name else server.world()
        for each in [456, executor(world, "/__sink/orders"), executor(world, "https://shop.invalid/missing")]:
            world.call("POST", "jobs", {"spec": "0 0 9 * * *", "executorId": each})
        first, second, third = (cli("run", job, "--url", world.url).stdout for job in "123")
        assert "--forward-path" in first and "URL of your handler" in second and "Hint" not in third
        assert cli("advance", "3d", "--url", world.url).stdout.count("--forward-path") == 1


def test_the_remedy_for_a_path_in_the_base_url(app, cli):
    with Server(now="2026-01-01", forward_to=f"{app.url}/due") as server:
        server.world().call("POST", "jobs", {"spec": "0 0 9 * * *", "executorId": 456})
        assert "move the path of --forward-to" in cli("run", 1, "--url", server.url).stdout


@pytest.mark.parametrize("options, code, message", [
    (["--forward-path", "/due"], 2, "--forward-path needs --forward-to"),
    (["--forward-to", "127.0.0.1:9", "--forward-path", "due"], 2, "must start with a slash"),
    (["--forward-to", "127.0.0.1:9", "--forward-path", "/due", "--empty"], 0, "there is no executor 456"),
])
def test_a_path_that_cannot_apply_is_not_ignored(cli, program, options, code, message):
    done = cli("exec", "--log-level", "info", *options, "--", program, "clock", "--json")
    assert (done.returncode, message in done.stderr) == (code, True), done.stderr
    assert code or json.loads(done.stdout)
