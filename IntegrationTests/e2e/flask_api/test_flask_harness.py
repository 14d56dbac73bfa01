"""The harness on the Flask-APScheduler API: `--api`, strict mode, reports, `check_decoded` and hints."""

import json
import subprocess
import sys

import pytest
import requests

from scheduler0_mock import Server

FLASK = "--api=flask-apscheduler"
JOB = {"id": "tea", "func": "tasks:tea", "trigger": "cron", "hour": 9}
DASHBOARD = "http://localhost:5173"
#: What correct clients send, in the forms that the library accepts. They call each operation.
CORRECT = [
    ("GET", "", None),
    ("POST", "/jobs", JOB),
    ("POST", "/jobs", {**JOB, "hour": "9-17", "args": [1], "kwargs": {"a": 2}, "replace_existing": True}),
    ("POST", "/jobs", {"id": "a b", "func": "t:a", "trigger": {"type": "interval", "hours": 1}, "name": None}),
    ("POST", "/jobs", {"id": "c", "func": "t:c", "run_date": "2031-01-01 09:00", "misfire_grace_time": None}),
    ("POST", "/jobs", {"id": "d", "func": "t:d", "trigger": "interval", "minutes": 1.5, "jitter": 2, "coalesce": 0}),
    ("GET", "/jobs", None),
    ("GET", "/jobs/a%20b", None),
    ("GET", "/jobs/absent", None),
    ("PATCH", "/jobs/tea", {"trigger": "interval", "seconds": 30, "max_instances": 2}),
    *[("POST", f"/jobs/tea/{verb}", None) for verb in ["pause", "resume", "run"]],
    ("POST", "/jobs/tea/pause", {}),
    ("DELETE", "/jobs/tea", None),
    ("POST", "/pause", None),
    ("POST", "/resume", None),
    ("POST", "/shutdown", {"wait": False}),
    ("POST", "/start", None),
]
INVALID = ("POST", "/scheduler/jobs", {**JOB, "id": 5})
SENDER = """
import json, os, sys, http.client
for method, path, body in json.loads(sys.argv[1]):
    connection = http.client.HTTPConnection(os.environ["SCHEDULER0_BASE_URL"].split("//")[1])
    connection.request(method, path, None if body is None else json.dumps(body))
    connection.getresponse().read()
"""


def under(prefix, calls=CORRECT):
    return [(method, prefix + path, body) for method, path, body in calls]


def failure_report(world):
    return world.call("GET", "test/summary")["text"].replace(world.url, "")


@pytest.fixture
def execute(cli):
    return lambda calls, *options: cli("exec", *options, "--", sys.executable, "-S", "-c", SENDER, json.dumps(calls))


def test_correct_requests_pass_every_gate_under_another_prefix(execute):
    gates = ["--strict-requests", "--strict-contract", "--fail-on-ignored", "--fail-on-hazards", "--min-operations=100"]
    done = execute(under("/cron"), FLASK, "--flask-prefix=/cron", *gates)
    assert done.returncode == 0, done.stderr
    assert "13 of 13 operations" in done.stderr


def test_each_wrong_request_fails_a_strict_run(execute, tmp_path):
    wrong = [INVALID, ("POST", "/scheduler/jobs", {**JOB, "func": 5}), ("GET", "/scheduler/job", None)]
    wrong += [("GET", "/api/scheduler/jobs", None), ("GET", "/jobs", None)]
    assert execute(wrong, FLASK, "--strict-requests", "--report=json=r.json").returncode == 1
    findings = json.loads((tmp_path / "r.json").read_text())["findings"]
    assert [(each["kind"], each["severity"]) for each in findings] == [
        *[("request", "breach")] * 2, *[("route", "breach")] * 3
    ]


def test_without_the_option_a_wrong_request_is_only_a_warning(execute, cli, tmp_path):
    calls = [INVALID, ("GET", "/scheduler/job", None), ("GET", "/cron/jobs", None), ("GET", "/scheduler/jobs/a", None)]
    gates = ["--strict-requests", "--fail-on-hazards"]
    for done in [execute(calls, *gates, "--report=json=r.json"), cli("report", "r.json", *gates, "--min-operations=0")]:
        assert done.returncode == 0, done.stderr
        assert "/id" in done.stderr and "--api flask-apscheduler" in done.stderr
        assert "0 of 79 operations" in done.stderr


