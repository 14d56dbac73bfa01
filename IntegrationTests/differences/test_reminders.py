"""Twenty-four ordinary tests of the reminder service. Each has a world of its own, frozen at Thursday, 1 January 2026."""

import pytest
import requests
from scheduler0 import types as t


def test_a_daily_reminder_comes_seven_times_a_week(reminders, world):
    reminders.every("0 9 * * *", "tea")
    assert world.advance("P7D") == 7


def test_a_reminder_on_working_days(reminders, world):
    reminders.every("30 8 * * 1-5", "stand-up")
    assert world.advance("P7D") == 5


def test_an_hourly_reminder(reminders, world):
    reminders.every("@hourly", "drink", start_date="2026-01-01T01:00:00Z")
    assert world.advance("PT12H") == 12


def test_six_fields_begin_with_the_second(reminders, world):
    reminders.every("0 0 9 * * *", "tea", start_date="2026-01-01T09:00:00Z")
    assert world.advance("P7D") == 7


def test_a_reminder_comes_once(reminders, world):
    reminders.once("2026-01-02T15:00:00Z", "dentist")
    assert world.advance("P1D") == 0
    assert world.advance("P7D") == 1


def test_a_moment_is_the_same_in_every_zone(reminders, world):
    reminders.once("2026-01-02T15:00:00Z", "call", zone="America/New_York")
    world.advance("P7D")
    assert world.runs() == ["2026-01-02T15:00:00Z"]


def test_a_reminder_is_delivered_with_its_text(reminders, world):
    reminders.once("2026-01-02T15:00:00Z", "dentist")
    world.advance("P7D")
    assert [hook["job"]["data"] for hook in world.received()] == ["dentist"]


def test_a_reminder_of_yesterday_comes_at_once(reminders, world):
    reminders.once("2025-12-31T15:00:00Z", "late")
    world.advance("PT1M")
    assert [hook["job"]["data"] for hook in world.received()] == ["late"]


def test_a_reminder_is_moved_to_another_hour(reminders, world):
    reminder = reminders.every("0 0 9 * * *", "tea", start_date="2026-01-01T09:00:00Z")
    assert reminders.change(reminder, spec="0 0 10 * * *")["spec"] == "0 0 10 * * *"


def test_the_text_is_changed(reminders, world):
    reminder = reminders.once("2026-01-02T15:00:00Z", "dentist")
    reminders.change(reminder, project_id=123, data="surgeon")
    assert reminders.get(reminder)["data"] == "surgeon"


def test_a_one_time_reminder_is_put_off(reminders, world):
    reminder = reminders.once("2026-01-02T15:00:00Z", "dentist")
    reminders.change(reminder, project_id=123, start_date="2026-01-05T15:00:00Z")
    world.advance("P7D")
    assert world.runs() == ["2026-01-05T15:00:00Z"]


def test_a_reminder_rests_and_goes_on(reminders, world):
    reminder = reminders.every("0 0 9 * * *", "tea", start_date="2026-01-01T09:00:00Z")
    reminders.change(reminder, project_id=123, status="inactive")
    assert world.advance("P2D") == 0
    reminders.change(reminder, project_id=123, status="active")
    assert world.advance("P2D") == 2


def test_a_cancelled_reminder_is_gone(reminders, world):
    reminder = reminders.once("2026-01-02T15:00:00Z", "dentist")
    reminders.cancel(reminder)
    assert reminders.get(reminder) is None


def test_a_cancelled_reminder_does_not_come(reminders, world):
    reminder = reminders.once("2026-01-02T15:00:00Z", "dentist")
    reminders.cancel(reminder)
    assert reminders.all() == []
    assert world.advance("P7D") == 0


def test_an_unknown_reminder_is_none(reminders, world):
    assert reminders.get(99) is None


def test_three_at_a_time(reminders, world):
    dates = [f"2026-01-0{day}T09:00:00Z" for day in (2, 3, 4)]
    made = reminders.add(*({"start_date": date, "text": date} for date in dates))
    assert [job["id"] for job in sorted(reminders.all(), key=lambda job: job["id"])] == made


def test_a_wrong_zone_is_refused(reminders, world):
    with pytest.raises(requests.HTTPError) as refusal:
        reminders.once("2026-01-02T15:00:00Z", "dentist", zone="Mars")
    assert refusal.value.response.status_code == 400


def test_a_receiver_that_fails_is_called_again(reminders, world):
    world.control("PUT", "sinks/quickstart", {"answers": [{"status": 500}, {"status": 500}, {"status": 200}]})
    reminders.once("2026-01-02T15:00:00Z", "dentist", retry_max=2)
    world.advance("P2D")
    assert len(world.received()) == 3


def test_a_receiver_that_is_down_is_called_four_times_a_day(reminders, world):
    world.control("PUT", "sinks/quickstart", {"answers": [{"status": 500}]})
    reminders.every("0 0 9 * * *", "tea", start_date="2026-01-01T09:00:00Z", retry_max=3)
    world.advance("P1D")
    assert len(world.received()) == 4


def test_a_reminder_ends(reminders, world):
    reminders.every("0 0 9 * * *", "tea", start_date="2026-01-01T09:00:00Z", end_date="2026-01-03T12:00:00Z")
    assert world.advance("P7D") == 3


def test_the_log_has_every_run(reminders, world):
    reminders.every("0 0 9 * * *", "tea", start_date="2026-01-01T09:00:00Z")
    world.advance("P3D")
    log = reminders.client.list_executions(limit=100)["data"]["executions"]
    assert sum(row["state"] == 1 for row in log) == 3


def test_an_own_receiver_is_renamed(reminders, world):
    made = reminders.client.create_executor(
        t.ExecutorRequestBody(
            name="hook", type="webhook_url", webhook_url="/__sink/own", webhook_method="POST", created_by="reminders"
        )
    )["data"]
    body = t.ExecutorUpdateRequestBody(name="bell", type="webhook_url", modified_by="reminders")
    reminders.client.update_executor(str(made["id"]), body)
    assert reminders.client.get_executor(str(made["id"]))["data"]["name"] == "bell"


def test_a_receiver_that_is_not_there_is_refused(reminders, world):
    with pytest.raises(requests.HTTPError):
        reminders.client.get_executor("99")


def test_a_sentence_becomes_a_reminder(reminders, world):
    answer = reminders.client.create_job_from_prompt(t.PromptJobRequest(prompt="Remind me every day at 9 AM"))
    (plan,) = world.plans(answer)
    reminders.every(plan["cronExpression"], "tea")
    assert world.advance("P7D") == 7
