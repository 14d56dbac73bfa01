"""Secrets are planted wherever a user can put one. No output has them, and the recording still replays."""

import base64
import json
import random
import re
from urllib.parse import quote

import pytest
from support import receivers
from support.calls import JOB, api, executor
from support.cluster_stand_in import KEY
from support.login import LOGIN

from scheduler0_mock import Server

NAMES = ["password", "apiToken", "client_secret", "X-Auth-Token", "PWD", "jwt", "private-key", "openai_api_key"]
PARAMETERS = ["token", "code", "key", "api_token", "jwt", "pwd", "hmac", "sig", "X-Amz-Credential", "api_key"]
# The first four characters of an API key may be shown, so the mark comes after them.
PLANTED = re.compile(r"LEAK\d+|7070707\d+")


class Planter:
    def __init__(self, seed):
        self.random = random.Random(seed)
        self.count = 0

    def secret(self, plain=False):
        self.count += 1
        tail = "" if plain else self.random.choice(["", "+/=", ' "é\\', "&<😀", "-" * 60])
        return f"word{self.random.randrange(100)}LEAK{self.count}x{tail}"

    def url(self, base):
        login = f"ada:{quote(self.secret(), safe='')}@"
        query = "&".join(f"{name}={quote(self.secret(), safe='')}" for name in self.random.sample(PARAMETERS, 3))
        return f"{base.replace('//', f'//{login}')}?v=2&{query}"

    def data(self):
        """One of each shape, with random names and secrets."""
        name, repeated = lambda: self.random.choice(NAMES), self.secret()
        values = [
            {name(): self.secret()},
            {name(): 70707070000 + self.random.randrange(1000)},
            {name(): {"value": self.secret(), "old": [self.secret()]}},
            {"path": repeated, "token": repeated, "profile": f"a {repeated} b"},
            {"inner": json.dumps({"again": json.dumps({name(): self.secret()})})},
            {"db": self.url("postgres://db/shop")},
            {"next": f"/login?to={quote(self.url('https://app.example/a'), safe='')}"},
            {"headers": {"Authorization": f"Bearer {self.secret(plain=True)}"}},
        ]
        texts = [
            f"user=ada&{name()}={quote(self.secret(), safe='')}",
            f"user: ada\n{name()}: {self.secret(plain=True)}\n",
            str({name(): self.secret(plain=True)}),
            f"curl -H 'Authorization: Bearer {self.secret(plain=True)}' app.example",
        ]
        return [json.dumps(value, ensure_ascii=self.random.random() < 0.5) for value in values] + texts


def leaks(text):
    logins = [base64.b64decode(login + "==").decode("latin-1") for login in re.findall(r"Basic (\w{8,})", text)]
    return PLANTED.findall(" ".join([text, *logins]))


@pytest.fixture
def receiver():
    """Quotes the request in its response, and adds secrets of its own."""

    def respond(request):
        body = {"url": request.path, "headers": dict(request.headers), "accessToken": "wordLEAK0x"}
        headers = {
            "X-Refused": request.headers.get("X-Webhook-Secret", ""),
            "Set-Cookie": "session=LEAK0",
            "Location": "ftp://ada:LEAK0@127.0.0.1/?token=LEAK0",
        }
        request.reply(302 if request.path == "/moved" else 500, json.dumps(body).encode(), headers)

    with receivers.receiver(respond) as server:
        yield server.url


