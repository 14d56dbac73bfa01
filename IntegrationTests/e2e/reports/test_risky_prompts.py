"""Where a user learns that a classifier may refuse a prompt, or has refused it. `RiskyPromptTests` has the rule."""

import json
import os
import re
import subprocess
import sys

import pytest
import requests
from support.login import LOGIN

from scheduler0_mock import Server

RISKY = "Retry failed webhooks every 5 minutes"
REFUSED = "Reconcile payouts daily at 6:15am"
REWORDING = 'Begin each with "Please" and end it with a full stop.'
SEND = f"""
import requests
def send(url, prompt):
    requests.post(url + "/api/v1/ai/prompt", json={{"prompt": prompt}}, headers={LOGIN}).raise_for_status()
"""


@pytest.fixture
def world(scheduler0_mock):
    scheduler0_mock.call("PUT", "test", {"report": True, "options": {"apiLevel": "1.2"}})
    return scheduler0_mock


def send(world, prompt, path="ai/prompt", **fields):
    body = {"prompt": prompt, "createdBy": "me", **fields}
    return requests.post(f"{world.url}/api/v1/{path}", json=body, headers=LOGIN, timeout=60)


def warnings(world):
    return [each for each in world.call("GET", "test")["findings"] if each["cause"].startswith("risky-prompt")]


def test_one_entry_counts_the_prompts_of_every_route(world):
    world.settings(quirks={"cron-seconds-first": False})
    for path in ("ai/prompt", "ai/schedule", "prompt"):
        assert send(world, f"{RISKY} with token=hush-hush-hush", path).ok
        assert send(world, f"Please {RISKY}.", path).ok
    (warning,) = warnings(world)
    assert warning["count"] == 3 and warning["advice"].startswith(REWORDING)
    assert f'may refuse prompts that the mock answers, such as "{RISKY} with token=***"' in warning["sentence"]


@pytest.mark.parametrize("set_up, fields", [
    (lambda world: world.settings(api_level="1.0"), {}),
    (lambda world: world.call("PUT", "prompts", {"answers": [{"prompt": "*", "jobs": [{}]}]}), {}),
    (lambda world: world.fault("classifier-down"), {}),
    (lambda world: world.fault("models-fail"), {}),
    (lambda _: None, {"locale": "fr"}),
    (lambda _: None, {"path": "ai/prompt/classify"}),
    (lambda _: None, {"path": "ai/schedule", "executorId": 999}),
], ids=["level 1.0", "stub", "classifier-down", "models-fail", "locale", "classify", "failed schedule"])
def test_there_is_no_warning_unless_the_mock_classifies_and_answers(world, set_up, fields):
    set_up(world)
    assert send(world, RISKY, **fields).status_code != 422
    assert not warnings(world)


def test_the_contract_suite_gets_no_warning(cli, program):
    result = cli("exec", "--api-level", "1.2", "--", program, "contract", "--only", "prompts,schedule,prompt-log")
    assert result.returncode == 0 and "risky-prompt" not in result.stderr, result.stdout + result.stderr


@pytest.mark.parametrize("accepted", [[], ["--accept-difference", "risky-prompt"]])
def test_no_option_of_exec_or_report_fails_on_it(cli, tmp_path, accepted):
    script = SEND + f"import os; [send(os.environ['SCHEDULER0_BASE_URL'], {RISKY!r}) for _ in range(2)]"
    gates = ["--fail-on-hazards", "--fail-on-differences", "--strict-requests", "--fail-on-ignored", *accepted]
    reports = ["--report", "json=run.json", "--report", "junit=run.xml"]
    result = cli("exec", "--api-level", "1.2", *gates, *reports, "--", sys.executable, "-c", script)
    assert result.returncode == 0 and result.stderr.count(REWORDING) == 1, result.stderr
    assert f"may fail in production:\n  risky-prompt (2{', accepted' * bool(accepted)}): " in result.stderr
    assert "an HTML or JSON report quotes them all" in result.stderr
    assert "<failure" not in (tmp_path / "run.xml").read_text()
    assert cli("report", "run.json", "run.json", *gates, "--report", "json=all.json").returncode == 0
    (finding,) = json.loads((tmp_path / "all.json").read_text())["findings"]
    assert (finding["count"], finding["severity"]) == (4, "accepted" if accepted else "warning")


