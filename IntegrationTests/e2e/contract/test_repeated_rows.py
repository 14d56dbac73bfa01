"""One response may not list a row twice."""

import re

import pytest
from support.cluster_stand_in import OPERATOR, envelope, gateway, mock, run

pytestmark = pytest.mark.any_pytest


def repeating(url, path, times):
    def respond(request):
        response = request.send(url)
        if (request.method, response.status) != ("GET", 200) or not re.fullmatch(path, request.path):
            return response
        data = response.data
        rows = data if isinstance(data, list) else data.get(path[1:]) or []
        rows[:] = [row for row in rows for _ in range(times(row))]
        return envelope(200, data)

    return gateway(respond)


def test_an_executor_for_each_of_its_tags_is_one_finding_that_a_baseline_can_accept(tmp_path):
    with (
        mock(profile="documented", no_admin=True) as url,
        repeating(url, "/executors", lambda row: len(row.get("tags") or [0])) as front,
    ):
        command = ["contract", "--base-url", front.url, *OPERATOR, "--only", "executors,side-effects"]
        command += ["--baseline", tmp_path / "accepted.json"]
        output = run(*command, "--write-baseline").stdout
        assert re.search(r"BREACH listExecutors lists the row with ID \d+ more than once", output), output
        assert "RED: 1 breach" in output
        assert run(*command).returncode == 0


@pytest.mark.slow
@pytest.mark.parametrize("path, only, has_rule", [
    ("/projects", "projects", True),
    ("/jobs", "jobs", True),
    ("/credentials", "credentials", True),
    (r"/local-executors/\d+/jobs", "local-executors", True),
    ("/executions", "executions", False),
])
def test_the_rule_is_for_every_list_of_rows_but_the_log(path, only, has_rule):
    with mock(no_admin=True) as url, repeating(url, path, lambda _: 2) as front:
        output = run("contract", "--base-url", front.url, *OPERATOR, "--only", only, "--report", "text=-").stdout
    assert "checks passed" in output and ("more than once in one response" in output) == has_rule, output
