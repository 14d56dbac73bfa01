"""Overlapping writes and numbers in text, on the wire. StorageMutations.swift has their rules."""

import itertools
import json
import signal
import subprocess
import threading
import time
from dataclasses import replace

import pytest
from support.cluster_stand_in import TEST_KEY, OPERATOR, Response, envelope, gateway, mock, rows, run
from support.document_runs import outcomes, post, runner
from support.other_documents import our_document

from scheduler0_mock.binary import find_program

pytestmark = pytest.mark.any_pytest

CREATIONS = "projects that are created at once each get their own row"


@pytest.fixture
def contract(tmp_path):
    return runner(tmp_path, profile="documented")


def locking():
    lock = threading.Lock()

    def handler(request, url):
        if not lock.acquire(blocking=False):
            return envelope(500, "database is locked")
        try:
            time.sleep(0.03)
            return request.send(url)
        finally:
            lock.release()

    return handler


def test_a_locked_database_is_found_and_quoted(contract):
    result = contract(our_document(), "--only", "projects", routes=["POST /projects"], handler=locking())
    assert result.code == 1 and f"1. BREACH {CREATIONS}" in result.text and "database is locked" in result.text


def test_nothing_overlaps_under_rate(contract):
    result = contract(
        our_document(), "--only", "projects", "--rate", "1000", routes=["POST /projects"], handler=locking())
    assert (result.code, outcomes(result)[CREATIONS]) == (0, "skipped")


def test_an_interrupt_waits_for_overlapping_creations_and_deletes_them():
    arrived, overlap = threading.Semaphore(2), threading.Event()

    def respond(request):
        if (request.method, request.path) == ("POST", "/projects"):
            if not arrived.acquire(blocking=False):
                overlap.set()
            # The row appears only after the interrupt.
            time.sleep(1 if overlap.wait(0.05) else 0)
            arrived.release()
        return request.send(url)

    with mock(no_admin=True) as url, gateway(respond) as front:
        before = rows(url)
        command = [find_program(), "contract", "--base-url", front.url, *OPERATOR, "--account-id", "123"]
        with subprocess.Popen([*command, "--only", "projects"], stdout=subprocess.PIPE, text=True) as process:
            assert overlap.wait(120)
            process.send_signal(signal.SIGINT)
            assert "left on the server" not in process.communicate(timeout=60)[0]
        time.sleep(1.2)
        assert rows(url) == before


def test_a_project_that_has_its_mark_only_in_its_name_keeps_that_name(contract):
    def handler(request, url):
        body = json.loads(request.body)
        if body.get("description", "").strip() and body.get("createdBy"):
            body.update(description="default", createdBy="anyone")
        return replace(request, body=json.dumps(body).encode()).send(url)

    result = contract(our_document(), "--only", "projects", routes=["POST /projects"], handler=handler)
    assert not [each for each in result.sent if json.loads(each.body).get("name", "").isdigit()]


def test_a_later_run_names_a_killed_runs_project_that_has_a_number_for_its_name():
    with mock(no_admin=True, profile="server") as url:
        body = {"name": "0017", "description": "projects-19b2c3d4e5f-4f2a", "createdBy": "x"}
        left = post(url, "projects", body).data
        result = run("contract", "--base-url", url, *TEST_KEY, "--only", "projects", "--profile", "server")
    assert f"projects {left['id']} in account 123, from an earlier run" in result.stdout


def test_a_field_that_alternates_between_two_nodes_is_not_blamed_on_gzip(contract):
    nodes = itertools.cycle("ab")

    def handler(request, url):
        response = request.send(url)
        if response.status != 200:
            return response
        page, node = response.data, next(nodes)
        return envelope(200, {**page, "projects": [{**row, "servedBy": node} for row in page.get("projects", [])]})

    document = our_document()
    document["components"]["schemas"]["Project"]["properties"]["servedBy"] = {"type": "string"}
    result = contract(document, "--only", "paging", routes=["GET /projects"], handler=handler)
    assert (result.code, outcomes(result)["/projects has the same content with gzip"]) == (0, "passed"), result.text


def test_the_verdict_of_a_run_in_the_system_account_says_that_nothing_was_created(contract):
    result = contract(
        our_document(), "--profile", "server", "--except", "wire-limits", login="operator in 1", profile="server")
    verdict = result.text.splitlines()[-1]
    assert result.code == 2 and "no job was created" in verdict
    assert "give another --account-id" in verdict and "--run-jobs" not in verdict


def test_another_finding_does_not_turn_a_missing_scope_into_a_breach():
    def respond(request):
        response = request.send(url)
        response.headers = {name: value for name, value in response.headers.items() if name.lower() != "location"}
        return response

    with mock(no_admin=True) as url, gateway(respond) as front:
        key = post(url, "credentials", {"createdBy": "user", "scopes": ["write"]}).data
        login = ["--api-key", key["apiKey"], "--api-secret", key["plaintextSecret"], "--account-id", "123"]
        result = run("contract", "--base-url", front.url, *login, "--test-cluster", "--only", "batches")
    assert result.stdout.count("BREACH") == 1 and "Location" in result.stdout


def test_the_overlap_does_not_push_later_requests_over_a_rate_limit(contract):
    times = []

    def handler(request, url):
        times.append(time.monotonic())
        if sum(each > time.monotonic() - 0.1 for each in times) > 7:
            return Response(429, b"<html>")
        time.sleep(0.02)
        return request.send(url)

    routes = ["PUT /projects/{id}", "GET /projects/{id}"]
    result = contract(our_document(), "--only", "projects", routes=routes, handler=handler)
    assert (result.code, result.report["findings"]) == (0, []), result.text


def test_a_dropped_overlapping_write_comes_with_advice(contract):
    def handler(request, url):
        response = locked(request, url)
        if response.status == 500:
            raise ConnectionError
        return response

    locked = locking()
    result = contract(our_document(), "--only", "projects", routes=["POST /projects"], handler=handler)
    assert result.code == 1 and "if a gateway limits connections, pass --rate" in result.text