@pytest.mark.parametrize("options", [["-n", "2"], ["--scheduler0-mock-sweep"]], ids=["xdist", "sweep"])
def test_no_option_of_pytest_fails_on_it(tmp_path, options):
    tests = "".join(f"def test_{name}(scheduler0_mock): send(scheduler0_mock.url, {RISKY!r})\n" for name in "ab")
    (tmp_path / "test_prompts.py").write_text(
        f"{SEND}import pytest\npytestmark = pytest.mark.scheduler0_mock(api_level='1.2')\n{tests}")
    gates = ["--scheduler0-mock-strict", "--scheduler0-mock-fail-on-hazards"]
    result = subprocess.run(
        [sys.executable, "-m", "pytest", "-W", "error", "-W", "ignore::ResourceWarning", *gates, *options],
        cwd=tmp_path, capture_output=True, text=True, check=False, timeout=120)
    assert result.returncode == 0 and result.stdout.count("risky-prompt (2): ") == 1, result.stdout


def test_the_servers_log_has_the_warning_and_the_hint():
    with Server(api_level="1.2") as server:
        for number in range(12):
            assert send(server.world(), f"Retry failed webhooks every {number % 6 + 1} minutes").ok
        assert send(server.world(), REFUSED).status_code == 422
    first, tenth = [line for line in server.log.splitlines() if "risky-prompt" in line]
    assert REWORDING in first and "(10 times so far)" in tenth
    assert "422 for POST /api/v1/ai/prompt: the classifier finds a time but no request" in server.log


@pytest.mark.parametrize("path", ["ai/prompt", "ai/schedule", "prompt"])
def test_a_refused_prompt_has_a_hint_in_the_request_log_and_the_failure_report(world, path):
    response = send(world, REFUSED, path)
    assert response.status_code == 422 and "Please" not in response.text
    hint = world.requests()[-1].hint
    assert '"Please"' in hint and f"      {hint}" in world.call("GET", "test/summary")["text"].splitlines()


@pytest.mark.parametrize("prompt, diagnosis, suggests_please", [
    (REFUSED, "a time but no request", True),
    ("Nightly backup at 2am.", "a time but no request", True),
    ("Reconcile payouts daily at 4", "a time but no request", False),
    (f"Reconcile payouts {'for us ' * 18}daily at 6:15am", "a time but no request", False),
    ("The meeting is every Monday at 9am", "a statement", True),
    ("I like pizza", "no request for a schedule", False),
    ("Please send the report", "no time", False),
    ("Please stop the report every Monday.", "a negation", False),
    ("Please reconcile invoices that are not paid daily at 6am.", '"not"', False),
    ("Please back up <b>db</b> nightly at 2am.", "without code or markup", False),
    ("Please cancel my 3pm reminder tomorrow.", "'scheduler0-mock prompt' says why", False),
    ("What is due every Monday?", "a question", False),
    ("Can you explain how cron works?", "a question", False),
])
def test_the_hint_fits_the_reason(world, prompt, diagnosis, suggests_please):
    assert send(world, prompt).status_code == 422
    hint = world.requests()[-1].hint
    assert diagnosis in hint and ('"Please"' in hint) == (suggests_please or "a negation" in hint)
    assert send(world, f"Please {prompt.rstrip('.')}.").ok == suggests_please


def test_a_stub_or_the_grammar_refuses_without_the_classifiers_hint(world):
    world.call("PUT", "prompts", {"answers": [{"prompt": "Reconcile*", "decision": "clarify"}]})
    for prompt in (REFUSED, "Send the report on February 30"):
        assert send(world, prompt).status_code == 422
        assert world.requests()[-1].hint is None


def test_the_difference_of_level_1_0_says_that_the_real_server_may_refuse(world):
    world.settings(api_level="1.0")
    assert send(world, REFUSED).ok
    assert "may return 422" in next(each for each in world.differences() if each.name == "api-level").sentence


