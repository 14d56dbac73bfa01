"""Runs the contract suite with a team's document, on a server that has a job of the user's."""

import json
from types import SimpleNamespace

from support.cluster_stand_in import (
    LOGIN,
    OPERATOR,
    TEST_KEY,
    Request,
    Response,
    add_users_job,
    gateway,
    mock,
    rows,
    run,
)
from support.other_documents import correct_write, is_for, our_document

UNROUTED = Response(404, b"404 page not found\n", {"Content-Type": "text/plain"})


def post(url, path, body):
    return Request("POST", f"/api/v1/{path}", {**LOGIN, "X-Account-ID": "123"}, json.dumps(body).encode()).send(url)


def log_in(url, kind):
    if kind == "plain key":
        key = post(url, "credentials", {"createdBy": "user", "scopes": ["read", "write", "execute"]}).data
        return ["--api-key", key["apiKey"], "--api-secret", key["plaintextSecret"], "--account-id", "123"]
    return TEST_KEY if kind == "admin key" else OPERATOR + ["--account-id", kind.split()[-1]] * (" in " in kind)


def live_rows(url):
    """The rows of the seed's accounts, and of those that the suite may have created."""
    accounts = [
        each for each in (1, 123, *range(456, 470))
        if Request("GET", f"/api/v1/accounts/{each}", LOGIN).send(url).status == 200
    ]
    return [row for account in accounts for collection in rows(url, account).values() for row in collection]


def runner(tmp_path, **every_server):
    def check(document, *options, routes=(), handler=correct_write, login="operator", leaves_rows=False, **server):
        """Runs the suite on a server whose `handler` serves `routes`. `sent` has the requests that it got."""
        (tmp_path / "own.json").write_text(json.dumps(document))
        sent = []

        def respond(request):
            if not any(is_for(route, request) for route in routes):
                return request.send(url)
            sent.append(request)
            return handler(request, url)

        with mock(**{"no_admin": True, **every_server, **server}) as url, gateway(respond) as front:
            add_users_job(url)
            options += (*log_in(url, login), "--openapi", tmp_path / "own.json", f"--report=json={tmp_path}/report")
            before = live_rows(url)
            result = run("contract", "--base-url", front.url, *options)
            assert (live_rows(url) != before) == leaves_rows
        report = json.loads((tmp_path / "report").read_text())
        return SimpleNamespace(code=result.returncode, text=result.stdout, sent=sent, report=report, all=front.requests)

    return check


def outcomes(result):
    return {each["name"]: each["outcome"] for each in result.report["checks"]}


def without(*routes):
    document = our_document()
    for method, path in map(str.split, routes):
        del document["paths"][path][method.lower()]
    return document
