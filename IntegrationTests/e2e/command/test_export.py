"""`export` from servers whose lists change, break off or follow older rules."""

import json
import random
from urllib.parse import parse_qsl, urlsplit

import pytest
from support.cluster_stand_in import KEY, Response, envelope, gateway, run

from scheduler0_mock import Server
from support.ports import CLOSED_URL

TEXT = {"Content-Type": "text/plain"}


def job(number, **fields):
    return {"id": number, "projectId": 1 + number % 2, "timezone": "UTC", **fields}


def page(name, rows, request, most=100):
    query = dict(parse_qsl(urlsplit(request.target).query))
    offset, limit = int(query["offset"]), min(int(query["limit"]), most)
    return {"total": len(rows), "offset": offset, "limit": limit, name: rows[offset : offset + limit]}


def export(jobs, **others):
    """Exports from a server on which `jobs`, and each keyword, respond to the paths under that name."""
    routes = {
        "projects": lambda request: envelope(200, page("projects", [{"id": 1}, {"id": 2}], request)),
        "executors": lambda _: envelope(200, {}),
        "jobs": jobs,
        **others,
    }
    with gateway(lambda request: routes[request.path.split("/")[1]](request)) as server:
        return run("export", "--base-url", server.url, *KEY)


def ids(result):
    assert result.returncode == 0, result.stderr
    return {row["id"] for row in json.loads(result.stdout)["jobs"]}


@pytest.mark.parametrize("seed", range(12))
def test_every_job_that_existed_throughout_is_copied(seed):
    rng = random.Random(seed)
    rows = [job(number) for number in range(1, rng.randint(250, 600))]
    first, numbers = {row["id"] for row in rows}, iter(range(1000, 100_000))
    changes = [rng.choice([0, 3, 11, 40, 120]) for _ in range(5)]

    def jobs(request):
        response = envelope(200, page("jobs", rows[::-1] if seed % 4 == 3 else rows, request, 30 if seed % 3 else 100))
        for _ in range(changes.pop() if changes else 0):
            if len(rows) > 50:
                rows.pop(rng.randrange(rng.choice([20, len(rows)])))
            if seed % 2 == 0:
                rows.append(job(next(numbers)))
        return response

    copied = ids(export(jobs))
    assert first & {row["id"] for row in rows} <= copied


@pytest.mark.parametrize("later", [
    lambda _: {},
    lambda data: {"jobs": data["jobs"]},
    lambda data: {**data, "jobs": None},
    lambda data: {**data, "jobs": [job(number) for number in range(1, 101)]},
    lambda data: {**data, "jobs": [{"timezone": "UTC"}]},
])
def test_a_broken_later_page_gives_no_seed(later):
    def jobs(request):
        data = page("jobs", [job(number) for number in range(1, 251)], request)
        return envelope(200, later(data) if data["offset"] else data)

    result = export(jobs)
    assert (result.returncode, result.stdout) == (2, ""), result.stderr


def test_a_deleted_executor_is_read_by_its_id():
    def executors(request):
        row = {"id": 7, "type": "webhook_url", "webhookUrl": "https://app.example/hook", "webhookMethod": "PUT"}
        known = {"/executors": {}, "/executors/7": row, "/executors/8": {"id": 0}}
        return envelope(200, known[request.path]) if request.path in known else envelope(404, "not found")

    rows = [job(number, executorId=number) for number in (7, 8, 9)]
    result = export(lambda request: envelope(200, page("jobs", rows, request)), executors=executors)
    read, *placeholders = json.loads(result.stdout)["executors"]
    assert (read["webhookUrl"], read["webhookMethod"]) == ("/__sink/executor-7/hook", "PUT")
    assert [row["name"] for row in placeholders] == ["Missing executor 8", "Missing executor 9"]
    assert "executor 7 is deleted" in result.stderr


def test_an_older_server_is_listed_by_project():
    def jobs(request):
        project = dict(parse_qsl(urlsplit(request.target).query)).get("projectId")
        rows = [job(number) for number in range(1, 251) if str(1 + number % 2) == project]
        return envelope(200, page("jobs", rows, request)) if project else envelope(400, "projectId is not provided")

    result = export(jobs, executors=lambda _: Response(404, b"404 page not found\n", TEXT))
    assert ids(result) == set(range(1, 251))
    assert "has no /executors" in result.stderr


def test_an_unreachable_server_is_described_in_words():
    result = run("export", "--base-url", CLOSED_URL, *KEY)
    assert result.returncode == 2
    assert result.stderr.endswith("got no response: nothing listens there\n")


def test_url_names_the_server_of_export(scheduler0_mock, cli):
    login = ["--api-key", "api-key", "--api-secret", "api-secret", "--account-id", "123"]
    assert json.loads(cli("export", "--url", scheduler0_mock.url, *login).stdout)["projects"][0]["id"] == 123


ODD_JOBS = [
    {"retryMax": -1}, {"retryMax": 99}, {"timezone": "Local"}, {"spec": ""}, {"spec": "soon"}, {"status": "paused"},
    {"spec": "30 7 * * MON-FRI"}, {"data": "a\0b"}, {"data": "x" * 5000}, {"endDate": "9999-12-31T23:59:59-05:00"},
    {"startDate": "2030-01-01T00:00:00Z", "endDate": "2029-01-01T00:00:00Z"},
]


@pytest.mark.parametrize("profile", ["documented", "server"])
@pytest.mark.scheduler0_mock(accept_difference="cron-seconds-first")
def test_any_stored_job_loads_and_can_be_paused_and_saved(profile, cli, tmp_path):
    usual = {"spec": "0 0 9 * * *", "executorId": 7}
    rows = [job(number, **usual | fields) for number, fields in enumerate(ODD_JOBS, 1)]
    executors = [{"id": 7, "type": "webhook_url"}]
    exported = export(
        lambda request: envelope(200, page("jobs", rows, request)),
        executors=lambda request: envelope(200, page("executors", executors, request)))
    assert exported.stderr.count("so that it can be stored") == 3
    (tmp_path / "seed.json").write_text(exported.stdout)
    with Server(seed_file=tmp_path / "seed.json", profile=profile, clock="frozen") as server:
        world = server.world()
        world.call("PUT", "sinks/executor-7", {"answers": [{"status": 500}]})
        world.call("PUT", "jobs/2", {"status": "inactive"})
        world.advance(days=1)
        assert world.call("GET", "jobs")["jobs"][4]["blockedBy"] == "its spec is invalid"
        for row in rows:
            world.call("PUT", f"jobs/{row['id']}", {"status": "inactive"})
        world.settings(flask_timezone="Asia/Tokyo")
        state = world.state()
        assert [each["status"] for each in state["jobs"]] == ["inactive"] * len(rows)
        assert state["jobs"][0]["retryMax"] == -1
        world.load(state)
        assert world.state() == state
        assert cli("save", "bug.json", "--url", server.url).stderr == ""
    assert "the job is loaded, and runs in UTC" in server.log


def test_a_guess_about_a_path_does_not_spread_to_a_named_field():
    order = "5f8d0d55b54764421b7156c3"
    rows = [job(1, data=json.dumps({"orderId": order, "url": f"https://shop.example/hooks/{order}"}))]
    result = export(lambda request: envelope(200, page("jobs", rows, request)))
    data = json.loads(json.loads(result.stdout)["jobs"][0]["data"])
    assert data["orderId"] == order and order not in data["url"]