def test_a_job_that_the_library_rejects_is_a_hazard(execute, tmp_path):
    mistakes = [{"misfireGraceTime": 5}, {"hours": 2}, {"hour": 25}, {"timezone": "Mars"}, {"jobstore": "other"}]
    calls = [("POST", "/jobs", {**JOB, **fields}) for fields in [*mistakes, {}]]
    calls = under("/scheduler", [*calls, ("PATCH", "/jobs/tea", {"trigger": "cron", "hour": 25})])
    assert execute(calls, FLASK, "--fail-on-hazards", "--report=json=r.json").returncode == 1
    findings = json.loads((tmp_path / "r.json").read_text())["findings"]
    assert [each["cause"].split()[0] for each in findings] == ["rejected-job"] * 6
    assert sum("--flask-job-stores" in json.dumps(each) for each in findings) == 1
    accepted = [FLASK, "--fail-on-hazards", "--accept-difference=rejected-job"]
    for options in [[FLASK, "--strict-requests", "--fail-on-ignored"], ["--fail-on-hazards"], accepted]:
        done = execute(calls, *options)
        assert done.returncode == 0 and "misfireGraceTime is neither" in done.stderr
        assert ("pass --api flask-apscheduler" in done.stderr) == (FLASK not in options)


def test_another_500_is_no_hazard(execute):
    calls = [
        ("PUT", "/__admin/functions/tasks:tea", {"result": "raises"}),
        ("PUT", "/__admin/functions/tasks:gone", {"result": "missing"}),
        ("PUT", "/__admin/faults/status", {"status": 500, "times": 1}),
        *[("POST", "/scheduler/jobs", job) for job in [JOB, JOB, JOB, {**JOB, "func": "tasks:gone"}]],
        *[("POST", f"/scheduler/{path}", None) for path in ["jobs/tea/run", "shutdown", "pause"]],
    ]
    done = execute(calls, FLASK, "--fail-on-hazards")
    assert done.returncode == 0, done.stderr


def test_report_merges_runs_of_one_api_only(execute, cli):
    execute(under("/scheduler")[:10], FLASK, "--report=json=a.json")
    execute(under("/scheduler")[10:], FLASK, "--report=json=b.json")
    execute([("GET", "/api/v1/jobs/1", None)], "--report=json=other.json")
    assert cli("report", "a.json", "b.json", "--min-operations=100").returncode == 0
    assert "not called: pauseScheduler" in cli("report", "a.json", "--min-operations=100").stderr
    mixed = cli("report", "other.json", "a.json")
    assert mixed.returncode == 2
    assert "other.json: expected a run with --api flask-apscheduler, found one with the default API" in mixed.stderr


def test_pytest_checks_the_chosen_api(pytester):
    pytester.makepyfile(f"""
        import pytest, requests

        def test_invalid(scheduler0_mock):
            requests.post(scheduler0_mock.url + "/scheduler/jobs", json={INVALID[2]!r})

        @pytest.mark.scheduler0_mock(strict=False)
        def test_rejected_on_purpose(scheduler0_mock):
            assert requests.post(scheduler0_mock.url + "/scheduler/jobs", json={JOB | {"hour": 25}}).status_code == 500

        def test_decoded_prefers_the_chosen_api(scheduler0_mock):
            job = requests.post(scheduler0_mock.url + "/scheduler/jobs", json={{"id": "a", "func": "t:a"}}).json()
            requests.get(scheduler0_mock.url + "/api/v1/healthcheck")
            scheduler0_mock.check_decoded(job)
    """)
    pytester.makeini("[pytest]\nscheduler0_mock_api = flask-apscheduler")
    options = ["--scheduler0-mock-min-operations=8", "--scheduler0-mock-skip-operation=pauseJob"]
    result = pytester.runpytest_subprocess("--scheduler0-mock-strict", "--scheduler0-mock-fail-on-hazards", *options)
    result.assert_outcomes(passed=2, failed=1)
    result.stdout.fnmatch_lines(["FAILED *test_invalid*"])
    assert "1 of 13 operations" in result.stdout.str() and "is below" not in result.stdout.str()


def test_proxy_and_har_files_under_any_prefix(program, cli, tmp_path):
    with Server(flask_prefix="/cron") as server:
        command = [program, "proxy", FLASK, "--strict-requests", "--target", server.url, "--listen=127.0.0.1:0"]
        with subprocess.Popen(command, stdout=subprocess.PIPE, text=True) as proxy:
            try:
                url = proxy.stdout.readline().split()[2]
                for method, path, body in [*under("/cron")[1:], ("GET", "/", None), ("GET", "/api/v1/jobs", None)]:
                    requests.request(method, url + path, json=body)
                report = requests.get(f"{url}/__proxy/report?format=json").json()
                assert (report["findings"], report["unchecked"]) == ([], {"outside the API": 2})
                requests.post(f"{url}/cron/jobs", json=INVALID[2])
            finally:
                proxy.terminate()
        assert proxy.returncode == 1
        (tmp_path / "all.har").write_text(json.dumps(server.world().call("GET", "requests.har")))
    for stated in [[], ["--flask-prefix=/cron"]]:
        done = cli("contract", FLASK, "--har=all.har", "--strict-requests", "--report=json=-", *stated)
        assert [each["operationId"] for each in json.loads(done.stdout)["findings"]] == ["addJob"]
        assert done.returncode == 1
    assert "no entry could be checked" in cli("contract", FLASK, "--har=all.har", "--flask-prefix=/other").stderr


