"""The checks for silent losses, on the wire. SilentLossMutations.swift has their rules."""

import gzip
import json
from dataclasses import replace

import pytest
from support.cluster_stand_in import OPERATOR, Response, envelope, gateway, mock, run
from support.document_runs import outcomes, runner
from support.other_documents import our_document

pytestmark = pytest.mark.any_pytest


@pytest.fixture
def contract(tmp_path):
    return runner(tmp_path, profile="documented")


@pytest.mark.parametrize(
    "declared, stored, outcome", [(255, 255, "passed"), (4000, 2000, "failed"), (2**31, 65535, "failed")])
def test_a_field_is_tried_at_its_max_length(contract, declared, stored, outcome):
    def cut(request, url):
        body = json.loads(request.body)
        if "description" in body:
            body["description"] = body["description"][:stored]
        return replace(request, body=json.dumps(body).encode()).send(url)

    document = our_document()
    document["components"]["schemas"]["ProjectCreate"]["properties"]["description"]["maxLength"] = declared
    result = contract(document, "--only", "projects", routes=["POST /projects"], handler=cut)
    assert outcomes(result)["createProject stores a long description whole"] == outcome, result.text
    assert max(len(json.loads(each.body).get("description", "")) for each in result.sent) == min(declared, 100_000)


def test_a_length_that_is_refused_does_not_hide_a_shorter_loss(contract):
    def handler(request, url):
        body = json.loads(request.body)
        if len(body.get("name", "")) > 2000:
            return envelope(400, "too long")
        return replace(request, body=request.body.replace(b"x" * 900, b"")).send(url)

    document = our_document()
    document["components"]["schemas"]["Project"]["properties"]["name"]["maxLength"] = 5000
    result = contract(document, "--only", "projects", routes=["POST /projects"], handler=handler)
    assert "expected the 1000 characters of name that were sent, found 100 characters" in result.text


def test_a_list_that_is_compressed_twice_has_a_command_that_shows_it(contract):
    def handler(request, url):
        response = request.send(url)
        if request.headers.get("Accept-Encoding") != "gzip":
            return response
        response.headers["Content-Encoding"] = "gzip"
        return replace(response, body=gzip.compress(gzip.compress(response.body)))

    result = contract(our_document(), "--only", "paging", routes=["GET /jobs"], handler=handler)
    assert len(result.report["findings"]) == 1 and "found a body that is compressed twice" in result.text
    assert "--compressed -H 'Accept-Encoding: gzip'" in result.text


def test_a_server_that_reads_only_the_first_chunk_is_found(contract):
    def handler(request, url):
        return replace(request, body=request.chunks[0] if request.chunks else request.body).send(url)

    result = contract(our_document(), "--only", "bodies", "--report=text=-", routes=["PUT /jobs/{id}"], handler=handler)
    assert "1. BREACH updateJob reads a chunked body" in result.text
    assert "-H 'Transfer-Encoding: chunked'" in result.text


def test_a_gateway_that_refuses_chunks_with_another_status_is_told_which_are_allowed(contract):
    def handler(request, url):
        return Response(400, b"no chunks", {"Content-Type": "text/plain"}) if request.chunks else request.send(url)

    result = contract(our_document(), "--only", "bodies", routes=["POST /jobs"], handler=handler)
    assert "1. BREACH createJobs reads a chunked body" in result.text and "or status 411 or 501" in result.text


def test_a_clock_that_stands_still_is_not_taken_for_a_lost_date():
    with (
        mock(profile="documented", no_admin=True, clock="frozen") as url,
        gateway(lambda request: request.send(url)) as front,
    ):
        result = run("contract", "--base-url", front.url, *OPERATOR, "--only", "executors", "--report", "json=-")
    checks = {each["name"]: each["outcome"] for each in json.loads(result.stdout)["checks"]}
    assert result.returncode == 0 and checks["a second updateExecutor changes modifiedBy again"] == "passed"
    assert checks.get("a second updateExecutor changes dateModified again") == "skipped"
