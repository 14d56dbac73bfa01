from gymbilling.models import Debit


def join(client, email, starts, fee_cents=2990):
    response = client.post("/members", {"email": email, "starts": starts, "fee_cents": fee_cents})
    assert response.status_code == 201
    return response.json()["id"]


def debits(member):
    return list(Debit.objects.filter(membership=member).order_by("period").values_list("period", "amount_cents"))


def test_member_is_debited_every_month(client, world):
    member = join(client, "jonas@example.com", "2026-01-15")
    for month in ("02", "03", "04"):
        world.advance(to=f"2026-{month}-01")
    assert debits(member) == [("2026-01", 2990), ("2026-02", 2990), ("2026-03", 2990)]


def test_leaving_stops_the_debits(client, world):
    member = join(client, "mira@example.com", "2026-01-05", 4500)
    world.advance(to="2026-01-20")
    assert client.post(f"/members/{member}/leave").status_code == 204
    world.advance(to="2026-04-01")
    assert debits(member) == [("2026-01", 4500)]


def test_nothing_is_debited_before_the_start(client, world):
    member = join(client, "ole@example.com", "2026-03-10")
    world.advance(to="2026-03-09")
    assert debits(member) == []
