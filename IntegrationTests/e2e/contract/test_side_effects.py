"""Baselines of the scenario `side-effects`. Tests/ContractSuiteTests/SideEffectMutations.swift has its rules."""

import json
from dataclasses import replace

import pytest
from support.cluster_stand_in import OPERATOR, gateway, mock, run

pytestmark = [pytest.mark.any_pytest, pytest.mark.slow]


def contract(fields, *options):
    """Runs the scenario on a server whose refused update of a job stores these fields."""

    def respond(request):
        response = request.send(url)
        if (request.method, response.status) == ("PUT", 400) and request.path.startswith("/jobs/"):
            replace(request, body=json.dumps({"modifiedBy": "x", **fields}).encode()).send(url)
        return response

    with mock(no_admin=True) as url, gateway(respond) as front:
        return run("contract", "--base-url", front.url, *OPERATOR, "--only", "side-effects", *options)


def test_an_accepted_side_effect_hides_no_other(tmp_path):
    baseline = ["--baseline", tmp_path / "accepted.json"]
    first = contract({"data": "x"}, *baseline, "--write-baseline").stdout
    assert first.count("BREACH") == 1 and "a refused updateJob changes nothing" in first and "data of job" in first
    assert contract({"data": "x"}, *baseline).returncode == 0
    assert contract({"data": "x", "retryMax": 1}, *baseline).returncode == 1


def test_an_older_baseline_accepts_the_fault_under_its_narrower_check(tmp_path):
    entry = {"what": "", "cause": "jobs: the data as it was: first", "where": []}
    (tmp_path / "accepted.json").write_text(json.dumps({"accepted": [entry]}))
    assert contract({"data": "x"}, "--baseline", tmp_path / "accepted.json").returncode == 0
