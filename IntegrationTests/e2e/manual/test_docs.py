"""The samples in the guides, run as they are written. python/tests runs the README's test from a wheel."""

import json
import os
import re
import subprocess

import pytest
from support.checkout import ROOT

from scheduler0_mock import Server


def blocks(page, language):
    found = re.findall(rf"^```{language}\n(.*?)^```", (ROOT / page).read_text(), re.MULTILINE | re.DOTALL)
    assert found, f"{page} has no {language} sample"
    return found


@pytest.mark.parametrize("page", ["edge-cases", "jobs", "local-executors", "quotas", "cluster"])
def test_shell_samples_print_what_their_comments_say(page, tmp_path):
    """Runs a page's lines in one shell. A line without a comment must succeed, also by its HTTP status."""
    samples = blocks("docs/reference/concepts.md", "sh") + blocks(*ROOT.glob(f"docs/*/{page}.md"), "sh")
    lines = [line.partition("  # ") for line in "".join(samples).splitlines()]
    script = ['curl() { command curl -sS $fail "$@"; }']
    for command, _, expected in lines:
        script += ["fail=" if expected else "fail=--fail-with-body", command, r"printf '\0'"]
    with Server(api_level="1.0", backup_dir=tmp_path) as server:
        environment = {**os.environ, "SCHEDULER0_BASE_URL": server.url, "no_proxy": "127.0.0.1"}
        shell = ["bash", "-eo", "pipefail", "-c", "\n".join(script)]
        done = subprocess.run(shell, env=environment, capture_output=True, text=True, timeout=120)
    outputs = done.stdout.split("\0")
    assert done.returncode == 0, f"{lines[len(outputs) - 1][0]}\n{outputs[-1]}{done.stderr}"
    for (command, _, expected), output in zip(lines, outputs):
        assert expected in output, command


def test_the_shell_sample_starts_and_stops_a_server(tmp_path):
    tests = tmp_path / "run-my-tests"
    tests.write_text('#!/bin/sh\nscheduler0-mock healthcheck --url "$SCHEDULER0_BASE_URL" && exit 7\n')
    tests.chmod(0o755)
    command = ["sh", "-c", blocks("docs/guides/ci.md", "sh")[0]]
    with subprocess.Popen(command, cwd=tmp_path, stdout=subprocess.PIPE, text=True) as shell:
        assert shell.wait(60) == 7
        # The server shares the pipe, which closes only when it has stopped too.
        assert "listening on" in shell.communicate(timeout=60)[0]


def test_the_curl_sample_of_the_readme_causes_no_warning():
    (sample,) = [block for block in blocks("README.md", "sh") if "curl" in block]
    with Server() as server:
        script = "export no_proxy=127.0.0.1\n" + sample.replace("http://127.0.0.1:7070", server.url)
        done = subprocess.run(["sh", "-ec", script], capture_output=True, text=True, timeout=60)
        assert sample.rpartition("# ")[2].strip() in done.stdout
        world = server.world("demo")
        assert not world.differences()
        assert [request.violations for request in world.requests()] == [[]]


def test_the_readme_shows_how_its_test_fails_with_five_cron_fields(pytester):
    pytester.makepyfile(blocks("README.md", "python")[0].replace('"0 0 16 * * *"', '"0 16 * * *"'))
    result = pytester.runpytest_subprocess()
    assert result.ret == 1 and blocks("README.md", "text")[0] in result.stdout.str()


@pytest.mark.parametrize("language", ["js", "go"])
def test_the_readmes_first_test_is_the_one_that_the_tests_of_its_package_run(language):
    assert blocks("README.md", language) == blocks("docs/guides/go-and-node.md", language)[:1]


@pytest.mark.parametrize("option, quirks", [("--no-jobs", []), ("--test-cluster", ["update-replaces-job"])])
def test_the_readmes_checks_of_a_server_are_green(option, quirks):
    (sample,) = [block for block in blocks("README.md", "sh") if " contract " in block and option in block]
    login = {"SCHEDULER0_USERNAME": "username", "SCHEDULER0_PASSWORD": "password", "ACCOUNT": "123"}
    with Server(api_level=None, profile="server", quirk=quirks, no_admin=True) as server:
        environment = {**os.environ, **login, "STAGING": server.url}
        done = subprocess.run(["sh", "-c", sample], env=environment, capture_output=True, text=True, timeout=300)
    assert done.returncode == 0, done.stdout + done.stderr
    assert ("left out by --no-jobs" in done.stdout) == (option == "--no-jobs")


def test_the_python_guides_sample_of_a_prompt_passes(pytester):
    (sample,) = [block for block in blocks("docs/reference/python.md", "python") if "create_job_from_prompt(" in block]
    pytester.makepyfile(sample)
    pytester.runpytest_subprocess("--scheduler0-mock-fail-on-unused").assert_outcomes(passed=1)


def test_the_manual_names_every_subcommand_and_option(cli):
    manual = "".join(page.read_text() for part in ("guides", "reference") for page in ROOT.glob(f"docs/{part}/*.md"))
    commands = [json.loads(cli("--experimental-dump-help").stdout)["command"]]
    names = set()
    for command in commands:
        commands += [each for each in command.get("subcommands", []) if each["commandName"] != "help"]
        names.add(command["commandName"])
        for argument in command.get("arguments", []):
            if argument["shouldDisplay"]:
                names.update(f"--{name['name']}" for name in argument.get("names", []) if name["kind"] == "long")
    assert {"--port", "--seconds-first"} < names
    assert not {name for name in names if not re.search(rf"[` ]{name}(?![\w-])", manual)}
