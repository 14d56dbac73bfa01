"""Seeds as people write them, through `--seed-file` and `PUT state`, and values given to the control API."""

import json
import re

import pytest
import requests
from support.checkout import ROOT
from support.login import LOGIN

from scheduler0_mock import Server

CLOCK = {"mode": "frozen", "now": "2040-06-01T00:00:00Z"}
SHOP = {"clock": CLOCK, "accounts": [{"id": 1, "name": "Shop"}], "projects": [{"id": 1, "accountId": 1, "name": "Tea"}]}
DAILY = {"spec": "0 0 9 * * *"}
PAGE = (ROOT / "docs/reference/seeds.md").read_text()


@pytest.fixture
def world(scheduler0_mock):
    return scheduler0_mock


def admin(world, method, path, body=None):
    data = json.dumps(body) if isinstance(body, dict) else body
    return requests.request(method, f"{world.url}/__admin/{path}", data=data, timeout=60)


def load(world, seed):
    response = admin(world, "PUT", "state", seed)
    assert response.status_code == 204, response.text
    return admin(world, "GET", "state").json()


def rows(world, name):
    return requests.get(f"{world.url}/api/v1/{name}", headers=LOGIN, timeout=60).json()["data"][name]


def shop(**job):
    return json.dumps({**SHOP, "jobs": [{**DAILY, **job}]}, indent=1, ensure_ascii=False)


@pytest.mark.parametrize("encoding", ["utf-8-sig", "utf-16"])
@pytest.mark.parametrize("text", [shop(data="Grüße"), "jobs:\r\n- spec: 0 0 9 * * *\r\n  data: Grüße"], ids="jy")
def test_json_and_yaml_load_in_each_encoding(world, tmp_path, text, encoding):
    assert load(world, text.encode(encoding))["jobs"][0]["data"] == "Grüße"
    (tmp_path / "seed").write_bytes(text.encode(encoding))
    with Server(seed_file=tmp_path / "seed") as server:
        assert admin(server, "GET", "state").json()["jobs"][0]["data"] == "Grüße"


INVALID = {
    "line 22, column 15: byte 0xFC is not UTF-8": shop(data="Grüße").encode("cp1252"),
    '"jobs" is there twice': b'{"jobs": [], "jobs": []}',
    'line 2, column 1: duplicate key: "id"': b'{"jobs": [{"id": 1,\n"id": 2}]}',
    "line 2, column 9: not JSON: trailing comma": b'{"jobs": [{\n"id": 1,}]}',
    "line 2, column 1: not JSON: comments": b'{\n// none\n"jobs": []}',
    "quote a value that has a comma": b"jobs:\n- {spec: 0 0 9,17 * * *}",
    "YAML has no surrogate pairs": rb'jobs: [{spec: "@daily", data: "\ud83d\ude00"}]',
    "line 4, column 1: a second YAML document": b"---\njobs: []\n---\njobs: []",
    "/extends: a seed can only extend quickstart": b"extends: base.yaml",
    "/executors/0/webhookUrl: 7 is not": b"extends: quickstart\nexecutors: [{webhookUrl: 7}]",
    "/jobs/0/executorId: there is no executor 9; a seed replaces the quickstart world": shop(executorId=9).encode(),
    "/jobs/0/accountId: 0 is not": b'{"jobs": [{"accountId": 0, "spec": "@daily"}]}',
    "did you mean accountId?": shop(account_id=1).encode(),
    "line 3, column 13": b"jobs:\n- spec: '@daily'\n  retryMax: 99",
    "2026-01-01T09:00:00Z": shop(startDate="01/02/2026").encode(),
}


@pytest.mark.parametrize("message", INVALID)
def test_an_invalid_seed_is_explained(world, cli, tmp_path, message):
    response = admin(world, "PUT", "state", INVALID[message])
    assert response.status_code == 400
    assert message in " ".join(response.json().values())
    (tmp_path / "my-seed").write_bytes(INVALID[message])
    result = cli("exec", "--seed-file", "my-seed", "--", "true")
    assert result.returncode == 2
    assert message in result.stderr
    assert "my-seed" in result.stderr


