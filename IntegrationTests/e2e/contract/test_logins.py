"""A login goes only to the server that it was given for."""

import base64

import pytest
from support.cluster_stand_in import KEY, PASSWORD, TEST_KEY, Response, envelope, gateway, mock, run

SHELL = {
    "SCHEDULER0_USERNAME": "boss", "SCHEDULER0_PASSWORD": "live", "SCHEDULER0_API_KEY": "live-key",
    "SCHEDULER0_API_SECRET": "live-secret", "SCHEDULER0_ACCOUNT_ID": "77",
}
ACCOUNT = ["--account-id", "123"]


def sent(requests):
    """The passwords, the secrets and the accounts in the requests."""
    values = set()
    for request in requests:
        values.add(base64.b64decode(request.headers.get("Authorization", "Basic ")[6:]).decode())
        values.update(request.headers.get(name) for name in ("X-Secret-Key", "X-Account-ID"))
    return values - {"", None, "1"}


@pytest.mark.parametrize("command", ["contract", "calibrate", "export"])
@pytest.mark.parametrize("shells_url, options, expected", [
    ("http://127.0.0.1:1", [], set()),
    ("http://127.0.0.1:1", ACCOUNT, set()),
    ("http://127.0.0.1:1", ["--username", "me", *ACCOUNT], set()),
    ("http://127.0.0.1:1", KEY, {"api-secret", "123"}),
    ("https://{host}", ACCOUNT, set()),
    ("no URL", ACCOUNT, set()),
    ("HTTP://{host}/api/v1/", ["--api-key", "mine"], {"live-secret", "77"}),
    ("", KEY, {"api-secret", "123"}),
    ("", ["--username", "me", *ACCOUNT], {"me:live", "123"}),
])
def test_the_variables_complete_only_the_login_that_they_are_for(command, shells_url, options, expected):
    with gateway(lambda r: envelope(200, {}) if r.path == "/healthcheck" else envelope(401, "no")) as staging:
        url = shells_url.format(host=staging.url.removeprefix("http://"))
        result = run(command, "--base-url", staging.url, *options, **SHELL, SCHEDULER0_BASE_URL=url)
    assert result.returncode == 2
    assert sent(staging.requests) - {"123"} == expected - {"123"}
    assert expected or "SCHEDULER0_BASE_URL names another server" in result.stderr


def test_an_account_names_no_kind_of_login():
    login = {"SCHEDULER0_USERNAME": PASSWORD[1], "SCHEDULER0_PASSWORD": PASSWORD[3]}
    with mock(no_admin=True) as url:
        assert run("contract", *ACCOUNT, "--only", "health", **login, SCHEDULER0_BASE_URL=url).returncode == 0


@pytest.mark.parametrize("method, path", [("GET", "/login"), ("GET", "{}"), ("POST", "/login"), ("DELETE", "/sso{}")])
def test_a_sign_in_page_on_another_host_gets_no_request(method, path):
    with mock(no_admin=True) as url, gateway(lambda r: Response(200, b"<html>", {})) as sign_in:

        def respond(request):
            if request.method != method or not request.path.startswith("/projects"):
                return request.send(url)
            return Response(302, b"", {"Location": sign_in.url + path.format(request.target)})

        with gateway(respond) as front:
            result = run("contract", "--base-url", front.url, *TEST_KEY, "--only=projects", "--header=X-Token: mine")
    assert (result.returncode, sign_in.requests) == (1, [])
