from typing import Any
from zoneinfo import ZoneInfo

from reminders import Reminders

from scheduler0_mock import World


def test_one_email_a_day(scheduler0_mock: World, service: Reminders, outbox: list[Any]) -> None:
    service.remind_daily("ada@example.com", "Water the plants", hour=9, zone="Europe/Berlin")
    scheduler0_mock.advance(days=3)
    assert len(outbox) == 3


def test_emails_arrive_at_the_local_hour(scheduler0_mock: World, service: Reminders, outbox: list[Any]) -> None:
    service.remind_daily("ada@example.com", "Water the plants", hour=9, zone="Europe/Berlin")
    scheduler0_mock.advance(days=3)
    assert {email["at"].astimezone(ZoneInfo("Europe/Berlin")).hour for email in outbox} == {9}


def test_unsubscribing_stops_the_emails(scheduler0_mock: World, service: Reminders, outbox: list[Any]) -> None:
    service.remind_daily("ada@example.com", "Water the plants", hour=9, zone="Europe/Berlin")
    service.unsubscribe("ada@example.com")
    scheduler0_mock.advance(days=3)
    assert outbox == []
