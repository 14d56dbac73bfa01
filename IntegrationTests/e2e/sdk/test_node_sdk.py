"""`Examples/node-sdk` passes under the guide's commands, and each of its tests can fail."""

import json
import re
import shutil

import pytest
from support.checkout import ROOT
from support.client_packages import run, tap_results
from support.sdk_guide import checklist, exec_scripts

pytestmark = pytest.mark.extra
#: For each test, in the order of the checklist: a part of one line of the client, and the mistake that replaces it.
MUTATIONS = {
    "every page has the filter": ("{ ...filter, limit", "{ ...jobs.length ? {} : filter, limit"),
    "a read is repeated after Retry-After": ('headers.get("Retry-After")', "null"),
    "a write is not repeated after a lost response": ('method === "GET" && ', ""),
    "an unfinished task is read again": ("task.state === SUCCEEDED && task.output", "task.state > 0"),
    "a failed task is an error": ("throw new TaskError(`the jobs were not created: ${task.output}`)", "return []"),
    "a repeated task's output is understood": ("Array.isArray(output) ?", "true ?"),
    "a redirected write reaches the leader": ('redirect: "manual"', 'redirect: "follow"'),
    "a gateway's page is an error with its status": ("(status, text)", "(status, JSON.parse(text).data)"),
    "the timeout covers a slow body": (
        "await fetch(url, options)",
        "await Promise.race([fetch(url, { ...options, signal: null }), sleep(this.#timeoutMs)])",
    ),
    "a read survives a closed idle connection": ("mayRepeat && error instanceof TypeError", "false"),
    "an expired key is an error at once": ("[429, 503]", "[401, 429, 503]"),
    "the year 1 is no date": (' || text.startsWith("0001-")', ""),
    "a precise date keeps its instant": ("new Date(text)", 'new Date(text.slice(0, 23).replace(/Z?$/, "Z"))'),
    "a new field is accepted": (
        "const rows = page.jobs ?? [];",
        "const rows = Object.keys(page).length > 4 ? null : page.jobs ?? [];",
    ),
    "a date is sent with its offset": ("local + offset", 'local + "Z"'),
    "another account applies to one call": (
        "accountId ? { ...this.#headers,", "accountId ? this.#headers = { ...this.#headers,"),
}


@pytest.fixture
def example(tmp_path):
    ignore = shutil.ignore_patterns("node_modules")
    folder = shutil.copytree(ROOT / "Examples/node-sdk", tmp_path / "sdk", ignore=ignore)
    shutil.copytree(ROOT / "node", folder / "node_modules/scheduler0-mock")
    return folder


def change(file, old, new):
    text = file.read_text()
    assert text.count(old) == 1, old
    file.write_text(text.replace(old, new))


@pytest.mark.parametrize("script", exec_scripts("node --test --test-reporter=tap"), ids=["strict", "faults"])
def test_it_passes_under_the_guides_commands(example, script):
    code, output = run(example, "sh", "-ec", script, SCHEDULER0_MOCK_FAIL_ON_UNUSED="1")
    assert (code, list(tap_results(output))) == (0, list(MUTATIONS)), output
    assert len(MUTATIONS) == len(checklist())


@pytest.mark.parametrize("name", MUTATIONS)
def test_a_mistake_in_one_line_fails_its_test(example, name):
    change(example / "client.mjs", *MUTATIONS[name])
    code, output = run(example, "node", "--test", "--test-reporter=tap", f"--test-name-pattern={name}")
    assert (code, tap_results(output)[name][0]) == (1, False), output
    assert not re.search("SyntaxError.*client.mjs|ReferenceError", output), output


def test_the_first_command_fails_a_spec_of_five_fields(example):
    change(example / "client.test.mjs", '"0 0 9 * * *"', '"0 9 * * *"')
    code, output = run(example, "sh", "-ec", exec_scripts("node --test --test-name-pattern=task")[0])
    assert (code, "--accept-difference cron-seconds-first" in output) == (1, True), output


@pytest.mark.parametrize("redirect, verdict", [
    ("follow", ("risk", "write-became-read")), ("error", ("reported", "error-reported")),
])
def test_the_sweep_does_not_take_a_lost_write_for_a_reported_error(example, redirect, verdict):
    (example / "write.test.mjs").write_text(f"""
        import assert from "node:assert/strict";
        import {{ test }} from "node:test";
        import {{ newWorld }} from "scheduler0-mock";

        test("creates", async (t) => {{
          const world = await newWorld(t);
          const headers = {{ "X-API-Key": "api-key", "X-Secret-Key": "api-secret", "X-Account-ID": "123" }};
          const body = JSON.stringify({{ name: "a", description: "b", createdBy: "me" }});
          const options = {{ method: "POST", headers, body, redirect: "{redirect}" }};
          const response = await fetch(`${{world.url}}/api/v1/projects`, options);
          assert.equal((await response.json()).data.name, "a");
        }});
    """)
    options = ["--all", "--skip=stall,slow,outage,real-server", "--report=json=report.json"]
    run(example, "scheduler0-mock", "sweep", *options, "--", "node", "write.test.mjs")
    rows = json.loads((example / "report.json").read_text())["sweep"]
    assert [(row["outcome"], row["rule"]) for row in rows if row["variant"].startswith("follower")] == [verdict]
