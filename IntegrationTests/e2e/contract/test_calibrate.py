"""`calibrate` against a mock that it cannot recognize as one."""

import json
import random
import re
from contextlib import contextmanager

import pytest
from support.cluster_stand_in import (
    LOGIN, OPERATOR, TEST_KEY, Request, envelope, gateway, mock, older_server, rows, run,
)


@pytest.fixture(scope="module")
def names():
    found = re.findall(r"^\| `([a-z-]+)` \|", run("differences", "--markdown").stdout, re.MULTILINE)
    assert len(set(found)) >= 70
    return sorted(set(found))


@contextmanager
def cluster(quirks, **options):
    with (
        mock(profile="documented", no_admin=True, quirk=list(quirks), **options) as url,
        gateway(lambda request: request.send(url)) as front,
    ):
        yield front


@pytest.fixture
def file(tmp_path):
    return tmp_path / "profile.json"


def calibrate(url, file, *options):
    result = run("calibrate", "--base-url", url, "--output", file, *options)
    assert result.returncode == 0, result.stdout + result.stderr
    return json.loads(file.read_text()), result.stdout


@pytest.mark.parametrize("inverted", [False, True])
@pytest.mark.parametrize(
    "seed, level, options, least",
    [(1, "1.0", TEST_KEY, 40), (2, "1.2", OPERATOR, 48), (3, "1.0", [*OPERATOR, "--may-harm"], 60)])
def test_a_random_subset_of_quirks_is_detected(names, file, seed, level, options, least, inverted):
    chance = random.Random(seed)
    present = {name for name in names if (chance.random() < 0.5) != inverted}
    present.discard("five-fields-refused")  # No server has it without cron-seconds-first.
    with cluster(present, api_level=level) as front:
        profile, printed = calibrate(front.url, file, *options)
    assert profile["quirks"] == {name: name in present for name in profile["quirks"]}
    assert len(profile["quirks"]) >= least, printed
    assert (profile["profile"], profile.get("apiLevel", level)) == ("server", level)
    for name in names:
        state = {True: "present", False: "absent", None: "undecided"}[profile["quirks"].get(name)]
        assert re.search(rf"^{name} +{state} +\S", printed, re.MULTILINE)
    assert not re.search("no probe|fits neither|preparatory step", printed), printed


def test_by_default_nothing_is_spent_called_or_changed(file):
    def hide_the_mock(request):
        return request.send(url) if request.target.startswith("/api/v1/") else envelope(404, "not found")

    with mock(profile="server") as url, gateway(hide_the_mock) as front:

        def state():
            paths = ["accounts/123/tokens", "accounts/123/execution-count", "ai/prompt-requests", "ai/settings"]
            headers = {**LOGIN, "X-Account-ID": "123"}
            return rows(url), [Request("GET", f"/api/v1/{path}", headers).send(url).data for path in paths]

        before = state()
        calibrate(front.url, file, *OPERATOR, "--account-id", "123")
        assert state() == before
        assert json.loads(Request("GET", "/__admin/deliveries", {}).send(url).body)["deliveries"] == []
    assert all(each.target.startswith(("/api/v1/", "/__admin/health")) for each in front.requests)
    # A request for send times is a calculation, which stores and costs nothing.
    paths = {request.path for request in front.requests if request.method != "GET"} - {"/ai/suggestions/time"}
    written = {path.split("/")[1] for path in paths}
    assert written == {"credentials", "projects", "executors", "local-executors", "jobs", "healthcheck"}


@pytest.mark.parametrize("status", [None, 418])
def test_a_response_that_fits_neither_behaviour_is_undecided(file, status):
    with mock(no_admin=True, profile="server") as url:

        def respond(request):
            response = request.send(url)
            return envelope(status or response.status, "oops") if response.status in (400, 422, 500) else response

        with gateway(respond) as front:
            profile, printed = calibrate(front.url, file, *TEST_KEY)
    absent = [name for name, is_present in profile["quirks"].items() if not is_present]
    assert absent == ["empty-page-is-null", "update-replaces-job"]
    for name in ["executor-required", "dates-need-offset", "order-by-modified-by-fails", "cron-seconds-first"]:
        assert re.search(rf"^{name} +undecided +fits neither", printed, re.MULTILINE)


