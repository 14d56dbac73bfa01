"""The calls that Go 2, Node 1.2 and the next Python client send, as docs/evidence/sdk-behaviour.md has them, with every
option; and answers that Go can decode: a member may be missing or null, but never of another type."""

import copy

import pytest

from support.world import ACCOUNT, KEY, OPERATOR, PROJECT

# Go canonicalises the names of headers.
GO = {"X-Api-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-Id": ACCOUNT, "Content-Type": "application/json"}
OBJECTS = [{}]
TEXTS = [str]

EXECUTOR = dict.fromkeys(("id", "accountId"), int) | {"tags": TEXTS, "payloadAggregation": bool} | dict.fromkeys(
    ("name", "description", "type", "region", "cloudProvider", "cloudResourceUrl", "cloudApiKey", "cloudApiSecret",
     "webhookUrl", "webhookSecret", "webhookMethod", "command", "workingDir", "dateCreated", "createdBy"), str)  # fmt: skip
PROJECT_ROW = {"id": int, "accountId": int, "name": str, "description": str, "dateCreated": str, "createdBy": str}
JOB = dict.fromkeys(("id", "accountId", "projectId", "executorId", "timezoneOffset", "retryMax"), int) | dict.fromkeys(
    ("data", "spec", "startDate", "endDate", "lastExecutionDate", "timezone", "status", "dateCreated", "createdBy"), str)
CREDENTIAL = {"id": int, "accountId": int, "archived": bool, "apiKey": str, "plaintextSecret": str, "expiresAt": str,
              "scopes": TEXTS}  # fmt: skip
PROMPT_JOB = dict.fromkeys(("kind", "purpose", "subject", "recurrence", "event", "delivery", "cronExpression", "channel",
                            "timezone", "nextRunAt"), str) | {"recipients": TEXTS, "metadata": {}}  # fmt: skip
CLASSIFICATION = {"text": str, "decision": str, "reason": str}
EXECUTION = dict.fromkeys(("id", "accountId", "state", "nodeId", "jobId", "jobQueueVersion", "executionVersion"), int) | {
    "uniqueId": str, "lastExecutionDatetime": str, "nextExecutionDatetime": str, "dateCreated": str,
}  # fmt: skip
SCHEDULED = {"classification": CLASSIFICATION, "project": PROJECT_ROW, "projectCreated": bool, "executor": EXECUTOR,
             "executorMatchedBy": str, "executorMatchReason": str, "jobs": [JOB], "provider": str, "model": str}  # fmt: skip


def decodes(value, shape, place="data"):
    """As encoding/json does: unknown members are ignored, null and missing ones are fine, a wrong type is not."""
    if value is None:
        return
    if isinstance(shape, dict):
        assert isinstance(value, dict), f"{place} is {value!r}"
        for name, inner in shape.items():
            decodes(value.get(name), inner, f"{place}.{name}")
    elif isinstance(shape, list):
        assert isinstance(value, list), f"{place} is {value!r}"
        for index, element in enumerate(value):
            decodes(element, shape[0], f"{place}[{index}]")
    else:
        kinds = (int, float) if shape is float else (shape,)
        assert isinstance(value, kinds) and not (shape is int and isinstance(value, bool)), f"{place} is {value!r}"


@pytest.fixture
def call(world):
    def send(method, path, body=None, status=200, shape=None, headers=GO):
        answer = world.raw(method, path, headers, body)
        assert answer.status == status, f"{method} {path}: {answer.status} {answer.body[:300]!r}"
        if answer.status == 204:
            return None
        assert answer.json["success"] is (status < 400)
        decodes(answer.data, shape if shape is not None else {})
        return answer.data

    return send


