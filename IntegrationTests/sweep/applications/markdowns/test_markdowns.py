WEEKEND_SALE = {"rows": [
    {"sku": "kettle", "cents": 2900, "at": "2026-01-03T08:00:00+01:00"},
    {"sku": "toaster", "cents": 1900, "at": "2026-01-03T08:00:00+01:00"},
    {"sku": "kettle", "cents": 3900, "at": "2026-01-05T08:00:00+01:00"},
]}


def test_a_sale_starts_and_ends(shop, scheduler0_mock):
    assert shop.post("/sheets", json=WEEKEND_SALE).status_code == 201

    scheduler0_mock.advance(days=3)
    assert shop.get("/prices/kettle").json["cents"] == 2900
    assert shop.get("/prices/toaster").json["cents"] == 1900

    scheduler0_mock.advance(days=2)
    assert shop.get("/prices/kettle").json == {"cents": 3900, "history": [2900, 3900]}


def test_withdrawing_a_sheet_stops_its_remaining_changes(shop, scheduler0_mock):
    uploaded = shop.post("/sheets", json=WEEKEND_SALE)
    assert uploaded.status_code == 201
    scheduler0_mock.advance(days=3)

    assert shop.delete(f"/sheets/{uploaded.json['sheet']}").json == {"withdrawn": 1}
    scheduler0_mock.advance(days=7)
    assert shop.get("/prices/kettle").json["cents"] == 2900