def test_an_older_server_is_calibrated_where_it_has_routes(file):
    with (
        mock(profile="documented", no_admin=True, quirk="cron-seconds-first") as url,
        gateway(older_server(url)) as front,
    ):
        profile, printed = calibrate(front.url, file, *OPERATOR)
    assert [name for name, is_present in profile["quirks"].items() if is_present] == ["cron-seconds-first"]
    assert re.search(r"^hourly-analytics +undecided +needs a route", printed, re.MULTILINE)


def test_the_profile_file_reproduces_the_cluster_and_detects_a_change(file):
    quirks = ["executor-required", "retry-max-three"]
    contract = ["contract", *OPERATOR, "--only", "job-rules", "--profile-file", file, "--base-url"]
    check = ["calibrate", "--check", file, "--base-url"]
    with cluster(quirks) as front:
        calibrate(front.url, file, *OPERATOR)
        assert run(*contract, front.url).returncode == 0
        weaker = run(*check, front.url, *TEST_KEY)
        assert weaker.returncode == 2 and "not verified: missing-account-is-server-error" in weaker.stdout
    with mock(profile_file=str(file)) as url:
        assert run(*check, url, *OPERATOR).returncode == 0
    with cluster([*quirks, "job-creator-required"]) as front:
        assert run(*contract, front.url).returncode == 1
        changed = run(*check, front.url, *OPERATOR)
    assert changed.returncode == 1
    assert changed.stderr.endswith("the server has changed: job-creator-required\n")


@pytest.mark.parametrize(
    "quirks, options",
    [
        (["blank-prompts-pass", "unknown-executor-delete-is-bad-request"], [*OPERATOR, "--only", "prompts,executors"]),
        (["zulu-dates-are-local"], [*OPERATOR, "--only", "jobs"]),
        (["account-header-everywhere"], [*TEST_KEY, "--only", "path-ids"]),
        (["account-header-everywhere"], [*TEST_KEY, "--only", "backups", "--may-harm"]),
        (["backups-belong-to-system"], [*TEST_KEY, "--only", "backups", "--may-harm"]),
    ],
)
def test_contract_accepts_the_quirks_of_a_profile_file(file, quirks, options):
    file.write_text(json.dumps({"quirks": dict.fromkeys(quirks, True)}))
    with cluster(quirks, backup_dir=file.parent) as front:
        result = run("contract", "--base-url", front.url, "--profile-file", file, *options)
    assert result.returncode == 0, result.stdout


def test_a_run_that_fails_keeps_the_old_file(file):
    file.write_text("old")
    numbers = iter(range(10_000))
    limited = envelope(429, "slow down", {"Retry-After": "3600"})
    with mock(no_admin=True) as url, gateway(lambda r: r.send(url) if next(numbers) < 40 else limited) as front:
        result = run("calibrate", "--base-url", front.url, *TEST_KEY, "--output", file)
        system = run("calibrate", "--base-url", url, *OPERATOR, "--account-id", "1", "--output", file)
    assert result.returncode == 2 and "left on the server: projects" in result.stderr
    assert system.returncode == 2 and "System account" in system.stderr
    assert file.read_text() == "old"


def test_a_regression_that_resembles_an_absent_quirk_is_a_violation():
    options = ["--only", "job-rules", "--profile", "server", "--report", "json=-"]
    with mock(profile="documented", no_admin=True, quirk="executor-required") as url:

        def respond(request):
            # Fails the same check as retry-max-three, which would reject 4 retries too.
            is_hit = re.search(rb'"retryMax":15\b', request.body)
            return envelope(400, "the retry queue is full") if is_hit else request.send(url)

        with gateway(respond) as front:
            result = run("contract", "--base-url", front.url, *OPERATOR, *options)
    report = json.loads(result.stdout)
    assert (result.returncode, report["counts"]["breaches"], report["counts"]["habits"]) == (1, 1, 1)
    notes = [note for note in report["notes"] if "retry-max-three" in note or "--profile server" in note]
    assert notes == [
        "not accepted as retry-max-three, which this server does not have: a job with retryMax 4 returns 202"]


