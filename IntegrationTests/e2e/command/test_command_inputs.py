"""HAR files, OpenAPI documents, baselines, options and variables as users supply them."""

import gzip
import json
import os
import subprocess

import pytest
import requests
import yaml
from support.login import LOGIN

from scheduler0_mock import Server

# Only written into recordings; nothing connects to it.
ORIGIN = "http://127.0.0.1:7070"
PROJECT = {"id": 1, "name": "Tea", "description": "d", "accountId": 123, "dateCreated": "2026-01-01T00:00:00Z"}
EMPTY = {"mimeType": "application/json", "text": "", "size": 0}


def entry(url=f"{ORIGIN}/api/v1/projects/1", request=(), **response):
    content = {"mimeType": "application/json", "text": json.dumps({"success": True, "data": PROJECT})}
    return {
        "request": {"method": "GET", "url": url, "headers": [{"name": "X-Account-ID", "value": "1"}], **dict(request)},
        "response": {"status": 200, "content": content, **response},
    }


def har(*entries):
    return {"log": {"entries": entries}}


def document(schema, **schemas):
    responses = {200: {"description": "", "content": {"application/json": {"schema": schema}}}}
    return {
        "openapi": "3.1.0", "info": {"title": "Tea", "version": "1"}, "components": {"schemas": schemas},
        "paths": {"/api/v1/projects/:id": {"get": {"responses": responses}}, "/api/v1/ping": {"get": {}}},
    }


@pytest.fixture
def check(cli, tmp_path):
    """Runs `contract --har`, asserts the exit code and returns the output. Dicts and bytes are passed as files."""

    def run(code, *arguments, **options):
        words = list(arguments)
        for index, value in enumerate(arguments):
            if not isinstance(value, str):
                words[index] = tmp_path / f"file{index}"
                words[index].write_bytes(value if isinstance(value, bytes) else json.dumps(value).encode())
        result = cli("contract", "--har", *words, **options)
        assert result.returncode == code, result.stdout + result.stderr
        return result.stdout if "json=-" in words else result.stdout + result.stderr

    return run


GREEN, RED = har(entry()), har(entry(status=418))


def test_every_har_file_is_read(check):
    assert "2 exchanges" in check(1, RED, "--har", GREEN)
    assert "2 exchanges" in check(1, GREEN, RED)
    check(1, "/dev/stdin", input=json.dumps(RED))


@pytest.mark.parametrize("response", [
    {"status": -1}, {"content": {**EMPTY, "text": '{"succ'}, "_failureText": "net::ERR_ABORTED"},
    {"content": EMPTY, "headers": [{"name": "Content-Length", "value": "140"}]},
    {"content": EMPTY, "headers": [{"name": "Transfer-Encoding", "value": "chunked"}]},
    {"content": {**EMPTY, "size": 140}}, {"content": {**EMPTY, "_file": "a.json"}},
])
def test_what_was_not_recorded_is_not_checked(check, response):
    assert "not checked" in check(0, har(entry(), entry(**response)))


def test_an_empty_body_differs_from_an_omitted_one(check):
    check(1, har(entry(content=EMPTY)))
    for size, code in ((57, 0), (0, 1)):
        request = {"method": "PUT", "bodySize": size, "postData": EMPTY}
        check(code, har(entry(request=request)), "--strict-requests")


def test_the_base_url_selects_entries(check):
    logo = entry("https://cdn.example/", content={"encoding": "base64", "text": "[REDACTED]"})
    check(0, har(entry(), entry("safari-web-extension://1/a.js"), logo), "--base-url", ORIGIN)
    check(0, har(entry(), entry(f"{ORIGIN}/style.css")), "--base-url", f"{ORIGIN}/api/v1")
    worlds = har(entry(f"{ORIGIN}/worlds/a/api/v1/projects/1"), entry(f"{ORIGIN}/worlds/ab/api/v1/jobs", status=418))
    check(0, worlds, "--base-url", f"{ORIGIN}/worlds/a/")
    check(1, worlds, "--base-url", f"{ORIGIN}/worlds/ab")
    assert "not an http or https URL" in check(2, GREEN, "--base-url", "staging.example")


@pytest.mark.parametrize("prefix", ["/scheduler", "/cron"])
def test_the_recording_of_the_mock_passes(check, prefix):
    with Server(flask_prefix=prefix) as server:
        body = {"createdBy": "me", "scopes": ["read"]}
        assert requests.post(f"{server.url}/api/v1/credentials", json=body, headers=LOGIN, timeout=60).ok
        settings = {"openaiApiKey": "k", "activeModels": [{"provider": "openai", "model": "gpt-4o"}]}
        assert requests.put(f"{server.url}/api/v1/ai/settings", json=settings, headers=LOGIN, timeout=60).ok
        assert requests.head(f"{server.url}/api/v1/healthcheck", timeout=60).ok
        assert requests.get(f"{server.url}{prefix}/jobs", timeout=60).ok
        recording = requests.get(f"{server.url}/__admin/requests.har", timeout=60).json()
    assert "outside the API" in check(0, recording, "--strict-requests")
    recording["log"]["creator"]["name"] = "a tool that masks nothing"
    check(1, recording)