@pytest.mark.parametrize(("start", "due"), [
    ("+1h", "01T01"), ("+P1D", "02T00"), ("+1d12h", "02T12"), ("2040-06-03", "02T22"),
    ("2040-06-03T09:00:00", "03T07"), ("2040-06-03 09:00:00+00:00", "03T09"),
])
def test_dates_follow_the_clock_of_the_seed_and_the_zone_of_the_job(world, start, due):
    state = load(world, shop(spec=None, startDate=start, timezone="Europe/Berlin"))
    assert state["schedules"][0]["dueAt"] == f"2040-06-{due}:00:00Z"
    assert state["jobs"][0]["dateCreated"] == CLOCK["now"]


def test_null_and_the_zero_date_are_absent(world):
    assert load(world, shop(data=None, endDate="0001-01-01T00:00:00Z", lastExecutionDate=None)) == load(world, shop())


def test_a_null_quirk_is_absent(world):
    world.settings(quirks={"zero-dates": True})
    assert load(world, {"settings": {"quirks": {"zero-dates": None}}})["settings"]["quirks"] == {"zero-dates": True}


def test_a_null_unit_of_a_flask_trigger_is_absent(world):
    def seed(**units):
        return {"clock": CLOCK, "flaskJobs": [{"id": "a", "func": "a:b", "trigger": {"type": "interval", **units}}]}

    assert load(world, seed(hours=1, seconds=None, weeks=None)) == load(world, seed(hours=1))


def test_a_short_seed_gets_ids_an_account_and_a_project(world):
    load(world, {"jobs": [DAILY, {"id": 1, "projectId": 123, "executorId": 456, **DAILY}], "projects": None})
    assert sorted((job["id"], job["projectId"]) for job in rows(world, "jobs")) == [(1, 123), (2, 123)]
    state = load(world, {"jobs": [{"accountId": 7, "projectId": 8, **DAILY}]})
    assert [row["accountId"] for row in state["credentials"] + state["projects"]] == [7, 7]
    assert load(world, SHOP)["credentials"] == []


def test_rows_of_the_api_load_as_they_are(world):
    jobs = [{"executorId": 456, "startDate": "+1h", "spec": spec} for spec in ("0 0 9 * * *", None)]
    load(world, {"clock": CLOCK, "jobs": jobs})
    admin(world, "POST", "clock/advance", {"by": "1d"}).raise_for_status()
    lists = {name: rows(world, name) for name in ("jobs", "projects", "executors", "credentials")}
    log = rows(world, "executions")
    account = requests.get(f"{world.url}/api/v1/accounts/123", headers=LOGIN, timeout=60).json()["data"]
    state = load(world, {**lists, "executions": log, "accounts": [account]})
    assert {name: rows(world, name) for name in lists} == lists
    assert all(row in rows(world, "executions") for row in log)
    assert [row.get("dueAt") for row in state["schedules"]] == ["2040-06-02T09:00:00Z", None]


def test_the_manual_has_working_examples_and_every_field(world):
    for example in re.findall(r"```yaml\n(.*?)```", PAGE, re.DOTALL):
        state = load(world, example)
        assert state["jobs"]
    for name, value in state.items():
        assert f"`{name}`" in PAGE
        if isinstance(value, list) and name != "faults":
            stored_form = {"trigger": {}} if name == "flaskJobs" else {}
            error = admin(world, "PUT", "state", {name: [{"?" * 20: 1, **stored_form}]}).json()["error"]
            assert [field for field in error.split("one of ")[1].split(", ") if f"`{field}`" not in PAGE] == []


