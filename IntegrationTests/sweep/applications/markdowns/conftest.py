import pytest

from markdowns import create_app


@pytest.fixture
def shop(scheduler0_mock, tmp_path):
    app = create_app(
        DATABASE=tmp_path / "shop.db", SCHEDULER_URL=scheduler0_mock.url, API_KEY="api-key", API_SECRET="api-secret",
        ACCOUNT_ID=123, PROJECT_ID=123, EXECUTOR_ID=456, WEBHOOK_SECRET="hook-secret",
        CLOCK=lambda: scheduler0_mock.now)
    scheduler0_mock.deliver_to(app, "/hooks/scheduler0", secret="hook-secret")
    return app.test_client()
