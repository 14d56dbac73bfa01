import pytest
from django.core.wsgi import get_wsgi_application


@pytest.fixture(autouse=True)
def billing(db, settings, monkeypatch, scheduler0_mock):
    settings.SCHEDULER0 = {
        "BASE_URL": scheduler0_mock.url, "API_KEY": "api-key", "API_SECRET": "api-secret", "ACCOUNT_ID": "123",
        "PROJECT_ID": "123", "EXECUTOR_ID": "456", "WEBHOOK_SECRET": "hook-secret"}
    settings.ALLOWED_HOSTS = ["*"]
    monkeypatch.setattr("django.utils.timezone.now", lambda: scheduler0_mock.now)
    scheduler0_mock.deliver_to(get_wsgi_application(), "/hooks/rent-due", secret="hook-secret")
