"""The hints that a wrong key or a wrong URL gets."""


import pytest
import requests
from support.calls import api
from support.login import LOGIN


def test_a_wrong_key_gets_a_hint_that_names_only_the_default_one(scheduler0_mock):
    def hint():
        requests.get(f"{scheduler0_mock.url}/api/v1/jobs", headers={**LOGIN, "X-API-Key": "your-api-key"})
        return scheduler0_mock.call("GET", "requests")["requests"][-1]["hint"]

    assert "api-key with the secret api-secret works here" in hint()
    scheduler0_mock.call("PUT", "state", {"credentials": [{"apiKey": "private"}]})
    assert "scheduler0-mock status" in hint() and "private" not in hint()


@pytest.mark.parametrize("value, hint", [
    ("Bearer api-key", "X-API-Key, X-Secret-Key and X-Account-ID"), ("api-key", "X-API-Key, X-Secret-Key and"),
    ("basic dXNlcm5hbWU6cGFzc3dvcmQ=", "Basic authentication also needs the header X-Peer"),
])
def test_the_hint_fits_the_kind_of_authorization(scheduler0_mock, value, hint):
    requests.get(f"{scheduler0_mock.url}/api/v1/jobs", headers={"Authorization": value, "X-Account-ID": "123"})
    assert hint in scheduler0_mock.call("GET", "requests")["requests"][-1]["hint"]


@pytest.mark.parametrize("path", ["/sub/__admin/reset", "/sub/api/v1/jobs", "/sub/__sink/a"])
def test_a_slash_in_a_worlds_name_is_explained(scheduler0_mock, path):
    response = api(scheduler0_mock, "POST", path)
    status, body = response.status_code, response.text
    assert (status, '/sub\\" is not a valid world name' in body, "none of them /" in body) == (404, True, True), body
