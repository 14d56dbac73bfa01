import pytest
from django.conf import settings as django_settings
from scheduler0.types import ExecutorRequestBody


@pytest.fixture(scope="session")
def django_db_modify_db_settings(tmp_path_factory):
    django_settings.DATABASES["default"]["TEST"]["NAME"] = str(tmp_path_factory.mktemp("db") / "gym.db")


@pytest.fixture(scope="session", autouse=True)
def database_before_server(django_db_setup):
    pass


@pytest.fixture
def world(scheduler0_mock, live_server, settings, monkeypatch):
    executor = scheduler0_mock.client().create_executor(ExecutorRequestBody(
        name="billing", type="webhook_url", webhook_url=f"{live_server.url}/hooks/bill", webhook_method="POST",
        webhook_secret="s3cret", created_by="tests"))["data"]
    settings.SCHEDULER0 = {
        "BASE_URL": scheduler0_mock.url, "API_KEY": "api-key", "API_SECRET": "api-secret", "ACCOUNT_ID": "123",
        "PROJECT_ID": "123", "EXECUTOR_ID": executor["id"], "WEBHOOK_SECRET": "s3cret"}
    monkeypatch.setattr("django.utils.timezone.now", lambda: scheduler0_mock.now)
    return scheduler0_mock