@pytest.mark.scheduler0_mock(accept_difference="unused")
def test_the_control_api_reads_short_dates_and_durations(world):
    assert admin(world, "PUT", "clock", {"mode": "frozen", "now": "2040-06-01"}).ok
    assert admin(world, "POST", "clock/advance", {"by": "7d"}).ok
    assert admin(world, "GET", "clock").json()["now"] == "2040-06-08T00:00:00Z"
    assert admin(world, "PUT", "faults/slow", {"delay": "2s"}).json()["delay"] == "PT2S"
    for level in (1.0, 1.2):
        assert admin(world, "PUT", "settings", {"apiLevel": level}).json()["apiLevel"] == str(level)
    assert "twice" in admin(world, "POST", "clock/advance", '{"by": "1s", "by": "2s"}').text


@pytest.mark.parametrize("path", ["/jobs/", "jobs", "/jobz", "/jobs/:id", "/jobs/1?a=b"])
def test_a_path_that_matches_nothing_is_rejected_in_a_fault_and_warned_about_in_a_filter(world, path):
    assert admin(world, "PUT", "faults/status", {"status": 503, "where": {"path": path}}).status_code == 400
    listed = admin(world, "GET", f"requests?path={path}").json()
    assert listed["requests"] == []
    assert path in listed["warning"]


def test_the_job_filter_of_the_timeline_is_validated(world):
    for jobs, status in (("1,2,flask:a", 200), ("1;2", 400), ("nightly", 400)):
        assert admin(world, "GET", f"timeline?from=2026-01-01&to=2026-01-02&jobs={jobs}").status_code == status


@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_filters_of_the_request_log_are_validated(world):
    assert "did you mean listJobs?" in admin(world, "GET", "requests?operation=list_jobs").json()["warning"]
    for query in ("method=GETS", "method=POST&operation=listJobs"):
        assert "matches nothing" in admin(world, "GET", f"requests?{query}").json()["warning"]
    assert admin(world, "GET", "requests?status=200&status=404").status_code == 400
    for path in ("/jobs", "/api/v1*", "/scheduler/jobs"):
        assert admin(world, "GET", f"requests?path={path}").json()["total"] == 0
    for sent, path in (("/jobz", "/jobz"), ("/projects/123", "/projects/{id}")):
        requests.get(f"{world.url}/api/v1{sent}", headers=LOGIN, timeout=60)
        assert admin(world, "GET", f"requests?path={path}").json()["total"] == 1


@pytest.mark.parametrize(("name", "row", "fields"), [
    ("accounts", {"id": 123}, ["tokens", "name", "apiLevel"]),
    ("credentials", {"apiKey": "api-key"}, ["id", "scopes"]),
    ("executors", {"id": 456.0}, ["webhookUrl", "type"]),
    ("accountFeatures", {"featureId": 1, "accountId": 1}, []),
])
def test_null_under_extends_is_the_same_as_omitted(world, name, row, fields):
    seed = {"extends": "quickstart", "clock": CLOCK}
    assert load(world, {**seed, name: [row | dict.fromkeys(fields)]}) == load(world, {**seed, name: [row]})


@pytest.mark.parametrize(("lines", "error"), [
    ("jobs:\n- {spec: '@daily', projectId: 7}", 'at /jobs/0/projectId: there is no project 7; add it to "projects"'),
    ("quotaStops:\n- {jobId: 7, stoppedAt: +1h}", 'at /quotaStops/0/jobId: there is no job 7; add it to "jobs"'),
    (
        "projects:\n- {name: Quickstart}",
        'at /projects/0/name: a row with accountId 123 and name "Quickstart" already exists in the quickstart world; '
        "choose another name, or write id: 123 to change that row",
    ),
    ("projects:\n  [{name: A}, {name: A}]", 'at /projects/1: a row with accountId 123 and name "A" already exists'),
])
def test_an_error_under_extends_names_its_cause_and_its_line(world, lines, error):
    refused = admin(world, "PUT", "state", f"extends: quickstart\n{lines}").json()
    assert refused["error"] == error
    assert "line 3" in refused["hint"]