def test_accounts(call):
    assert call("PUT", "/accounts/123", {"name": "Renamed"}, shape={"id": int, "name": str})["name"] == "Renamed"
    amounts = {"limit": int, "used": int, "remaining": int}
    usage = {"accountId": int, "periodStart": str, "nextResetDate": str, "prompt": amounts, "classify": amounts,
             "estimatedCostUsd": float}  # fmt: skip
    assert call("GET", "/accounts/123/ai/usage", shape=usage)["prompt"]["remaining"] == 1000
    before = call("GET", "/accounts/123/tokens", shape={"tokens": int})["tokens"]
    assert call("PUT", "/accounts/123/tokens/add", {"amount": 5}, shape={"newBalance": int})["newBalance"] == before + 5
    assert call("PUT", "/accounts/123/feature", {"featureId": 1}, 201, {"featureId": int})["featureId"] == 1
    for method in ("PUT", "DELETE"):
        assert call(method, "/accounts/123/features/all", shape={"message": str})["message"]
    counts = {"credentialsRotated": int, "executorsRotated": int, "aiSettingsRotated": int}
    assert set(call("POST", "/account/rotate-secret", {"oldSecretKey": "ab" * 16}, shape=counts)) == set(counts)


def test_credentials(call):
    body = {"createdBy": "", "scopes": ["read"], "expiresInSeconds": 60}
    call("POST", "/credentials", body, 400, str)
    made = call("POST", "/credentials", body | {"createdBy": "go", "archived": False}, 201, CREDENTIAL)
    assert made["plaintextSecret"] and made["expiresAt"] and made["scopes"] == ["read"]
    call("POST", "/credentials", {"createdBy": "go", "scopes": None}, 201, {})
    call("PUT", f"/credentials/{made['id']}", {"archived": False, "modifiedBy": "go"}, shape=CREDENTIAL)
    call("POST", f"/credentials/{made['id']}/archive", {"archivedBy": "go"}, 204)


@pytest.mark.documented
def test_executors(call):
    """Go sends the members of other kinds empty."""
    empty = {"region": "", "cloudProvider": "", "cloudResourceUrl": ""}
    options = {"description": "bells", "tags": ["tea"], "payloadAggregation": True, "webhookUrl": "/__sink/bell",
               "webhookMethod": "PUT", "webhookSecret": "hush"}  # fmt: skip
    made = call("POST", "/executors", empty | options | {"name": "b", "type": "webhook_url", "createdBy": "go"}, 201, EXECUTOR)
    # An address that is only a path means this world.
    assert made.pop("webhookUrl").endswith(options.pop("webhookUrl"))
    assert {name: made[name] for name in options} == options
    path = f"/executors/{made['id']}"
    changed = call("PUT", path, empty | {"name": "c", "type": "webhook_url", "description": "x", "modifiedBy": "go"}, shape=EXECUTOR)
    assert (changed["name"], changed["description"]) == ("c", "x")
    result = {"test": bool, "executorId": int, "executorType": str, "success": bool, "error": str, "startedAt": str,
              "finishedAt": str, "durationMs": int, "payload": {"job": JOB, "lastExecutionDateTime": str}}  # fmt: skip
    assert call("POST", f"{path}/test-invoke", b"null\n", shape=result)["success"] is True
    job = {"id": 7, "data": "tea", "timezone": "UTC"}
    body = {"job": job, "age": "24h", "executionTime": "2026-03-01T09:00:00Z"}
    payload = call("POST", f"{path}/test-invoke", body, shape=result)["payload"]
    assert payload["lastExecutionDateTime"] == "2026-03-01T09:00:00Z"
    assert (payload["job"]["id"], payload["job"]["data"], payload["job"]["dateCreated"]) == (7, "tea", "2026-02-28T09:00:00Z")
    call("DELETE", path, {"deletedBy": "go"}, 204)


