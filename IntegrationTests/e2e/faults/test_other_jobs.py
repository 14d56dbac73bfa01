"""The jobs that `other-jobs` invents have the form of the account's own, and none of its secrets."""

import json
import uuid
from datetime import datetime

import pytest
from support.raw_world import RawWorld
from support.secret_pieces import leaked_pieces

SECRET = "Zq8Lw2Xv7Rt5Kp3Nm9JhUy5Ej3Oa9Pi6"
UUID = "1b4e28ba-2fa1-41d2-983f-7016d3cca427"


def invented_data(world, data):
    world.call("POST", "jobs", {"spec": "0 0 9 * * *", "startDate": "2026-01-01T09:00", "data": data})
    world.fault("other-jobs", count=2)
    # The own job is not on the first page, so masking cannot learn the secret from that response.
    first, own = (RawWorld(world.url).api("GET", f"jobs?limit=2&offset={offset}")["jobs"][0] for offset in (0, 2))
    assert own["data"] == data
    return first["data"]


@pytest.mark.parametrize(("form", "secret"), [
    ("token=%s", SECRET),
    ("token=%s", UUID),
    ("Bearer %s", SECRET),
    ('{"cookie": "sid=%s; next=https://shop.example/"}', SECRET),
    ('{"password": "%s://x"}', "marmaladesandwich"),
    ("to=ada@shop.example&token=%s", SECRET),
    ("password: %s", "plum@orchard-seven.grove"),
    ("password=%s", "!#$*+/^_~!#$"),
    ("2026-01-02\ntoken: %s", SECRET),
    ("psql postgres://app:%s@db.example/shop", SECRET),
    ('{"token": "%s"}', SECRET),
    ('{"token": "%s"}', "2026-03-04-" + SECRET),
    ('{"token": %s}', "81736450918273645509182736"),
    ('{"auth": {"id": "%s"}}', "marmalade-8172635445362718"),
    ('{"token": "%s", "inbox": "ada@%s.example"}', SECRET),
    ('{"inner": "{\\"apiKey\\": \\"%s\\"}"}', SECRET),
])
def test_no_part_of_a_secret_is_imitated(scheduler0_mock, cli, tmp_path, form, secret):
    invented = invented_data(scheduler0_mock, form.replace("%s", secret))
    assert cli("save", "bug.json", "--url", scheduler0_mock.url).stderr == ""
    shared = (tmp_path / "bug.json").read_text() + json.dumps(scheduler0_mock.call("GET", "requests.har"))
    assert leaked_pieces(invented + shared, secret) == []


@pytest.mark.parametrize("secret", [SECRET, "P@ssw0rdLong.Enough", "correct-horse-battery-staple-20240101"])
@pytest.mark.parametrize("place", ["executor", "command", "job"])
def test_a_secret_that_is_named_only_elsewhere_is_not_imitated(scheduler0_mock, cli, tmp_path, place, secret):
    data = [{"check": secret}, {"password": secret if place == "job" else ""}]
    scheduler0_mock.load({
        "extends": "quickstart",
        "executors": [
            {"id": 456, "webhookSecret": secret if place == "executor" else "hush"},
            {"id": 457, "name": "a", "type": "local", "command": f"TOKEN='{secret}' a" if place == "command" else "a"},
        ],
        "jobs": [{"spec": "0 0 9 * * *", "executorId": 456, "data": json.dumps(each)} for each in data],
    })
    scheduler0_mock.fault("other-jobs", count=2)
    (invented,) = RawWorld(scheduler0_mock.url).api("GET", "jobs?limit=1&orderBy=id&orderByDirection=asc")["jobs"]
    assert cli("save", "bug.json", "--url", scheduler0_mock.url).stderr == ""
    assert leaked_pieces(json.loads(invented["data"])["check"] + (tmp_path / "bug.json").read_text(), secret) == []


def test_unusual_schemes_and_hosts_stay(scheduler0_mock):
    own = ["postgresql+asyncpg://db/shop", "ada@mailhog"]
    assert json.loads(invented_data(scheduler0_mock, json.dumps(own))) == [
        "postgresql+asyncpg://other-9000001.invalid/", "other-9000001@mailhog",
    ]


def test_an_application_can_parse_ids_and_secrets(scheduler0_mock):
    auth = {"expires": "2026-01-02T09:30:00", "user": "ada@shop.example", "url": "https://shop.example/in", "pin": 1234}
    own = {"order": f"order-{uuid.uuid5(uuid.NAMESPACE_DNS, 'a')}", "token": UUID, "password": "1234", "auth": auth}
    data = json.loads(invented_data(scheduler0_mock, json.dumps(own)))
    assert [uuid.UUID(each).version for each in (data["order"].removeprefix("order-"), data["token"])] == [5, 4]
    assert datetime.fromisoformat(data["auth"].pop("expires"))
    assert (data["password"], data["auth"].pop("pin")) == ("9000001", 9000001)
    assert data["auth"] == {"user": "other-9000001@example.com", "url": "https://other-9000001.invalid/"}


def test_labels_and_domains_stay_but_not_what_could_be_a_password(scheduler0_mock):
    own = ["appointment-1234567890", "ada@localhost", "correct-horse-battery-7", "p@ssw0rd"]
    assert json.loads(invented_data(scheduler0_mock, json.dumps(own))) == [
        "appointment-0009000001", "other-9000001@localhost", "0000000-00000-009000001", "other@other9000001other",
    ]


def test_each_account_has_its_own_other_jobs(scheduler0_mock):
    invented_data(scheduler0_mock, "ada@shop.example")
    first, second = RawWorld(scheduler0_mock.url), RawWorld(scheduler0_mock.url, 456)
    assert [job["accountId"] for job in second.api("GET", "jobs")["jobs"]] == [456, 456]
    second.ok("DELETE", "/api/v1/jobs/9000001", {"deletedBy": "me"})
    totals = [each.api("GET", path)["total"] for path in ("jobs", "executions") for each in (first, second)]
    assert totals == [3, 1, 3, 0]


@pytest.mark.scheduler0_mock(accept_difference="unused")
def test_a_real_job_with_an_invented_jobs_id_can_be_paused(scheduler0_mock):
    scheduler0_mock.load({"extends": "quickstart", "jobs": [{"id": 9000001, "spec": "0 0 9 * * *"}]})
    scheduler0_mock.fault("other-jobs")
    scheduler0_mock.call("PUT", "jobs/9000001", {"status": "inactive"})
    assert [job.status for job in scheduler0_mock.jobs()] == ["inactive"]