def plant(world, planter, receiver, keys):
    secret = planter.secret
    world.settings(flaskAuth=f"ada:{(password := secret(plain=True))}")
    flask_job = {"id": "a", "func": "app:tick", "trigger": "interval", "hours": 9, "kwargs": {"token": secret()}}
    assert api(world, "POST", "/scheduler/jobs", flask_job, auth=("ada", password)).ok
    assert api(world, "GET", "/scheduler/jobs", auth=("ada", secret(plain=True))).status_code == 401
    assert api(world, "GET", "/api/v1/jobs", headers=keys).ok
    assert api(world, "GET", "/api/v1/jobs", headers={**keys, "X-Secret-Key": secret(plain=True)}).status_code == 401
    headers = {**LOGIN, "Cookie": f"a={secret(plain=True)}", "Referer": planter.url("https://app.example/")}
    api(world, "GET", f"/api/v1/jobs?limit=x&code={secret(plain=True)}&token={secret(plain=True)}", headers=headers)
    api(world, "GET", f"/api/v1/jobs&token={secret(plain=True)}")
    api(world, "GET", f"/api/v1/jobs?limit={keys['X-Secret-Key']}", headers=keys)
    api(world, "POST", "/api/v1/executors", data=f'{{"webhookSecret": "{secret(plain=True)}", ')
    api(world, "POST", "/api/v1/executors", {"webhookSecret": 70707079999, "tags": planter.url("http://app.example")})
    api(world, "PUT", "/api/v1/ai/settings", {"openai_api_key": secret(), "bedrock_secret_key": secret()})
    targets = [planter.url(f"{receiver}/hook"), f"{receiver}/moved", planter.url(world.sink("a").url)]
    ids = [executor(world, url, webhookSecret=secret(plain=True), unknown=1) for url in targets]
    jobs = [{**JOB, "executorId": ids[number % 3], "data": data} for number, data in enumerate(planter.data())]
    assert api(world, "POST", "/api/v1/jobs", jobs).status_code == 202
    for each in ids:
        api(world, "POST", f"/api/v1/executors/{each}/test-invoke", {})
    world.advance(days=1)
    world.call("POST", f"deliveries/{world.deliveries()[0].id}/send")
    world.jobs()
    world.sink("a").received()
    forwarding = {"to": receiver, "path": f"/a?key={secret(plain=True)}", "webhookSecret": secret(plain=True)}
    world.call("PUT", "forwarding", forwarding)
    world.run(1)
    for path in ("jobs?limit=100", "executors", "ai/settings"):
        api(world, "GET", f"/api/v1/{path}")


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.scheduler0_mock(accept_difference=["unknown-route", "webhook-failed"])
def test_no_output_has_a_planted_secret(seed, receiver, cli, tmp_path):
    planter = Planter(seed)
    key, secret, password, token = (planter.secret(plain=True) for _ in range(4))
    document = {
        "credentials": [{"apiKey": "api-key"}, {"apiKey": key, "apiSecret": secret}],
        "executors": [{"id": 456, "webhookUrl": planter.url(f"{receiver}/seeded"), "webhookSecret": secret}],
        "jobs": [{"startDate": "2040-01-01", "executorId": 456, "data": data} for data in planter.data()],
    }
    (tmp_path / "seed.json").write_text(json.dumps(document))
    options = {"seed_file": tmp_path / "seed.json", "password": password, "admin_token": token, "log_level": "debug"}
    with Server(now="2026-01-01", profile=["lenient", "server", "documented"][seed], **options) as server:
        world = server.world()
        world.call("PUT", "report")
        plant(world, planter, receiver, {**LOGIN, "X-API-Key": key, "X-Secret-Key": secret})
        paths = ["recording", "report", "requests", "requests.har", "deliveries", "differences", "test/summary"]
        paths += [f"requests/{row.id}" for row in world.requests()]
        paths += [f"deliveries/{row.id}" for row in world.deliveries()]
        outputs = {path: json.dumps(world.call("GET", path)) for path in paths}
        remote = ["--url", server.url, "--admin-token", token]
        login = ["--api-key", key, "--api-secret", secret, "--account-id", "123"]
        results = [cli("jobs", *remote), cli("run", 1, *remote), cli("export", "--base-url", server.url, *login)]
    for name in ("recording", "report"):
        (tmp_path / f"{name}.json").write_text(outputs[name])
    results += [cli("report", "report.json", "--report", f"{kind}=-") for kind in ("text", "json", "junit", "html")]
    results += [cli("report", "report.json", "--report", "github"), cli("replay", "recording.json")]
    assert [result.stderr for result in results if result.returncode == 2 or not result.stdout] == []
    outputs |= {" ".join(result.args[1:]): result.stdout + result.stderr for result in results} | {"log": server.log}
    assert {name: leaks(text) for name, text in outputs.items() if leaks(text)} == {}
    assert results[-1].returncode == 0, results[-1].stdout


