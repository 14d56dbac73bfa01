from datetime import date

from leases.models import Invoice

FLAT = {"reference": "elm-12", "rent_cents": 145000, "due_day": 5, "zone": "America/Chicago"}
SHOP = {"reference": "high-3", "rent_cents": 320000, "due_day": 15, "zone": "Europe/Berlin"}


def invoices(reference):
    return sorted(Invoice.objects.filter(lease__reference=reference).values_list("due", "amount_cents"))


def test_rent_is_invoiced_monthly(client, scheduler0_mock):
    assert client.post("/leases", FLAT).status_code == 201
    assert invoices("elm-12") == []

    scheduler0_mock.advance(days=70)
    assert invoices("elm-12") == [(date(2026, month, 5), 145000) for month in (1, 2, 3)]


def test_an_ended_lease_is_not_invoiced(client, scheduler0_mock):
    assert client.post("/leases", FLAT).status_code == 201
    assert client.post("/leases", SHOP).status_code == 201
    scheduler0_mock.advance(days=20)

    assert client.post("/leases/elm-12/end").status_code == 204
    scheduler0_mock.advance(days=60)
    assert len(invoices("elm-12")) == 1
    assert len(invoices("high-3")) == 3
