"""The fields and operations that only the user's document has are compared like the built-in ones."""

import copy
import json
import re
import time
from dataclasses import replace

import pytest
from support.checkout import ROOT
from support.cluster_stand_in import OPERATOR, envelope, gateway, mock, run

pytestmark = pytest.mark.any_pytest


@pytest.fixture
def contract(tmp_path):
    """Runs scenarios on a server whose projects have the field `extra`, and which has `GET /summary`."""
    document = json.loads((ROOT / "openapi.json").read_text())
    document["components"]["schemas"]["Project"]["properties"]["extra"] = {}
    summary = copy.deepcopy(document["paths"]["/executions/totals"]["get"])
    summary["responses"]["200"]["content"]["application/json"] = {"schema": {"type": "object"}}
    document["paths"]["/summary"] = {"get": {**summary, "operationId": "getSummary"}}
    (tmp_path / "own.json").write_text(json.dumps(document))

    def check(only, extra=lambda *_: None, summary=lambda _: {}, profile=None):
        """Both functions get the successful writes so far, and `extra` also the project."""
        writes = []

        def respond(request):
            is_summary = request.path == "/summary"
            response = (replace(request, target="/api/v1/executions/totals") if is_summary else request).send(url)
            if request.method != "GET" and response.status < 300:
                writes.append(f"{request.method} {request.path}")
            if response.status not in (200, 201) or not request.path.startswith(("/projects", "/summary")):
                return response
            if is_summary:
                return envelope(200, summary(writes))
            data = response.data
            for row in data.get("projects", [data]):
                row["extra"] = extra(writes, row)
            return envelope(response.status, data)

        with mock(no_admin=True, profile=profile) as url, gateway(respond) as front:
            options = ["--only", only, "--openapi", tmp_path / "own.json", "--fail-fast"]
            options += ["--profile", profile] if profile else []
            return run("contract", "--base-url", front.url, *OPERATOR, *options)

    return check


def updates(writes, row):
    return writes.count(f"PUT /projects/{row['id']}")


def deleted_jobs(writes):
    return sum(write.startswith("DELETE /jobs") for write in writes)


def slow(*values):
    return pytest.param(*values, marks=pytest.mark.slow)


@pytest.mark.parametrize("only, extra", [
    ("consistency", lambda writes, row: "" if updates(writes, row) else "fast"),
    slow("projects", lambda writes, row: "default" if updates(writes, row) else "fast"),
    slow("consistency", lambda writes, row: {"age": int(time.time()), "kept": not updates(writes, row)}),
    slow("side-effects", lambda writes, _: 0 if deleted_jobs(writes) else 9),
    slow("side-effects", lambda writes, _: {"jobs": 0 if deleted_jobs(writes) else 9}),
    slow("consistency", lambda writes, row: updates(writes, row) % 2 == 0),
    slow("consistency", lambda writes, row: row["description"] if updates(writes, row) else "fast"),
])
def test_a_write_that_changes_a_custom_field_fails(contract, only, extra):
    result = contract(only, extra)
    assert result.returncode == 1 and re.search("BREACH .*extra", result.stdout), result.stdout


@pytest.mark.parametrize("only, extra, reason", [
    ("consistency", updates, "the server sets at an update"),
    slow("projects,consistency,isolation,side-effects", lambda *_: int(time.time()), "changes without a write"),
    slow("side-effects", lambda writes, _: 9 - deleted_jobs(writes), "may follow from other rows"),
    slow("side-effects", lambda writes, _: {"jobs": 9 - deleted_jobs(writes)}, "may follow from other rows"),
    slow("projects,consistency", lambda _, row: len(row["description"]), "the server sets at an update"),
])
def test_a_custom_field_that_may_change_is_listed(contract, only, extra, reason):
    result = contract(only, extra)
    assert result.returncode == 0 and f"not checked: projects.extra, which {reason}" in result.stdout, result.stdout


@pytest.mark.slow
def test_a_known_deviation_covers_a_custom_copy_of_its_field(contract):
    result = contract("consistency", lambda _, row: row.get("modifiedBy"), profile="server")
    assert result.returncode == 0, result.stdout


@pytest.mark.parametrize("leaks", [True, slow(False)])
def test_a_clock_in_a_custom_operation_hides_no_leak(contract, leaks):
    def summary(writes):
        return {"rows": [{"at": time.time(), "projects": writes.count("POST /projects") * leaks}]}

    result = contract("isolation,determinism", summary=summary)
    assert "not checked: getSummary.rows.at, which changes without a write" in result.stdout
    assert (result.returncode, "only another one writes" in result.stdout) == (leaks, leaks), result.stdout
