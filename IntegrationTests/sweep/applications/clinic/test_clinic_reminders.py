PHONE = "+13125550142"


def book(api, starts_at):
    response = api.post("/appointments", json={"phone": PHONE, "starts_at": starts_at})
    assert response.status_code == 201
    return response.json()["id"]


def test_patient_is_reminded_the_day_before(api, texts, scheduler0_mock):
    book(api, "2026-01-08T10:30:00")
    scheduler0_mock.advance(to="2026-01-07T16:00:00Z")
    assert texts == []
    scheduler0_mock.advance(hours=1)
    assert texts == [(PHONE, "See you on Jan 08 at 10:30")]


def test_moved_appointment_is_reminded_with_the_new_time(api, texts, scheduler0_mock):
    appointment = book(api, "2026-01-08T10:30:00")
    moved = api.put(f"/appointments/{appointment}", json={"phone": PHONE, "starts_at": "2026-01-15T14:00:00"})
    assert moved.status_code == 204
    scheduler0_mock.advance(to="2026-01-10")
    assert texts == []
    scheduler0_mock.advance(to="2026-01-16")
    assert texts == [(PHONE, "See you on Jan 15 at 14:00")]


def test_cancelled_appointment_is_not_reminded(api, texts, scheduler0_mock):
    appointment = book(api, "2026-01-08T10:30:00")
    assert api.delete(f"/appointments/{appointment}").status_code == 204
    scheduler0_mock.advance(days=10)
    assert texts == []
