"""A server that clients reach under another address than its own, and the commands that listen or connect."""

import json
import os
from urllib.parse import urlsplit

import pytest
import requests
from support.calls import JOB, api, executor, fill
from support.checkout import ROOT
from support.client_packages import succeed, write_go_module
from support.listening import listening
from support.login import LOGIN
from support.published_port import published
from support.receivers import receiver

from scheduler0_mock import Server


@pytest.fixture(scope="module")
def inside():
    with Server(now="2026-01-01") as server:
        yield server


@pytest.fixture(scope="module")
def outside(inside):
    with published(inside.url) as url, Server(url=url) as server:
        yield server


@pytest.fixture
def world(outside, request):
    return outside.world(request.node.name.replace("/", "-")[-60:])


def daily(world, url):
    job = {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00", "executorId": executor(world, url)}
    world.call("POST", "jobs", job)


def assert_replays(world, cli, tmp_path):
    (tmp_path / "recording.json").write_text(json.dumps(world.call("GET", "recording")))
    done = cli("replay", "recording.json")
    assert done.returncode == 0, done.stdout


@pytest.mark.parametrize("name, suffix", [("orders", ""), ("orders", "?a=1"), ("orders", "/new"), ("thé vert", "")],
                         ids=["plain", "query", "path", "escaped"])
def test_a_sink_gets_its_webhooks_behind_a_published_port(world, name, suffix):
    sink = world.sink(name)
    daily(world, sink.url + suffix)
    assert world.advance(days=2).succeeded == len(sink.received()) == 2
    assert {each.url for each in world.deliveries()} == {sink.url + suffix}


def test_so_it_does_for_copies_test_invocations_redirects_and_plain_paths(world):
    sink = world.sink("orders")
    with receiver(lambda request: request.reply(307, headers={"Location": sink.url})) as app:
        for url in [sink.url, app.url, "/__sink/orders"]:
            assert api(world, "POST", f"/api/v1/executors/{executor(world, url)}/test-invoke").json()["data"]["success"]
    assert len(sink.received()) == 3
    daily(world, sink.url)
    world.fault("webhook-twice")
    assert (world.advance(days=1).failed, len(sink.received())) == (0, 5)


@pytest.mark.parametrize("host, origin", [
    ("scheduler0:7070", "http://scheduler0:7070"), ("Scheduler0", "http://scheduler0:80"), ("mock", "https://mock"),
], ids=["port", "default-port", "tls-gateway"])
def test_deliver_to_leaves_a_sink_under_a_services_name_alone(inside, cli, tmp_path, host, origin):
    world, handled = inside.world(f"service-{len(origin)}"), []
    world.deliver_to(handled.append)
    api(world, "GET", "/api/v1/projects", headers={**LOGIN, "Host": host})
    daily(world, world.sink("orders").url.replace(inside.url, origin))
    world.advance(days=1)
    assert (len(world.sink("orders").received()), handled) == (1, [])
    assert_replays(world, cli, tmp_path)


def test_a_sink_of_another_server_gets_its_own_webhooks(world):
    with receiver() as other:
        path = urlsplit(world.sink("orders").url).path
        daily(world, other.url + path)
        world.advance(days=1)
    assert ([each[0] for each in other.seen], world.sink("orders").received()) == ([path], [])


def test_a_replay_knows_the_addresses_of_control_requests_and_of_dropped_steps(world, inside, cli, tmp_path):
    row = {"id": 1, "type": "webhook_url", "webhookUrl": world.sink("orders").url}
    world.call("PUT", "state", {"executors": [row], "jobs": [{"spec": "0 0 9 * * *", "executorId": 1}]})
    assert world.advance(days=1).succeeded == 1
    assert_replays(world, cli, tmp_path)
    same = inside.world(world.url.rpartition("/")[2])
    fill(same, 40)
    assert same.advance(days=1).succeeded == 1
    assert same.call("GET", "recording")["start"]["omittedSteps"] > 0
    assert_replays(same, cli, tmp_path)


def test_the_sweep_and_the_failure_report_name_the_outside_address(world):
    world.call("GET", "clock")
    assert f"a client reaches this world at {world.url}" in world.call("GET", "test/summary")["text"]
    world.call("PUT", "sweep", {"variant": "follower:createJobs"})
    response = api(world, "POST", "/api/v1/jobs", [JOB], allow_redirects=False)
    assert response.headers["Location"] == f"{world.url}/api/v1/jobs"


@pytest.mark.extra
def test_the_go_and_node_packages_reach_a_sink_behind_a_published_port(outside, tmp_path):
    write_go_module(tmp_path, "1.19")
    (tmp_path / "sink_test.go").write_text("""package app
import ("testing"; "scheduler0mock")
func TestSink(t *testing.T) {
    world := scheduler0mock.New(t)
    sink := world.Sink("orders")
    world.API("PUT", "/executors/456", map[string]string{"name": "a", "type": "webhook_url",
        "webhookUrl": sink.URL, "webhookMethod": "POST", "modifiedBy": "me"}, nil)
    world.Call("POST", "jobs", map[string]string{"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00:00Z"}, nil)
    world.Call("POST", "clock/advance", map[string]string{"by": "1d"}, nil)
    if len(sink.Received()) != 1 { t.Fatal(world.Deliveries()) }
}""")
    (tmp_path / "sink.test.mjs").write_text(f"""
import assert from "node:assert/strict";
import {{ test }} from "node:test";
import {{ newWorld }} from "{ROOT}/node/index.mjs";
test("sink", async (t) => {{
  const world = await newWorld(t), sink = world.sink("orders");
  await world.api("PUT", "/executors/456",
    {{ name: "a", type: "webhook_url", webhookUrl: sink.url, webhookMethod: "POST", modifiedBy: "me" }});
  await world.call("POST", "jobs", {{ spec: "0 0 9 * * *", startDate: "2026-01-01T09:00:00Z" }});
  await world.advance("1d");
  assert.equal((await sink.received()).length, 1);
}});""")
    succeed(tmp_path, "go", "test", "-count=1", SCHEDULER0_MOCK_URL=outside.url)
    succeed(tmp_path, "node", "--test", "sink.test.mjs", SCHEDULER0_MOCK_URL=outside.url)


def test_commands_find_the_server_by_its_variables_unless_they_get_a_url(program, cli, inside):
    with listening(program, "serve", "--port", "0", SCHEDULER0_MOCK_HOST="127.0.0.2") as url:
        env = {**os.environ, "SCHEDULER0_MOCK_HOST": "127.0.0.2", "SCHEDULER0_MOCK_PORT": str(urlsplit(url).port)}
        assert [cli(each, env=env).returncode for each in ["healthcheck", "wait"]] == [0, 0]
        assert url in cli("status", env=env).stdout
    assert cli("healthcheck", env=env).returncode == 1
    assert cli("healthcheck", "--url", inside.url, env=env).returncode == 0
    for name, command in [("SCHEDULER0_MOCK_URL", "healthcheck"), ("SCHEDULER0_BASE_URL", "status")]:
        assert cli(command, env={**env, name: inside.url}).returncode == 0


@pytest.mark.parametrize("option", ["--no-admin", "--admin-token=hush"])
def test_the_health_check_reports_a_fault_unless_it_is_told_to_ignore_it(program, cli, tmp_path, option):
    (tmp_path / "seed.json").write_text('{"faults": [{"name": "starting"}]}')
    with listening(program, "serve", "--port", "0", "--seed-file", tmp_path / "seed.json", option) as url:
        assert "503" in cli("healthcheck", "--url", url).stderr
        assert [cli(each, "--url", url, "--ignore-faults").returncode for each in ["healthcheck", "wait"]] == [0, 0]


def test_the_hosts_variable_opens_a_replay_with_its_token(program, world, tmp_path):
    file = tmp_path / "recording.json"
    file.write_text(json.dumps(world.call("GET", "recording")))
    variables = {"SCHEDULER0_MOCK_HOST": "127.0.0.2", "SCHEDULER0_MOCK_ADMIN_TOKEN": "hush"}
    with listening(program, "replay", file, "--serve", **variables) as url:
        assert (urlsplit(url).hostname, requests.get(f"{url}/__admin/clock").status_code) == ("127.0.0.2", 401)
    with listening(program, "replay", file, "--serve") as url:
        assert urlsplit(url).hostname == "127.0.0.1"


def test_an_allowed_host_matches_as_people_write_it(program, capfd):
    entries = "a.example, b.example:7070 ,https://C.example:8443/,d.example., *.e.example"
    with listening(program, "serve", "--port", "0", SCHEDULER0_MOCK_ALLOWED_HOST=entries) as url:
        hosts = ["a.example", "b.example:7070", "b.example:32768", "c.example", "d.example", "x.e.example"]
        statuses = [requests.get(f"{url}/__admin/clock", headers={"Host": each}).status_code for each in hosts]
    assert statuses == [200] * 5 + [403]
    (warning,) = [line for line in capfd.readouterr().err.splitlines() if "matches no request" in line]
    assert "*.e.example" in warning