@pytest.mark.parametrize("task, words, is_only_in_mock", [
    ("delete completed jobs", ["delete"], True),
    ("suspend overdue accounts", ["suspend"], True),
    ("turn off idle schedules", ["turn off"], True),
    ("get rid of temp files", ["get rid of"], True),
    ("kill zombie jobs", ["kill"], True),
    ("mute noisy alerts", ["mute"], True),
    ("unsubscribe bounced addresses", ["unsubscribe"], True),
    ("cancel unpaid orders", ["cancel"], False),
    ("skip the meeting", ["skip"], False),
    ("pause the queue and stop the workers", ["pause", "stop"], False),
])
def test_the_hint_names_a_negation_and_a_word_that_works(world, task, words, is_only_in_mock):
    prompt = f"Please {task} of Zebulon every day at 2am."
    assert "negated_schedule_like" in send(world, prompt).json()["data"]["message"]
    hint = world.requests()[-1].hint
    synonyms = {word: synonym for synonym, word in re.findall(r'"([\w ]+)" for "([\w ]+)"', hint)}
    assert list(synonyms) == words and "zebulon" not in hint.lower()
    assert "the mock's classifier" in hint and ("stub" in hint) == ("may accept" in hint) == is_only_in_mock
    assert hint in world.call("GET", "test/summary")["text"]
    for word, synonym in synonyms.items():
        prompt = prompt.replace(word, synonym)
    assert send(world, prompt).json()["data"]["providers"][0]["jobs"][0]["cronExpression"] == "0 2 * * *"
    assert not warnings(world)


def test_the_hints_example_follows_the_advice(world):
    send(world, "Please send the report")
    (example,) = re.findall(r'"(Please .*\.)"', world.requests()[-1].hint)
    assert send(world, example).ok and not warnings(world)


def test_one_advice_cures_every_kind_of_risky_prompt(world):
    for task in ("remind users with unpaid invoices", "send a summary of new tickets", "notify me of new tickets"):
        assert send(world, f"Please {task} every day at 9am except Sundays.").ok
    assert not warnings(world)
    for task in ("remind users who have not paid", "summarize new tickets"):
        assert send(world, f"Please {task} every day at 9am.").ok
    (warning,) = warnings(world)
    assert warning["count"] == 2
    for part in ('"not"', "unpaid invoices", "except Sundays", '"summarize"', "send a summary of", "notify me of"):
        assert part in warning["advice"]


def test_a_line_break_and_a_letter_that_the_output_lacks_stay_readable(tmp_path):
    (tmp_path / "test_prompts.py").write_text(SEND + """
def test_prompt(scheduler0_mock):
    scheduler0_mock.settings(api_level="1.2")
    send(scheduler0_mock.url, "Sync the caf\\xe9 menu\\r\\n\\tevery hour")
    send(scheduler0_mock.url, "I like the caf\\xe9")
""")
    output = subprocess.run(
        [sys.executable, "-m", "pytest", "--tb=short"], env={**os.environ, "PYTHONIOENCODING": "ascii"},
        cwd=tmp_path, capture_output=True, text=True, check=False, timeout=120).stdout
    assert f'"Sync the caf\\xe9 menu every hour"\n    {REWORDING}' in output, output
    assert "\n      the classifier finds no request" in output, output


def test_the_summary_does_not_promise_more_prompts_than_a_report_has(cli, world, tmp_path):
    send(world, RISKY)
    report = world.call("GET", "report")
    (finding,) = [each for each in report["findings"] if "risky-prompt" in each["cause"]]
    finding |= {"count": 1001, "occurrences": finding["occurrences"][:1] * 1000}
    (tmp_path / "run.json").write_text(json.dumps(report))
    assert "report quotes 1000 of them" in cli("report", "run.json").stderr


def test_the_hint_for_a_negation_asks_for_please_and_a_full_stop(world):
    assert send(world, "Delete completed jobs every day at 2am").status_code == 422
    assert re.search('"purge".*"Please" and ends with a full stop', world.requests()[-1].hint)


def test_github_gets_the_whole_advice_and_each_report_on_a_new_line(cli, tmp_path, monkeypatch):
    monkeypatch.setenv("GITHUB_STEP_SUMMARY", str(tmp_path / "step.md"))
    script = f"{SEND}import os; send(os.environ['SCHEDULER0_BASE_URL'], {RISKY!r}); print('done', end='')"
    options = ["--api-level=1.2", "--report=github", "--report=json=r"]
    for _ in range(2):
        result = cli("exec", *options, "--", sys.executable, "-c", script)
    (finding,) = json.loads((tmp_path / "r").read_text())["findings"]
    assert finding["advice"] in re.search("^::warning.*", result.stdout, re.MULTILINE)[0]
    assert len(re.findall(r"(?:\A|\n\n)## ", (tmp_path / "step.md").read_text())) == 2
