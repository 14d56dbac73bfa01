from typing import Any

import pytest
from reminders import WEBHOOK_SECRET, app, get_outbox

from scheduler0_mock import World


@pytest.fixture
def outbox(scheduler0_mock: World) -> list[Any]:
    scheduler0_mock.deliver_to(app, "/due", WEBHOOK_SECRET)
    emails: list[Any] = []
    app.dependency_overrides[get_outbox] = lambda: emails
    return emails
