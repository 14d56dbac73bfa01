"""What the operator does in a world whose seed has no account 1."""

import pytest
import requests


@pytest.fixture(params=[[], [{"id": 8}]], ids=["no account", "another account"])
def operate(scheduler0_mock, request):
    def call(method, path, body=None, account=None):
        login = {"auth": ("username", "password"), "headers": {"X-Peer": "cmd", "X-Account-ID": account}}
        response = requests.request(method, f"{scheduler0_mock.url}/api/v1/{path}", json=body, **login)
        assert response.ok, response.text
        return response.json()["data"]

    scheduler0_mock.load({"accounts": request.param})
    return call


@pytest.mark.parametrize(
    ("path", "body", "state"),
    [("backup", None, 2), ("backup-to-file", {"destPath": "a.db"}, 2), ("restore", {"filePath": "missing.db"}, 3)],
)
def test_a_task_of_the_cluster(operate, path, body, state):
    task = operate("POST", f"cluster/{path}", body)["requestId"]
    assert operate("GET", f"async-tasks/{task}", account="1")["state"] == state


def test_the_restore_of_another_accounts_backup(operate):
    operate("POST", "cluster/backup-to-file", {"destPath": "b.db"}, account="8")
    task = operate("POST", "cluster/restore", {"filePath": "b.db"})["requestId"]
    assert operate("GET", f"async-tasks/{task}", account="1")["output"] == "Restore completed"


def test_the_account_in_a_path(operate):
    assert operate("GET", "accounts/1")["name"] == "System"


def test_the_account_in_the_header(operate):
    assert operate("GET", "projects", account="1")["total"] == 0


def test_a_new_account_is_not_the_system_account(operate):
    assert operate("POST", "accounts", {"name": "Shop"})["id"] > 1
