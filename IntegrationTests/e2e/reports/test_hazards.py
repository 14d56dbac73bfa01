"""When a hazard is reported. Fixtures/test-packages checks that each package prints them and can fail on them."""

import json

import pytest
import requests
from support.checkout import ROOT
from support.login import LOGIN
from support.raw_world import OPERATOR, RawWorld
from support.receivers import receiver

DOCUMENT = json.loads((ROOT / "openapi.json").read_text())
OLD = [
    (method.upper(), path)
    for path, item in DOCUMENT["paths"].items()
    for method in item
    if "deprecated" in item[method]
]


@pytest.fixture
def world(scheduler0_mock):
    options = {"acceptDifferences": ["missing-handler", "webhook-failed"]}
    scheduler0_mock.call("PUT", "test", {"report": True, "options": options})
    return scheduler0_mock


def hazards(world):
    return {each["cause"]: each for each in world.call("GET", "test")["findings"] if each["kind"] == "hazard"}


@pytest.mark.parametrize("method, path", [*OLD, ("GET", "/executions-totals"), ("GET", "/accounts/{id}/prompt-count")])
def test_an_old_path_is_served_and_its_successor_is_named(world, method, path):
    world.settings(profile="server")
    assert RawWorld(world.url).send(method, "/api/v1" + path.format(id=123))()[0] != 404
    finding = hazards(world)[f"old-path {method} {path}"]
    assert "inferred" in finding["sentence"] and "Its successor is" in finding["advice"]
    assert ("--api-level" in finding["advice"]) == (path == "/prompt")


@pytest.mark.parametrize("fields, count", [(["backupPath"], 1), (["filePath"], 0), (["backupPath", "filePath"], 0)])
def test_the_old_body_of_a_restore(world, fields, count):
    RawWorld(world.url).api("POST", "cluster/restore", dict.fromkeys(fields, "none.db"))
    assert len(hazards(world)) == count


@pytest.mark.parametrize("headers", [LOGIN, {**OPERATOR, "X-Account-ID": "123"}], ids=["302", "301"])
@pytest.mark.parametrize(
    "steps, lost",
    [
        ("", 1),
        ("leader", 0),
        ("follower leader", 0),
        ("follower follower", 1),
        ("elected follower", 0),
        ("bystander", 1),
        ("other-body", 1),
        ("get", 1),
        ("no-login", 1),
        ("revoked leader", 0),
    ],
)
def test_a_redirected_write_is_lost_until_it_is_sent_again(world, scheduler0_mock_worlds, headers, steps, lost):
    def send(target, name="Tea", method="POST", headers=headers):
        body = {"name": name, "description": "Leaves", "createdBy": "me"}
        requests.request(method, f"{target.url}/api/v1/projects", json=body, headers=headers, allow_redirects=False)

    leader = scheduler0_mock_worlds("leader")
    world.fault("follower", leader=leader.url)
    actions = {
        "follower": lambda: send(world),
        "leader": lambda: send(leader),
        "elected": world.end_faults,
        "bystander": lambda: send(scheduler0_mock_worlds("bystander")),
        "other-body": lambda: send(leader, "Coffee"),
        "no-login": lambda: send(leader, headers={}),
        "revoked": lambda: leader.fault("key-revoked"),
        "get": lambda: send(leader, method="GET"),
    }
    for step in ["follower", *steps.split()]:
        actions[step]()
    assert [each["count"] for each in hazards(world).values()] == [1] * lost


def test_a_write_is_not_called_lost_if_the_leader_is_another_server(world):
    world.fault("follower", leader="http://127.0.0.1:1")
    assert RawWorld(world.url).send("DELETE", "/api/v1/projects/123", {"deletedBy": "me"})()[0] == 301
    assert not hazards(world)


def test_a_webhook_that_fails_after_a_redirect_names_it(world):
    def application(environ, start_response):
        start_response("302 Found" if environ["PATH_INFO"] == "/due" else "405 No", [("Location", "/due/")])
        return []

    world.deliver_to(application, "/due")
    RawWorld(world.url).job("0 0 9 * * *")
    world.advance(days=1)
    assert "got 405, after it was redirected with 302" in str(hazards(world))


@pytest.mark.parametrize(
    "status, location, is_missing",
    [
        (302, "/accounts/login/", True),
        (303, "/users/Sign_In?locale=en", True),
        (307, "/api/auth/signin", True),
        (302, "/welcome?next=%2Fdue%3Fshop%3D1", True),
        (302, "/oauth/authorize?state=1", True),
        (301, "/due/", True),
        (302, "/done?from=/due", False),
        (308, "/due/", False),
        (302, "/due?done=1", False),
        (303, "/orders/7", False),
        (302, "/logins/7?next=/orders", False),
        (302, "/protected", False),
    ],
)
def test_a_redirect_that_keeps_the_webhook_from_its_handler(world, status, location, is_missing):
    redirects = {"/due?shop=1": (status, location), "/protected": (302, "/login")}

    def respond(request):
        code, target = redirects.get(request.path, (200, ""))
        request.reply(code, headers={"Location": target})

    with receiver(respond) as application:
        world.deliver_to(application.url, "/due?shop=1")
        RawWorld(world.url).job("0 0 9 * * *")
        assert world.advance(days=2).succeeded == 2
    assert list(hazards(world)) == [f"missing-handler POST /due {status}"] * is_missing


def test_the_sweep_of_a_command_names_the_hazards_of_its_passing_run(cli):
    script = """curl -s $SCHEDULER0_BASE_URL/api/v1/executions-totals; curl -s $SCHEDULER0_BASE_URL/api/v1/projects \\
        -H X-API-Key:api-key -H X-Secret-Key:api-secret -H X-Account-ID:123; true"""
    result = cli("sweep", "--budget=1", "--", "sh", "-c", script)
    assert (result.returncode, "The passing run has the hazard old-path: " in result.stdout) == (0, True), result.stdout


@pytest.mark.parametrize("paths", [("/due", "/due"), ("/due", "/due?user=2")])
def test_a_route_that_accepts_another_job_has_a_handler(world, paths):
    def respond(request):
        is_first = json.loads(request.body or "{}").get("job", {}).get("id") == 1
        request.reply(302 if is_first else 200, headers={"Location": "/login"})

    with receiver(respond) as application:
        raw = RawWorld(world.url)
        for hour, path in enumerate(paths, 9):
            hook = {"type": "webhook_url", "webhookUrl": application.url + path, "webhookMethod": "POST"}
            executor = raw.api("POST", "executors", {"name": f"at {hour}", "createdBy": "me", **hook})
            raw.job(f"0 0 {hour} * * *", executorId=executor["id"])
        assert (world.advance(days=1).succeeded, hazards(world)) == (2, {})