def test_local_executors(call):
    body = {"name": "box", "command": "/bin/true", "workingDir": "/srv", "createdBy": "go"}
    path = f"/local-executors/{call('POST', '/local-executors', body, 201, {'id': int})['id']}"
    assert call("GET", f"{path}/jobs", shape=[JOB]) == []
    report = {"jobId": 1, "uniqueId": "u", "state": 0, "lastExecutionTime": "", "nextExecutionTime": "", "executionVersion": 1,
              "jobQueueVersion": 0}  # fmt: skip
    assert call("POST", f"{path}/executions", [report, report], shape={"committed": int}) == {"committed": 2}


def test_lists_as_the_command_line_client_asks_for_them(call):
    for plural, row in (("projects", PROJECT_ROW), ("jobs", JOB), ("executors", EXECUTOR), ("credentials", CREDENTIAL)):
        shape = {"total": int, "offset": int, "limit": int, plural: [row]}
        page = call("GET", f"/{plural}?limit=10&offset=0&orderBy=date_created&orderByDirection=desc", shape=shape)
        assert page["limit"] == 10
    shape = {"total": int, "offset": int, "limit": int, "executions": [EXECUTION]}
    call("GET", "/executions?limit=50&offset=0&projectId=0&jobId=0&state=success&orderBy=lastExecutionDateTime&orderDirection=ASC", shape=shape)


def test_prompts(call):
    body = {"prompt": "Remind Ana every Monday at 9 AM", "purposes": ["tea"], "events": ["break"], "recipients": ["ana@x.org"],
            "channels": ["sms"], "timezone": "Europe/Berlin", "locale": "en-GB"}  # fmt: skip
    provider = {"provider": str, "model": str, "jobs": [PROMPT_JOB], "inputTokens": int, "outputTokens": int, "totalTokens": int,
                "durationMs": int}  # fmt: skip
    answer = call("POST", "/ai/prompt", body, shape={"providers": [provider], "classification": CLASSIFICATION})
    (job,) = answer["providers"][0]["jobs"]
    assert (job["purpose"], job["event"], job["recipients"], job["channel"], job["timezone"]) == (
        "tea", "break", ["ana@x.org"], "sms", "Europe/Berlin")  # fmt: skip
    assert answer["classification"]["decision"] == "allow"
    assert "classification" not in call("POST", "/ai/prompt", body | {"locale": "fr"})
    asked = {"prompt": "What is a cron?", "locale": "en"}
    assert call("POST", "/ai/prompt/classify", asked, shape={"classification": CLASSIFICATION})["classification"]["decision"] != "allow"
    call("POST", "/ai/prompt/classify", asked | {"locale": "fr"}, 400, str)
    skipped = call("POST", "/ai/prompt", {"prompt": "What is a cron?"}, 422, {"message": str, "classification": CLASSIFICATION})
    assert skipped["message"] and skipped["classification"]


def test_schedule(call):
    body = {"prompt": "Remind Ana every Monday at 9 AM", "createdBy": "go", "purposes": ["tea"], "events": ["break"],
            "recipients": ["ana"], "channels": ["sms"], "timezone": "Europe/Berlin", "locale": "en"}  # fmt: skip
    new = call("POST", "/ai/schedule", body | {"project": {"name": "Teas", "description": "All of them"}}, 201, SCHEDULED)
    assert (new["project"]["name"], new["project"]["description"], new["projectCreated"]) == ("Teas", "All of them", True)
    assert new["executorMatchedBy"] == "only"
    old = call("POST", "/ai/schedule", body | {"projectId": PROJECT, "executorId": 456}, 201, SCHEDULED)
    assert (old["project"]["id"], old["projectCreated"], old["executorMatchedBy"]) == (PROJECT, False, "pinned")
    assert old["jobs"][0]["timezone"] == "Europe/Berlin"


