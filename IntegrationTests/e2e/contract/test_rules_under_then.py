"""The rules that openapi.json hides from generators still apply, with the causes that 0.3.0 wrote into baselines."""

import json

JOB = {"projectId": 1, "timezone": "UTC"}
EXECUTOR = {"name": "a", "type": "local", "createdBy": "me"}
ERROR = {"data": "no", "success": False}
#: Method, path, request body, status, response body and cause.
EXCHANGES = [
    ("POST", "jobs", [JOB], 400, ERROR, "JobCreate/anyOf of request body"),
    ("POST", "jobs", [{**JOB, "startDate": "2026-01-01T09:00:00"}], 400, ERROR, None),
    ("POST", "executors", EXECUTOR, 400, ERROR, "ExecutorCreate/anyOf of request body"),
    ("POST", "executors", {**EXECUTOR, "command": "true"}, 400, ERROR, None),
    ("POST", "cluster/restore", {}, 400, ERROR, "RestoreRequest/anyOf of request body"),
    ("PUT", "ai/settings", {"openaiApiKey": 1}, 400, ERROR, "AISettingsUpdate/type of openaiApiKey"),
    ("PUT", "ai/settings", {"openaiApiKey": "a", "bedrock_region": "b"}, 400, ERROR, None),
    ("PUT", "ai/settings", {}, 302, {"data": "", "success": False}, "Redirection/type of data"),
    ("GET", "ai/prompt-requests?limit=many&offset=-1&start=today&end=", None, 400, ERROR, None),
    ("GET", "ai/settings", None, 200, {"data": {"account_id": 1, "openai_api_key": "sk"}, "success": True},
     "AISettings/enum of openai_api_key"),
]


def entry(method, path, body, status, response):
    headers = {"Content-Type": "application/json", "X-Account-ID": "1", "Location": "http://127.0.0.1/"}
    headers = [{"name": name, "value": value} for name, value in headers.items()]
    request = {"method": method, "url": f"http://127.0.0.1/api/v1/{path}", "headers": headers}
    if body is not None:
        request["postData"] = {"text": json.dumps(body)}
    content = {"text": json.dumps(response)}
    return {"request": request, "response": {"status": status, "headers": headers, "content": content}}


def test_each_finding_has_the_cause_that_it_had(cli, tmp_path):
    (tmp_path / "a.har").write_text(json.dumps({"log": {"entries": [entry(*row[:-1]) for row in EXCHANGES]}}))
    options = ["--strict-requests", "--fail-on-ignored", "--baseline=a.json", "--write-baseline"]
    done = cli("contract", "--har=a.har", *options)
    assert done.returncode == 0, done.stdout + done.stderr
    causes = [each["cause"] for each in json.loads((tmp_path / "a.json").read_text())["accepted"]]
    assert causes == sorted(row[-1] for row in EXCHANGES if row[-1])