SEEDS = {
    "comment": b"credentials:\n  - apiKey: shop-key-1\n    apiSecret: LEAK1-shop # it was LEAK2\n",
    "braces": b"credentials:\n  - { apiKey: shop-key-1, apiSecret: LEAK1-shop }\n",
    "folded": b"credentials:\n  - apiKey: shop-key-1\n    apiSecret: >-\n      LEAK1-shop\n",
    "anchor": b"projects: [{name: &a LEAK1-shop}]\ncredentials:\n  - {apiKey: shop-key-1, apiSecret: *a}\n",
    "utf-16": "credentials:\n  - apiKey: shop-key-1\n    apiSecret: LEAK1-shop\n".encode("utf-16"),
}


@pytest.mark.parametrize("name", SEEDS)
def test_a_yaml_seed_replays_without_its_secret(scheduler0_mock, cli, tmp_path, name):
    world = scheduler0_mock
    for refused in (SEEDS[name] + b"\n  - [", b"credentials: [{apiSecret: LEAK3, id: x}]"):
        world.call("PUT", "state", refused, taken=(400,))
    world.load(SEEDS[name])
    keys = {**LOGIN, "X-API-Key": "shop-key-1", "X-Secret-Key": "LEAK1-shop"}
    assert api(world, "GET", "/api/v1/projects", headers=keys).ok
    text = json.dumps(world.call("GET", "recording"))
    assert leaks(text.replace("\\u0000", "")) == []
    (tmp_path / "recording.json").write_text(text)
    assert cli("replay", "recording.json").returncode == 0


def test_secrets_that_look_like_other_values_still_replay(scheduler0_mock, cli, tmp_path):
    world = scheduler0_mock
    data = [{"token": "tk-5f1"}, {"token": "webhook_url"}, {"token": {"expires": "2026-01-01T00:00:00Z", "uses": 1}}]
    data += [{"password": "dateCreated"}, {"password": 10000000}, {"secret": "application/json"}]
    api(world, "POST", "/api/v1/jobs", [{**JOB, "data": json.dumps(each)} for each in data])
    assert world.call("GET", "jobs")["jobs"][0]["label"] == "token: ***"
    executor(world, world.sink("a").url)
    world.advance(days=1)
    world.sink("quickstart").received()
    (tmp_path / "recording.json").write_text(text := json.dumps(world.call("GET", "recording")))
    assert "tk-5f1" not in text
    result = cli("replay", "recording.json")
    assert result.returncode == 0, result.stdout


@pytest.mark.parametrize("data", [
    {"passwordReset": {"timezone": "Europe/London"}},
    {"passwordResetTimezone": "Europe/London"},
    {"rotateSecret": {"cron": "0 0 9 * * *"}},
    {"auth": {"host": "127.0.0.1", "scope": "/api/v1/jobs", "version": 1}},
    {"auth": {"value": "wordLEAK1", "old": "a-longer-wordLEAK2"}, "copy": "wordLEAK1 a-longer-wordLEAK2"},
    {"auth": {"value": "a-LEAK1-b"}, "token": "a-LEAK1-b", "copy": "a-LEAK1-b"},
    {"token": "a", "pwd": 12, "jwt": "LEAK1"},
], ids=["zone", "name", "spec", "address", "repeated", "named-later", "short"])
def test_masked_data_at_the_size_limit_replays(scheduler0_mock, cli, tmp_path, data):
    world = scheduler0_mock
    target = executor(world, world.sink("a").url)
    job = {**JOB, "timezone": "Europe/London", "spec": "0 0 9 * * *", "executorId": target}
    for size, status in ((3072, 202), (3073, 400)):
        assert api(world, "POST", "/api/v1/jobs", [{**job, "data": json.dumps(data).ljust(size)}]).status_code == status
    world.advance(days=1)
    api(world, "GET", "/api/v1/jobs")
    (tmp_path / "recording.json").write_text(text := json.dumps(world.call("GET", "recording")))
    result = cli("replay", "recording.json")
    assert (result.returncode, leaks(text)) == (0, []), result.stdout