@pytest.mark.documented
def test_the_log_of_prompts(call):
    for prompt in ("Remind me every Monday at 9 AM", "Remind me every Tuesday at 9 AM"):
        call("POST", "/ai/prompt", {"prompt": prompt})
    row = dict.fromkeys(("id", "account_id", "input_tokens", "output_tokens", "total_tokens", "duration_ms"), int) | dict.fromkeys(
        ("prompt", "provider", "model", "output", "status", "error", "date_created"), str) | {"estimated_cost_usd": float}
    shape = {"requests": [row], "total": int, "limit": int, "offset": int}

    def prompts(query):
        return [row["prompt"].split()[3] for row in call("GET", f"/ai/prompt-requests?{query}", shape=shape)["requests"]]

    assert prompts("offset=0") == ["Tuesday", "Monday"]
    assert prompts("order=asc") == ["Monday", "Tuesday"]
    assert prompts("limit=1&offset=1") == ["Monday"]
    assert prompts("search=Monday") == ["Monday"]
    assert prompts("provider=openai") == prompts("model=o1") == prompts("status=failed") == prompts("start=2999-01-01T00:00:00Z") == []
    assert prompts("end=2999-01-01T00:00:00Z&status=success&provider=platform") == ["Tuesday", "Monday"]


def test_ai_settings(call):
    settings = {"active_models": [{"provider": "bedrock", "model": "global.anthropic.claude-sonnet-5"}, {"provider": "openai", "model": "o1"}],
                "openai_api_key": "a", "anthropic_api_key": "b", "bedrock_access_key_id": "c", "bedrock_secret_key": "d",
                "bedrock_region": "eu-west-1", "openrouter_api_key": "e"}  # fmt: skip
    assert call("PUT", "/ai/settings", settings, shape={"message": str})["message"]
    kept = call("GET", "/ai/settings")
    decodes(kept, {"account_id": int, "provider": str, "model": str, "active_models": [{"provider": str, "model": str}]})
    shown = {name: "•" if "key" in name else value for name, value in settings.items()}
    assert {name: kept[name] for name in settings} == shown
    models = call("GET", "/ai/models")
    assert set(models) == {"anthropic", "bedrock", "openai", "openrouter", "platform"}
    for models_of_one in models.values():
        decodes(models_of_one, [{"id": str, "display_name": str, "default": bool}])


def test_the_cluster(call):
    headers = OPERATOR | {"Content-Type": "application/json"}
    status = {"status": str}

    def post(path):
        return call("POST", f"/cluster/{path}", shape=status, headers=headers)["status"]

    node = {"nodeId": int, "nodeAddress": str, "clientAddress": str}
    assert post("add-node?nodeId=2&nodeAddress=10.0.0.2:7071&clientAddress=http://10.0.0.2:7070") == "node added"
    assert 2 in [row["nodeId"] for row in call("GET", "/cluster/list-nodes", shape=[node], headers=headers)]
    assert post("promote-node?nodeId=2") == "node promoted to voter"
    assert post("demote-node?nodeId=2") == "node demoted to non-voter"
    assert post("remove-node?nodeId=2") == "node removed"
    assert [post(path) for path in ("add-self", "transfer-leadership", "force-rebuild?seedNodeId=1")] == [
        "added", "leadership transferred", "rebuild initiated"]  # fmt: skip
    for dump in ("schedule-queue", "job-queues", "job-queue-versions", "job-executions-cache"):
        call("GET", f"/cluster/dump/{dump}", shape=OBJECTS if dump != "job-executions-cache" else {}, headers=headers)


SEND_TIMES = {
    "sender": {"id": "s", "timezone": "Europe/London", "working_hours": {"days": ["MON", "TUE", "WED", "THU", "FRI"], "start": "09:00", "end": "17:00"}},
    "recipients": [
        {"id": "r1", "timezone": "America/New_York", "working_hours": {"days": ["MON", "TUE", "WED", "THU", "FRI"], "start": "09:00", "end": "17:00"}},
        {"id": "r2", "timezone": "Asia/Tokyo", "role": "primary"},
    ],
    "constraints": {"working_hours_only": True},
    "group_policy": {"strategy": "best_effort"},
    "options": {"reference_time": "2026-07-15T12:00:00Z", "include_rejected_summary": True, "include_score_breakdown": True},
}  # fmt: skip
WINDOW = [{"start": "09:00", "end": "10:00"}]