@pytest.mark.slow
@pytest.mark.parametrize("inverted", [False, True])
@pytest.mark.parametrize("seed, options", [(1, TEST_KEY), (2, OPERATOR)])
def test_contract_accepts_a_random_subset_of_quirks(names, seed, options, inverted):
    chance = random.Random(seed)
    with cluster(name for name in names if (chance.random() < 0.5) != inverted) as front:
        result = run("contract", "--base-url", front.url, *options, "--profile", "server", "--except", "runs")
    assert result.returncode == 0, result.stdout
    assert "left on the server" not in result.stderr


def test_the_probes_of_contract_add_no_coverage_and_do_no_harm():
    reports = []
    for profile in ("documented", "server"):
        with cluster([]) as front:
            options = ["--only", "routing,bodies,cluster", "--profile", profile, "--report", "json=-"]
            reports.append(json.loads(run("contract", "--base-url", front.url, *OPERATOR, *options).stdout))
        assert not [request for request in front.requests if "nodeId=999999999" in request.target]
    assert reports[0]["coverage"] == reports[1]["coverage"]
    assert reports[0]["counts"]["exchanges"] < reports[1]["counts"]["exchanges"]


def test_a_blank_prompt_is_not_excused_by_the_quirk_about_limits(file):
    file.write_text(json.dumps({"quirks": {"prompt-limits-are-server-errors": True}}))
    with cluster(["prompt-limits-are-server-errors", "blank-prompts-pass"]) as front:
        options = ["--only", "prompts", "--profile-file", file, "--report", "json=-"]
        findings = json.loads(run("contract", "--base-url", front.url, *OPERATOR, *options).stdout)["findings"]
    severities = {check: finding["severity"] for finding in findings for check in finding["checks"]}
    assert severities["prompts: 161 characters at /prompt is refused"] == "habit"
    assert severities["prompts: a blank prompt at /prompt is refused"] == "breach"


def test_an_invalid_profile_file_is_explained_without_the_control_api(file):
    file.write_text('{"quirks": {"zero-dates": "yes"}}')
    result = run("calibrate", "--check", file)
    assert result.returncode == 2 and "quirks.zero-dates" in result.stderr
    assert result.stderr.endswith('example: {"profile": "server", "quirks": {"zero-dates": false}}\n')


@pytest.fixture(scope="module")
def calibrated(tmp_path_factory):
    file = tmp_path_factory.mktemp("calibrated") / "profile.json"
    with mock(profile="documented", no_admin=True) as url:
        calibrate(url, file, *TEST_KEY)
    return file.read_text()


@pytest.mark.parametrize("status", [401, 500, 503])
@pytest.mark.parametrize("failing", [range(40, 10_000), range(60, 80)], ids=["to the end", "for a while"])
@pytest.mark.parametrize("option", ["--output", "--check"])
def test_an_outage_is_neither_a_change_nor_a_profile(calibrated, file, status, failing, option):
    file.write_text(calibrated)
    with mock(no_admin=True) as url:
        before, numbers = file.read_text(), iter(range(10_000))
        with gateway(lambda r: envelope(status, "down") if next(numbers) in failing else r.send(url)) as front:
            result = run("calibrate", "--base-url", front.url, *TEST_KEY, option, file)
    assert result.returncode == 2 and f'returns {status} "down"' in result.stderr, result.stdout + result.stderr
    assert file.read_text() == before


def test_an_unknown_account_gives_no_profile(file):
    with mock(no_admin=True) as url:
        result = run("calibrate", "--base-url", url, *OPERATOR, "--account-id", "999", "--output", file)
    assert result.returncode == 2 and not file.exists()


def test_check_says_when_the_api_level_was_not_verified(file):
    file.write_text(json.dumps({"apiLevel": "1.0", "quirks": {"executor-required": True}}))
    with mock(no_admin=True, profile="server", api_level="1.2") as url:
        result = run("calibrate", "--base-url", url, *TEST_KEY, "--check", file)
    assert result.returncode == 0 and "not verified: apiLevel" in result.stdout
