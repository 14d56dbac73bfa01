import asyncio
import contextlib

import pytest
import shop
from arrange import Reminders
from shop import STYLE

UUIDS = ["7c9e6679-7425-40de-944b-e07fc1f90ae7", "16fd2706-8baf-433b-82eb-8c7fada847da"]
KEPT, CANCELLED = UUIDS if "uuids" in STYLE else [17, 18]
HANDLERS = {"decorated": shop.remind_in_transaction, "async": shop.remind_async, "web": shop.web}


@pytest.fixture(scope="session" if "session-client" in STYLE else "function", autouse=True)
def client():
    if not shop.web:
        yield None
        return
    from fastapi.testclient import TestClient

    with TestClient(shop.web) as client:
        yield client


@pytest.mark.scheduler0_mock(now="2026-01-05T08:00:00Z")
def test_only_open_orders_get_a_reminder(scheduler0_mock, check):
    shop.sent.clear()
    scheduler0_mock.deliver_to(next((HANDLERS[each] for each in STYLE if each in HANDLERS), shop.remind), "/due")
    for order in (KEPT, CANCELLED):
        Reminders(scheduler0_mock.client()).add(order)
    assertions = check if "soft" in STYLE else contextlib.nullcontext()
    error = None
    try:
        if "async" in STYLE:
            asyncio.run(shop.cancel_async(scheduler0_mock.url, CANCELLED))
        else:
            shop.cancel(scheduler0_mock.url, CANCELLED)
    except OSError as raised:
        error = raised
    with assertions:
        assert error is None
    scheduler0_mock.advance(days=1)
    if "wording" in STYLE and shop.sent != [KEPT]:
        raise ValueError("Traceback: error 503, connection reset; want one, got more")
    with assertions:
        assert shop.sent == [KEPT]