@pytest.mark.parametrize(
    "part, name, value, beside",
    [
        ("options", "reference_time", "2026-07-16T12:00:00Z", {}),
        ("options", "suggestion_count", 5, {}),
        ("options", "candidate_interval_minutes", 60, {}),
        ("options", "search_horizon_days", 3, {}),
        ("options", "evaluate_send_now", False, {}),
        ("options", "diversify_suggestions", False, {}),
        ("options", "minimum_suggestion_spacing_minutes", 600, {}),
        ("options", "include_score_breakdown", False, {}),
        ("options", "include_rejected_summary", False, {"group_policy": {"strategy": "majority"}}),
        ("constraints", "earliest_send_at", "2026-07-16T12:00:00Z", {}),
        ("constraints", "latest_send_at", "2026-07-17T12:00:00Z", {}),
        ("constraints", "minimum_delay_seconds", 90_000, {}),
        ("constraints", "working_hours_only", False, {}),
        ("constraints", "avoid_weekends", False, {"group_policy": {"strategy": "majority"}}),
        ("constraints", "avoid_holidays", True, {"holiday_policy": {"dates": ["2026-07-16"]}}),
        ("constraints", "respect_quiet_hours", False, {"sender": {"timezone": "UTC", "quiet_hours": {"start": "12:00", "end": "20:00"}}}),
        ("constraints", "require_calendar_free", True, {
            "availability": [{"participant_id": "r1", "busy_intervals": [{"start": "2026-07-15T12:00:00Z", "end": "2026-07-17T00:00:00Z"}]}]}),
        ("preferences", "preferred_recipient_windows", WINDOW, {}),
        ("preferences", "avoid_recipient_windows", WINDOW, {}),
        ("preferences", "prefer_sender_recipient_overlap", False, {}),
        ("group_policy", "strategy", "all_recipients", {}),
        ("group_policy", "strategy", "primary_recipients", {}),
        ("group_policy", "strategy", "majority", {"recipients": [SEND_TIMES["recipients"][1]] * 2 + [SEND_TIMES["recipients"][0]]}),
        ("group_policy", "minimum_recipient_coverage", 1, {"group_policy": {"strategy": "majority"}}),
        ("message", "priority", "urgent", {}),
        ("metadata", "campaign", "july", {}),
    ],
)  # fmt: skip
def test_no_option_of_send_times_is_ignored(call, part, name, value, beside):
    without = copy.deepcopy(SEND_TIMES) | beside
    asked = copy.deepcopy(without)
    asked.setdefault(part, {})[name] = value
    answers = [call("POST", "/ai/suggestions/time", body) for body in (without, asked)]
    for answer in answers:
        assert answer.pop("request_id").startswith("req_")
    assert answers[0] != answers[1]
    # Node 1.2.0 and unreleased builds of Python call it by other names.
    for path in ("/ai/send-time-suggestions", "/send-time-suggestions"):
        again = call("POST", path, asked)
        assert again.pop("request_id") and again == answers[1]


def test_paths_of_builds_in_between(call):
    count = {"id": int, "accountId": int, "requestCount": int, "monthlyLimit": int, "dateCreated": str, "nextResetDate": str}
    for name, renamed in (("prompt", "newPromptCount"), ("classify", "newClassifyCount"), ("ai-requests", "newAIRequestsCount")):
        assert call("GET", f"/accounts/123/{name}-count", shape=count)["requestCount"] >= 1000
        assert call("PUT", f"/accounts/123/{name}-count", {"count": 5}, shape={renamed: int})[renamed] >= 1005
    assert call("GET", "/executions-totals") == call("GET", "/executions/totals")
    call("GET", "/executions-summary?startDate=2026-01-01&startTime=09:00")
    call("GET", "/prompt-requests")
    call("GET", "/account/ai-settings", headers=KEY)