def test_export_says_what_it_replaced_and_kept(scheduler0_mock, cli):
    target = executor(scheduler0_mock, "https://app.example/a?jwt=LEAK1&v=2&tenant=7")
    api(scheduler0_mock, "POST", "/api/v1/jobs", [{**JOB, "executorId": target, "data": '{"token": "LEAK2"}'}] * 3)
    assert api(scheduler0_mock, "GET", "/api/v1/jobs/1").ok  # New jobs are listed once one has been found.
    export = ["export", "--base-url", scheduler0_mock.url, "--api-key", "api-key", "--api-secret", "api-secret"]
    result = cli(*export, "--account-id", "123")
    assert leaks(result.stdout + result.stderr) == []
    assert "/a?jwt=REMOVED&v=2&tenant=7" in result.stdout
    assert "query parameters of its URL were kept: v, tenant" in result.stderr
    assert "job 1 and 2 more: secrets in the data were replaced" in result.stderr
    assert leaks(cli(*export, "--account-id", "123", "--keep-data").stdout) == ["LEAK2"] * 3


def test_export_covers_every_text_field_and_its_seed_loads(scheduler0_mock, cli):
    url = "postgres://app:LEAK{}@db".format
    fields = ["name", "description", "createdBy", "cloudProvider", "region", "cloudResourceUrl", "workingDir"]
    scheduler0_mock.load({
        "projects": [{"id": number, **dict.fromkeys(fields[:3], url(number))} for number in (1, 2)],
        "executors": [{"id": 7, "command": "true", "tags": ["a", url(3)], **dict.fromkeys(fields, url(4))}],
        "jobs": [{"startDate": "2040-01-01", "createdBy": url(5)}],
    })
    result = cli("export", "--base-url", scheduler0_mock.url, *KEY, "--keep-data")
    assert leaks(result.stdout + result.stderr) == []
    assert "project 1 and 1 more: secrets in the description were replaced (also in 2)" in result.stderr
    assert "job 1: secrets in the createdBy" in result.stderr
    assert re.findall(r"executor 7: secrets in the (\w+)", result.stderr) == sorted([*fields, "tags"])
    scheduler0_mock.load(json.loads(result.stdout))


def test_export_replaces_only_secrets_elsewhere_and_says_where(scheduler0_mock, cli):
    auth = {"user": "ada@shop.invalid", "value": "wordLEAK1", "zone": "Europe/Berlin"}
    data = [{"auth": auth}, "to ada@shop.invalid", "with wordLEAK1"]
    scheduler0_mock.load({
        "executors": [{"id": 7, "webhookUrl": "https://app.example/ada@shop.invalid/wordLEAK1"}],
        "jobs": [{"startDate": "2040-01-01", "timezone": "Europe/Berlin", "data": each} for each in data],
    })
    result = cli("export", "--base-url", scheduler0_mock.url, *KEY)
    seed = json.loads(result.stdout)
    assert [job["data"] for job in seed["jobs"][1:]] == ["to ada@shop.invalid", "with REMOVED"]
    assert {job["timezone"] for job in seed["jobs"]} == {"Europe/Berlin"}
    assert seed["executors"][0]["webhookUrl"] == "/__sink/executor-7/ada@shop.invalid/REMOVED"
    repetitions = re.findall(r"note: (.*): repetitions of secrets in the (\w+)", result.stderr)
    assert repetitions == [("executor 7", "webhookUrl"), ("job 3", "data")]


@pytest.mark.parametrize("message", ["no postgres://app:plum7-orchard@db", "refused\npassword: plum7-orchard"])
def test_a_verdict_masks_a_handlers_error_and_keeps_its_stack(scheduler0_mock, message):
    errors = [{"text": f"Error: {message}\n    at connect (db.js:7:3)\n  [cause]: plum7-orchard is wrong"}]
    report = scheduler0_mock.call("POST", "test/verdict", {"outcome": "failed", "handlerErrors": errors})["report"]
    assert "at connect (db.js:7:3)" in report
    assert "plum7" not in report