@pytest.mark.parametrize(("path", "content", "code"), [
    ("/api/jobs", {"mimeType": "application/json", "text": '{"openings": []}'}, 0),
    ("/jobs", {"mimeType": "text/html", "text": "<h1>Careers</h1>"}, 0),
    ("/scheduler/jobs", {"mimeType": "application/json", "text": '{"openings": []}'}, 1),
])
def test_an_applications_own_route_may_end_like_one_of_the_api(cli, tmp_path, path, content, code):
    entries = [
        {"request": {"method": "GET", "url": f"http://127.0.0.1{path}"}, "response": {"status": 200, "content": body}}
        for path, body in [(path, content), ("/scheduler/jobs", {"mimeType": "application/json", "text": "[]"})]
    ]
    (tmp_path / "a.har").write_text(json.dumps({"log": {"entries": entries}}))
    assert cli("contract", FLASK, "--har=a.har").returncode == code


def test_commands_that_print_the_document_or_cannot_use_it(cli, scheduler0_mock):
    assert json.loads(cli("openapi", FLASK).stdout)["info"]["title"] == "Flask-APScheduler API"
    routes = [line.split()[:3] for line in cli("routes", FLASK).stdout.splitlines()]
    assert ["POST", "/scheduler/jobs", "addJob"] in routes
    done = cli("contract", FLASK, "--base-url", scheduler0_mock.url)
    assert done.returncode == 2 and "proxy --api flask-apscheduler" in done.stderr


def test_sweep_tells_its_tests_the_api(cli, tmp_path):
    script = 'echo "$SCHEDULER0_EXEC" >exec.json; curl -s --noproxy "*" "$SCHEDULER0_BASE_URL/scheduler/jobs"'
    cli("sweep", FLASK, "--budget=1", "--report=json=r.json", "--", "sh", "-c", script)
    assert [json.loads((tmp_path / name).read_text())["api"] for name in ["exec.json", "r.json"]] == [FLASK[6:]] * 2


def test_check_decoded_compares_the_whole_response(scheduler0_mock):
    job = requests.post(f"{scheduler0_mock.url}/scheduler/jobs", json={**JOB, "kwargs": {"data": 1}}).json()
    scheduler0_mock.check_decoded(job)
    with pytest.raises(AssertionError, match="lost /kwargs"):
        scheduler0_mock.check_decoded({**job, "kwargs": None})
    requests.get(f"{scheduler0_mock.url}/scheduler/jobs")
    with pytest.raises(AssertionError, match="changed /0/func"):
        scheduler0_mock.check_decoded([{**job, "func": "tasks:coffee"}])


@pytest.mark.parametrize(
    ("path", "headers", "advice"),
    [
        ("/scheduler/jobs/absent", {}, None),
        ("/scheduler/job", {}, "did you mean GET /scheduler/jobs"),
        ("/api/scheduler/jobs", {}, "is /scheduler; to serve it at /api/scheduler, set flask_prefix"),
        ("/api/scheduler", {}, "to serve it at /api/scheduler,"),
        ("/api/jobs", {"X-API-Key": "api-key"}, "did you mean GET /api/v1/jobs"),
        ("/v1/jobs", {}, "did you mean GET /api/v1/jobs"),
        ("/api/v1/job/7", {}, "did you mean GET /api/v1/jobs/{id}"),
        ("/scheduler/jobs", {"Origin": DASHBOARD}, f"the origin {DASHBOARD} are not allowed"),
    ],
)
@pytest.mark.scheduler0_mock(accept_difference="unknown-route")
def test_the_advice_after_an_error_is_about_the_api_that_was_meant(scheduler0_mock, path, headers, advice):
    status = requests.get(scheduler0_mock.url + path, headers=headers).status_code
    assert status == (403 if "Origin" in headers else 404)
    report = failure_report(scheduler0_mock)
    assert advice in report if advice else "did you mean" not in report
    assert ("--allowed-origin" in report) == (status == 403)


def test_a_fault_applies_to_a_preflight_only_if_it_names_the_method():
    with Server(allowed_origin=DASHBOARD) as server:
        world, url = server.world(), f"{server.url}/scheduler/jobs"
        asking = {"Origin": DASHBOARD, "Access-Control-Request-Method": "POST"}
        world.call("PUT", "faults/status", {"status": 500, "times": 1})
        assert requests.options(url, headers=asking).status_code == 200
        world.call("PUT", "faults/cors", {"fault": "status", "status": 503, "where": {"method": "OPTIONS"}})
        assert requests.options(url, headers=asking).status_code == 503
        assert requests.post(url, json=JOB, headers={"Origin": DASHBOARD}).status_code == 500
