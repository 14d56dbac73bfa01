from typing import Any
from zoneinfo import ZoneInfo

from fastapi.testclient import TestClient
from reminders import app

from scheduler0_mock import World

client = TestClient(app)
REMINDER = {"email": "ada@example.com", "text": "Water the plants", "hour": 9, "zone": "Europe/Berlin"}


def test_one_email_a_day(scheduler0_mock: World, outbox: list[Any]) -> None:
    client.post("/reminders", json=REMINDER).raise_for_status()
    scheduler0_mock.advance(days=3)
    assert len(outbox) == 3


def test_emails_arrive_at_the_local_hour(scheduler0_mock: World, outbox: list[Any]) -> None:
    client.post("/reminders", json=REMINDER).raise_for_status()
    scheduler0_mock.advance(days=3)
    assert {email["at"].astimezone(ZoneInfo("Europe/Berlin")).hour for email in outbox} == {9}


def test_unsubscribing_stops_the_emails(scheduler0_mock: World, outbox: list[Any]) -> None:
    client.post("/reminders", json=REMINDER).raise_for_status()
    client.delete("/reminders/ada@example.com").raise_for_status()
    scheduler0_mock.advance(days=3)
    assert outbox == []