def test_the_curl_line_repeats_the_request(check):
    body = {"name": "x'\u0301 $(echo RAN) '\u0301"}
    request = {"method": "PUT", "postData": {"text": json.dumps(body, ensure_ascii=False, indent=1)}}
    with Server() as server:
        recording = har(entry(f"{server.url}/api/v1/projects/1?f[n]={{a,b}}", request, status=418))
        line = json.loads(check(1, recording, "--report", "json=-"))["findings"][0]["curl"]
        subprocess.run(["sh", "-c", line], check=True, capture_output=True, timeout=60)
        (row,) = server.world().call("GET", "requests")["requests"]
        assert row["query"] == "f[n]={a,b}"
        assert server.world().call("GET", f"requests/{row['id']}")["request"]["body"] == body


@pytest.mark.parametrize("dump", [json.dumps, yaml.safe_dump])
def test_a_users_openapi_document_is_applied(check, dump):
    check(0, har(entry(), entry(f"{ORIGIN}/api/v1/ping")), "--openapi", dump(document({})).encode("utf-8-sig"))
    assert "expected array" in check(1, GREEN, "--openapi", dump(document({"type": "array"})).encode("utf-16"))


def test_schemas_that_refer_to_each_other_do_not_hang(check):
    links = [{"$ref": f"#/components/schemas/S{index % 20}"} for index in range(26)]
    schemas = {f"S{index}": {"properties": dict(zip("abcde", links[index + 1:]))} for index in range(20)}
    linked = document(links[0], **schemas)
    linked["paths"]["/api/v1/ping"]["put"] = {"requestBody": {"content": {"application/json": {"schema": links[0]}}}}
    check(0, GREEN, "--openapi", linked, timeout=30)


def test_baseline_files_are_validated(check):
    cause = {"cause": "status 418 is not documented", "comment": "known"}
    check(0, json.dumps(RED).encode("utf-16"), "--baseline", json.dumps({"accepted": [cause]}).encode("utf-16"))
    assert "/operations: unknown field" in check(2, RED, "--baseline", {"accepted": [{**cause, "operations": []}]})


@pytest.mark.parametrize(("option", "limit"), [("--har", 256), ("--openapi", 64), ("--baseline", 16)])
def test_an_unreadable_file_exits_2_with_the_reason(check, tmp_path, option, limit):
    assert "file2: line 2, column 8: not JSON" in check(2, GREEN, option, b'{\n"a": 1,}')
    assert "unpack it" in check(2, GREEN, option, gzip.compress(b"{}"))
    assert "unpack it" in check(2, GREEN, option, b"PK\3\4\x14\0")
    with (tmp_path / "large").open("wb") as file:
        file.truncate(limit * 2**20 + 1)
    assert f"larger than {limit} MiB" in check(2, GREEN, option, "large")


@pytest.mark.parametrize(("line", "message"), [
    ("job", "did you mean 'jobs'?"),
    ("faults of", "did you mean 'faults off'?"),
    ("frobnicate", "--help' lists them"),
    ("exec --execution-quota lots -- true", "or unlimited"),
    ("tail --status 50", "such as 404"),
    ("contract --har a --only nonsense", "--only has no effect with --har"),
    ("exec --quirk cron-second-first -- true", "did you mean cron-seconds-first?"),
    ("exec --quirk double-body --no-quirk double-body -- true", "both --quirk and --no-quirk"),
    ("exec --now tomorrow -- true", "such as 2026-01-01"),
    ("exec --lease-ttl 5 -- true", "1h30m"),
])
def test_an_invalid_option_exits_2_with_the_reason(cli, line, message):
    result = cli(*line.split())
    assert result.returncode == 2
    assert message in result.stderr


def test_the_last_of_a_repeated_option_counts(cli, program):
    result = cli("exec", "--profile", "documented", "--profile=server", "--", program, "status", "--json")
    assert json.loads(result.stdout)["settings"]["profile"] == "server"
    assert "warning: --profile is given twice" in result.stderr


def test_harmless_options_without_effect_are_warnings(cli):
    for line in ("exec --log-level info --log-level error --min-operations 0 -- true", "contract --list --fail-fast"):
        result = cli(*line.split())
        assert result.returncode == 0
        assert "warning: --" in result.stderr


def test_options_accept_common_forms_of_dates_durations_and_urls(cli):
    with Server(now="2026-01-01", lease_ttl="1d") as server:
        assert server.world().call("GET", "clock")["now"] == "2026-01-01T00:00:00Z"
        assert cli("healthcheck", "--url", f"{server.url}/api/v1").returncode == 0
        assert cli("wait", "--url", f"{server.url}/api/v1/", "--timeout", "1m").returncode == 0
    assert cli("cron", "next", "@daily", "--from", "2026-01-01 09:00", "--count", 1).stdout == "2026-01-02T00:00:00Z\n"


def test_kubernetes_service_links_are_ignored(cli):
    links = {"PORT": "tcp://127.0.0.1:80", "SERVICE_HOST": "127.0.0.1", "SERVICE_PORT": "80", "SERVICE_PORT_HTTP": "80"}
    links.update({f"PORT_80_TCP{suffix}": "x" for suffix in ("", "_PROTO", "_PORT", "_ADDR")})
    variables = {f"SCHEDULER0_MOCK_{service}{name}": links[name] for name in links for service in ("", "STAGING_")}
    assert cli("exec", "--min-operations", 0, "--", "true", env={**os.environ, **variables}).returncode == 0


@pytest.mark.parametrize(("given", "actor"), [({}, "scheduler0-mock"), ({"SCHEDULER0_ACTOR": "ci"}, "ci")])
def test_exec_names_an_actor_for_the_official_command_line_client(cli, given, actor):
    assert cli("exec", "--", "printenv", "SCHEDULER0_ACTOR", env={**os.environ, **given}).stdout == f"{actor}\n"
